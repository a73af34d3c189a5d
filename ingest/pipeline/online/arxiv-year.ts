/** 1407.3561 is of July 2014, cs/0102001 of February 2001. */
export function yearOfArxiv(id = ''): number | null {
  const digits = /(?:^|\/)(\d\d)\d\d/.exec(id)?.[1];
  if (digits === undefined) return null;
  return Number(digits) + (Number(digits) > 90 ? 1900 : 2000);
}
