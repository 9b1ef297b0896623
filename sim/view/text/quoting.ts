// Words as the user's shell needs them.

import { commandShell } from './command-name.ts';

/**
 * Quotes a word for the shell if necessary. Double quotes are preferred, because they work in every
 * shell. Only bash and zsh take a word with control characters, which would break the line.
 */
export function quoted(word: string): string {
  if (commandShell() === 'windows') return quotedForWindows(word);
  // In zsh, `=name` is the path of a program.
  if (/^(?!=)[A-Za-z0-9_./:=@%+,-]+$/.test(word)) return word;
  if (/\p{Cc}/u.test(word)) return `$'${word.replace(/[\\'\p{Cc}]/gu, escaped)}'`;
  if (!/["$`\\!]/.test(word)) return `"${word}"`;
  return `'${word.replaceAll("'", `'\\''`)}'`;
}

/**
 * Quotes the command of an adapter as one word. The shells of Windows disagree about a double quote
 * inside a word, so it becomes a single quote where that means the same to `--adapter`.
 */
export function quotedCommand(command: string): string {
  const isChanged = commandShell() === 'windows' && !/['^]|\\"/.test(command);
  return quoted(isChanged ? command.replaceAll('"', "'") : command);
}

/** For Windows PowerShell 5.1. A bare word, or one in double quotes, is also right for cmd.exe and PowerShell 7. */
function quotedForWindows(word: string): string {
  // PowerShell splits `-a.b` and `-a:b`, and drops `--`.
  if (/^(?!-.*[.:]|--$)[\w./\\:=+-]+$/.test(word)) return word;
  const visible = word.replace(/\p{Cc}/gu, escaped);
  // PowerShell puts quotes around a word with a space, and escapes nothing in it. The program then
  // halves the backslashes before a quote.
  const halved = visible.replace(/(?<!\\)\\+(?="|$)/g, '$&$&');
  if (/^[^"“”„$`]+$/.test(word)) return `"${halved}"`;
  const passed = halved.replaceAll('"', /\s/.test(visible) ? '""' : '\\"') || '""';
  return `'${passed.replace(/['‘’‚‛]/g, '$&$&')}'`;
}

function escaped(character: string): string {
  const code = character.charCodeAt(0);
  return code === 0x27 || code === 0x5c
    ? `\\${character}`
    : `\\x${code.toString(16).padStart(2, '0')}`;
}
