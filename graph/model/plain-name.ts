/** A shortcut for name parsers: most names in a database's references are initials and one word, such as "A. B. Berg". */

const initialsAndSurname = /^(?:[A-Z]\. ){1,4}[A-Z][a-z]{3,}$/;

/** The surname of such a name; undefined for any other. */
export function plainSurname(name: string): string | undefined {
  return initialsAndSurname.test(name) ? name.slice(name.lastIndexOf(' ') + 1) : undefined;
}
