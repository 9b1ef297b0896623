// Between the words of the protocol and the data that the simulator keeps of a node.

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

/** `3.17`: request 17 of client 3. */
export function requestText({ client, sequence }: RequestId): string {
  return `${client}.${sequence}`;
}

/** The request at the start of what `requestText` or `commandData` wrote. */
export function readRequest(data: string): RequestId {
  const [text] = data.split(' ', 1);
  const dot = text.indexOf('.');
  return { client: Number(text.slice(0, dot)), sequence: Number(text.slice(dot + 1)) };
}

/** A command as the data of an entry: the request that it belongs to, a space, and the command. */
export function commandData(request: RequestId, command: string): string {
  return `${requestText(request)} ${command}`;
}

export function membersOf({ voters, outgoing, learners, staysJoint }: Configuration): Members {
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
 * An entry as the log of the node has it. `previous` is the checksum of the log before it. Its members
 * are a part of it only if they count `onAppend`.
 */
export function entryFrom(previous: number, entry: AdapterEntry, onAppend: boolean): Entry {
  return makeEntry(previous, entry.index, entry.term, contentOf(entry, onAppend));
}

function contentOf({ kind, data = '', members }: AdapterEntry, onAppend: boolean): EntryContent {
  if (kind !== undefined) {
    const configuration = onAppend && members !== undefined ? configurationFrom(members) : null;
    return { kind, command: data, configuration, request: NO_REQUEST };
  }
  const space = data.indexOf(' ');
  const request = readRequest(data);
  return { kind: 'command', command: data.slice(space + 1), configuration: null, request };
}

export function entryTo({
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
    ...(configuration === null ? {} : { members: membersOf(configuration) }),
  };
}

type WithExtra = Snapshot & Pick<AdapterSnapshot, 'extra'>;

/**
 * The data of a snapshot begins with what the simulator needs to know: the checksum of the log at its
 * end, the index of the members, and the checksum of the data itself.
 */
export function snapshotTo(snapshot: WithExtra): AdapterSnapshot {
  const { index, term, checksum, configuration, configurationIndex, data, extra } = snapshot;
  const facts = [checksum, configurationIndex, snapshot.dataChecksum];
  return {
    index,
    term,
    members: membersOf(configuration),
    data: `${facts.join(' ')} ${data}`,
    ...(extra === undefined ? {} : { extra }),
  };
}

export function snapshotFrom({
  index,
  term,
  members,
  data: all,
  extra,
}: AdapterSnapshot): WithExtra {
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
