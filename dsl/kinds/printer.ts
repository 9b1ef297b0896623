// Prints statements in standard form, for recorded runs, shrunk tests and the REPL. The printed text parses
// back to the same statements.

import { leavesOf } from './kinds.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import { joinWithSpacing } from '../syntax/forms.ts';

/** Statements as lines, blocks indented by two spaces. */
export function printStatements(statements: readonly Statement[], indent = ''): string[] {
  return statements.flatMap(({ action }) => printAction(action, indent));
}

/** A statement as one line, with `replacement` in the place of one of its parts. */
export function printWith<Part>(statement: Statement, part: Part, replacement: Part): string {
  const text = JSON.stringify(statement, (_, value: unknown) =>
    value === part ? replacement : value,
  );
  return printStatements([JSON.parse(text) as Statement])[0];
}

/** Whether the words so far end in a count of one, as in `1` or `at least 1 node`. */
function endsInSingularCount(words: readonly string[]): boolean {
  return /(^| )(1|one|no)( [a-z-]*[a-rt-z])?$/.test(words.slice(-2).join(' '));
}

/** Prints one statement, followed by the lines of its block or of its expected output. */
function printAction(action: Action, indent: string): string[] {
  const words: string[] = [];
  const below: string[] = [];
  for (const leaf of leavesOf(action)) {
    if ('words' in leaf)
      words.push((endsInSingularCount(words) ? leaf.singular : undefined) ?? leaf.words);
    else if ('write' in leaf) words.push(leaf.write(leaf.value));
    else if ('lines' in leaf) below.push(...leaf.lines.map((line) => `${indent}${line}`));
    else if ('statement' in leaf) words.push(...printAction(leaf.statement.action, ''));
    else below.push(...printStatements(leaf.block, `${indent}  `), `${indent}end`);
  }
  return [`${indent}${joinWithSpacing(words)}`, ...below];
}
