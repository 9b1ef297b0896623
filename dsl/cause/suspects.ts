// The parts of a test that can be responsible for its failure.

import { statementKinds } from '../kinds/kinds.ts';
import type { Action, ClusterAction, Statement } from '../syntax/ast.ts';
import { textAt } from '../syntax/diagnostics.ts';
import { eachStatement } from '../syntax/each-statement.ts';
import { printStatements } from '../kinds/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import type { BlamedLine } from '../results/result.ts';

/**
 * What a line does, the likeliest cause first. A test may pass without a write as well as without the crash that loses
 * it, but people call the crash the cause.
 */
export const BLAME_ORDER = [
  'fault',
  'setting',
  'operation',
  'request',
  'routine',
  'time',
  'check',
] as const;
export type SuspectRole = (typeof BLAME_ORDER)[number];

/** A statement, or an option of `cluster of`, that the search can remove to see whether the test then passes. */
export interface Suspect extends BlamedLine {
  readonly role: SuspectRole;
  readonly part: Statement | ClusterAction['options'][number];
}

/** The options and statements of a test, with those of its blocks and of the definitions that it calls. */
export function suspectsOf(test: TestCase): readonly Suspect[] {
  const { cluster, clusterSpan: span } = test;
  // Quote each option as the user wrote it, because an option has several spellings.
  const source = textAt(test.sources.get(test.file) ?? '', span);
  const written = /\swith\s(.*)/i.exec(source)?.[1].split(',') ?? [];
  const found = cluster.options.map((part, at): Suspect => {
    const [line = ''] = printStatements([{ span, action: { ...cluster, options: [part] } }]);
    const isListed = written.length === cluster.options.length;
    const text = isListed ? written[at].trim() : line.replace(/^.*? with /, '');
    return { file: test.file, line: span.line, text, role: 'setting', part };
  });
  const called = new Set<object>();
  const visit = (statements: readonly Statement[], file: string): void =>
    eachStatement(statements, (part) => {
      const { action } = part;
      const definition = action.kind === 'call' ? test.define(action.name.text) : undefined;
      if (definition !== undefined && !called.has(definition)) {
        called.add(definition);
        visit(definition.body, definition.file);
      }
      if (action.kind === 'call' || action.kind === 'repeat') return;
      const text = textAt(test.sources.get(file) ?? '', part.span);
      found.push({ file, line: part.span.line, text, role: suspectRoleOf(action), part });
    });
  visit(test.statements, test.file);
  return found;
}

/** Statements that end a fault or only move the test along. */
const ROUTINE_STATEMENTS: readonly Action['kind'][] = [
  'restart',
  'resume',
  'heal',
  'healLink',
  'release',
  'deliver',
  'calm',
  'campaign',
  'elect',
  'reseed',
];

function suspectRoleOf(action: Action): SuspectRole {
  if ('statement' in action) return suspectRoleOf(action.statement.action);
  if (ROUTINE_STATEMENTS.includes(action.kind)) return 'routine';
  if (action.kind === 'set') return 'setting';
  if (action.kind === 'eventually') return 'time';
  switch (statementKinds.get(action.kind)?.family) {
    case 'nodes':
    case 'network':
    case 'disks and clocks':
    case 'recovery':
    case 'random runs':
      return 'fault';
    case 'clients':
      return 'request';
    case 'time':
      return 'time';
    case 'conditions':
    case 'showing':
      return 'check';
    default:
      return 'operation';
  }
}

export function toBlamedLine({ file, line, text }: Suspect): BlamedLine {
  return { file, line, text };
}
