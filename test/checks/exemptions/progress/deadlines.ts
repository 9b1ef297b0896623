// Commits, shutdowns, promotions and exchanges that take longer than usual.

import * as core from '../../../../core/index.ts';
import type { Edit } from '../../../designs/planted.ts';
import { afterEachCall, instead, leaderIn } from '../../bugs.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import {
  appliesUnless,
  before,
  commitsUnless,
  LED,
  lists,
  onInput,
  PAUSABLE,
  pause,
  shutsDownIf,
  on,
  paper,
} from './edits.ts';

const blocking = on('blocking');

const WRITE = 'client 1 sends a to 0';
/** The acknowledgements of one entry arrive while the leader writes the next. */
const NEXT_WRITE = `cluster of 3 with checkQuorum off, electionTimeout 20..40; elect 0; tick 10; hold append-response; ${WRITE}; tick 9; drop pending from followers to 0; tick 4; disk 0 slow 30 for 3; clock followers stops 40; client 2 sends b to 0; tick 2; release; tick 80`;

/** It applies in its only thread, up to `node.limit`. */
const APPLIES_ITSELF: readonly Edit[] = [
  lists('slow-apply'),
  onInput("if (input.call === 'apply') node.limit = input.limit < 0 ? undefined : input.limit;"),
  appliesUnless('upTo > node.limit'),
];

const IGNORES_ENTRIES_IF_PAUSED = before(
  'follower.ts',
  'const { log, on } = node;',
  'if (node.isPaused) return;',
);
const AWAITS_ALL = commitsUnless(
  '[...leader.peers.values()].some(({ match }) => match < log.last.index)',
);

/** n0 needs its own write, and the other two could go on without it. */
const FULL = `${LED}; disk 0 full for 100; cut 0 -> 2; ${WRITE}`;
const resignsIf = (condition: string): readonly Edit[] => [
  ...PAUSABLE,
  lists('stalled-disks'),
  before(
    'leader.ts',
    'const since =',
    `if (!node.outbox.isWriting) node.idleAt = now;
    if (now > node.idleAt + 20 && ${condition}) return node.become({ kind: 'follower' });`,
  ),
];

const SHUT_DOWN = 'shut down 2 cleanly';

const shutdowns = (endsIf: typeof shutsDownIf) => ({
  'during-write': {
    legal: paper(
      `${LED}; disk 2 slow 90; ${WRITE}; tick 4; ${SHUT_DOWN}`,
      ...endsIf('!node.outbox.isWriting'),
    ),
    bug: {
      ...paper(
        `${LED}; disk 2 slow 3; every 30 ticks: ${WRITE}; ${SHUT_DOWN}`,
        ...endsIf('node.leader < 0'),
      ),
      mistake: 'goes on storing entries for as long as it has a leader',
    },
  },
  'slow-apply': {
    legal: paper(
      `${LED}; pause apply on 2 for 90; ${WRITE}; tick 9; ${SHUT_DOWN}`,
      ...APPLIES_ITSELF,
      ...endsIf('node.applied === node.commit'),
    ),
    bug: {
      ...paper(
        `${LED}; pause apply on 2; ${SHUT_DOWN}`,
        ...APPLIES_ITSELF,
        ...endsIf('node.limit === undefined'),
      ),
      mistake: 'waits for a slow state machine that has nothing to apply',
    },
  },
  'paused-goroutine': {
    legal: paper(`${LED}; ${pause('2')} for 90; ${SHUT_DOWN}`, ...endsIf('!node.isPaused')),
    bug: {
      ...paper(
        `${LED}; ${pause('2')} for 5; every 30 ticks: ${pause('2')} for 5; ${SHUT_DOWN}`,
        ...endsIf('!node.wasPaused'),
      ),
      mistake: 'misses the signal to end during a short pause',
    },
  },
});
const HANGS = shutdowns(shutsDownIf);
/** The shutdown returns at once, and it is a request that waits. */
const LEAVES_OPEN = shutdowns((condition) => [
  onInput("if (input.call === 'shutdown') node.outbox.open.shutDown = { open: 1 };"),
  ...shutsDownIf(condition),
]);
const slowShutdown = (ticks: number) =>
  paper(
    `${LED}; ${SHUT_DOWN}`,
    ...shutsDownIf(`node.now > node.closingAt + ${ticks}`),
    before(
      'switches.ts',
      "name: 'design'",
      "bounds: [{ rule: 'shutdown-hangs', timeouts: 9, reason: 'A thread sleeps.' }],",
    ),
  );
