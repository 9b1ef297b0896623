// Entries: how they are replicated, committed and applied.

import * as core from '../../../core/index.ts';
import { becomeLeader } from '../../../core/transitions.ts';
import {
  after,
  afterEachCall,
  append,
  commitAll,
  DIVERGED,
  ELECT,
  handsOut,
  leaderIn,
  instead,
  LED,
  misreads,
  onTick,
  PLAIN,
  truncateLast,
  UNCONFIRMED,
  UNSENT,
} from '../bugs.ts';
import type { Case } from '../case.ts';

const WRITE = { given: LED, lines: 'client 1 sends a to 0; tick 9' };

const remembers = (change: (leader: core.Leader, peer: number) => unknown): Case => ({
  given: LED,
  lines: 'tick 3',
  bug: after('append-response', (node, { from }) => change(leaderIn(node)!, from)),
});

const handOutLast = ({ log }: core.Node, out: core.Output): void =>
  out.committed.push(log.entryAt(log.lastIndex)!);

export const LOGS = {
  'no-quorum': { given: UNSENT, bug: onTick(0, commitAll) },
  'own-write-counted-early': {
    given: `cluster of 1; ${ELECT}; disk 0 slow 9; client a; tick 2`,
    bug: onTick(0, commitAll),
  },
  'not-acknowledged': { given: UNCONFIRMED, bug: onTick(0, commitAll) },
  'earlier-term-counted': {
    given: `${PLAIN}, noOp off, logs [1] [] [2]; isolate 2; campaign 0; settle; tick 6`,
    bug: onTick(0, commitAll),
  },
  'no-leader-committed': { given: UNCONFIRMED, bug: onTick(1, commitAll) },
  'other-entry-committed': { given: DIVERGED, bug: onTick(0, commitAll) },
  'commit-falls': { given: LED, bug: onTick(1, (node) => (node.commitIndex = 0)) },
  'entry-removed': { given: LED, bug: onTick(1, truncateLast) },
  'entry-replaced': {
    given: LED,
    bug: onTick(1, (node, out) => {
      truncateLast(node, out);
      append(node, out);
    }),
  },
  'acknowledged-entry-removed': { given: UNCONFIRMED, bug: onTick(1, truncateLast) },
  'leader-replaces-entries': { given: UNSENT, bug: onTick(0, truncateLast) },
  'leader-drops-claimed-entry': {
    given: 'cluster of 3 with preVote off, logs [1] [1] [1]; campaign 0',
    lines: 'settle',
    bug: instead('vote-response', (node, response, out) => {
      if (node.role.kind === 'candidate') truncateLast(node, out);
      core.step(node, response, out);
    }),
    waive: ['leader-replaces-entries'],
  },
  'leader-lacks-entry': {
    given: `${PLAIN}; isolate 2; campaign 0; settle; campaign 2; campaign 2`,
    bug: onTick(2, becomeLeader),
    off: ['elected-by-quorum'],
  },
  'entries-not-durable': {
    ...WRITE,
    bug: after('append-request', (_node, _request, out) => (out.write.needed = false)),
  },
  'acknowledges-other-entries': {
    given: DIVERGED,
    lines: 'heal; tick 6',
    bug: misreads('append-request', ({ log }) => ({
      prevLogIndex: log.lastIndex,
      prevLogTerm: log.lastTerm,
      prevLogChecksum: log.lastChecksum,
      entries: [],
      leaderCommit: 0,
    })),
  },
  'position-reused': {
    ...WRITE,
    bug: misreads('append-request', (_node, { entries, prevLogChecksum }) => ({
      entries: entries
        .slice(0, 1)
        .map((entry) =>
          core.makeEntry(prevLogChecksum, entry.index, entry.term, { ...entry, command: 'b' }),
        ),
    })),
  },
  'earlier-entries-differ': {
    given: `${DIVERGED}; client 2 sends b to 1; tick 3`,
    bug: onTick(0, (node, out) => append(node, out, { term: 2, command: 'b' })),
  },
  'match-falls': remembers(({ matchIndex }, peer) => (matchIndex[peer] = 0)),
  'next-not-above-match': remembers(({ nextIndex }, peer) => (nextIndex[peer] = 1)),
  'match-not-acknowledged': remembers(
    ({ matchIndex, nextIndex }, peer) => ([matchIndex[peer], nextIndex[peer]] = [5, 6]),
  ),
  'entry-skipped': {
    given: LED,
    lines: 'client a b; tick 15',
    bug: handsOut((entry) => (entry.index === 2 ? [] : [entry])),
  },
  'entry-applied-again': { given: LED, bug: onTick(1, handOutLast) },
  'uncommitted-entry-applied': { given: UNSENT, bug: onTick(0, handOutLast) },
  'other-entry-applied': { ...WRITE, bug: handsOut((entry) => [{ ...entry, command: 'b' }]) },
  'states-differ': {
    ...WRITE,
    bug: handsOut((entry) => [{ ...entry, request: { client: 7, sequence: 1 } }]),
  },
  'quorum-is-ready': {
    given: LED,
    lines: 'client a; tick 40',
    bug: misreads('append-response', () => ({ matchIndex: 1 })),
  },
  'full-disk': {
    given: LED,
    lines: 'disk 0 full; cut 0 -> 2; client a; tick 80',
    bug: afterEachCall((node) => {
      const leader = leaderIn(node);
      if (leader !== undefined) leader.progressTick = leader.ticks;
    }),
  },
} satisfies Record<string, Case>;
