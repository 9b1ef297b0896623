// A node's status, log and applied entries, from one view to the next.

import { NOBODY } from '../../../core/index.ts';
import type { Call, Status } from '../messages.ts';
import { History, type Semantics } from './history.ts';
import { entriesBetween, installationOf, type Log, logOf } from './logs.ts';
import { addFault, type DerivedOutput, notify } from './output.ts';
import { Store } from './store.ts';
import { isShifted, type View } from './views.ts';

/** A message may wait behind a write, so a snapshot need not come from the last one. */
const HEARD_MAX = 16;

export class Memory {
  /** Undefined before the first view. */
  status: Status | undefined;
  log: Log;
  applied: number;
  /** What the entries up to `applied` amount to. */
  store: Store;
  /** The highest term of the messages that it has got. */
  heardTerm = 0;
  private readonly id: number;
  private readonly empty: History;
  /** The view that `log` is from. */
  private view: View | undefined;
  /** The histories of the leaders whose messages it has got, newest first. */
  private heard: readonly History[] = [];
  private leader = { id: NOBODY, term: 0 };
  /** The end of the entries in the AppendEntries requests of that leader. */
  private offeredIndex = 0;
  /** What the simulator has been told. It can lag behind `log`: see `reportSnapshot`. */
  private reported: { snapshot: number; compacted: number };

  constructor({ id, members, snapshot, entries }: Call<'start'>, semantics: Semantics) {
    this.id = id;
    this.empty = History.beginning(members.voters, semantics);
    const base = History.beginning(members.voters, semantics, snapshot);
    let last = base;
    for (const { index, term, data, members: changed } of entries) {
      if (index > base.index)
        last = last.extended({ term, data, voters: changed && (() => changed.voters) });
    }
    const compacted = (entries.at(0)?.index ?? base.index + 1) - 1;
    this.log = { last, snapshot: base, compacted };
    this.applied = base.index;
    this.store = new Store(snapshot?.extra);
    this.reported = { snapshot: base.index, compacted };
  }

  /** Where the entries of a snapshot can be found. */
  get histories(): readonly History[] {
    return [this.log.last, ...this.heard, this.empty];
  }

  /** A message of a node with this history has arrived. */
  hear(history: History): void {
    if (this.heard[0] === history) return;
    const others = this.heard.filter((one) => !history.startsWith(one));
    this.heard = [history, ...others].slice(0, HEARD_MAX);
  }

  hearLeader(id: number, term: number, offeredIndex: number): void {
    if (term < this.leader.term) return;
    this.leader = { id, term };
    this.offeredIndex = offeredIndex;
  }

  /**
   * Takes a view, and returns whether all of it counts. While the node `isWriting`, it may be in the middle of an update:
   *
   * 1. The leader of term 1 gets a request of term 2, and sets its term.
   * 2. It saves that term. Its view now shows a leader of term 2.
   * 3. It becomes a follower.
   *
   * The view of step 2 does not count, unless the node `isSending` Raft's messages in that state.
   */
  update(view: View, isWriting: boolean, isSending: boolean, out: DerivedOutput): boolean {
    if (isWriting && !isSending && this.isEnteringTerm(view)) {
      if (view.role === 'leader') notify(out, { kind: 'exempt', name: 'two-leaders/during-write' });
      return false;
    }
    const isWhole = this.updateLog(view, isWriting, out);
    const { role, term, vote } = view;
    const followed = role === 'follower' && this.leader.term === term ? this.leader.id : NOBODY;
    // A commit index says nothing without the log that it belongs to.
    const commit = isWhole || role === 'leader' ? view.commit : (this.status?.commit ?? 0);
    const status = { role, term, vote, leader: role === 'leader' ? this.id : followed, commit };
    if (this.status === undefined || !isSameStatus(this.status, status)) out.status = status;
    this.status = status;
    if (isWhole) this.apply(view, out);
    return isWhole;
  }

  /**
   * Reports a snapshot that the node has taken. A server can commit, apply and compact an entry in one step,
   * but the checks must see these in turn. So a snapshot waits for the next answer unless it ends by `index`.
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

  private isEnteringTerm({ role, term, vote }: View): boolean {
    if (this.status === undefined || term <= this.status.term) return false;
    if (role === 'leader') return this.status.role === 'leader';
    // A candidate that adopts a peer's term still has its role and its own vote, and so seems to campaign.
    if (role === 'candidate' && this.status.role === 'candidate' && term <= this.heardTerm)
      return true;
    return (role === 'candidate') !== (vote === this.id);
  }

  /** Returns false if the view's log does not count. */
  private updateLog(view: View, isWriting: boolean, out: DerivedOutput): boolean {
    if (this.view !== undefined && hasSameLog(this.view, view)) return true;
    const before = this.log;
    const log = logOf(view, this.histories);
    if (isWriting && (log === undefined || this.isCompacting(view, log))) return false;
    if (log === undefined) {
      addFault(out, {
        rule: 'snapshot-fits-no-log',
        fact: 'snapshot',
        message: `has a snapshot up to ${view.snapshotIndex}@${view.snapshotTerm ?? '?'} and a log from index ${view.logStart} on, but neither it nor a node that it has heard from had such entries before`,
        expected: 'a snapshot has the index and the term of its last entry',
        observed: `its log ended at ${before.last.index}@${before.last.term}`,
      });
      return false;
    }
    const isInstalled = this.isInstalled(log);
    const change = isInstalled ? installationOf(log) : entriesBetween(before.last, log.last);
    if (change !== undefined) (out.memory ??= []).push(change);
    if (isInstalled) {
      this.applied = log.snapshot.index;
      this.store = new Store(change?.snapshot?.extra);
      this.reported = { snapshot: log.snapshot.index, compacted: log.snapshot.index };
    }
    this.log = log;
    this.view = view;
    return true;
  }

  /** Whether the server has done only one of a compaction's two steps: see `isShifted`. */
  private isCompacting(view: View, log: Log): boolean {
    if (this.view === undefined) return false;
    const hasLostApplied = log.last.agreedIndex(this.log.last) < (view.applied ?? view.commit);
    const isCut =
      view.logStart === this.view.logStart && view.items.length < this.view.items.length;
    return (
      isShifted(this.view, view) || (isCut && hasLostApplied) || log.compacted > log.snapshot.index
    );
  }

  /** Whether a snapshot comes from another node, and is not made of entries that this one had or has just got. */
  private isInstalled({ snapshot }: Log): boolean {
    const { last, snapshot: earlier } = this.log;
    if (snapshot.index === 0 || snapshot.index === earlier.index) return false;
    if (snapshot.index < earlier.index) return true;
    if (last.startsWith(snapshot)) return false;
    const canAppend = snapshot.upTo(snapshot.agreedIndex(last)) !== undefined;
    return !canAppend || snapshot.index > this.offeredIndex;
  }

  private apply({ applied, commit }: View, out: DerivedOutput): void {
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

function hasSameLog(one: View, other: View): boolean {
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
