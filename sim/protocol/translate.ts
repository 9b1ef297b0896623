// Converts entries, configurations and snapshots between the protocol's JSON and the simulator's types.

import {
  type Configuration,
  configurationOf,
  type Entry,
  type EntryContent,
  makeEntry,
  NO_REQUEST,
  type RequestId,
  type Snapshot,
} from '../../core/index.ts';
import type { AdapterEntry, AdapterSnapshot, Members } from './messages.ts';

/** Formats a request id: `3.17` is request 17 of client 3. */
export function requestText({ client, sequence }: RequestId): string {
  return `${client}.${sequence}`;
}

/** Parses the request id at the start of what `requestText` or `commandData` wrote. */
export function parseRequestId(data: string): RequestId {
  const [text] = data.split(' ', 1);
  const dot = text.indexOf('.');
  return { client: Number(text.slice(0, dot)), sequence: Number(text.slice(dot + 1)) };
}

/** A command as the data of an entry: the request that it belongs to, a space, and the command. */
export function commandData(request: RequestId, command: string): string {
  return `${requestText(request)} ${command}`;
}

export function toAdapterMembers({
  voters,
  outgoing,
  learners,
  staysJoint,
}: Configuration): Members {
  return {
    voters: [...voters],
    ...(outgoing.length > 0 ? { outgoing: [...outgoing] } : {}),
    ...(learners.length > 0 ? { learners: [...learners] } : {}),
    ...(staysJoint && { staysJoint }),
  };
}

export function configurationFrom({
  voters,
  outgoing = [],
  learners = [],
  staysJoint,
}: Members): Configuration {
  const sorted = configurationOf(voters, learners);
  return {
    voters: sorted.voters,
    outgoing: outgoing.toSorted((a, b) => a - b),
    learners: sorted.learners,
    staged: [],
    ...(staysJoint === true && outgoing.length > 0 && { staysJoint }),
  };
}

/**
 * Converts an adapter's entry for the mirror's log. `previous` is the checksum of the log before it. The
 * entry keeps its configuration only with `onAppend`, which says that configurations take effect when
 * appended.
 */
export function fromAdapterEntry(previous: number, entry: AdapterEntry, onAppend: boolean): Entry {
  return makeEntry(previous, entry.index, entry.term, contentOf(entry, onAppend));
}

function contentOf({ kind, data = '', members }: AdapterEntry, onAppend: boolean): EntryContent {
  if (kind !== undefined) {
    const configuration = onAppend && members !== undefined ? configurationFrom(members) : null;
    return { kind, command: data, configuration, request: NO_REQUEST };
  }
  const space = data.indexOf(' ');
  const request = parseRequestId(data);
  return { kind: 'command', command: data.slice(space + 1), configuration: null, request };
}

export function toAdapterEntry({
  index,
  term,
  kind,
  command,
  request,
  configuration,
}: Entry): AdapterEntry {
  if (kind === 'command') return { index, term, data: commandData(request, command) };
  return {
    index,
    term,
    kind,
    ...(command === '' ? {} : { data: command }),
    ...(configuration === null ? {} : { members: toAdapterMembers(configuration) }),
  };
}

type SnapshotWithExtra = Snapshot & Pick<AdapterSnapshot, 'extra'>;

/**
 * Converts a snapshot for an adapter. The protocol has no fields for the log's checksum, the configuration's
 * index and the data's checksum, so these become a prefix of `data`.
 */
export function toAdapterSnapshot(snapshot: SnapshotWithExtra): AdapterSnapshot {
  const { index, term, checksum, configuration, configurationIndex, data, extra } = snapshot;
  const facts = [checksum, configurationIndex, snapshot.dataChecksum];
  return {
    index,
    term,
    members: toAdapterMembers(configuration),
    data: `${facts.join(' ')} ${data}`,
    ...(extra === undefined ? {} : { extra }),
  };
}

export function fromAdapterSnapshot({
  index,
  term,
  members,
  data: all,
  extra,
}: AdapterSnapshot): SnapshotWithExtra {
  const facts = all.split(' ', 3);
  const [checksum, configurationIndex, dataChecksum] = facts;
  const data = all.slice(facts.join(' ').length + 1);
  return {
    index,
    term,
    checksum: Number(checksum),
    configuration: configurationFrom(members),
    configurationIndex: Number(configurationIndex),
    data,
    dataChecksum: Number(dataChecksum),
    ...(extra === undefined ? {} : { extra }),
  };
}
