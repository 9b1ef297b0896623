// Between the data of the built-in Raft and that of the adapter protocol.

import {
  type Configuration,
  configurationOf,
  type DurableState,
  type Entry,
  LOG_START,
  type LogBase,
  makeEntry,
  type Message,
  NO_REQUEST,
  type RequestId,
  type Snapshot,
} from '../../core/index.ts';
import type { AdapterOutput, Call } from '../../sim/protocol/index.ts';

type Start = Call<'start'>;
type Members = Start['members'];
type ProtocolEntry = Start['entries'][number];
type ProtocolSnapshot = NonNullable<Start['snapshot']>;
type ProtocolMessage = NonNullable<AdapterOutput['messages']>[number];

/** The values of the settings that the adapter declares, by name. */
export function settingsOf({ settings = [] }: Start): Partial<Record<string, number>> {
  return Object.fromEntries(settings.map(({ name, value }) => [name, value]));
}

/** The disk of a node. `state` has the base of its log. */
export function durableFrom(start: Start): DurableState {
  const { term, vote, state, snapshot, entries: given } = start;
  const base = state === undefined ? LOG_START : (JSON.parse(state) as LogBase);
  const entries: Entry[] = [];
  for (const entry of given) entries.push(entryFrom((entries.at(-1) ?? base).checksum, entry));
  return {
    term,
    votedFor: vote,
    snapshot: snapshot ? snapshotFrom(snapshot) : null,
    base,
    entries,
  };
}

/** A command begins with its request id, as in `3.17 foo`. */
export function requestIn(command: string): RequestId {
  const match = /^(-?\d+)\.(\d+) /.exec(command);
  return match === null ? NO_REQUEST : { client: Number(match[1]), sequence: Number(match[2]) };
}

function entryFrom(previous: number, entry: ProtocolEntry): Entry {
  const request = requestIn(entry.data ?? '');
  const { index, term, kind = 'command', data: command = '', members } = entry;
  const configuration = members === undefined ? null : configurationFrom(members);
  return makeEntry(previous, index, term, {
    kind,
    command,
    configuration,
    request,
  });
}

export function entryTo({ index, term, kind, command, configuration }: Entry): ProtocolEntry {
  if (kind === 'command') return { index, term, data: command };
  const note = command !== '' && { data: command };
  return {
    index,
    term,
    kind,
    ...note,
    ...(configuration && { members: membersTo(configuration) }),
  };
}

function configurationFrom({
  voters,
  learners,
  outgoing = [],
  staysJoint,
}: Members): Configuration {
  return { ...configurationOf(voters, learners), outgoing, ...(staysJoint && { staysJoint }) };
}

function membersTo({ voters, outgoing, learners, staysJoint }: Configuration): Members {
  return {
    voters: [...voters],
    ...(outgoing.length > 0 && { outgoing: [...outgoing] }),
    ...(learners.length > 0 && { learners: [...learners] }),
    ...(staysJoint && { staysJoint }),
  };
}

/** `data` is the state machine's part. The host's first line goes into `extra`, with the checksums. */
export function snapshotTo(snapshot: Snapshot): ProtocolSnapshot {
  const { index, term, configuration, data } = snapshot;
  const start = data.indexOf('\n') + 1;
  const extra = JSON.stringify({ ...snapshot, data: data.slice(0, start) });
  return { index, term, members: membersTo(configuration), data: data.slice(start), extra };
}

function snapshotFrom({ data, extra = '' }: ProtocolSnapshot): Snapshot {
  const rest = JSON.parse(extra) as Snapshot;
  return { ...rest, data: rest.data + data };
}

export function messageTo(body: Message): ProtocolMessage {
  const kind = body.kind as ProtocolMessage['kind'];
  return { kind, to: body.to, term: 'term' in body ? body.term : 0, ...contentOf(body), body };
}

function contentOf(message: Message): Partial<ProtocolMessage> {
  switch (message.kind) {
    case 'pre-vote-request':
      return { index: message.lastLogIndex, logTerm: message.lastLogTerm };
    case 'vote-request':
      return { index: message.lastLogIndex, logTerm: message.lastLogTerm, forced: message.force };
    case 'pre-vote-response':
    case 'vote-response':
      return { refused: !message.granted };
    case 'append-request':
      return {
        index: message.prevLogIndex,
        logTerm: message.prevLogTerm,
        entries: message.entries.length,
        commit: message.leaderCommit,
      };
    case 'append-response':
      return message.success
        ? { index: message.matchIndex }
        : { index: message.rejectedIndex, refused: true };
    case 'snapshot-request':
      return { index: message.index, logTerm: message.indexTerm };
    case 'snapshot-response':
      return { index: message.matchIndex };
    case 'read-response':
      return message.ok ? { index: message.readIndex } : { refused: true };
    default:
      return {};
  }
}
