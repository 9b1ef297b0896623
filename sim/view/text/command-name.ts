// What users type to start Whitewater. The name on npm is not ours, so a text must never suggest
// `npx` unless that is known to find this program. The name is a fact of the process, and no run
// depends on it.

let name = 'whitewater';
let shell: Shell = 'sh';

/** `windows` is Windows PowerShell 5.1, and as far as possible also cmd.exe and PowerShell 7. */
export type Shell = 'sh' | 'windows';

/** The first words of each command that a text suggests. */
export function commandName(): string {
  return name;
}

/** `typed` is quoted for a shell. */
export function nameCommand(typed: string): void {
  name = typed;
}

/** The shell for which suggested commands are quoted. */
export function commandShell(): Shell {
  return shell;
}

export function quoteFor(chosen: Shell): void {
  shell = chosen;
}
