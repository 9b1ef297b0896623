// The steps of membership changes.

import { createDesign } from '../../../../tools/designs/designs.ts';
import type { Answerer } from '../../../../tools/designs/raft/index.ts';
import type { Edit } from '../../../designs/planted.ts';
import { answering } from '../../../protocol/mistakes.ts';
import { afterEachCall, appendVoters, ELECT, leaderIn, onTick } from '../../bugs.ts';
import type { SomeCases } from '../trial.ts';
import { before, can, LED, pair, SHOWS_COMMITS_LATE, THREE, TRY } from './parts.ts';

const JOINS = 'cluster of 3; elect 0; tick until all follow 0';

/** A node without a configuration reports that of the founders. */
const knowsFounders = () =>
  answering(({ status }) => {
    if (status?.members?.voters.length === 0)
      Object.assign(status, { members: { voters: [0, 1, 2] } });
  })(createDesign('empty-joiners')) as Answerer;

const LEAVES_JOINT = 'isJoint(node.members) && isSettled(node, leader)';

/** A new leader appends its configuration again, in place of a no-op. */
const REPEATS: Edit = [
  'election.ts',
  "{ kind: 'no-op' }",
  "{ kind: 'configuration', members: node.members, data: '[]' }",
];

/** The first members begin with two committed entries: n0 alone, and then all of them. */
const BOOTSTRAPS_IN_STEPS: Edit = [
  'inputs.ts',
  "'configuration', members }]);",
  `'configuration', members: { voters: [0] } }, { index: 2, term: 1, kind: 'configuration', members }]); node.commit = 2;`,
];

/** An old voter becomes a learner only with C-new. */
const KEEPS_OLD_VOTERS: Edit[] = [
  ['requests.ts', '{ ...target, outgoing', '{ ...target, learners: members.learners, outgoing'],
  before('requests.ts', 'const needsJoint', 'node.wanted = target.learners;'),
  ['leader.ts', '{ voters, learners });', '{ voters, learners: node.wanted ?? learners });'],
];

/** A leader leaves a joint configuration on request, once that is committed. */
const LEAVES_ON_REQUEST: Edit[] = [
  can('explicit-joint'),
  ['leader.ts', LEAVES_JOINT, 'false'],
  before(
    'requests.ts',
    "if (request.call === 'change')",
    `if (request.joint === 'leave') {
      const { index, members } = node.log.configurationAt(Infinity);
      if (index > node.commit || !isJoint(members)) return 'nothing to leave';
      return void appendMembers(node, { voters: members.voters });
    }`,
  ),
];

/** n0 commits a change, but cannot apply it before it is asked to leave. */
const leavingAfter = (change: string): string =>
  `cluster of 4; no convergence; elect 0; tick 12; disk 0 slow 20; ${change}; tick 6; allow error timed-out: leave joint; tick 4`;

/** n0 reads these answers and a change when its write ends. */
const changingBehindWrite = (answers: string): string =>
  `${THREE}; hold append-response; elect 0; disk 0 slow 4; client 1 sends a to 0; tick 2; ${answers}; remove 2 through 0; tick 4; release; tick 20`;

const RECOVERED = `${THREE}; ${ELECT}; reconfigure to {0 1} staying joint; settle; recover 0 as sole voter, fencing 1 2; ${ELECT}; add 3; tick 20`;

/** The learner n3 lacks an entry that is 25 ticks old. */
const LAGGING = `cluster of 3 with 1 learners, electionTimeout 40..80; no convergence; ${ELECT}; isolate 3; client 1 sends a to 0; tick 25`;
const SHORTER = 'set 0.electionTimeout to 10..20';

export const CHANGES = {
  'earlier-change-open/hidden-commit': pair(
    {
      design: 'blocking+always-joint',
      edits: [SHOWS_COMMITS_LATE],
      lines: `${LED}; hold append-response; remove 2; tick 6; release; tick 9`,
    },
    {
      mistake: 'leaves a joint configuration after a while, without acknowledgements',
      edits: [
        ['leader.ts', LEAVES_JOINT, 'isJoint(node.members) && node.now > leader.membersAt + 3'],
      ],
    },
  ),
  'earlier-change-open/repeated-configuration': pair(
    {
      design: 'paper',
      edits: [REPEATS],
      lines: `${LED}; drop all append-response; ${TRY} remove 2; tick 3; elect 1; tick 3`,
    },
    {
      mistake: 'repeats an open change with each heartbeat',
      edits: [
        before(
          'replication.ts',
          'leader.heartbeatAt = node.now;',
          `if (node.term > 1) node.appendNew(${REPEATS[2]});`,
        ),
      ],
    },
  ),
  'no-commit-in-term/hidden-commit': pair(
    { design: 'status-after-write', lines: changingBehindWrite('release') },
    {
      mistake: 'takes its no-op for committed when a change arrives',
      edits: [
        before('requests.ts', 'const { members, retired }', 'node.commit ||= leader.firstIndex;'),
      ],
      lines: changingBehindWrite('hold append-response'),
    },
  ),
  'joint-step-missing/bootstrap': pair(
    {
      design: 'members-on-apply+first-entry',
      edits: [BOOTSTRAPS_IN_STEPS],
      lines: 'cluster of 3 with 1 learners; tick 40',
    },
    {
      mistake: 'bootstraps its learners as voters',
      edits: [
        [
          'inputs.ts',
          'members }]);',
          'members: { voters: [...members.voters, ...members.learners] } }]);',
        ],
      ],
    },
  ),
  'joint-left-wrongly/late-learners': pair(
    {
      design: 'always-joint',
      edits: KEEPS_OLD_VOTERS,
      lines: 'cluster of 3 with 1 learners; elect 0; tick 12; demote 2; tick 20',
    },
    {
      mistake: 'forgets its other learners',
      edits: [['leader.ts', 'node.wanted ?? learners', 'node.wanted.slice(0, 1)']],
    },
  ),
  'joint-left-unasked/recovery': {
    legal: { given: RECOVERED },
    bug: {
      mistake: 'leaves a joint configuration unasked after a recovery',
      given: `${RECOVERED}; reconfigure to {0} staying joint; settle`,
      bug: onTick(0, (node, out) => appendVoters(node, out, [0])),
    },
  },
  'nothing-to-leave/not-applied': pair(
    {
      design: 'members-on-apply',
      edits: LEAVES_ON_REQUEST,
      lines: leavingAfter('reconfigure to {0 1} staying joint'),
    },
    {
      mistake: 'takes any change that it has not applied for a joint one',
      edits: [['requests.ts', '!isJoint(members)', 'index <= node.applied']],
      lines: leavingAfter('remove 3'),
    },
  ),
  'promoted-too-early/changed-timeout': {
    legal: { given: LAGGING, lines: `${SHORTER}; promote 3; tick 3` },
    bug: {
      mistake: 'goes on to trust a round from before the change',
      given: LAGGING,
      lines: `${SHORTER}; tick 90; promote 3; tick 3`,
      bug: afterEachCall((node) =>
        Object.assign(leaderIn(node)?.peers[3]?.catchUp ?? {}, { isCaughtUp: true }),
      ),
    },
  },
  'wrong-configuration/founders-entry': {
    legal: { library: knowsFounders, lines: `${JOINS}; add 3; tick 20` },
    bug: {
      mistake: 'takes itself for a founder when it joins again on an empty disk',
      library: knowsFounders,
      lines: `${JOINS}; remove 2; tick 20; wipe 2; add 2; tick 20`,
    },
  },
} satisfies SomeCases;
