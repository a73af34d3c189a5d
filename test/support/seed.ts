/** Property tests, kill tests and made-up requests all draw from this seed; `STEMMA_TEST_SEED` tries another. */
export const seed = Number(process.env.STEMMA_TEST_SEED ?? 1);
