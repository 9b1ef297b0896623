// Where a failure fits two mistakes, its facts and its headline name the one that was made. Otherwise a bug that is fixed
// would be found again.

import { describe, expect, it } from 'vitest';
import { findRule } from '../../sim/index.ts';
import type { Edit } from '../designs/planted.ts';
import { led, onTick, WRITE } from './exemptions/logs/common.ts';
import { runTrial } from './exemptions/trial.ts';

const QUORUM = 'if (!hasMajority(node.members, confirms)) return;';

/** The leader counts votes, and needs more than half as many as there are voters. */
const countsVotes = (votes: string): Edit => [
  'leader.ts',
  QUORUM,
  `if (2 * (${votes}) <= node.members.voters.length) return;`,
];

const MISTAKES = {
  'non-voter-answered': countsVotes(
    '[...peers.keys()].filter(confirms).length + (node.members.voters.includes(node.id) ? 1 : 0)',
  ),
  'leader-is-no-voter': countsVotes(
    'node.members.voters.filter((id) => id !== node.id && confirms(id)).length + 1',
  ),
  'earlier-requests-answered': [
    'leader.ts',
    QUORUM,
    `const before = ((node.answeredAtRead ??= {})[request] ??= new Map([...peers].map(([id, peer]) => [id, peer.answered])));
    if (!hasMajority(node.members, (id) => id === node.id || peers.get(id).answered > before.get(id))) return;`,
  ],
} satisfies Record<string, Edit>;

const CLUSTER = 'heartbeatTicks 1, checkQuorum off; no convergence; elect 0; tick 10';
const READ = 'client 1 reads x from 0; tick 20';

/** Old responses of the voter arrive all the time, and the learner is the first to answer a new request. */
const NEAR_LEARNER = `cluster of 2 with 1 learner, ${CLUSTER}; delay 6 on 0 -> 1; tick 12; ${READ}`;

/** The removal of n0 stays uncommitted. One of its three voters is near, and old responses of the others arrive all the time. */
const LEAVING = `cluster of 4 with ${CLUSTER}; delay 30 on {2 3} -> 0; tick 40; remove 0; tick 3; client 1 reads x from 0; tick 30`;

describe('a read without a quorum', () => {
  it.each([
    ['non-voter-answered', NEAR_LEARNER],
    ['earlier-requests-answered', NEAR_LEARNER],
    ['earlier-requests-answered', LEAVING],
    ['leader-is-no-voter', LEAVING],
  ] as const)('is attributed to `%s` alone if that is the planted bug', async (fact, lines) => {
    const [{ failure }] = await runTrial({ design: 'paper', edits: [MISTAKES[fact]], lines });
    expect(failure?.finding).toMatchObject({ rule: 'read-without-quorum', facts: [fact] });
  });
});

it.each([
  ['Committed entry removed', ''],
  ['Lost write', 'isolate 2; '],
])('a follower that drops a committed write is reported as "%s"', async (headline, fault) => {
  const drops = onTick(
    'if (node.id === 1 && node.now > 25 && node.log.last.index === 2) { node.log.truncateFrom(2); node.store({ truncate: 2 }); }',
  );
  const lines = `${led(3)}; ${fault}${WRITE}; tick 20`;
  const [{ failure }] = await runTrial({ design: 'paper', edits: [drops], lines });
  expect(failure?.finding?.rule).toBe('entry-removed');
  expect(failure?.headline ?? findRule('entry-removed')?.headline).toBe(headline);
});
