// The reads of clients, which need no entry. Source: thesis section 6.4.

import type { Answer, ReadManner } from '../client/index.ts';
import {
  type LogIndex,
  type Node,
  type NodeId,
  type Output,
  readIndex,
  type ReadOutcome,
  staleTicks,
} from '../index.ts';
import type { Applier } from './applier.ts';
import { backupText } from './backup.ts';
import { LeaseClock } from './lease-clock.ts';
import { type CompleteSettings, drawBelow } from './settings.ts';
import { settled, typeOf } from './synchronous.ts';
import { failureOf, type OnError, rejected, type Reply, Waiting } from './waiting.ts';

/** The `index` is infinite until the core grants the read. */
interface Read {
  /** Null for a backup. */
  readonly query: string | null;
  readonly sequence: number;
  /** The leader that was asked to grant it. */
  readonly leader: NodeId;
  index: LogIndex;
}

export class Reads {
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly onError: OnError;
  private readonly leaseClock: LeaseClock;
  private readonly waiting = new Waiting<Read>();
  /**
   * Each start of a host gives its reads new ids. A client may repeat an id, and a late grant for
   * the earlier read would then make the later one stale.
   */
  private readonly reader: number;
  private lastRead = 0;

  constructor(node: Node, applier: Applier, settings: CompleteSettings, onError: OnError) {
    this.node = node;
    this.applier = applier;
    this.onError = onError;
    this.leaseClock = new LeaseClock(node, settings.clock);
    this.reader = drawBelow(settings, Number.MAX_SAFE_INTEGER);
  }

  get size(): number {
    return this.waiting.size;
  }

  serve(
    { query, manner }: Pick<Read, 'query'> & { manner: ReadManner },
    reply: Reply,
    out: Output,
  ): void {
    const { node } = this;
    if (manner === 'stale')
      return reply(this.read(query, staleTicks(node) + this.applier.lagTicks));
    const doubtsLease = node.role.kind === 'leader' && !this.leaseClock.vouches();
    const sequence = ++this.lastRead;
    const id = { client: this.reader, sequence };
    const start = readIndex(node, id, doubtsLease ? 'index' : manner, out);
    if (start.ok)
      this.waiting.add({ query, sequence, leader: node.leaderId, index: Infinity }, reply);
    else reply(start);
  }

  /** The core grants a read, or cannot confirm it. */
  note(outcome: ReadOutcome): void {
    if (outcome.request.client !== this.reader) return;
    for (const { wait: read } of this.waiting) {
      if (read.sequence !== outcome.request.sequence) continue;
      if (outcome.ok) read.index = Math.min(read.index, outcome.readIndex);
      else this.waiting.end(read, this.redirect());
      return;
    }
  }

  /** Answers the granted reads whose index is applied. */
  answerDue(): void {
    const { index } = this.applier.position;
    this.waiting.answer((read) => (read.index <= index ? this.read(read.query, -1) : undefined));
  }

  tick(): void {
    // No grant will come from a leader that is gone, and such reads would crowd out new requests.
    const { leaderId } = this.node;
    this.waiting.answer(({ index, leader }) =>
      index === Infinity && leader !== leaderId ? this.redirect() : undefined,
    );
    this.waiting.tick();
    this.leaseClock.tick();
  }

  /** Gives up on the reads that are at least `ticks` old. */
  expire(ticks: number): void {
    this.waiting.expire(ticks);
  }

  private redirect(): Answer {
    return { ok: false, reason: 'not-leader', leader: this.node.leaderId };
  }

  private read(query: string | null, age: number): Answer {
    try {
      const value: unknown =
        query === null ? this.backup() : settled('read', this.applier.versions.machine.read(query));
      if (typeof value !== 'string')
        throw new TypeError(`it has returned ${typeOf(value)} instead of a string`);
      return { ok: true, kind: 'read', value, index: this.applier.position.index, staleTicks: age };
    } catch (error) {
      this.onError(error);
      return rejected(failureOf(query === null ? 'snapshot' : 'read', error));
    }
  }

  private backup(): string {
    const { applier } = this;
    return backupText({ snapshot: { ...applier.position, data: applier.snapshot() }, entries: [] });
  }
}
