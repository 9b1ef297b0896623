// Normalizes the views that a server's adapter reports, so that log indexes count from 1 and node ids from 0.

import { NOBODY } from '../../../core/index.ts';
import { sanitizedLine } from '../../index.ts';
import { adapterFault } from '../connection.ts';
import type { Members, Status } from '../messages.ts';
import type { KitItem, KitView, ServerHello } from '../schema/server.ts';
import type { ViewedEntry } from './history.ts';
import { deleteEntryData, findPutData } from './values.ts';

/** A node's Raft state at one moment. It may be inconsistent, if the server was in the middle of an update. */
export interface ServerView {
  readonly role: Status['role'];
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
  readonly applied: number | undefined;
  /** The last index that the snapshot covers, or 0 without a snapshot. */
  readonly snapshotIndex: number;
  readonly snapshotTerm: number | undefined;
  /** The index of `items[0]`, which may be a sentinel, or an entry that the snapshot covers. */
  readonly logStart: number;
  /** The log entries. An unchanged log keeps the array of the previous view, so `===` detects that. */
  readonly items: readonly ViewedEntry[];
  readonly store: Readonly<Record<string, string>> | undefined;
  /** Whether `store` is out of date, because the adapter waits for a lock. */
  readonly isStoreUnknown?: boolean;
  /** The configuration that the node uses, if the adapter reports that. */
  readonly members: Members | undefined;
}

/** Values of votedFor that mean "no vote", unless a node has that value as its id. */
const NO_VOTE_SPELLINGS = new Set(['', '-1', '0', 'none', 'null', 'nil']);

/** The offset that turns a server's log index into one that counts from 1. */
export function logIndexOffsetOf({ firstIndex = 1 }: ServerHello): number {
  return 1 - firstIndex;
}

/**
 * Normalizes a reported view, whose log continues the first `kept` entries of the `previous` view.
 * Errors: throws an `AdapterFailure` if a role or a node id is unknown.
 */
export function readView(
  given: KitView,
  previous: ServerView | undefined,
  server: ServerHello,
): ServerView {
  const shift = logIndexOffsetOf(server);
  const shifted = (index: number): number => Math.max(0, index + shift);
  const { term, vote, applied, snapshotTerm, kept, log } = given;
  // No entry has term 0, so index 0 with that term means "no snapshot", even if entries count from 0.
  const isInitial = snapshotTerm !== undefined && snapshotTerm <= 0 && given.snapshotIndex === 0;
  const snapshotIndex = isInitial ? 0 : shifted(given.snapshotIndex ?? -1);
  const earlier = previous?.items ?? [];
  const added = log.map((item) => viewedEntryOf(item, server));
  const hasNoVote =
    NO_VOTE_SPELLINGS.has(vote.toLowerCase()) && !server.ids.some((ids) => ids.includes(vote));
  return {
    role: parseServerRole(given.role),
    term,
    vote: hasNoVote || term === 0 ? NOBODY : parseServerNodeId(vote, 'vote', server),
    commit: shifted(given.commit),
    applied: applied === undefined ? undefined : shifted(applied),
    snapshotIndex,
    snapshotTerm,
    logStart: given.logStart === undefined ? snapshotIndex + 1 : given.logStart + shift,
    items:
      kept === earlier.length && added.length === 0
        ? earlier
        : [...earlier.slice(0, kept), ...added],
    store: given.store ?? previous?.store,
    isStoreUnknown: given.isStoreUnknown === true,
    members: given.members && parseMembers(given, server),
  };
}

/**
 * Whether the same entries now appear at other indexes. A compaction has two steps: the server shortens its
 * array of entries, and moves the array's start index. This detects that only the index has moved.
 */
export function areEntriesShifted(before: ServerView, now: ServerView): boolean {
  if (now.logStart === before.logStart || now.items.length < before.items.length) return false;
  const isSame = ({ term, data }: ViewedEntry, offset: number): boolean =>
    term === now.items[offset].term && data === now.items[offset].data;
  return now.logStart + before.items.length - 1 > now.snapshotIndex && before.items.every(isSame);
}

function parseServerRole(given: string): Status['role'] {
  const text = given.toLowerCase();
  if (text.includes('candidate')) return text.includes('pre') ? 'pre-candidate' : 'candidate';
  if (text.includes('leader')) return 'leader';
  if (text.includes('follower')) return 'follower';
  throw adapterFault(
    `\`role\` in the adapter’s view is "${sanitizedLine(given, 60)}": translate it to "follower", "candidate" or "leader"`,
  );
}

function parseServerNodeId(text: string, field: string, { ids }: ServerHello): number {
  const bare = text.replace(/^https?:\/\/|\/$/g, '');
  const id = ids.findIndex((names) => names.includes(text) || names.includes(bare));
  if (id >= 0) return id;
  const first = (ids.at(0) ?? []).map((name) => `"${name}"`).join(' or ');
  throw adapterFault(
    `\`${field}\` in the adapter’s view is "${sanitizedLine(text, 60)}", which names no node, as the first node is ${first}: declare the function \`id\`, which returns the server’s name for node 0, 1, 2 and so on`,
  );
}

function parseMembers(given: KitItem | KitView, server: ServerHello): Members {
  const [voters, outgoing, learners] = (['members', 'outgoing', 'learners'] as const).map((field) =>
    (given[field] ?? []).map((name) => parseServerNodeId(name, field, server)),
  );
  return { voters, outgoing, learners };
}

function viewedEntryOf(item: KitItem, server: ServerHello): ViewedEntry {
  const { term, value, values = [], deletes, adds, removes } = item;
  if (item.members !== undefined && item.members.length > 0) {
    const members = parseMembers(item, server);
    return { term, members: () => members };
  }
  if (adds) {
    const added = parseServerNodeId(adds, 'adds', server);
    return { term, members: (before) => withVoters(before, [...before.voters, added], added) };
  }
  if (removes) {
    const removed = parseServerNodeId(removes, 'removes', server);
    const others = ({ voters }: Members) => voters.filter((id) => id !== removed);
    return { term, members: (before) => withVoters(before, others(before), removed) };
  }
  if (values.length > 0) {
    if (server.rpcs?.append !== undefined)
      throw adapterFault(
        'an entry of the adapter’s view has `values`, so the indexes in its messages cannot be checked: leave out `rpcs`',
      );
    return { term, batch: values.map(findPutData) };
  }
  return { term, data: deletes ? deleteEntryData(deletes) : findPutData(value ?? '') };
}

/** The configuration after the node `changed` was added or removed. Either ends its time as a learner. */
function withVoters({ learners = [] }: Members, voters: number[], changed: number): Members {
  return { voters, learners: learners.filter((id) => id !== changed) };
}
