// What a follower acknowledges, obeys and removes.

import type { Edit } from '../../../designs/planted.ts';
import type { SomeCases } from '../trial.ts';
import {
  before,
  led,
  MINORITY,
  onMessage,
  onNewTerm,
  onStart,
  pair,
  sendsLate,
  SKIPS_THE_WAIT,
  TWO_WRITES,
  WRITE,
} from './common.ts';

/** n1 follows n2 in term 2, and votes for n3 in term 3. n0 learns nothing of that. */
const MOVES_ON = 'hold all to 0; hold all from 0; heal; campaign 2; settle; campaign 3; settle';

const LATE_ACKNOWLEDGEMENT = {
  edits: sendsLate("content.kind === 'append-response' && to === 0"),
  lines: `${MINORITY}; client 3 sends c to 0; ${TWO_WRITES}; ${MOVES_ON}; tick 9`,
};

const ACKNOWLEDGES_OLD_REQUEST = {
  mistake: 'acknowledges a deposed leader’s entries, which it never had',
  edits: [
    onMessage(`if (message.entries?.length > 0 && message.term < node.term)
    return node.send(message.from, { kind: 'append-response', serial: message.serial, refused: false, index: message.entries.at(-1).index }, message.term);`),
  ],
  lines: `${MINORITY}; hold all from 0; ${WRITE}; ${MOVES_ON}; deliver all append-request from 0 to 1; tick 9`,
};

/** One write is under way at a time. The next has all that changed meanwhile, and responses wait for it. */
const BATCHES_WRITES: Edit[] = [
  before(
    'node.ts',
    'this.outbox.store(write,',
    `if (this.outbox.isWriting) {
    this.batch ??= { from: Infinity, messages: [] };
    this.batch.from = Math.min(this.batch.from, write.entries?.[0].index ?? Infinity);
    return;
  }`,
  ),
  before(
    'node.ts',
    'const list =',
    'if (this.batch) return void this.batch.messages.push(describe({ ...content, from: this.id, to, term }));',
  ),
  [
    'node.ts',
    'commit: this.commit }',
    'commit: Math.min(this.commit, this.outbox.durable.index) }',
  ],
  before(
    'inputs.ts',
    'countVotes(node);',
    `if (node.batch && !node.outbox.isWriting) {
    const { from, messages } = node.batch;
    node.batch = undefined;
    node.store({ entries: node.log.after(from - 1) });
    (node.outbox.open.messagesAfterWrite ??= []).push(...messages);
  }`,
  ),
];

/** A received snapshot is acknowledged once it is stored. A second write resets the log. */
const RESETS_LOG_LATER: Edit[] = [
  [
    'follower.ts',
    'node.store({ snapshot });',
    'node.outbox.open.memory = [{ snapshot }]; node.store({ snapshot, keepsLog: true, diskOnly: true }); node.reset = snapshot.index;',
  ],
  [
    'server.ts',
    'outbox.written();',
    'outbox.written(); if (node.reset) node.store({ truncate: node.reset + 1, compact: node.reset, diskOnly: true }); node.reset = 0;',
  ],
];

/** A node stores a snapshot, and then drops its conflicting log in a second write. */
const DROPS_LOG_NEXT: Edit = [
  'follower.ts',
  'node.store({ snapshot });',
  'node.store({ snapshot, keepsLog: true }); node.store({ truncate: snapshot.index + 1 });',
];

/** The same after a crash between these writes. */
const DROPS_LOG_AT_START = onStart(
  `const [next] = log.after(log.base.index);
  if (next?.term < log.base.term) { log.truncateFrom(next.index); node.store({ truncate: next.index }); }`,
);

/** n1 has more entries of term 1 than the snapshot of term 2 covers, and crashes once it has stored that. */
const CRASHES_AFTER_SNAPSHOT =
  `${MINORITY}; ${TWO_WRITES}; client 3 sends c to 0; tick 3; crash 0; campaign 2; tick 6; compact 2; hold snapshot-request; heal; tick 6; ` +
  'disk 1 full; deliver next snapshot-request to 1; disk 1 completes 1 write; crash 1; disk 1 works; restart 1; tick 9; release; tick 20';

/** During a write, a node puts an AppendEntries of its term aside until its next call. */
const READS_LATER = before(
  'server.ts',
  "if (input.call === 'start')",
  `const { aside } = node;
  node.aside = undefined;
  if (aside) receive(node, aside);
  if (input.call === 'step' && input.body.entries && input.body.term === node.term && node.outbox.isWriting) return void (node.aside = input.body);`,
);

/** n1 leads term 2, and heartbeats of n0 are still on their way. */
const OLD_HEARTBEATS = `${led(3)}; hold all from 0; hold all to 0; tick 3; campaign 1; settle; tick 3`;

const acceptsOldRequestIf = (condition: string): Edit =>
  before(
    'inputs.ts',
    'if (!isCurrent)',
    `if (!isCurrent && ${condition}) return takeEntries(node, message);`,
  );

