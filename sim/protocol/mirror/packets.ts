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

/** A library's message as a packet of the simulator, with the original in `body`. */
export type LibraryPacket = (Message | OtherMessage) & {
  readonly body: unknown;
  /** How often the sender had been started. */
  readonly incarnation: number;
  /** For a response with `logEnd`, which only says where its sender's log ends: the term of that last entry. */
  readonly endTerm?: Term | undefined;
  /**
   * For a response to AppendEntries or InstallSnapshot: the id of the newest request that its sender had
   * received.
   */
  readonly newestRequest?: number;
};

/** A message of an adapter as the simulator's checks, rules and diagrams see it. */
export function messageFrom(
  { id: from, log, mirror: { incarnation, newestRequest, hasLog, adapter } }: MirroredNode,
  message: AdapterMessage,
): LibraryPacket {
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
          : placeholderEntries(index, message.entries ?? 0),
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

/** Looks up the entries of an AppendEntries in its sender's log, because an adapter reports only their number. */
function entriesAfter(log: Log, index: number, count: number): readonly Entry[] {
  const entries: Entry[] = [];
  const last = Math.min(index + count, log.lastIndex);
  for (let at = index + 1; at <= last; at++) {
    const entry = log.entryAt(at);
    if (entry !== undefined) entries.push(entry);
  }
  return entries;
}

/** The most placeholder entries that are created for one message. */
const PLACEHOLDER_ENTRIES_MAX = 1000;

/**
 * Placeholders for the entries of an AppendEntries, if the adapter reports no log. Only their indexes are
 * real.
 */
function placeholderEntries(index: number, count: number): readonly Entry[] {
  const content = {
    kind: 'command',
    command: '',
    configuration: null,
    request: NO_REQUEST,
  } as const;
  return Array.from({ length: Math.min(count, PLACEHOLDER_ENTRIES_MAX) }, (_, offset) =>
    makeEntry(0, index + 1 + offset, UNREPORTED_TERM, content),
  );
}
