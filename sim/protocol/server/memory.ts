// Compares a node's successive views, and reports the changes in its status, log and applied entries.

import { NOBODY } from '../../../core/index.ts';
import type { Call, Status } from '../messages.ts';
import { LogHistory, type EntrySemantics, viewedEntryFrom } from './history.ts';
import {
  entriesBetween,
  snapshotInstallWrite,
  type ReconstructedLog,
  reconstructLog,
} from './logs.ts';
import { addViewViolation, type DerivedOutput, addNotice } from './output.ts';
import type { RaftMessageFields } from './rpcs.ts';
import { ExpectedStore } from './store.ts';
import { areEntriesShifted, type ServerView } from './views.ts';

/**
 * How many logs of peers are remembered. A node may handle a message only after a write, so an installed
 * snapshot need not come from the latest message.
 */
const PEER_HISTORIES_MAX = 16;

/**
 * The in-memory Raft state of one node. `log` comes from the last view with a complete log, so the checks
 * never see a half-done compaction. `store` must be the result of applying all entries up to `applied`.
 */
export class ServerMemoryTracker {
  /** Undefined before the first view. */
  status: Status | undefined;
  log: ReconstructedLog;
  applied: number;
  /** The expected key-value store after the entries up to `applied`. */
  store: ExpectedStore;
  /** The highest term in any message that the node has received. */
  heardTerm = 0;
  readonly id: number;
  private readonly empty: LogHistory;
  /** The view that `log` is from. */
  private view: ServerView | undefined;
  /** The logs of the peers that may have sent this node a snapshot, newest first. */
  private peerHistories: readonly LogHistory[] = [];
  private leader = { id: NOBODY, term: 0 };
  /** The last entry that `leader` has offered in its latest requests, or 0 after a snapshot. */
  private offeredIndex = 0;
  /** The highest index that the node's latest messages confirm or carry. */
  private claimedIndex = 0;
  /** The snapshot and compaction indexes last reported. They can lag behind `log`: see `reportSnapshot`. */
  private reported: { snapshot: number; compacted: number };

  constructor({ id, members, snapshot, entries }: Call<'start'>, semantics: EntrySemantics) {
    this.id = id;
    this.empty = LogHistory.beginning(members, semantics);
    const base = LogHistory.beginning(members, semantics, snapshot);
    let last = base;
    for (const entry of entries)
      if (entry.index > base.index) last = last.extended(viewedEntryFrom(entry));
    const compacted = (entries.at(0)?.index ?? base.index + 1) - 1;
    this.log = { last, snapshot: base, compacted };
    this.applied = base.index;
    this.store = new ExpectedStore(snapshot?.extra);
    this.reported = { snapshot: base.index, compacted };
  }

  /** The logs to search for the entries that a snapshot covers, the node's own first. */
  get histories(): readonly LogHistory[] {
    return [this.log.last, ...this.peerHistories, this.empty];
  }

  /** Remembers the log of a message's sender, and forgets the logs that it covers. */
  noteHistory(history: LogHistory): void {
    if (this.peerHistories[0] === history) return;
    const others = this.peerHistories.filter((one) => !history.covers(one));
    this.peerHistories = [history, ...others].slice(0, PEER_HISTORIES_MAX);
  }

  noteLeader(id: number, term: number, request: RaftMessageFields | undefined): void {
    if (term < this.leader.term) return;
    this.leader = { id, term };
    const { kind, index = 0, entries = 0 } = request ?? {};
    if (kind !== 'append-request') this.offeredIndex = 0;
    // A heartbeat offers nothing. It may follow a snapshot that the node is still writing.
    else this.offeredIndex = entries > 0 ? index + entries : Math.min(this.offeredIndex, index);
  }

  /** Call it with the messages that come with a view, before `update`. */
  noteSent(messages: readonly (RaftMessageFields | undefined)[]): void {
    this.claimedIndex = 0;
    for (const { kind, refused, index = 0, entries = 0 } of messages.filter((one) => !!one)) {
      if (kind === 'append-request' || (kind === 'append-response' && refused !== true))
        this.claimedIndex = Math.max(this.claimedIndex, index + entries);
    }
  }

  /**
   * Adds the changes in a new view to `out`. Returns false if the view or its log is ignored. A node that
   * `isWriting` may be in the middle of an update:
   *
   * 1. The leader of term 1 gets a request of term 2, and sets its term.
   * 2. The node saves that term. Its view now shows a leader of term 2.
   * 3. The node becomes a follower.
   *
   * The view of step 2 is ignored, unless the node `isSending` Raft messages in the new term.
   */
  update(view: ServerView, isWriting: boolean, isSending: boolean, out: DerivedOutput): boolean {
    if (isWriting && !isSending && this.isEnteringTerm(view)) {
      if (view.role === 'leader')
        addNotice(out, { kind: 'exempt', name: 'two-leaders/during-write' });
      return false;
    }
    const isComplete = this.updateLog(view, isWriting, out);
    const { role, term, vote } = view;
    const followed = role === 'follower' && this.leader.term === term ? this.leader.id : NOBODY;
    // If a non-leader's new log is ignored, so is its new commit index, which refers to that log.
    const commit = isComplete || role === 'leader' ? view.commit : (this.status?.commit ?? 0);
    const status = { role, term, vote, leader: role === 'leader' ? this.id : followed, commit };
    if (this.status === undefined || !isSameStatus(this.status, status)) out.status = status;
    this.status = status;
    if (isComplete) this.apply(view, out);
    return isComplete;
  }

