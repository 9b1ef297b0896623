// Coverage points that single random faults hardly ever reach, so each has its own fault sequence.

import { RandomRun } from '../../fuzz/index.ts';
import type { Capability, RaftFactory, SituationId } from '../../sim/index.ts';

/** Each coverage point, with what an implementation needs to reach it. */
const NEEDS: readonly (readonly [SituationId, ...Capability[]])[] = [
  ['zeroed-record-read'],
  ['stale-record-read'],
  ['damaged-term-or-vote-read'],
  ['commit-under-load'],
  ['transfer-under-load', 'transfer'],
  ['promotion-under-load', 'learners'],
  ['read-under-load', 'reads'],
  ['answer-just-in-time'],
  ['compaction-unacknowledged', 'snapshots'],
  ['compacted-entries-repeated', 'snapshots'],
  ['cut-between-deliveries'],
];

/** Makes default random runs until all have occurred, at most 1,000. Returns those that have not. */
export function unreachedBy(raft?: RaftFactory): readonly SituationId[] {
  let missing = NEEDS.filter(([, ...needs]) =>
    needs.every((need) => raft?.about.can.has(need) ?? true),
  ).map(([id]) => id);
  for (let number = 1; number <= 1_000 && missing.length > 0; number += 1) {
    const spec = { seed: `1.${number}`, profile: 'everything', overrides: {} } as const;
    const run = new RandomRun(spec, { coverage: true, ...(raft === undefined ? {} : { raft }) });
    while (!run.advance(1_000)) continue;
    const { coverage } = run.result();
    missing = missing.filter((id) => (coverage?.situations[id] ?? 0) === 0);
  }
  return missing;
}
