// Extra scenarios for states that the suite lacks and that a short fuzz session rarely reaches:
// logs that conflict at each position, also with snapshots. They have no assertions, because the
// final check of each scenario finds the failures.

/**
 * Initial logs of n0, n1 and n2. n0 can be elected, and n1's log conflicts with n0's, from the
 * first entry or a later one, and is shorter or longer.
 */
const CONFLICTING_LOGS = [
  '[2] [1] []',
  '[2] [1 1 1] [2]',
  '[] [1 1] []',
  '[1 3] [1 2 2 2] [1 3]',
  '[1 3 3] [1 2] [1]',
];

const LOG_CONFLICT_SCENARIOS = CONFLICTING_LOGS.flatMap((logs) => [
  `cluster of 3 with logs ${logs}; isolate 1; elect 0; heal`,
  `cluster of 3 with logs ${logs}; isolate 1; elect 0; client foo; tick 8; compact 0; heal`,
]);

/**
 * Scenarios in which a follower's snapshot is ahead of what the leader knows of its log: n1's
 * acknowledgements never reach the leader, and n1 then compacts those entries.
 */
const SNAPSHOT_AHEAD_SCENARIOS = ['foo', 'foo bar baz'].flatMap((commands) => {
  const ahead = `cluster of 3; cut 1 -> 0; elect 0; client ${commands}; tick 20; compact 1`;
  return [ahead, `${ahead}; client later; tick 8`, `${ahead}; crash 1; restart 1`];
});

/**
 * A scenario in which replies of term 1 reach n0 when it is leader again. The suite has such a test
 * too, but it can take so long that the RPCs time out.
 */
const LATE_REPLY_SCENARIO = [
  'cluster of 5 with preVote off if possible, checkQuorum off if possible',
  'elect 0; tick until all follow 0; cut 0 -> {2 3 4}; hold append-response from 1 to 0',
  'client 1 sends a to 0; client 2 sends b to 0; tick until 1 has b; cut {0 2 3 4} -> 1; cut 1 -> {2 3 4}',
  'nominate 2; settle; client 3 sends x to 2; tick until 0 has x; heal; cut {0 2 3 4} -> 1; cut 1 -> {2 3 4}',
  'nominate 0; settle; cut 0 -> {3 4}; client 4 sends y to 0; tick until 2 has y; release; tick 3',
].join('; ');

export const EXTRA_LAB_SCENARIOS = [
  ...LOG_CONFLICT_SCENARIOS,
  ...SNAPSHOT_AHEAD_SCENARIOS,
  LATE_REPLY_SCENARIO,
].map((lines) => `${lines.replaceAll('; ', '\n')}\n`);