const warns = ({ legal, bug }: ExemptionCases): ExemptionCases => ({
  legal,
  bug: { ...bug, onlyWarns: true },
});

/** A learner that has had to wait is never promoted. */
const givesUpIf = (waits: (node: core.Node, leader: core.Leader) => boolean) =>
  afterEachCall((node) => {
    const leader = leaderIn(node);
    const catchUp = leader?.peers[3]?.catchUp;
    if (catchUp && waits(node, leader))
      Object.assign(catchUp, { target: Infinity, isCaughtUp: false });
  });
const UNCOMMITTED_LEARNER = {
  given: `cluster of 2 with checkQuorum off; elect 0; tick 9`,
  lines: 'pause 1 for 50; add 3 then promote; tick 100',
};
const STOPPED_LEADER = {
  given: 'cluster of 1; elect 0; tick 9',
  lines: 'clock 0 stops 50; add 3 then promote; tick 100',
};

/** Each node begins an exchange with this message, and answers it with the same. */
const echoes = (content: string): readonly Edit[] => [
  onInput(`if (input.call === 'start' || (input.call === 'step' && node.term === 0 && !input.body.last && !input.body.kind.includes('vote')))
    node.send(1 - node.id, { serial: 0, ${content} });`),
];

const LONG_SNAPSHOT = {
  given: `cluster of 3 with snapshotChunk 1; campaign 0; settle; isolate 2; client 1 writes x = ${'a'.repeat(5_200)} to 0; settle; compact 0 to 2`,
  lines: 'heal; tick 5; settle',
};

