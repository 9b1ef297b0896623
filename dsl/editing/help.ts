// Finds the help for a line, or for the cursor's position in it.

import { nodeProperty, type Property, worldProperty } from '../words/properties.ts';
import { type CommandHelp, commands, commandsStartingWith } from '../kinds/kinds.ts';
import type { Statement } from '../syntax/ast.ts';
import { parseFile } from '../parser/parse-file.ts';

/** The help for the statement on a line. For an incomplete line, picks the likeliest statement. */
export function helpFor(line: string): CommandHelp | undefined {
  const words = line
    .trim()
    .toLowerCase()
    .split(/[\s:]+/);
  const candidates = commandsStartingWith(words[0]);
  if (candidates.length === 1) return candidates[0];
  const kind = statementIn(line)?.action.kind.toLowerCase();
  const score = ({ name }: CommandHelp): number =>
    name.split(' ').reduce((sum, word) => sum + (words.includes(word) ? 1 : -1), 0);
  return (
    commands.find(({ name }) => name.replaceAll(' ', '') === kind) ??
    candidates.toSorted((one, other) => score(other) - score(one)).at(0)
  );
}

/** The help for the statement at an offset, which may follow a colon. Undefined inside a comment. */
export function helpAt(line: string, offset: number): CommandHelp | undefined {
  const code = maskStringsAndComment(line);
  if (offset >= code.trimEnd().length) return undefined;
  return helpFor(line.slice(code.slice(0, offset).lastIndexOf(':') + 1));
}

/** The property whose name is at an offset of a line. */
export function propertyAt(line: string, offset: number): Property | undefined {
  const code = maskStringsAndComment(line);
  const at = (pattern: RegExp): string =>
    [...code.matchAll(pattern)].find(
      ({ 0: text, index }) => index <= offset && offset < index + text.length,
    )?.[0] ?? '';
  const name = /^\s*cluster\b/i.test(code) ? at(/\w+/g) : at(/(?<=\.)\w+/g);
  return worldProperty(at(/[\w.]+/g)) ?? nodeProperty(name);
}

/** Strips a line's comment, and overwrites each string with quote characters, so that offsets stay valid. */
export function maskStringsAndComment(line: string): string {
  return line.replace(/"(?:\\.|[^"\\])*"?|(?:#|\/\/).*/g, (text) =>
    text.startsWith('"') ? '"'.repeat(text.length) : '',
  );
}

/** Whether the end of a line is code, as opposed to a comment, a string or expected output. */
export function endsInCode(line: string): boolean {
  return maskStringsAndComment(`${line}x`)[line.length] === 'x' && !/^\s*>/.test(line);
}

/** Parses the first statement of a line. Undefined if the parser can make nothing of the line. */
export function statementIn(line: string): Statement | undefined {
  return parseFile('', line).statements.at(0);
}
