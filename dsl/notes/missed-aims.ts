// Finds the faults of a suite test that met no message on this implementation. The test then has
// not reached the state that it is for, so it counts as passed with a missed aim.

import {
  type Gap,
  type Implementation,
  type Lack,
  needsAllToForm,
  SHARED_CONNECTION_GAP,
  type World,
} from '../../sim/index.ts';
import type { Action } from '../syntax/ast.ts';
import type { MessageFilter } from '../syntax/filter.ts';
import { reachableStatements } from '../syntax/each-statement.ts';
import type { TestCase } from '../syntax/test-case.ts';
import type { Note } from '../results/result.ts';

/** The aims that a passed test has missed. `noted` are the notes about its lines. */
export function missedAimsOfFaults(
  test: TestCase,
  about: Implementation,
  noted: readonly Note[],
): Gap[] {
  const unnamed = unnamedRpcLack(test, about);
  if (unnamed) return [{ kind: 'unchecked', code: 'state/unnamed-rpc', text: unnamed.reason }];
  const faults = reachableStatements(test.statements, test.define).flatMap(({ action, span }) =>
    filterOf(action) ? span : [],
  );
  return noted
    .filter(({ kind, span }) => kind === 'no-effect' && faults.includes(span))
    .map(({ statement, message }) => ({
      kind: 'unchecked',
      code: `state/idle-${statement.replaceAll(/\W+/g, '-')}`,
      text: `\`${statement}\` ${message}`,
    }));
}

/** Set if a line acts on the messages of an RPC that the server's adapter has not named. */
export function unnamedRpcLack(test: TestCase, { server }: Implementation): Lack | undefined {
  if (server?.hasUnnamedSnapshots !== true) return undefined;
  const isAffected = reachableStatements(test.statements, test.define).some(({ action }) =>
    filterOf(action)?.message?.text.toLowerCase().startsWith('snapshot-'),
  );
  if (!isAffected) return undefined;
  return { code: 'server-snapshot-rpc', reason: 'its adapter’s `rpcs` has no `snapshot`' };
}

/** Set if a line acts on single messages, and the server's TCP connection has made that hit others too. */
export function sharedConnectionLack(test: TestCase, gaps: readonly Gap[]): Lack | undefined {
  if (gaps.every(({ code }) => code !== SHARED_CONNECTION_GAP.code)) return undefined;
  const statements = reachableStatements(test.statements, test.define);
  if (statements.every(({ action }) => filterOf(action) === undefined)) return undefined;
  return {
    code: 'server-shared-connection',
    reason:
      'a message that the test holds or drops keeps others on its TCP connection from the server',
  };
}

/** Set if the cluster has not formed, and a fault may be the reason. `lastFaultAt` hides a fault in tick 0. */
export function unformedLack(world: World): Lack | undefined {
  if (!needsAllToForm(world)) return undefined;
  const { network, nodes, lastFaultAt } = world;
  const isCalm = network.isReliable && !network.hasObstacles && nodes.every(({ isLive }) => isLive);
  if (lastFaultAt === 0 && isCalm) return undefined;
  return {
    code: 'server-not-formed',
    reason: 'its cluster needs all voters to form, and a fault of the test comes before that',
  };
}

/** The filter of a statement that acts on messages, such as `hold`. */
function filterOf(action: Action): MessageFilter | undefined {
  return 'filter' in action ? action.filter : undefined;
}