export const DEADLINES = {
  'quorum-is-ready/during-write': {
    legal: blocking(NEXT_WRITE),
    bug: {
      ...blocking(NEXT_WRITE, commitsUnless('log.last.index > node.commit + 1')),
      mistake: 'commits nothing once a write has overtaken the acknowledgements',
    },
  },
  'quorum-is-ready/slow-apply': {
    legal: blocking(
      `${LED}; pause apply on 0 for 50; ${WRITE}; tick 90`,
      ...PAUSABLE,
      ...APPLIES_ITSELF,
      commitsUnless('log.last.index > node.limit'),
    ),
    bug: {
      ...blocking(
        `${LED}; pause apply on 1; pause apply on 0 for 50; ${WRITE}; tick 90`,
        ...PAUSABLE,
        ...APPLIES_ITSELF,
        commitsUnless('(node.isStuck ||= log.last.index > node.limit)'),
      ),
      mistake: 'does not go on when its state machine does',
    },
  },
  'quorum-is-ready/paused-goroutine': {
    legal: paper(
      `${LED}; ${pause('0')}; ${WRITE}; tick 80`,
      ...PAUSABLE,
      commitsUnless('node.isPaused'),
    ),
    bug: {
      ...paper(
        `${LED}; ${pause('2')}; ${WRITE}; tick 80`,
        ...PAUSABLE,
        IGNORES_ENTRIES_IF_PAUSED,
        AWAITS_ALL,
      ),
      mistake: 'waits for a paused follower that its quorum does not need',
    },
  },
  'quorum-is-ready/shutdown': {
    legal: paper(
      `${LED}; ${WRITE}; tick 1; shut down 0 cleanly`,
      ...shutsDownIf('node.now > node.closingAt + 30'),
      commitsUnless('node.closingAt !== undefined'),
    ),
    bug: {
      ...paper(`${LED}; ${SHUT_DOWN}; ${WRITE}; tick 80`, ...shutsDownIf('true'), AWAITS_ALL),
      mistake: 'waits for a follower that has shut down',
    },
  },
  'quorum-is-ready/unseen-wait': {
    legal: paper(
      `${LED}; drop all append-request with entries; ${WRITE}; tick 120`,
      [
        'replication.ts',
        'const entries = log.after(previous.index).slice(0, last - previous.index);',
        `const entries = log.after(previous.index).slice(0, last - previous.index);
      // Heartbeats name only what the peer is known to have.
      const known = { index: peer.match, term: log.termAt(peer.match) };
      node.sendEarly(peer.id, { kind: 'append-request', serial, previous: known, entries: [], commit });`,
      ],
      ['replication.ts', "if (node.on.has('silent-refusals')) peer", 'peer'],
    ),
    bug: {
      ...paper(`${LED}; drop all append-request to 2 with entries; ${WRITE}; tick 120`, AWAITS_ALL),
      mistake: 'waits for lost entries that its quorum does not need',
    },
  },
  'full-disk/not-promised': {
    legal: paper(`${FULL}; tick 140`),
    bug: {
      ...paper(`${FULL}; tick 140`, lists('stalled-disks')),
      mistake: 'promises to step down, and does not',
    },
  },
  'full-disk/paused-goroutine': {
    legal: paper(`${FULL}; ${pause('0')}; tick 90`, ...resignsIf('!node.isPaused')),
    bug: {
      ...paper(
        `${FULL}; ${pause('0')} for 5; ${pause('2')}; tick 90`,
        ...resignsIf('!node.wasPaused'),
      ),
      mistake: 'no longer watches its disk after a pause',
    },
  },
  'shutdown-hangs/during-write': HANGS['during-write'],
  'shutdown-hangs/slow-apply': HANGS['slow-apply'],
  'shutdown-hangs/paused-goroutine': HANGS['paused-goroutine'],
  'shutdown-hangs/by-adapter': {
    legal: slowShutdown(75),
    bug: { ...slowShutdown(100), mistake: 'needs longer than its own bound' },
  },
  'open-after-shutdown/during-write': warns(LEAVES_OPEN['during-write']),
  'open-after-shutdown/slow-apply': warns(LEAVES_OPEN['slow-apply']),
  'open-after-shutdown/paused-goroutine': warns(LEAVES_OPEN['paused-goroutine']),
  'no-promotion/cannot-change': {
    legal: UNCOMMITTED_LEARNER,
    bug: {
      ...UNCOMMITTED_LEARNER,
      bug: givesUpIf((node) => node.configurationIndex > node.commitIndex),
      mistake: 'gives up a promotion that has to wait for a commit',
    },
  },
  'no-promotion/unsteady-contact': {
    legal: STOPPED_LEADER,
    bug: {
      ...STOPPED_LEADER,
      bug: givesUpIf((node) => node.configurationIndex <= node.commitIndex),
      mistake: 'gives up the promotion of a learner that had to wait',
    },
  },
  'endless-exchange/polling': {
    legal: paper('cluster of 2; settle', ...echoes("kind: 'greeting'")),
    bug: {
      ...paper(
        'cluster of 2; settle',
        ...echoes("kind: 'append-response', refused: true, index: 0, hint: 0, commit: 0"),
      ),
      mistake: 'answers a rejection with a rejection while it has no leader',
    },
  },
  'endless-exchange/catching-up': {
    legal: LONG_SNAPSHOT,
    bug: {
      ...LONG_SNAPSHOT,
      bug: instead('snapshot-request', (node, request, out) => {
        if (request.offset > 5_000) node.receiving = null;
        core.step(node, request, out);
      }),
      mistake: 'begins again shortly before the last chunk',
    },
  },
} satisfies SomeCases;
