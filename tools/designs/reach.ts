// Compares the cases of the protocol that a design was in with those that it can be in.

import type { TestResult } from '../../dsl/index.ts';
import { allCases, reachableCasesOn, matchesCase } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { createDesign, switchesIn } from './designs.ts';
import { switchesOf } from './raft/switches.ts';
import { ELECTIONS } from './unreachable/elections.ts';
import { REPLICATION } from './unreachable/replication.ts';
import { SNAPSHOTS } from './unreachable/snapshots.ts';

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
  const reasonFor = (id: string): string | undefined =>
    UNREACHABLE.find((one) => matchesCase(one.cases, id) && (one.in?.(on) ?? true))?.because;
  const offered = reachableCasesOn(
    new Adapter(() => connectionTo(() => createDesign(design))).about,
  );
  const missed = offered.filter(({ id }) => !seen.has(id));
  const unexplained = missed.filter(({ id }) => reasonFor(id) === undefined);
  const disproved = allCases().flatMap(({ id, impossible = reasonFor(id) }) =>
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
