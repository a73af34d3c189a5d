/** Prepares text for the terminal. */

// Control characters, and the overrides that turn the rest of a line around; not the marks of writing from right to left,
// which titles need.
const steering = /(?![\t\n])[\p{Cc}\u202d\u202e]/gu;

let given: { readonly workspace: string; readonly commands: RegExp } | undefined;

/** From now on, printed commands name this workspace, unless they name one themselves. */
export function nameWorkspaceInCommands(workspace: string | undefined, commands: readonly string[]): void {
  // A title can contain the word "stemma" too. Match it only at the start of a line or sentence, or after "run", "then", "with" or `.
  const pattern = `(?<=^ *|[:.?] |\`|\\b(?:[Rr]un|then|with) )stemma(?= (?:${commands.join('|')})\\b(?!.*--workspace))`;
  given = workspace === undefined ? undefined : { workspace, commands: new RegExp(pattern, 'gm') };
}

/** The text with a visible stand-in for every character that a terminal would obey instead of showing. */
export function printable(text: string): string {
  const named =
    given === undefined ? text : text.replace(given.commands, () => `stemma --workspace ${given!.workspace}`);
  return named.replace(steering, '\ufffd');
}
