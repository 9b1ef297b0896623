// Turns a test into a draft: variables are replaced by their values, and calls by the
// statements of the definition.

import type { Operand, Statement, TestCase } from '../../dsl/index.ts';
import type { Language } from '../scenario/language.ts';
import { withParts } from '../scenario/parts.ts';
import type { Draft } from './draft.ts';

type Variables = TestCase['variables'];

/** How deep calls may be nested; deeper ones are left out. */
const DEPTH_MAX = 64;

/** The draft of a test; null when its `cluster of` line cannot be printed. `usualSeed` is for a test without a `seed` line. */
export function flatten(test: TestCase, language: Language, usualSeed: string): Draft | null {
  const statements = inlined(test.statements, test, test.variables, 0);
  const lines = statements.flatMap((statement) => language.printed(statement) ?? []);
  const value = test.seed === null ? null : substituted(test.seed, test.variables);
  const seed = value !== null && 'text' in value ? value.text : usualSeed;
  const cluster = language.printedCluster(substituted(test.cluster, test.variables));
  return cluster === null ? null : { seed, convergence: test.convergence, lines, cluster };
}

function inlined(
  statements: readonly Statement[],
  test: TestCase,
  variables: Variables,
  depth: number,
): readonly Statement[] {
  return statements.flatMap((statement): readonly Statement[] => {
    const { action, span } = statement;
    if (action.kind === 'call') {
      const definition = test.define(action.name.text);
      if (definition === undefined || depth > DEPTH_MAX) return [];
      const values = new Map<string, Operand>();
      for (const [place, { name }] of definition.parameters.entries()) {
        const value = action.arguments[place];
        if (value !== undefined) values.set(name, substituted(value, variables));
      }
      return inlined(definition.body, test, values, depth + 1);
    }
    if (action.kind === 'repeat') {
      const body = inlined(action.body, test, variables, depth);
      return [{ span, action: { ...action, count: substituted(action.count, variables), body } }];
    }
    return [substituted(statement, variables)];
  });
}

/** A part of the tree with the values of its variables. */
function substituted<Tree>(tree: Tree, variables: Variables): Tree {
  if (variables.size === 0) return tree;
  return withParts(tree, (part) =>
    part.kind === 'variable' ? variables.get(part.name) : undefined,
  );
}
