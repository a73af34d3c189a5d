/** Limits a value to a range. If `min` is above `max`, `min` is returned. */
export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