/** Figure 8: n0 commits 2@1 in term 3. Only then does a held request of term 2 reach n1, which has that entry. */
const committedBehind = (kind: string): string =>
  `${MINORITY}; ${WRITE}; hold all to 1; hold ${kind} from 4; hold all from 0 to 4; crash 0; heal; campaign 4; settle; ` +
  `restart 0; isolate 0; campaign 0; settle; heal; campaign 0; settle; check 0.commitIndex is 3; deliver next ${kind} from 4 to 1; tick`;

/** A bug: in a new term, n1 gives up what it does not know to be committed. */
const givesUpEntries = (write: string) => ({
  edits: [
    onNewTerm(
      `const index = node.commit + 1; if (node.id === 1 && index <= node.log.last.index) { node.log.truncateFrom(index); ${write}; }`,
    ),
  ],
  lines: committedBehind('vote-request'),
});

export const FOLLOWERS = {
  'entries-not-durable/replaced-since': pair(LATE_ACKNOWLEDGEMENT, {
    ...ACKNOWLEDGES_OLD_REQUEST,
    lines: ACKNOWLEDGES_OLD_REQUEST.lines.replace('heal', 'hold append-request to 1; heal'),
  }),
  'acknowledges-other-entries/replaced-since': pair(LATE_ACKNOWLEDGEMENT, ACKNOWLEDGES_OLD_REQUEST),
  'answers-below-vote/replaced-since': pair(LATE_ACKNOWLEDGEMENT, {
    ...ACKNOWLEDGES_OLD_REQUEST,
    failsBy: 'acknowledges-other-entries',
  }),
  'entries-not-durable/replaced-before-write': pair(
    {
      edits: BATCHES_WRITES,
      lines: `${MINORITY}; disk 1 full; ${TWO_WRITES}; partition 0 | 1 2 3 4; campaign 2; settle; disk 1 completes 1 write; disk 1 works; tick 3`,
    },
    { mistake: 'responds before the later leader’s entries are durable', edits: [SKIPS_THE_WAIT] },
  ),
  'entries-not-durable/under-snapshot': pair(
    {
      edits: RESETS_LOG_LATER,
      lines: `${MINORITY}; ${TWO_WRITES}; crash 0; campaign 2; tick 6; compact 2; hold snapshot-request; heal; tick 6; disk 1 slow 3; deliver next snapshot-request to 1; tick 9`,
    },
    {
      mistake: 'acknowledges the snapshot while its disk still has a longer, conflicting log',
      edits: [
        [
          'follower.ts',
          "node.send(from, { kind: 'snapshot-response', serial, index: snapshot",
          "node.sendEarly(from, { kind: 'snapshot-response', serial, index: snapshot",
        ],
      ],
    },
  ),
  'conflict-kept-after-snapshot/dropped-next': {
    legal: {
      design: 'blocking',
      edits: [DROPS_LOG_NEXT, DROPS_LOG_AT_START],
      lines: CRASHES_AFTER_SNAPSHOT,
    },
    bug: {
      mistake: 'drops the log in the next write, but not after a crash between the two',
      design: 'blocking',
      edits: [DROPS_LOG_NEXT],
      lines: CRASHES_AFTER_SNAPSHOT,
    },
  },
  'acknowledges-other-entries/unreported-entries': pair(
    {
      design: 'no-no-op',
      edits: BATCHES_WRITES,
      lines: `${MINORITY}; disk 0 full; ${TWO_WRITES}; partition 0 | 1 2 3 4; campaign 2; tick 6`,
    },
    {
      mistake: 'acknowledges its whole log, which is longer than the leader’s',
      edits: [
        ['follower.ts', 'Math.min(index, node.outbox.durable.index)', 'node.outbox.durable.index'],
      ],
    },
  ),
  'old-leader-obeyed/during-write': pair(
    {
      edits: [READS_LATER],
      lines: `${OLD_HEARTBEATS}; disk 2 full; client 1 sends a to 1; tick 3; hold all to 2; tick 3; deliver next append-request from 1 to 2; deliver next append-request from 0 to 2`,
    },
    {
      mistake: 'accepts a deposed leader’s request during a write',
      edits: [acceptsOldRequestIf('node.outbox.isWriting')],
    },
  ),
  'old-leader-obeyed/own-work': pair(
    {
      design: 'late-refusals',
      edits: [
        before(
          'server.ts',
          "if (input.call === 'tick') {",
          "if (input.call === 'step') queue.push(...inbox.splice(0));",
        ),
      ],
      lines: `${OLD_HEARTBEATS}; settle; client 1 sends a to 1; settle; deliver next append-request from 0 to 1`,
    },
    {
      mistake: 'accepts a deposed leader’s request while it leads',
      edits: [acceptsOldRequestIf("node.role.kind === 'leader'")],
    },
  ),
  'entry-removed/committed-later': pair(
    { design: 'separate-truncation', lines: committedBehind('append-request') },
    {
      mistake: 'truncates its log for a candidate',
      ...givesUpEntries('node.store({ truncate: index })'),
    },
  ),
  'entry-replaced/committed-later': pair(
    { lines: committedBehind('append-request') },
    {
      mistake: 'overwrites an entry with one that no leader made',
      ...givesUpEntries("node.append([{ index, term: message.term, kind: 'no-op' }])"),
    },
  ),
} satisfies SomeCases;
