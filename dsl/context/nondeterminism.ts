// What to tell the user if two runs of the same input differ.

import { nameOf } from '../../sim/index.ts';
import type { RunOptions } from './run-options.ts';

export const NOT_REPEATED_HEADLINE = 'A failure did not repeat';

/** Who is to blame for runs of one test that differ, and the likely reason. */
export function whyRunsDiffer(
  {
    raft,
    service,
    stateMachine,
    invariants = [],
  }: Pick<RunOptions, 'raft' | 'stateMachine' | 'invariants'> & { readonly service?: unknown },
  hasTimedOut: boolean,
): { readonly problem: string; readonly reason: string } {
  if (raft !== undefined && hasTimedOut) {
    return {
      problem: `${nameOf(raft.about)}, or its adapter, does not always answer in time`,
      reason:
        'it probably hangs by chance, or this machine is too busy; to rule that out, raise --adapter-timeout',
    };
  }
  const leak =
    'probably keeps state from one run to the next, such as a global or static variable, or uses real time, threads or unseeded randomness';
  if (raft !== undefined) {
    return {
      problem: `${nameOf(raft.about)}, or its adapter, is not deterministic`,
      reason: `it ${leak}; --check-determinism shows where two runs first differ`,
    };
  }
  const own = [
    ...((service ?? stateMachine) ? ['the state machine'] : []),
    ...(invariants.length > 0 ? ['an invariant'] : []),
  ].join(' or ');
  if (own !== '')
    return { problem: `${own}, or the simulator, is not deterministic`, reason: `${own} ${leak}` };
  return {
    problem: 'the simulator is not deterministic',
    reason: 'this is a bug in Whitewater; please report it with this test',
  };
}
