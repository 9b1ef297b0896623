// Between the words of the protocol and the data that the simulator keeps of a node.

import {
  type Configuration,
  configurationOf,
  dataChecksumOf,
  type Entry,
  type EntryContent,
  type Log,
  makeEntry,
  type Message,
  NO_REQUEST,
  type NodeId,
  type RequestId,
  type Snapshot,
} from '../core/index.ts';
import { AdapterFailure } from './connection.ts';
import type { AdapterEntry, AdapterMessage, AdapterSnapshot, Members } from './messages.ts';

/** A message that an adapter made, in the simulator's words, with the original. */
export type Carried = Message & { readonly body: unknown };

/** `3.17`: request 17 of client 3. */
function requestText({ client, sequence }: RequestId): string {
  return `${client}.${sequence}`;
}

/** Reads what `requestText` wrote. */
function readRequest(text: string): RequestId {
  const dot = text.indexOf('.');
  return { client: Number(text.slice(0, dot)), sequence: Number(text.slice(dot + 1)) };
}

/** A command as the data of an entry: the request that it belongs to, a space, and the command. */
export function commandData(request: RequestId, command: string): string {
  return `${requestText(request)} ${command}`;
}

export function membersOf({ voters, outgoing, learners }: Configuration): Members {
  return {
    voters: [...voters],
    ...(outgoing.length > 0 ? { outgoing: [...outgoing] } : {}),
    ...(learners.length > 0 ? { learners: [...learners] } : {}),
  };
}

export function configurationFrom({
  voters,
  outgoing = [],
  learners = [],
}: Members): Configuration {
  const sorted = configurationOf(voters, learners);
  return {
    voters: sorted.voters,
    outgoing: outgoing.toSorted((a, b) => a - b),
    learners: sorted.learners,
    staged: [],
  };
}

/** An entry as the log of the node has it. `previous` is the checksum of the log before it. */
export function entryFrom(previous: number, entry: AdapterEntry): Entry {
  return makeEntry(previous, entry.index, entry.term, contentOf(entry));
}

function contentOf({ kind, data = '' }: AdapterEntry): EntryContent {
  if (kind !== undefined) {
    return { kind, command: data, configuration: null, request: NO_REQUEST };
  }
  const space = data.indexOf(' ');
  const request = readRequest(data.slice(0, space));
  return { kind: 'command', command: data.slice(space + 1), configuration: null, request };
}

export function entryTo({ index, term, kind, command, request }: Entry): AdapterEntry {
  if (kind === 'command') return { index, term, data: commandData(request, command) };
  return command === '' ? { index, term, kind } : { index, term, kind, data: command };
}

/**
 * The data of a snapshot begins with what the simulator needs to know: the checksum of the log at its
 * end, the index of the members, and the checksum of the data itself.
 */
export function snapshotTo(snapshot: Snapshot): AdapterSnapshot {
  const { index, term, checksum, configuration, configurationIndex, data } = snapshot;
  const facts = [checksum, configurationIndex, snapshot.dataChecksum];
  return {
    index,
    term,
    members: membersOf(configuration),
    data: `${facts.join(' ')} ${data}`,
  };
}

export function snapshotFrom({ index, term, members, data: all }: AdapterSnapshot): Snapshot {
  const facts = all.split(' ', 3);
  const [checksum, configurationIndex, dataChecksum] = facts;
  const data = all.slice(facts.join(' ').length + 1);
  if (dataChecksumOf(data) !== Number(dataChecksum)) {
    const message = `the \`data\` of a snapshot up to ${index} is not what Whitewater gave the node that took it`;
    throw new AdapterFailure('unclear', message);
  }
  return {
    index,
    term,
    checksum: Number(checksum),
    configuration: configurationFrom(members),
    configurationIndex: Number(configurationIndex),
    data,
    dataChecksum: Number(dataChecksum),
  };
}

/** A message of an adapter as the simulator's checks, rules and diagrams see it. */
export function messageFrom(from: NodeId, log: Log, message: AdapterMessage): Carried {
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
      };
    }
    case 'pre-vote-response':
      return { kind, from, to, id: 0, term, granted: !refused, round: 0, body };
    case 'vote-response':
      return { kind, from, to, id: 0, term, granted: !refused, body };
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
        entries: entriesAfter(log, index, message.entries ?? 0),
        leaderCommit: message.commit ?? 0,
        round: 0,
        body,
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
        round: 0,
        body,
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
        round: 0,
        body,
      };
    case 'timeout-now':
      return { kind, from, to, id: 0, term, body };
    case 'other':
      throw new AdapterFailure('unclear', 'messages of the kind `other` cannot be sent yet');
    case 'read-request':
      return { kind, from, to, id: 0, request: NO_REQUEST, body };
    case 'read-response':
      return { kind, from, to, id: 0, request: NO_REQUEST, ok: !refused, readIndex: index, body };
  }
}

/** Entries are in the log of the node that sends them, so an adapter only says how many. */
function entriesAfter(log: Log, index: number, count: number): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = index + 1; at <= index + count; at++) {
    const entry = log.entryAt(at);
    if (entry !== undefined) entries.push(entry);
  }
  return entries;
}
