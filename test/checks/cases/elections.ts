// Terms, votes and leaders.

import * as core from '../../../core/index.ts';
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
} from '../../../core/transitions.ts';
import {
  after,
  afterEachCall,
  assumes,
  ELECT,
  erasesVote,
  ignores,
  instead,
  LED,
  misreads,
  missends,
  onTick,
  PLAIN,
  SUCCEEDED,
} from '../bugs.ts';
import type { Bug, Case } from '../case.ts';

const RIVALS = { given: PLAIN, lines: 'campaign 0; campaign 1; settle' };
const RESTART = { given: LED, lines: 'crash 1; restart 1' };
const BEHIND = { given: 'cluster of 3 with logs [1] [1] []', lines: 'campaign 2; settle' };
/** n2 does not hear its leader, but reaches everyone. */
const DEAF = 'cut 0 -> 2; tick 30';

const heeds = (id: number): Case => ({
  given: `cluster of 3 with preVote off; ${ELECT}`,
  lines: DEAF,
  bug: misreads('vote-request', (node) => ({ force: node.id === id })),
});

const restartsWith = (fields: Partial<core.DurableState>): Bug => ({
  restoreNode: (id, options, members, durable) =>
    core.restoreNode(id, options, members, { ...durable, ...fields }),
});

const timesOut = onTick(1, becomePreCandidate);

export const ELECTIONS = {
  'two-leaders': { given: LED, lines: 'tick 3', bug: after('append-request', becomeLeader) },
  'two-votes': { ...RIVALS, bug: missends('vote-response', { granted: true }) },
  'term-falls': { given: LED, bug: onTick(1, (node) => (node.currentTerm = 0)) },
  'vote-cleared': { given: LED, bug: onTick(1, (node) => (node.votedFor = core.NOBODY)) },
  'sent-vote-erased': {
    given: LED,
    bug: onTick(1, erasesVote),
    waive: ['vote-cleared'],
  },
  'vote-changed': {
    ...RIVALS,
    bug: after('vote-request', (node, { from }) => node.id === 2 && (node.votedFor = from)),
  },
  'restart-loses-term': { ...RESTART, bug: restartsWith({ term: 0 }) },
  'restart-loses-vote': { ...RESTART, bug: restartsWith({ votedFor: core.NOBODY }) },
  'leader-never-elected': { given: LED, bug: onTick(1, (node) => (node.leaderId = 2)) },
  'leader-of-earlier-term': { given: SUCCEEDED, bug: onTick(2, (node) => (node.leaderId = 0)) },
  'too-few-votes': { given: `${PLAIN}; isolate 0; campaign 0`, bug: onTick(0, becomeLeader) },
  'votes-not-arrived': {
    given: `${PLAIN}; hold vote-response; campaign 0; settle`,
    bug: onTick(0, becomeLeader),
  },
  'term-not-durable': {
    given: PLAIN,
    lines: 'campaign 0',
    bug: afterEachCall((_node, out) => (out.write.needed = false)),
  },
  'vote-not-durable': {
    given: PLAIN,
    lines: 'campaign 0; settle',
    bug: after('vote-request', (node) => (node.votedFor = core.NOBODY)),
  },
  'own-vote-not-durable': {
    given: `${PLAIN}; isolate 2`,
    lines: 'campaign 0; settle',
    bug: afterEachCall((node) => node.id === 0 && (node.votedFor = core.NOBODY)),
  },
  'claims-better-log': {
    given: PLAIN,
    lines: 'campaign 0',
    bug: missends('vote-request', { lastLogIndex: 9 }),
  },
  'vote-for-shorter-log': {
    given: `${PLAIN}, logs [1] [1] []`,
    lines: 'campaign 2; campaign 2; settle',
    bug: misreads('vote-request', () => ({ lastLogTerm: 9 })),
  },
  'pre-vote-for-shorter-log': {
    ...BEHIND,
    bug: misreads('pre-vote-request', () => ({ lastLogTerm: 9 })),
  },
  'vote-not-asked-for': {
    given: PLAIN,
    bug: onTick(1, (node, out) => {
      const log = { lastLogIndex: 0, lastLogTerm: 0 };
      core.step(
        node,
        { kind: 'vote-request', from: 2, to: 1, id: 0, term: 1, force: false, ...log },
        out,
      );
    }),
  },
  'vote-in-old-term': {
    given: `${PLAIN}; hold vote-request from 0; campaign 0; campaign 1; campaign 1; settle`,
    lines: 'release; settle',
    bug: missends('vote-response', { granted: true, term: 1 }),
  },
  'old-leader-obeyed': {
    given: `${PLAIN}; ${ELECT}; isolate 0; campaign 1; settle; heal`,
    lines: 'tick 0 2 times; settle',
    bug: misreads('append-request', (node) => ({ term: node.currentTerm })),
  },
  'answers-below-vote': {
    given: `${PLAIN}; ${ELECT}; isolate 0; hold vote-response; campaign 1; settle; heal; cut 0 <-> 1`,
    lines: 'client 1 sends a to 0; tick 3',
    bug: instead('append-request', (node, request, out) => {
      const { currentTerm, votedFor } = node;
      core.step(Object.assign(node, { currentTerm: request.term }), request, out);
      Object.assign(node, { currentTerm, votedFor });
    }),
    waive: ['old-leader-obeyed', 'leader-of-earlier-term'],
  },
  'too-few-pre-votes': {
    given: 'cluster of 3; isolate 0; tick until 0.state is pre-candidate',
    bug: onTick(0, (node, out) => becomeCandidate(node, false, out)),
  },
  'candidate-stays': {
    given: LED,
    lines: 'tick 3',
    bug: after(
      'append-request',
      (node) => (node.role = { kind: 'candidate', ballots: [], force: false }),
    ),
  },
  'vote-restarts-no-timer': { given: `${PLAIN}; campaign 0; tick; crash 0`, bug: timesOut },
  'times-out-early': { given: LED, bug: timesOut },
  'leader-heeds-candidate': heeds(0),
  'follower-heeds-candidate': heeds(1),
  'term-without-campaign': {
    given: LED,
    bug: onTick(1, (node, out) => becomeFollower(node, 2, core.NOBODY, out)),
  },
  'campaign-without-pre-votes': { given: LED, lines: DEAF, bug: assumes({ preVote: false }) },
  'pre-votes-against-leader': {
    given: LED,
    lines: DEAF,
    bug: missends('pre-vote-response', { granted: true, term: 2 }),
  },
  'steps-down-with-quorum': {
    given: LED,
    bug: onTick(0, (node, out) => becomeFollower(node, 1, core.NOBODY, out)),
  },
  'leads-without-quorum': {
    given: LED,
    lines: 'isolate 0; tick 40',
    bug: assumes({ checkQuorum: false }),
  },
  'transfer-fails': {
    given: `${LED}; tick 20`,
    lines: 'transfer leadership to 1; tick 20',
    bug: ignores('timeout-now'),
  },
  'rejection-restarts-timer': {
    given: `${PLAIN}; elect 0; tick 5; cut 0 <-> 2; client a; tick 5; isolate 0`,
    lines: 'clock 2 runs 400%; tick 100; no convergence',
    adapter: (answer) => answer,
    bug: {
      step(node, message, out) {
        core.step(node, message, out);
        if (message.kind === 'vote-request') node.electionElapsed = 0;
      },
    },
  },
} satisfies Record<string, Case>;
