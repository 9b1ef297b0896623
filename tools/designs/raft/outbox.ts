// Collects what a node wants done, and knows what is durable. The rest of the implementation never
// waits. If storage blocks, each write ends an answer, and what the node did after it stays here
// until the write is durable. From outside, that looks like a thread that waits for its disk.

import type { AdapterOutput } from '../../../sim/protocol/index.ts';
import type { Switches } from './switches.ts';

export type Write = NonNullable<AdapterOutput['write']>;
export type Status = NonNullable<AdapterOutput['status']>;

/** The term on a disk, and up to where its log equals the one in memory. */
interface Stored {
  readonly term: number;
  index: number;
}

export class Outbox {
  /** The answer that is being filled. */
  open: AdapterOutput = {};
  durable: Stored;
  /** What each write that is under way leads to, oldest first. */
  private readonly pending: Stored[] = [];
  /** Answers that end in a blocking write. */
  private readonly closed: AdapterOutput[] = [];
  private isWaiting = false;
  private reported = '';
  private members: Status['members'];
  private readonly on: Switches;
  private readonly status: () => Status;

  constructor(on: Switches, durable: Stored, status: () => Status) {
    this.on = on;
    this.durable = durable;
    this.status = status;
  }

  get isBlocked(): boolean {
    return this.isWaiting || this.closed.length > 0;
  }

  get isWriting(): boolean {
    return this.isWaiting || this.pending.length > 0;
  }

  store(write: Write, stored: Stored): void {
    const earlier = this.open.write;
    this.open.write = { ...earlier, ...write };
    if (earlier?.entries && write.entries) {
      this.open.write.entries = [...earlier.entries, ...write.entries];
    }
    if (this.on.has('blocking')) {
      this.closed.push(this.close());
      this.durable = stored;
    } else {
      if (earlier !== undefined) this.pending.pop();
      this.pending.push(stored);
    }
  }

  /** The entries after this index are replaced, so no earlier write counts for them. */
  forgetAfter(index: number): void {
    for (const one of [this.durable, ...this.pending]) one.index = Math.min(one.index, index);
  }

  written(): void {
    this.isWaiting = false;
    this.durable = this.pending.shift() ?? this.durable;
  }

  /** The answer to the present call. */
  take(): AdapterOutput {
    if (this.isWaiting) return {};
    const answer = this.closed.shift();
    if (answer === undefined) return this.close();
    this.isWaiting = true;
    if (!this.on.has('status-after-write') || this.closed.length > 0) return answer;
    const { status = this.status(), messages = [], committed = [], ...rest } = this.close();
    this.open = rest;
    return {
      ...answer,
      statusAfterWrite: status,
      messagesAfterWrite: messages,
      committed: [...(answer.committed ?? []), ...committed],
    };
  }

  private close(): AdapterOutput {
    const answer = this.open;
    const status = this.status();
    const text = `${status.role} ${status.term} ${status.vote} ${status.leader} ${status.commit}`;
    if (text !== this.reported || status.members !== this.members) answer.status = status;
    this.reported = text;
    this.members = status.members;
    this.open = {};
    return answer;
  }
}
