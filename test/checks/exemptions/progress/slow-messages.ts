// Steps after the election that a Raft may put off while messages are slow, although its leader lasts.

import type { Edit } from '../../../designs/planted.ts';
import { after, ignores, leaderIn } from '../../bugs.ts';
import type { Case } from '../../case.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import { before, onInput, paper } from './edits.ts';

const STEADY = 'cluster of 3 with checkQuorum off; campaign 0; settle; tick 10';
/** The final check repeats a missing read in many copies, which two nodes and rare heartbeats make cheaper. */
const QUIET = 'cluster of 2 with checkQuorum off, heartbeat 5; campaign 0; settle; tick 10';
const SLOW = 'set network.latency to 6; tick 20';

/** Sets `node.isSlow` while requests or responses take long, and `node.wasSlow` for good. */
const MEASURES: readonly Edit[] = [
  ['node.ts', '{ from, to, term,', '{ from, to, term, sentAt: this.now,'],
  onInput(`if (input.body?.sentAt) node.isSlow = node.now > input.body.sentAt + 4;
    node.wasSlow ||= node.isSlow;`),
];

function waits(lines: string, edit: (condition: string) => Edit): ExemptionCases {
  const trial = (condition: string) => ({
    ...paper(lines, ...MEASURES, edit(condition)),
    options: { disabled: ['responsiveness'] } as const,
  });
  return {
    legal: trial('node.isSlow'),
    bug: { ...trial('node.wasSlow'), mistake: 'does not go on when messages are fast again' },
  };
}

/** Reads need a lease, which is over before a slow message has renewed it. */
const needsLease = (role: string, answer = ''): ExemptionCases =>
  waits(`${QUIET}; ${SLOW}`, (isSlow) =>
    onInput(
      `if (input.call === 'read' && node.role.kind === '${role}' && ${isSlow}) return ${answer};`,
    ),
  );

/** n2 needs a snapshot, and drops one whose deadline has passed. */
const NEEDS_SNAPSHOT = `${STEADY}; ${SLOW}; isolate 2; client 1 sends a to 0; tick 30; compact 0`;
const dropsSnapshot = (condition: string): Edit =>
  before('follower.ts', 'if (snapshot.index > node.commit) {', `if (${condition}) return;`);
const LATE_SNAPSHOT = waits(NEEDS_SNAPSHOT, dropsSnapshot);

/** The leader promotes a learner only after several rounds, and if it answers within so many ticks. */
const promotesWithin = (ticks: number): Case => ({
  given: 'cluster of 1 with heartbeat 8; elect 0; set network.latency to 3',
  lines: 'add 3 then promote through 0; tick 20',
  bug: after('append-response', (node) => {
    const peer = leaderIn(node)?.peers[3];
    if (peer?.catchUp)
      peer.catchUp.isCaughtUp &&= peer.catchUp.rounds > 9 && peer.silentTicks < ticks;
  }),
});

/** The peer turns to another source before the response of the last one arrives. */
const SLOW_PEER = {
  given: `${STEADY}; attach 3 to 2; tick 9`,
  lines: 'set network.latency to 6; set 3.electionTimeout to 7..9; cut 2 -> 3; tick 20',
};

export const SLOW_MESSAGES = {
  'leader-ignores-read/slow-messages': needsLease('leader'),
  'leader-refuses-read/slow-messages': needsLease('leader', "'no lease'"),
  'member-ignores-read/slow-messages': needsLease('follower'),
  'member-behind/slow-messages': LATE_SNAPSHOT,
  'idle-member-behind/slow-messages': {
    legal: LATE_SNAPSHOT.legal,
    bug: {
      ...paper(
        NEEDS_SNAPSHOT,
        before(
          'replication.ts',
          'const serial = ++',
          'if (needsSnapshot && log.last.index === snapshot.index) return;',
        ),
      ),
      mistake: 'sends a snapshot only after the next write, however fast messages are',
    },
  },
  // The leader keeps the old voters until the new ones answer promptly.
  'stays-joint/slow-messages': waits(`${STEADY}; ${SLOW}; reconfigure to {0}; tick 30`, (isSlow) =>
    before('leader.ts', 'isSettled(node, leader)) {', `!${isSlow} &&`),
  ),
  'no-promotion/slow-messages': {
    legal: promotesWithin(5),
    bug: { ...promotesWithin(0), mistake: 'would not promote after a fast round either' },
  },
  'peer-behind/slow-messages': {
    legal: SLOW_PEER,
    bug: {
      ...SLOW_PEER,
      bug: ignores('fetch-response'),
      mistake: 'would not take a prompt response either',
    },
  },
} satisfies SomeCases;
