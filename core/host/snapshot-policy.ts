// When a host takes a snapshot, and how much of its log it then removes. A snapshot costs as much
// as the state is large, so it is due once the log has grown by that size (thesis section 5.1.2).
// Each node waits up to twice as long, by chance, so that a quorum has free disks meanwhile.

import {
  compactionLimit,
  compactLog,
  type Entry,
  type LogIndex,
  type Node,
  type Output,
  takeSnapshotAt,
  TextSum,
} from '../index.ts';
import type { Applier } from './applier.ts';
import type { Contacts } from './contacts.ts';
import { type CompleteSettings, drawBelow } from './settings.ts';

/** About what an entry takes in a store besides its command. */
const ENTRY_OVERHEAD = 100;
const KEPT = 100;
/** A leader waits for a lagging follower until the log is this many times as large as is due. */
const OVERDUE = 4;

export class SnapshotPolicy {
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly contacts: Contacts;
  private readonly settings: CompleteSettings;
  private readonly isAgreed: (index: LogIndex) => boolean;
  /** The size of the entries that were applied since the last snapshot. */
  private logSize = 0;
  /** By how many percent this node lets the log exceed its size. Drawn for each snapshot. */
  private excess: number | undefined;
  /** A copy of the state that waits for its checksum, and for a quorum to agree with it. */
  private begun: { index: LogIndex; data: string; sum: TextSum; needed: LogIndex } | undefined;

  constructor(
    node: Node,
    applier: Applier,
    contacts: Contacts,
    settings: CompleteSettings,
    isAgreed: (index: LogIndex) => boolean,
  ) {
    this.isAgreed = isAgreed;
    this.node = node;
    this.applier = applier;
    this.contacts = contacts;
    this.settings = settings;
    // A durable state machine has applied these before the restart.
    for (const entry of node.log.entriesFrom((node.snapshot?.index ?? 0) + 1))
      if (entry.index <= applier.position.index) this.applied(entry);
  }

  applied(entry: Entry): void {
    this.logSize += sizeOf(entry);
  }

  /** A snapshot has been taken or installed. */
  restart(): void {
    this.logSize = 0;
    this.excess = undefined;
    this.begun = undefined;
  }

  /** Begins a snapshot if one is due. A small one, or one by count, gets its checksum at once. */
  check(out: Output): void {
    if (this.begun !== undefined) return this.advance(0, out);
    if (!this.isDue() || this.wouldKeepMuch()) return;
    const data = this.applier.snapshot();
    // Whether to wait for a lagging follower depends on the size, which begins again now.
    const needed = this.neededAfter();
    this.restart();
    this.begun = { index: this.applier.position.index, data, sum: new TextSum(data), needed };
    // The checksum of a large state would hold up heartbeats.
    const { snapshotSizePerTick, snapshotEvery } = this.settings;
    if (data.length <= snapshotSizePerTick || snapshotEvery !== undefined)
      this.advance(Infinity, out);
  }

  tick(out: Output): void {
    this.advance(this.settings.snapshotSizePerTick, out);
  }

  private advance(count: number, out: Output): void {
    const { begun, node } = this;
    const dataChecksum = begun?.sum.advance(count);
    if (begun === undefined || dataChecksum === undefined) return;
    if (!this.isAgreed(begun.index)) return;
    this.begun = undefined;
    const { switchedAt } = this.applier;
    const usual = Math.min(
      begun.index - this.keptAt(begun.index),
      begun.needed,
      this.transferLimit(),
    );
    // A node that joins must not need an earlier version of the machine.
    const upTo = Math.max(usual, Math.min(switchedAt, begun.index));
    takeSnapshotAt(node, { index: begun.index, data: begun.data, dataChecksum }, out);
    compactLog(node, upTo, out);
  }

  private isDue(): boolean {
    const { snapshot, commitIndex } = this.node;
    // A durable state machine can be ahead of what the node knows to be committed.
    if (this.applier.position.index > commitIndex) return false;
    const { snapshotEvery } = this.settings;
    const count = this.applier.position.index - (snapshot?.index ?? 0);
    if (snapshotEvery !== 0 && (snapshot?.index ?? 0) < this.applier.switchedAt) return true;
    if (snapshotEvery !== undefined) return snapshotEvery > 0 && count >= snapshotEvery;
    const size = this.dueSize();
    if (this.logSize < size) return false;
    this.excess ??= drawBelow(this.settings, 100);
    return 100 * this.logSize >= (100 + this.excess) * size;
  }

  private dueSize(): number {
    return Math.max(this.settings.snapshotLogSizeMin, this.node.snapshot?.data.length ?? 0);
  }

  /** Whether a peer needs over an eighth of the log. A checkpoint would write all that again. */
  private wouldKeepMuch(): boolean {
    const { index } = this.applier.position;
    return 8 * (index - this.neededAfter()) > index - this.node.log.baseIndex;
  }

  /** How many covered entries stay. Each checkpoint writes them again, so they must be small. */
  private keptAt(index: LogIndex): number {
    const { snapshotEvery, snapshotKeep, snapshotLogSizeMin } = this.settings;
    if (snapshotKeep !== undefined || snapshotEvery !== undefined) return snapshotKeep ?? KEPT;
    let room = snapshotLogSizeMin;
    for (let count = 0; count < KEPT; count++) {
      const entry = this.node.log.entryAt(index - count);
      if (entry === undefined || (room -= 4 * sizeOf(entry)) < 0) return count;
    }
    return KEPT;
  }

  private transferLimit(): LogIndex {
    return compactionLimit(this.node);
  }

  /**
   * The index after which a peer needs the log. A follower lags while it writes its own snapshot,
   * and should not need the leader's for that. One that is slower than the load is left behind.
   */
  private neededAfter(): LogIndex {
    const { role, log } = this.node;
    let limit = this.transferLimit();
    if (role.kind !== 'leader' || this.settings.snapshotEvery !== undefined) return limit;
    if (this.logSize > OVERDUE * this.dueSize()) return limit;
    for (const peer of role.targets) {
      const has = role.matchIndex[peer] ?? 0;
      const isNear = has >= log.baseIndex && this.contacts.isSlowAtWorst(peer);
      if (isNear) limit = Math.min(limit, has);
    }
    return limit;
  }
}

function sizeOf({ command }: Entry): number {
  return command.length + ENTRY_OVERHEAD;
}
