// Which host runs the user's service: `Host`, unless the test needs something that only the simulated one has.

import { HOST, type Implementation, Unsupported } from '../../sim/index.ts';
import type { Operand } from '../syntax/ast.ts';
import { reachableStatements } from '../syntax/each-statement.ts';
import { operandText } from '../syntax/operands.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { clusterSetup } from '../scope/setup.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { type RunOptions, serviceOf } from '../context/run-options.ts';
import { missingFeaturesFor } from './requirements.ts';

/** What a random run with these options is drawn for. Undefined for the built-in Raft in the simulated host. */
export function implementationOf(options: RunOptions): Implementation | undefined {
  const { raft, stage, host } = options;
  if (raft !== undefined) return raft.about;
  if (host !== undefined) return host === 'shipped' ? HOST : undefined;
  return serviceOf(options) === undefined || stage !== undefined ? undefined : HOST;
}

export function usesHost(test: TestCase, options: RunOptions): boolean {
  if (implementationOf(options) !== HOST || test.stage !== undefined) return false;
  return options.host === 'shipped' || whyNotOnHost(test) === undefined;
}

/** The first thing that a test needs and `Host` lacks. */
export function whyNotOnHost(test: TestCase): string | undefined {
  const lacks = [...missingFeaturesFor(test, HOST, false)];
  const lack = lacks.find(({ code }) => !code.startsWith('setting-'));
  return lack?.reason ?? (reusesId(test) ? Unsupported.of('reused-ids').message : undefined);
}

/** Whether a line adds a node that was a member before. A recorded run has such lines only to be refused. */
function reusesId(test: TestCase): boolean {
  if (test.plan) return false;
  const { nodes, learners = 0 } = clusterSetup(test);
  const idOf = (node: Operand): number => nodeIndex(operandText(node)) ?? NaN;
  const gone = new Set<number>();
  return reachableStatements(test.statements, test.define).some(({ action }) => {
    if (action.kind === 'remove' || action.kind === 'replace') gone.add(idOf(action.node));
    if (action.kind !== 'add' && action.kind !== 'replace') return false;
    const id = idOf(action.kind === 'add' ? action.node : action.by);
    return id < nodes + learners || (id >= 0 && gone.has(id));
  });
}
