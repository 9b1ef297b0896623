// Walks over statements.

import type { Definition, Statement } from './ast.ts';

/** Visits every statement, including those inside `repeat` blocks. */
export function eachStatement(
  statements: readonly Statement[],
  visit: (statement: Statement) => void,
): void {
  for (const statement of statements) {
    visit(statement);
    if (statement.action.kind === 'repeat') eachStatement(statement.action.body, visit);
  }
}

/** Flattens statements, including `repeat` bodies, statements after a colon, and each called definition once. */
export function reachableStatements(
  statements: readonly Statement[],
  define: (name: string) => Definition | undefined = () => undefined,
): readonly Statement[] {
  const found: Statement[] = [];
  const called = new Set<Definition>();
  const visit = (statement: Statement): void => {
    const { action } = statement;
    found.push(statement);
    if ('statement' in action) visit(action.statement);
    const definition = action.kind === 'call' ? define(action.name.text) : undefined;
    if (definition === undefined || called.has(definition)) return;
    called.add(definition);
    eachStatement(definition.body, visit);
  };
  eachStatement(statements, visit);
  return found;
}

/** The number of the client that makes a request, as text. Undefined if the statement is no client request. */
export function clientOf({ action }: Statement): string | undefined {
  return 'client' in action ? action.client.text : action.kind === 'client' ? '0' : undefined;
}

/** Every object in a tree of syntax. */
export function syntaxNodesOf(part: unknown): readonly object[] {
  if (typeof part !== 'object' || part === null) return [];
  return [
    part,
    ...Object.entries(part).flatMap(([name, inner]) =>
      name === 'span' ? [] : syntaxNodesOf(inner),
    ),
  ];
}
