// The command name and the shell that reports use when they suggest a command. The package name on npm is not
// ours, so a report must never suggest `npx` unless that is known to find this program. Both values are global
// to the process, and no run depends on them.

let name = 'whitewater';
let shell: Shell = 'sh';

/**
 * The quoting style of suggested commands. `windows` targets PowerShell 5.1 and, where possible, cmd.exe and
 * PowerShell 7.
 */
export type Shell = 'sh' | 'windows';

/** How the user starts Whitewater, such as `whitewater`. Every suggested command begins with it. */
export function commandName(): string {
  return name;
}

/** Sets how suggested commands start Whitewater. `typed` must already be quoted for the shell. */
export function setCommandName(typed: string): void {
  name = typed;
}

/** The shell for which suggested commands are quoted. */
export function commandShell(): Shell {
  return shell;
}

export function setCommandShell(chosen: Shell): void {
  shell = chosen;
}
