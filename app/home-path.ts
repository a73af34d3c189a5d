/** Expands a leading `~`, which PowerShell, cmd and `.env` files pass on as it is. */
import { homedir } from 'node:os';

/** @param text a path, or an option with its value such as `--output=~/a.bib` */
export function expandHome(text: string): string {
  return text.replace(/(?<=^|^--[a-z-]+=)~(?=$|[/\\])/, () => homedir());
}
