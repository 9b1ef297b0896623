// The clients of a world.

import type { Answer, Client } from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';

/** Stands between some clients and the network, as the operator of a written test does for its orders. */
export interface Supervisor {
  /** Runs before each attempt of a client. Returns an answer if the client needs to send nothing. */
  beforeAttempt(client: Client): Answer | undefined;
  /** Returns the answer that the client should see, or `retry` to ask that node again. */
  interpret(client: Client, from: NodeId, answer: Answer): Answer | 'retry';
  /** Whether the test requires the client's request to be rejected with `change-in-progress`. */
  expectsOtherChange(client: Client): boolean;
  /** Runs once the client has that answer. */
  act(): void;
  /** Whether a client is set aside for a later request. */
  reserves(client: number): boolean;
  /** Whether a copy of a request, which the network has delayed or duplicated, must not reach the Raft. */
  withdraws(request: RequestId): boolean;
}

export class Clients {
  /** A supervisor is a part of the world, and its copy signs on again. */
  supervisor: Supervisor | null = null;
  /** In the order of their creation, in which they also act. */
  private readonly byNumber = new Map<number, Client>();
  /** By client: the last request that the network has duplicated. Replaced, never changed. */
  private copied: ReadonlyMap<number, number> | undefined;

  get size(): number {
    return this.byNumber.size;
  }

  has(number: number): boolean {
    return this.byNumber.has(number);
  }

  get(number: number): Client | undefined {
    return this.byNumber.get(number);
  }

  keys(): MapIterator<number> {
    return this.byNumber.keys();
  }

  [Symbol.iterator](): MapIterator<[number, Client]> {
    return this.byNumber.entries();
  }

  values(): MapIterator<Client> {
    return this.byNumber.values();
  }

  add(client: Client): void {
    this.byNumber.set(client.number, client);
  }

  remove(client: Client): void {
    this.byNumber.delete(client.number);
  }

  noteCopied({ client, sequence }: RequestId): void {
    this.copied = new Map(this.copied).set(client, sequence);
  }

  /** Whether the network has duplicated a client's request in progress. */
  wasCopied({ number, outstanding }: Client): boolean {
    return outstanding !== null && this.copied?.get(number) === outstanding.request.sequence;
  }

  setSupervisor(supervisor: Supervisor | null): void {
    this.supervisor = supervisor;
  }

  copy(): Clients {
    const copy = new Clients();
    copy.copied = this.copied;
    for (const client of this.byNumber.values()) copy.add(client.copy());
    return copy;
  }
}
