// Gives the store one write at a time, and holds back the messages that depend on a write. All that
// changes while the store is busy goes into a single next record.

import type { LogIndex, Message, Node, NodeId, Write, WritePosition } from '../index.ts';
import type { Outgoing } from './messenger.ts';
import { type Facts, factsIn, sealed, type StoredRecord } from './records.ts';
import type { CompleteSettings } from './settings.ts';

export interface Batch {
  position: WritePosition;
  /** The lowest index that has changed. Infinite if the log is the same. */
  fromIndex: LogIndex;
  needsCheckpoint: boolean;
  held: Outgoing[];
  /** The newest of `held` that grants a vote. It is never dropped, and does not count. */
  vote: Outgoing | null;
  /** They are held too, but never dropped. By receiver. */
  readonly voteRequests: Map<NodeId, Outgoing>;
}

export class Writer {
  /** The next record has those that have changed. Replaced, never changed. */
  facts: Facts;
  private writtenFacts: Facts;
  private readonly node: Node;
  private readonly settings: CompleteSettings;
  private readonly owner: string;
  private lastChecksum: number | undefined;
  /** What the store is writing, and what has changed since it began. */
  private current: Batch | null = null;
  private next: Batch | null = null;
  private ticks = 0;
  private beganAt = 0;
  private checkpointAt = -Infinity;

  constructor(
    node: Node,
    settings: CompleteSettings,
    owner: string,
    records: readonly StoredRecord[],
  ) {
    this.node = node;
    this.settings = settings;
    this.owner = owner;
    this.lastChecksum = records.at(-1)?.checksum;
    this.facts = this.writtenFacts = factsIn(records);
  }

  /** For how long the store has had no checkpoint as its reason to be slow. */
  get ticksSinceCheckpoint(): number {
    return this.ticks - this.checkpointAt;
  }

  /** For how long the store has had nothing to do. */
  get idleTicks(): number {
    return this.current === null && this.next === null ? this.ticks - this.beganAt : 0;
  }

  /** Whether a write would record more answers, or a state. */
  get hasNews(): boolean {
    const { facts, writtenFacts } = this;
    return facts.answers !== writtenFacts.answers || facts.state !== writtenFacts.state;
  }

  tick(): void {
    this.ticks += 1;
    const most = this.settings.checkpointTicks;
    if (this.current?.needsCheckpoint === true && this.ticks - this.beganAt <= most)
      this.checkpointAt = this.ticks;
  }

  /** Notes a write that the core has just asked for. */
  add({ fromIndex, snapshot, movesBase }: Write, position: WritePosition): void {
    const batch = (this.next ??= {
      position,
      fromIndex: Infinity,
      needsCheckpoint: false,
      held: [],
      vote: null,
      voteRequests: new Map<NodeId, Outgoing>(),
    });
    // The votes and entries that messages of an earlier term promise may now never reach the disk.
    if (position.term > batch.position.term) {
      batch.held = [];
      batch.vote = null;
      batch.voteRequests.clear();
    }
    batch.position = position;
    if (fromIndex > 0) batch.fromIndex = Math.min(batch.fromIndex, fromIndex);
    batch.needsCheckpoint ||= snapshot !== null || movesBase;
  }

  /** Keeps a message until all writes so far are durable. Returns false if they already are. */
  hold(message: Message, outgoing: Outgoing): boolean {
    const batch = this.next ?? this.current;
    if (batch === null) return false;
    // A stalled disk must not fill the memory, and Raft tolerates lost messages. But a candidate asks
    // only once per term, so it would never be elected if its requests or their votes were always lost.
    if (message.kind === 'vote-request') {
      batch.voteRequests.set(message.to, outgoing);
      return true;
    }
    const { held } = batch;
    held.push(outgoing);
    if (message.kind === 'vote-response' && message.granted) batch.vote = outgoing;
    if (held.length > this.settings.heldMessagesMax + (batch.vote === null ? 0 : 1))
      held.splice(held[0] === batch.vote ? 1 : 0, 1);
    return true;
  }

  /** The next write. Null if the store is busy, or nothing has changed. */
  begin(): { batch: Batch; record: StoredRecord } | null {
    const batch = this.next;
    if (this.current !== null || batch === null) return null;
    this.current = batch;
    this.beganAt = this.ticks;
    this.next = null;
    const record = this.recordFor(batch);
    this.lastChecksum = record.checksum;
    this.writtenFacts = this.facts;
    return { batch, record };
  }

  /** Notes that a write is durable. */
  end(batch: Batch): void {
    if (batch !== this.current) throw new Error('the store has called `done` twice for one write');
    this.current = null;
  }

  private recordFor(batch: Batch): StoredRecord {
    const record = recordOf(this.node, batch);
    const facts = batch.needsCheckpoint ? this.lastingFacts() : this.changedFacts();
    const whole = Object.keys(facts).length > 0 ? { ...record, facts } : record;
    return sealed(whole, this.owner, this.lastChecksum);
  }

  private lastingFacts(): Facts {
    const { initial, ...lasting } = this.facts;
    return initial === undefined || this.node.snapshot !== null ? lasting : this.facts;
  }

  private changedFacts(): Facts {
    if (this.facts === this.writtenFacts) return {};
    const written = new Map(Object.entries(this.writtenFacts));
    return Object.fromEntries(
      Object.entries(this.facts).filter(([name, value]) => written.get(name) !== value),
    );
  }
}

function recordOf(node: Node, { fromIndex, needsCheckpoint }: Batch): StoredRecord {
  const { currentTerm: term, votedFor, snapshot, log } = node;
  if (needsCheckpoint) {
    const entries = log.entriesFrom(log.baseIndex + 1);
    return { kind: 'checkpoint', state: { term, votedFor, snapshot, base: log.base, entries } };
  }
  return fromIndex === Infinity
    ? { kind: 'append', term, votedFor, fromIndex: 0, entries: [] }
    : { kind: 'append', term, votedFor, fromIndex, entries: log.entriesFrom(fromIndex) };
}
