// Messages whose term or vote is not on the disk.

import type { Edit } from '../../../designs/planted.ts';
import type { SomeCases } from '../trial.ts';
import {
  before,
  led,
  onMessage,
  onTick,
  pair,
  plain,
  sendsLate,
  SKIPS_THE_WAIT,
} from './common.ts';

/** A vote response that meets the condition does not wait for the disk. */
const answersAtOnce = (condition: string): Edit => [
  'node.ts',
  'const list =',
  `const list = content.kind === 'vote-response' && ${condition} ? 'messages' :`,
];

/** n2 is behind, and asks the others for their votes. */
const HOPELESS = `${plain(3)}; hold append-request to 2; campaign 0; settle; disk {0 1} slow 4; campaign 2; tick 2`;

/** A candidate with a worse log is rejected, and its term is not adopted. */
const REPEATS_TERM = onMessage(
  `if (message.kind === 'vote-request' && message.term > node.term && message.last.term < node.log.last.term)
     return node.send(message.from, { kind: 'vote-response', serial: message.serial, refused: true }, message.term);`,
);

/** n2 raises its term, and stores it five ticks later, before it asks for votes. */
const WRITES_TERM_LATE = [
  before(
    'election.ts',
    'const isSeparate =',
    `if (node.id === 2) {
    node.hard = { ...node.hard, term: node.term + 1, vote: node.id };
    node.become({ kind: 'candidate', votes: new Set([node.id]) });
    node.askAt = node.now + 5;
    node.ask = () => { node.save({}); askVoters(node, 'vote-request', node.term, forced); };
    return;
  }`,
  ),
  onTick("if (node.askAt === node.now && node.role.kind === 'candidate') node.ask();"),
  before(
    'follower.ts',
    "if (node.role.kind !== 'follower')",
    'if (node.askAt > node.now) node.save({});',
  ),
];

/** A bug: a node accepts a heartbeat of a term that it has not stored. */
const ACCEPTS_HEARTBEAT = onMessage(
  `if (message.entries?.length === 0 && message.term > node.outbox.durable.term)
     return node.send(message.from, { kind: 'append-response', serial: message.serial, refused: false, index: 0 }, message.term);`,
);
const ONLY_HEARTBEATS = `${led(3)}; hold vote-request to 2; hold append-request to 2 with entries; campaign 1; settle`;

const LATE_VOTES = sendsLate("content.kind === 'vote-response' && to === 0");

/** A vote that meets the condition stays in memory. */
const keepsVoteInMemory = (condition: string): Edit =>
  before(
    'election.ts',
    'if (!isPre && vote !== from)',
    `if (!isPre && ${condition}) node.hard = { ...node.hard, vote: from }; else`,
  );

/** n2 votes for n0, and that vote leaves only after n1 has asked in term 2. */
const overtaken = (meanwhile: string): string =>
  `${plain(3)}; cut 0 <-> 1; campaign 0; settle; ${meanwhile}; campaign 1; campaign 1; tick 9`;

/** n0 wins term 1, and campaigns in term 3 before its first AppendEntries leaves. */
const campaignsAgain = (meanwhile: string): string =>
  `${plain(3)}; isolate 2; campaign 0; settle; ${meanwhile}; hold vote-response; campaign 1; settle; campaign 0; tick 9`;

export const VOTES = {
  'term-not-durable/during-write': pair(
    { edits: [answersAtOnce('content.refused')], lines: HOPELESS },
    {
      mistake: 'also grants its vote during that write',
      edits: [answersAtOnce('true')],
      lines: `${led(3)}; disk {0 1} slow 4; campaign 2; tick 2`,
    },
  ),
  'term-not-durable/repeated-term': pair(
    { edits: [REPEATS_TERM], lines: HOPELESS },
    {
      mistake: 'accepts a heartbeat without adopting its term',
      edits: [ACCEPTS_HEARTBEAT],
      lines: `${ONLY_HEARTBEATS}; tick 4`,
    },
  ),
  'term-not-durable/candidate-rejects': pair(
    { edits: WRITES_TERM_LATE, lines: `${led(3)}; campaign 2; tick 9` },
    {
      mistake: 'accepts a heartbeat as a candidate, before it stores the term',
      edits: [ACCEPTS_HEARTBEAT],
      lines: `${ONLY_HEARTBEATS}; campaign 2; tick 4`,
      options: { waive: ['candidate-stays'] },
    },
  ),
  'vote-not-durable/later-term': pair(
    { edits: LATE_VOTES, lines: overtaken('tick') },
    {
      mistake: 'has stored neither its vote nor the later term',
      edits: [keepsVoteInMemory('from === 0'), SKIPS_THE_WAIT],
      lines: overtaken('disk 2 full'),
    },
  ),
  'vote-not-durable/for-winner': pair(
    {
      design: 'no-no-op',
      edits: [keepsVoteInMemory('from === node.leader')],
      lines: `${plain(3)}; hold vote-request to 2; campaign 0; settle; deliver all vote-request`,
    },
    {
      mistake: 'does not store a vote for the winner of the previous term',
      edits: [keepsVoteInMemory('from === node.lastLeader')],
      lines: `${led(3)}; crash 0; restart 0; campaign 0; settle`,
    },
  ),
  'vote-not-durable/winner-stored': pair(
    {
      design: 'vote-for-winner',
      edits: LATE_VOTES,
      lines: `${plain(5)}; partition 0 2 | 1 3 4; campaign 0; settle; heal; campaign 1; tick 9`,
    },
    {
      mistake: 'keeps its vote and the winner only in memory',
      edits: [
        keepsVoteInMemory('from === 0'),
        ['follower.ts', 'node.save({ vote: leader,', 'node.hard = ({ ...node.hard, vote: leader,'],
        [
          'node.ts',
          'this.store({ entries });',
          'this.store({ entries, ...(this.id === 2 && { term: this.term, vote: NOBODY }) });',
        ],
      ],
    },
  ),
  'own-vote-not-durable/later-term': pair(
    { edits: sendsLate("content.kind === 'append-request'"), lines: campaignsAgain('tick') },
    {
      mistake: 'has stored neither its own vote nor the later term',
      edits: [['election.ts', 'isSeparate ? NOBODY : node.id', 'NOBODY'], SKIPS_THE_WAIT],
      lines: campaignsAgain('disk 0 full'),
    },
  ),
  'answers-below-vote/late-vote': pair(
    { edits: LATE_VOTES, lines: overtaken('tick') },
    {
      mistake: 'grants a request that arrives after its later vote',
      edits: [
        before(
          'election.ts',
          'if (!isStale && isFree',
          'if (isStale && from === 0) return node.send(from, { kind, serial, refused: false }, term);',
        ),
      ],
      lines: `${plain(3)}; hold vote-request; campaign 0; campaign 1; drop pending from 1; campaign 1; deliver all vote-request from 1 to 2; deliver all vote-request from 0 to 2; tick 9`,
      failsBy: 'vote-in-old-term',
    },
  ),
} satisfies SomeCases;
