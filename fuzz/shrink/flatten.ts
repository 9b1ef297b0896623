// Turns a test into a draft: variables are replaced by their values, and calls by the
// statements of the definition.

import { bound, type Statement, type TestCase, withValues } from '../../dsl/index.ts';
import { actionText, type LineParser } from '../scenario/index.ts';
import type { ShrinkDraft } from './draft.ts';

/** How deep calls may be nested; deeper calls are left out. */
const DEPTH_MAX = 64;

/** The draft of a test; null when its `cluster of` line cannot be printed. `usualSeed` is for a test without a `seed` line. */
export function flatten(
  test: TestCase,
  language: LineParser,
  usualSeed: string,
): ShrinkDraft | null {
  const { variables, seed: given } = test;
  const statements = inlined(test.statements, test, variables, 0);
  const lines = statements.flatMap(({ action }) => language(actionText(action)) ?? []);
  const value = given?.kind === 'variable' ? variables.get(given.name) : given;
  const seed = value && 'text' in value ? value.text : usualSeed;
  const first = withValues({ action: test.cluster, span: test.clusterSpan }, variables);
  const cluster = language(actionText(first.action));
  if (cluster?.action.kind !== 'cluster') return null;
  const { text, action } = cluster;
  return { language, seed, convergence: test.convergence, lines, cluster: { text, action } };
}

function inlined(
  statements: readonly Statement[],
  test: TestCase,
  variables: TestCase['variables'],
  depth: number,
): readonly Statement[] {
  return statements.flatMap((statement): readonly Statement[] => {
    const { action, span } = withValues(statement, variables);
    if (action.kind === 'repeat' && statement.action.kind === 'repeat') {
      const body = inlined(statement.action.body, test, variables, depth);
      return [{ span, action: { ...action, body } }];
    }
    if (action.kind !== 'call') return [{ span, action }];
    const definition = test.define(action.name.text);
    if (definition === undefined || depth > DEPTH_MAX) return [];
    return inlined(
      definition.body,
      test,
      bound(definition.parameters, action.arguments),
      depth + 1,
    );
  });
}
