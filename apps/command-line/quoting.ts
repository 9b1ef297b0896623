// Quotes the arguments of suggested commands for the user's shell.

import { commandShell } from './command-name.ts';

/**
 * Quotes a word for the shell if necessary. Double quotes are preferred, because they work in every shell.
 * Control characters would break the line, so they are escaped with `$'…'`, which needs bash or zsh.
 */
export function shellQuoted(word: string): string {
  if (commandShell() === 'windows') return quotedForWindows(word);
  // Quote a leading `=`, because zsh expands `=name` to the path of a program.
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
  return shellQuoted(isChanged ? command.replaceAll('"', "'") : command);
}

/**
 * Quotes a word for Windows PowerShell 5.1. A bare or double-quoted result also works in cmd.exe and PowerShell
 * 7.
 */
function quotedForWindows(word: string): string {
  // PowerShell splits `-a.b` and `-a:b`, and drops `--`.
  if (/^(?!-.*[.:]|--$)[\w./\\:=+-]+$/.test(word)) return word;
  const visible = word.replace(/\p{Cc}/gu, escaped);
  // PowerShell wraps a word with a space in quotes, and escapes nothing in it. The program then halves the
  // backslashes before a quote, so double them here.
  const doubled = visible.replace(/(?<!\\)\\+(?="|$)/g, '$&$&');
  if (/^[^"“”„$`]+$/.test(word)) return `"${doubled}"`;
  const passed = doubled.replaceAll('"', /\s/.test(visible) ? '""' : '\\"') || '""';
  return `'${passed.replace(/['‘’‚‛]/g, '$&$&')}'`;
}

function escaped(character: string): string {
  const code = character.charCodeAt(0);
  return code === 0x27 || code === 0x5c
    ? `\\${character}`
    : `\\x${code.toString(16).padStart(2, '0')}`;
}
