// What the final check lets pass in a cluster that recovers.

import * as core from '../../../../core/index.ts';
import type { Edit } from '../../../designs/planted.ts';
import { instead, LED as CORE_LED, misreads } from '../../bugs.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import { appliesUnless, before, LED, onInput, on, paper, READS_THROUGH_LOG } from './edits.ts';

const withoutNoOp = on('no-no-op');

/** n0 commits an entry, and is lost before it tells anybody. */
const UNTOLD =
  'client 1 sends a to 0; tick until 0.commitIndex is 1; wipe 0; drop pending from 0 to 1; drop pending from 0 to 2';
const JOINT = `cluster of 3; elect 0; client 1 sends a to 0; tick 9; hold append-response; reconfigure to {1}; tick 3; crash 0; release; elect 1`;

/** Leaders hand over until shortly before the deadline. They end a joint configuration at a write, or after so many ticks. */
const endsJointAfter = (ticks: number) =>
  paper(
    'cluster of 4; elect 0; tick 10; reconfigure to {0 1}; tick 9',
    before(
      'leader.ts',
      'isSettled(node, leader)) {',
      `(node.now > leader.membersAt + ${ticks} || node.log.last.index > Math.max(2, leader.firstIndex)) &&`,
    ),
    onInput(`if (input.call === 'tick' && node.now % 50 === 0 && node.now <= 400)
      takeRequest(node, { call: 'transfer', to: 1 - node.id });`),
  );

/** A candidate takes the entries of its term's leader, and stays a candidate. */
const STAYS_CANDIDATE: readonly Edit[] = [
  [
    'follower.ts',
    "if (node.role.kind !== 'follower') node.become",
    "if (node.role.kind === 'candidate') return void (node.timerStartedAt = node.now); if (node.role.kind !== 'follower') node.become",
  ],
];
const RIVALS = 'cluster of 3 with preVote off; time out 0; time out 1; tick 20';

/** A node may hand over or stand still at any time, here at the first read. With the bug, each read causes it. */
function leaderChanges(atRead: string, nodes = 3): ExemptionCases {
  const trial = (condition: string) =>
    paper(
      // The final check repeats a missing read in many copies, which rare heartbeats make cheaper.
      `cluster of ${nodes} with checkQuorum off, heartbeat 8; elect 0; tick 10`,
      onInput(`if (node.now < node.sleepsUntil) return;
      const leads = node.role.kind === 'leader';
      const sleep = () => void (node.sleepsUntil = node.now + 70);
      const handOver = () => takeRequest(node, { call: 'transfer', to: node.id === 0 ? 1 : 0 });
      if (input.call === 'read' && ${condition}) { ${atRead} }`),
    );
  return {
    legal: trial('node.term === 1'),
    bug: { ...trial('true'), mistake: 'loses its leader at every read' },
  };
}

/** n2 leads, and is cut off when only it has applied the command. */
const BLACK_BOX = {
  reports: [],
  given: 'cluster of 3 with noOp off; tick 60; client 1 sends a to 2; tick 4; isolate 2; tick 60',
};

const REMOVED_SOURCE = `${CORE_LED}; attach 3 to 2; tick 20; remove 2; tick 20`;
/** A peer could try eleven lost members before it finds a running one. */
const AMONG_MANY_LOST =
  'cluster of 24; elect 0; tick 9; attach 24 to 23; tick 20; wipe 12 13 14 15 16 17 18 19 20 21 22; remove 23; tick 3';
const KEEPS_FIRST_SOURCE = {
  bug: instead(
    'fetch-response',
    (node, response, out) => response.from === 2 && core.step(node, response, out),
  ),
  mistake: 'takes entries only from its first source, which is gone',
};

export const LAST_STEPS = {
  'idle-member-behind/no-entry-in-term': {
    legal: withoutNoOp(`${LED}; ${UNTOLD}`),
    bug: {
      ...withoutNoOp(`${LED}; isolate 2; client 1 sends a to 0; tick 9; wipe 0`, [
        'replication.ts',
        'previous, entries, commit }',
        'previous, entries, commit: log.last.term === node.term ? commit : 0 }',
      ]),
      mistake: 'does not even pass on the commit index that it knows',
    },
  },
  'idle-member-behind/only-commands': {
    legal: paper(
      LED,
      appliesUnless('log.after(applied, upTo).every(({ kind }) => kind === "no-op")'),
      READS_THROUGH_LOG,
    ),
    bug: {
      ...paper(`${LED}; client a; tick 9`, appliesUnless('id === 2 && upTo < 3')),
      mistake: 'also keeps its first command until the next one',
    },
  },
  'idle-member-behind/unknown-leader': {
    legal: BLACK_BOX,
    bug: {
      ...BLACK_BOX,
      bug: misreads('append-request', () => ({ leaderCommit: 0 })),
      mistake: 'stays behind after a new write, too',
      failsBy: 'member-behind',
    },
  },
  'idle-joint/no-entry-in-term': {
    legal: withoutNoOp(JOINT),
    bug: {
      ...withoutNoOp(
        `${JOINT}; client 1 sends b to 1; tick 9`,
        before('leader.ts', 'isSettled(node, leader)) {', 'node.commit > leader.firstIndex &&'),
      ),
      mistake: 'waits for a second entry of its term',
    },
  },
  'idle-joint/new-leader': {
    legal: endsJointAfter(60),
    bug: { ...endsJointAfter(Infinity), mistake: 'waits for a write however long it leads' },
  },
  'member-behind/obeys-as-candidate': {
    legal: { ...paper(RIVALS, ...STAYS_CANDIDATE), options: { failOn: 'act' } },
    bug: {
      ...paper(RIVALS, ...STAYS_CANDIDATE, appliesUnless("node.role.kind === 'candidate'")),
      options: { failOn: 'act' },
      mistake: 'applies nothing as such a candidate',
    },
  },
  'peer-behind/no-source': {
    legal: { given: `${CORE_LED}; wipe 2; attach 3 to 2; tick 20` },
    bug: { given: `${CORE_LED}; attach 3 to 2; tick 20; wipe 2`, ...KEEPS_FIRST_SOURCE },
  },
  'peer-behind/unfit-source': {
    legal: { given: AMONG_MANY_LOST },
    bug: { given: `${REMOVED_SOURCE}; wipe 2`, ...KEEPS_FIRST_SOURCE },
  },
  'leader-ignores-read/leader-changed': leaderChanges('if (leads) return sleep();'),
  'member-ignores-read/leader-changed': leaderChanges(
    'if (leads) handOver(); else if (node.id === 2) return sleep();',
  ),
  'leader-refuses-read/leader-changed': leaderChanges('if (leads) return handOver();', 2),
} satisfies SomeCases;
