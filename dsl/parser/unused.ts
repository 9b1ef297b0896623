// Finds the declarations of a file that nothing uses: a `for` variable, or a definition with assertions.

import type { Action, Definition, Statement } from '../syntax/ast.ts';
import { reachableStatements, syntaxNodesOf } from '../syntax/each-statement.ts';
import type { ParsedSource } from './source.ts';
import type { TestGrouper } from './test-grouper.ts';
import type { TestCase, TestTemplate } from '../syntax/test-case.ts';

/** Tells each test which `for` and `define` lines it must report. */
export function withUnusedLines(
  tests: readonly TestCase[],
  grouper: TestGrouper,
  called: ReadonlySet<Definition['body']>,
): readonly TestCase[] {
  const { source, templates } = grouper;
  // In the REPL, the line that uses them may be the next one.
  if (source.linesAbove !== undefined) return tests;
  const definitions = uncalledDefinitions(grouper, called);
  const loops = new Map(templates.map((one) => [one.clusterSpan, unusedLoopsOf(one, source)]));
  const reporterOf = ({ span }: Statement): TestCase | undefined =>
    tests.find(({ clusterSpan }) => clusterSpan.line > span.line) ?? tests.at(-1);
  const reporters = definitions.map(reporterOf);
  return tests.map((test) => {
    const unusedLines = [
      ...(loops.get(test.clusterSpan) ?? []),
      ...definitions.filter((_, at) => reporters[at] === test),
    ];
    return unusedLines.length === 0 ? test : { ...test, unusedLines };
  });
}

/** A definition does not see the variables of its caller, so only the test's own lines count. */
function unusedLoopsOf(
  { loops, seed, cluster, statements }: TestTemplate,
  source: ParsedSource,
): readonly Statement[] {
  if (loops.length === 0) return [];
  const used = new Set(
    syntaxNodesOf([seed, cluster, statements]).flatMap((part) =>
      'kind' in part && part.kind === 'variable' && 'name' in part ? part.name : [],
    ),
  );
  return loops
    .filter(({ variable }) => !used.has(variable))
    .flatMap((loop) => source.statements.find(({ span }) => span === loop.span) ?? []);
}

/** Leaves out a definition that only another uncalled one calls. */
function uncalledDefinitions(
  { source, definitions, templates }: TestGrouper,
  called: ReadonlySet<Definition['body']>,
): readonly Statement[] {
  const define = (name: string): Definition | undefined => definitions.find(name, templates.length);
  const uncalled = source.statements.flatMap((statement) => {
    const { action } = statement;
    if (action.kind !== 'define' || called.has(action.body)) return [];
    const actions = reachableStatements(action.body, define).map(({ action }) => action);
    return { statement, body: action.body, actions };
  });
  const inner = new Set(
    uncalled
      .flatMap(({ actions }) => actions)
      .map((action) => action.kind === 'call' && define(action.name.text)?.body),
  );
  return uncalled
    .filter(({ body, actions }) => !inner.has(body) && actions.some(isAssertion))
    .map(({ statement }) => statement);
}

function isAssertion(action: Action): boolean {
  if (action.kind === 'clientReads') return action.expecting !== null;
  return ['check', 'checkAlone', 'eventually', 'always', 'never', 'expectError'].includes(
    action.kind,
  );
}
