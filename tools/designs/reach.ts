// Compares the cases of the protocol that a design was in with those that it can be in.

import type { TestResult } from '../../dsl/index.ts';
import { allCases, reachableCasesOn, matchesCase } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign, switchesIn } from './designs.ts';
import { switchesOf } from './raft/switches.ts';
import { ELECTIONS } from './unreachable/elections.ts';
import { REPLICATION } from './unreachable/replication.ts';
import { SNAPSHOTS } from './unreachable/snapshots.ts';
import type { Unreachable } from './unreachable/unreachable.ts';

const UNREACHABLE = [...ELECTIONS, ...REPLICATION, ...SNAPSHOTS];

interface Reach {
  readonly reached: number;
  readonly explained: number;
  /** The missed cases without a reason, and the reasons that a run has disproved. */
  readonly problems: readonly string[];
}

export function reachOf(design: string, results: readonly Pick<TestResult, 'coverage'>[]): Reach {
  const seen = new Set(results.flatMap(({ coverage }) => Object.keys(coverage?.cases ?? {})));
  const on = switchesOf(switchesIn(design));
  const reasonsFor = (id: string): Unreachable[] =>
    UNREACHABLE.filter((one) => matchesCase(one.cases, id) && (one.in?.(on) ?? true));
  const strictReasonFor = (id: string): string | undefined => {
    const reasons = reasonsFor(id);
    return reasons.some(({ isRare }) => isRare) ? undefined : reasons.at(0)?.because;
  };
  const offered = reachableCasesOn(
    new Adapter(() => connectionTo(() => createDesign(design))).about,
  );
  const missed = offered.filter(({ id }) => !seen.has(id));
  const unexplained = missed.filter(({ id }) => reasonsFor(id).length === 0);
  const disproved = allCases().flatMap(({ id, impossible = strictReasonFor(id) }) =>
    impossible !== undefined && seen.has(id) ? `${id} was reached, in spite of: ${impossible}` : [],
  );
  return {
    reached: offered.length - missed.length,
    explained: missed.length - unexplained.length,
    problems: [
      ...unexplained.map(({ id, sentence }) => `${id} was missed: ${sentence}`),
      ...disproved,
    ],
  };
}
