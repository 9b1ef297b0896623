// The messages of an adapter as packets of the simulated network. Fields that the protocol does not
// have, such as rounds and hints, are 0.

import {
  configurationOf,
  type Entry,
  type Log,
  makeEntry,
  type Message,
  NO_REQUEST,
  type Term,
} from '../../../core/index.ts';
import { isReported, type OtherMessage, UNREPORTED_TERM } from '../../index.ts';
import type { AdapterMessage } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';

/** A message that an adapter made, in the simulator's words, with the original. */
export type Carried = (Message | OtherMessage) & {
  readonly body: unknown;
  /** How often its sender had been started. */
  readonly incarnation: number;
  /** Only if a response says no more than where the log ends: the term of that entry. */
  readonly endTerm?: Term | undefined;
  /** Only if it may answer a leader: the id of the newest request that its sender had got. */
  readonly newestRequest?: number;
};

/** A message of an adapter as the simulator's checks, rules and diagrams see it. */
export function messageFrom(
  { id: from, log, mirror: { incarnation, newestRequest, hasLog, adapter } }: MirroredNode,
  message: AdapterMessage,
): Carried {
  const { kind, to, term, index = 0, logTerm = 0, refused = false, body } = message;
  switch (kind) {
    case 'pre-vote-request':
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        lastLogIndex: index,
        lastLogTerm: logTerm,
        round: 0,
        body,
        incarnation,
      };
    case 'vote-request': {
      const force = message.forced ?? false;
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        lastLogIndex: index,
        lastLogTerm: logTerm,
        force,
        body,
        incarnation,
      };
    }
    case 'pre-vote-response':
      return { kind, from, to, id: 0, term, granted: !refused, round: 0, body, incarnation };
    case 'vote-response':
      return { kind, from, to, id: 0, term, granted: !refused, body, incarnation };
    case 'append-request':
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        prevLogIndex: index,
        prevLogTerm: logTerm,
        prevLogChecksum: 0,
        entries: hasLog
          ? entriesAfter(log, index, message.entries ?? 0)
          : unseenEntries(index, message.entries ?? 0),
        leaderCommit: message.commit ?? 0,
        round: 0,
        body,
        incarnation,
      };
    case 'append-response':
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        success: !refused,
        matchIndex: refused ? 0 : index,
        refusal: refused ? 'log-mismatch' : 'none',
        rejectedIndex: refused ? index : 0,
        hintIndex: 0,
        hintTerm: 0,
        endTerm: message.logEnd === true ? logTerm : undefined,
        newestRequest,
        round: 0,
        body,
        incarnation,
      };
    case 'snapshot-request':
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        index,
        indexTerm: logTerm,
        checksum: 0,
        configuration: configurationOf([]),
        configurationIndex: 0,
        dataChecksum: 0,
        size: 0,
        offset: 0,
        piece: '',
        round: 0,
        body,
        incarnation,
      };
    case 'snapshot-response':
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        index,
        answeredOffset: 0,
        offset: 0,
        matchIndex: refused ? 0 : index,
        newestRequest,
        round: 0,
        body,
        incarnation,
      };
    case 'timeout-now':
      return { kind, from, to, id: 0, term, body, incarnation };
    case 'other':
      return {
        kind,
        from,
        to,
        id: 0,
        term,
        name: message.name ?? '',
        ...(!isReported(adapter.about, 'messages') && { isOpaque: true }),
        body,
        incarnation,
      };
    case 'read-request':
      return { kind, from, to, id: 0, request: NO_REQUEST, body, incarnation };
    case 'read-response':
      return {
        kind,
        from,
        to,
        id: 0,
        request: NO_REQUEST,
        ok: !refused,
        readIndex: index,
        body,
        incarnation,
      };
  }
}

/** Entries are in the log of the node that sends them, so an adapter only says how many. */
function entriesAfter(log: Log, index: number, count: number): readonly Entry[] {
  const entries: Entry[] = [];
  const last = Math.min(index + count, log.lastIndex);
  for (let at = index + 1; at <= last; at++) {
    const entry = log.entryAt(at);
    if (entry !== undefined) entries.push(entry);
  }
  return entries;
}

/** More entries than this in one message are not told apart. */
const UNSEEN_MAX = 1000;

/** Entries of a log that is not reported. Only their indexes are known. */
function unseenEntries(index: number, count: number): readonly Entry[] {
  const content = {
    kind: 'command',
    command: '',
    configuration: null,
    request: NO_REQUEST,
  } as const;
  return Array.from({ length: Math.min(count, UNSEEN_MAX) }, (_, offset) =>
    makeEntry(0, index + 1 + offset, UNREPORTED_TERM, content),
  );
}
