// States that the suite lacks and that a short fuzz session reaches only a few times: logs that conflict at each place,
// and snapshots that meet them. The final recovery of each scenario does the checking.

import { NEWEST_EDITION } from '../../../sim/index.ts';

/** n0 can be elected, and n1 conflicts with it: from the first entry or a later one, with a log that is shorter or longer. */
const LOGS = [
  '[2] [1] []',
  '[2] [1 1 1] [2]',
  '[] [1 1] []',
  '[1 3] [1 2 2 2] [1 3]',
  '[1 3 3] [1 2] [1]',
];

const CONFLICTS = LOGS.flatMap((logs) => [
  `cluster of 3 with logs ${logs}; isolate 1; elect 0; heal`,
  `cluster of 3 with logs ${logs}; isolate 1; elect 0; client foo; tick 8; compact 0; heal`,
]);

/** The leader does not hear that n1 has entries, which n1 then covers with a snapshot. */
const SNAPSHOTS_AHEAD = ['foo', 'foo bar baz'].flatMap((commands) => {
  const ahead = `cluster of 3; cut 1 -> 0; elect 0; client ${commands}; tick 20; compact 1`;
  return [ahead, `${ahead}; client later; tick 8`, `${ahead}; crash 1; restart 1`];
});

/** Replies of term 1 reach n0 when it leads again. The suite's test of that can take so long that the RPCs time out. */
const LATE_REPLIES = [
  'cluster of 5 with preVote off if possible, checkQuorum off if possible',
  'elect 0; tick until all follow 0; cut 0 -> {2 3 4}; hold append-response from 1 to 0',
  'client 1 sends a to 0; client 2 sends b to 0; tick until 1 has b; cut {0 2 3 4} -> 1; cut 1 -> {2 3 4}',
  'nominate 2; settle; client 3 sends x to 2; tick until 0 has x; heal; cut {0 2 3 4} -> 1; cut 1 -> {2 3 4}',
  'nominate 0; settle; cut 0 -> {3 4}; client 4 sends y to 0; tick until 2 has y; release; tick 3',
].join('; ');

export const DRILLS = [...CONFLICTS, ...SNAPSHOTS_AHEAD, LATE_REPLIES].map(
  (lines) => `edition ${NEWEST_EDITION}\n${lines.replaceAll('; ', '\n')}\n`,
);