  /**
   * Reports a snapshot that the node has taken. A server can commit, apply and compact an entry in one step,
   * but the checks must see these in turn. So a snapshot beyond `index` is left for a later call.
   */
  reportSnapshot(index: number, out: DerivedOutput): void {
    const { snapshot, compacted } = this.log;
    const isNew = snapshot.index > this.reported.snapshot;
    if (snapshot.index > index || (!isNew && compacted <= this.reported.compacted)) return;
    (out.memory ??= []).push({
      ...(isNew && { taken: snapshot.toSnapshot() }),
      compact: compacted,
    });
    this.reported = { snapshot: snapshot.index, compacted };
  }

  /** Whether the node has raised its term, but seems not to have updated its role or vote yet. */
  private isEnteringTerm({ role, term, vote }: ServerView): boolean {
    if (this.status === undefined || term <= this.status.term) return false;
    if (role === 'leader') return this.status.role === 'leader';
    // A candidate that adopts a peer's term still has its role and its own vote, and so seems to campaign.
    if (role === 'candidate' && this.status.role === 'candidate' && term <= this.heardTerm)
      return true;
    return (role === 'candidate') !== (vote === this.id);
  }

  /** Adopts the view's log. Returns false instead during a compaction, or if its snapshot fits no known log. */
  private updateLog(view: ServerView, isWriting: boolean, out: DerivedOutput): boolean {
    if (this.view !== undefined && hasSameLog(this.view, view)) return true;
    const before = this.log;
    const log = reconstructLog(view, this.histories);
    if (isWriting && (log === undefined || this.isCompacting(view, log))) return false;
    if (log === undefined) {
      addViewViolation(out, {
        rule: 'snapshot-fits-no-log',
        fact: 'snapshot',
        message: `has a snapshot up to ${view.snapshotIndex}@${view.snapshotTerm ?? '?'} and a log from index ${view.logStart} on, but neither it nor a node that it has heard from had such entries before`,
        expected: 'a snapshot has the index and the term of its last entry',
        observed: `its log ended at ${before.last.index}@${before.last.term}`,
      });
      return false;
    }
    const isInstalled = this.isInstalled(log);
    const change = isInstalled ? snapshotInstallWrite(log) : entriesBetween(before.last, log.last);
    if (change !== undefined) (out.memory ??= []).push(change);
    if (isInstalled) {
      this.applied = log.snapshot.index;
      this.store = new ExpectedStore(change?.snapshot?.extra);
      this.reported = { snapshot: log.snapshot.index, compacted: log.snapshot.index };
    }
    this.log = log;
    this.view = view;
    return true;
  }

  /** Whether the server has done only one of a compaction's two steps: see `areEntriesShifted`. */
  private isCompacting(view: ServerView, log: ReconstructedLog): boolean {
    if (this.view === undefined) return false;
    const applied = view.applied ?? view.commit;
    // A follower's log also shrinks when it takes its leader's entries, which it may apply in the same step.
    const isRepaired =
      log.last.index >= applied && this.peerHistories.some((peer) => peer.startsWith(log.last));
    const hasLostApplied = !isRepaired && log.last.agreedIndex(this.log.last) < applied;
    const isCut =
      view.logStart === this.view.logStart && view.items.length < this.view.items.length;
    // A whole compaction and as many new no-ops look like a shift too, until the node claims the new ones.
    const hasGrown = this.claimedIndex > this.log.last.index;
    return (
      (areEntriesShifted(this.view, view) && !hasGrown) ||
      (isCut && hasLostApplied) ||
      log.compacted > log.snapshot.index
    );
  }

  /** Whether a new snapshot was installed, rather than taken from entries that the node had or just received. */
  private isInstalled({ snapshot }: ReconstructedLog): boolean {
    const { last, snapshot: earlier } = this.log;
    if (snapshot.index === 0 || snapshot.index === earlier.index) return false;
    if (snapshot.index < earlier.index) return true;
    if (last.startsWith(snapshot)) return false;
    // A sender that has restarted from a snapshot may lack entries that this node has yet to apply.
    const from = Math.min(snapshot.agreedIndex(last), this.applied);
    const canAppend = snapshot.upTo(from) !== undefined;
    return !canAppend || snapshot.index > this.offeredIndex;
  }

  private apply({ applied, commit }: ServerView, out: DerivedOutput): void {
    const { last, snapshot } = this.log;
    const index = Math.max(snapshot.index, Math.min(applied ?? commit, last.index));
    if (index <= this.applied) return;
    for (const history of last.after(this.applied).slice(0, index - this.applied)) {
      history.applyTo(this.store);
      (out.committed ??= []).push(history.entry);
    }
    this.applied = index;
  }
}

function hasSameLog(one: ServerView, other: ServerView): boolean {
  return (
    one.items === other.items &&
    one.logStart === other.logStart &&
    one.snapshotIndex === other.snapshotIndex &&
    one.snapshotTerm === other.snapshotTerm
  );
}

function isSameStatus(one: Status, other: Status): boolean {
  return (Object.keys(one) as (keyof Status)[]).every((name) => one[name] === other[name]);
}
