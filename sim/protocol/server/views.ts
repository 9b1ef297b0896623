// The views of one node in Whitewater's terms: indexes count from 1, and nodes from 0.

import { NOBODY } from '../../../core/index.ts';
import { harmless } from '../../index.ts';
import { adapterFault } from '../connection.ts';
import type { Status } from '../messages.ts';
import type { KitItem, KitView, ServerHello } from '../schema/server.ts';
import type { Content } from './history.ts';
import { deleteOf, putIn } from './values.ts';

export interface View {
  readonly role: Status['role'];
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
  readonly applied: number | undefined;
  /** 0 without a snapshot. */
  readonly snapshotIndex: number;
  readonly snapshotTerm: number | undefined;
  /** The index of `items[0]`, which may be a sentinel, or an entry that the snapshot covers. */
  readonly logStart: number;
  /** The same array as in the previous view if nothing in it has changed. */
  readonly items: readonly Content[];
  readonly store: Readonly<Record<string, string>> | undefined;
}

/** What servers write for "no vote", unless it is an id. */
const NO_VOTE = new Set(['', '-1', '0', 'none', 'null', 'nil']);

/** What to add to an index of the server. */
export function shiftOf({ firstIndex = 1 }: ServerHello): number {
  return 1 - firstIndex;
}

/** Errors: throws an `AdapterFailure` that says what to write if a role or an id is unknown. */
export function readView(given: KitView, previous: View | undefined, server: ServerHello): View {
  const shift = shiftOf(server);
  const shifted = (index: number): number => Math.max(0, index + shift);
  const { term, vote, applied, snapshotTerm, kept, log } = given;
  // No entry has term 0, so such a snapshot is an initial value, whatever its index.
  const isInitial = snapshotTerm !== undefined && snapshotTerm <= 0 && given.snapshotIndex === 0;
  const snapshotIndex = isInitial ? 0 : shifted(given.snapshotIndex ?? -1);
  const earlier = previous?.items ?? [];
  const added = log.map((item) => contentOf(item, server));
  const hasNoVote =
    NO_VOTE.has(vote.toLowerCase()) && !server.ids.some((ids) => ids.includes(vote));
  return {
    role: roleOf(given.role),
    term,
    vote: hasNoVote || term === 0 ? NOBODY : nodeOf(vote, 'vote', server),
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
  };
}

/**
 * A compaction takes two steps: the server cuts its list, and moves the index at which the list begins.
 * This says whether only the index has moved, so that the same entries appear at later indexes.
 */
export function isShifted(before: View, now: View): boolean {
  if (now.logStart === before.logStart || now.items.length < before.items.length) return false;
  const isSame = ({ term, data }: Content, offset: number): boolean =>
    term === now.items[offset].term && data === now.items[offset].data;
  return now.logStart + before.items.length - 1 > now.snapshotIndex && before.items.every(isSame);
}

function roleOf(given: string): Status['role'] {
  const text = given.toLowerCase();
  if (text.includes('candidate')) return text.includes('pre') ? 'pre-candidate' : 'candidate';
  if (text.includes('leader')) return 'leader';
  if (text.includes('follower')) return 'follower';
  throw adapterFault(
    `\`role\` in the adapter’s view is "${harmless(given, 60)}": translate it to "follower", "candidate" or "leader"`,
  );
}

function nodeOf(text: string, field: string, { ids }: ServerHello): number {
  const bare = text.replace(/^https?:\/\/|\/$/g, '');
  const id = ids.findIndex((names) => names.includes(text) || names.includes(bare));
  if (id >= 0) return id;
  const first = (ids.at(0) ?? []).map((name) => `"${name}"`).join(' or ');
  throw adapterFault(
    `\`${field}\` in the adapter’s view is "${harmless(text, 60)}", which names no node, as the first node is ${first}: declare the function \`id\`, which returns the server’s name for node 0, 1, 2 and so on`,
  );
}

function contentOf(
  { term, value, deletes, members, adds, removes }: KitItem,
  server: ServerHello,
): Content {
  if (members !== undefined && members.length > 0) {
    const voters = members.map((member) => nodeOf(member, 'members', server));
    return { term, voters: () => voters };
  }
  if (adds) return { term, voters: (before) => [...before, nodeOf(adds, 'adds', server)] };
  if (removes) {
    const removed = nodeOf(removes, 'removes', server);
    return { term, voters: (before) => before.filter((id) => id !== removed) };
  }
  return { term, data: deletes ? deleteOf(deletes) : putIn(value ?? '') };
}
