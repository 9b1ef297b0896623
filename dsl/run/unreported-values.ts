// Detects a misspelt name in `0.own.NAME`. The parser cannot, because nodes report their custom values at run
// time.

import type { World } from '../../sim/index.ts';
import { isAdapterValuePath } from '../syntax/own-values.ts';
import type { Path, Statement } from '../syntax/ast.ts';
import { suggestion } from '../syntax/diagnostics.ts';
import { reachableStatements, syntaxNodesOf } from '../syntax/each-statement.ts';
import type { TestCase } from '../syntax/test-case.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Problem } from '../results/result.ts';

const NO_OWN_VALUES_HINT =
  'its nodes have reported none; give them the method `own`, as the README of their kit shows';
const REPORT_FROM_START_HINT =
  'if it is only set later, report it from the start, as null or an empty text';

/** The problem of a statement that reads a name which no node has reported so far. */
export function unreportedValueIn({ action }: Statement, { raft }: World): Problem | undefined {
  const names = raft.library?.own?.names;
  if (names === undefined) return undefined;
  const name = syntaxNodesOf(action)
    .filter((part): part is Path => 'selector' in part && 'names' in part && part.names !== null)
    .flatMap((path) => (isAdapterValuePath(path) ? (path.names.at(1) ?? []) : []))
    .find(({ text }) => !names.has(text));
  if (name === undefined) return undefined;
  const hint = suggestion(name.text, [...names].sort());
  return {
    headline: `Unknown value: own.${name.text}`,
    message: `no node has reported a value named \`${name.text}\` in this run`,
    expected: '',
    observed: '',
    why:
      names.size === 0
        ? [NO_OWN_VALUES_HINT]
        : [...(hint === undefined ? [] : [hint]), REPORT_FROM_START_HINT],
  };
}

/**
 * Finds the first statement that reads a value which no node reported. Otherwise, a typo such as
 * `check 0.own.trem is not 1` could pass.
 */
export function firstUnreportedValue(
  test: TestCase,
  world: World,
): { place: StatementContext; problem: Problem } | undefined {
  const { statements, define, variables, sources } = test;
  if (![...sources.values()].some((text) => /\bown\s*\./i.test(text))) return undefined;
  const all = reachableStatements(statements, define);
  const definitions = all.flatMap(({ action }) =>
    action.kind === 'call' ? (define(action.name.text) ?? []) : [],
  );
  for (const statement of all) {
    const problem = statement.action.kind !== 'repeat' && unreportedValueIn(statement, world);
    if (!problem) continue;
    const { file } =
      definitions.find(({ body }) => reachableStatements(body).includes(statement)) ?? test;
    return { place: { statement, file, variables }, problem };
  }
  return undefined;
}
