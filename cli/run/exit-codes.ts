export const exitCodes = { done: 0, failed: 1, wrongUse: 2, partsMissing: 3 } as const;
