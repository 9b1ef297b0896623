// The requests that a node has accepted and not answered yet. None of them survives a crash.

import type { MemberChange } from '../../core/client/index.ts';
import type {
  Configuration,
  Entry,
  LogIndex,
  ReadManner,
  RequestId,
  Snapshot,
  Term,
} from '../../core/index.ts';
import type { OpenOperation } from '../common/declared/own-operations.ts';
import { type ClientRequest, isSameRequest } from '../common/packet.ts';
import { UNPLACED } from '../common/raft.ts';
import type { Sealed } from './sealed.ts';

/** A client's request whose entry is not applied yet. */
export interface PendingProposal {
  readonly packet: ClientRequest;
  readonly index: LogIndex;
  readonly term: Term;
  /** Whether the node has removed the proposal's entry from its log. */
  readonly wasTruncated?: boolean;
  /** Whether a leader that answers promptly has appended nothing, as for a retry. */
  readonly mayShareEntry?: boolean;
}

/** A client's membership change that is not complete yet. */
export interface PendingChange {
  readonly packet: ClientRequest;
  readonly change: MemberChange;
  /**
   * Only a configuration from this index on completes the change. Earlier ones were committed before the
   * request.
   */
  readonly from?: LogIndex;
}

/** A read that waits for its ReadIndex, and then for that index to be applied. */
export interface PendingRead {
  readonly packet: ClientRequest;
  readonly query: string;
  readonly manner: ReadManner;
  /** The index that must be applied before the read is answered; -1 until the node has confirmed it. */
  readonly readIndex: LogIndex;
  /** @internal The id that a `Host` has given it. */
  readonly id?: RequestId;
}

/** A membership change that would change nothing. Its answer waits until the node has confirmed its leadership. */
interface UnconfirmedChange {
  readonly packet: ClientRequest;
  readonly configuration: Configuration;
}

class WritablePendingRequests {
  /** Clients waiting for an entry to be applied, by term and then by index. */
  proposals: PendingProposal[] = [];
  /** Accepted proposals whose log index is not known yet. */
  unplaced: PendingProposal[] = [];
  changes: PendingChange[] = [];
  reads: PendingRead[] = [];
  /** Replaced, never changed. */
  unconfirmed: readonly UnconfirmedChange[] = [];
  /**
   * The adapter-defined operations that have not returned yet, oldest first. Replaced, never
   * changed.
   */
  operations: readonly OpenOperation[] = [];
  /** How many adapter-defined operations the node has begun since it started. */
  private operationCount = 0;
  /** Tick in which the node last accepted a command; -1 before the first. */
  acceptedAt = -1;

  noteAccepted(now: number): void {
    this.acceptedAt = now;
  }

  /** Registers a proposal, so that its client is answered when the entry at its index is applied. */
  addProposal(proposal: PendingProposal): void {
    (proposal.index === UNPLACED ? this.unplaced : this.proposals).push(proposal);
  }

  /** Like `addProposal`, for an entry that may precede those of other proposals. */
  insertProposal(proposal: PendingProposal): void {
    const { index, term } = proposal;
    // `takeDecided` needs the proposals of a term in the order of the log.
    const before = this.proposals.findLastIndex((one) => one.term < term || one.index <= index);
    this.proposals.splice(before + 1, 0, proposal);
  }

  /** Gives a proposal whose index was unknown the index and term of the entry that carries its request id. */
  place({ index, term, request }: Entry): void {
    const { unplaced, proposals } = this;
    const first = this.takeUnplaced(request);
    if (first !== undefined) proposals.unshift({ ...first, index, term });
    const shares = (one: PendingProposal): boolean =>
      one.mayShareEntry === true && isSameRequest(one.packet.request, request);
    for (let next = unplaced.findIndex(shares); next >= 0; next = unplaced.findIndex(shares))
      proposals.unshift({ ...unplaced.splice(next, 1)[0], index, term });
  }

  takeUnplaced(request: RequestId): PendingProposal | undefined {
    const at = this.unplaced.findIndex(isOf(request));
    return at < 0 ? undefined : this.unplaced.splice(at, 1)[0];
  }

  /** Marks the proposals whose entries the node has removed from its log. */
  markTruncated(from: LogIndex, to: LogIndex): void {
    this.proposals = this.proposals.map((one) =>
      one.index >= from && one.index <= to ? { ...one, wasTruncated: true } : one,
    );
  }

  /**
   * Removes the proposals whose outcome is known once a position is committed: those up to its index,
   * and those of earlier terms, which can no longer follow it.
   */
  takeDecided({ index, term }: Entry | Snapshot): readonly PendingProposal[] {
    const { proposals } = this;
    const isDecided = (proposal: PendingProposal): boolean =>
      proposal.index <= index || proposal.term < term;
    if (proposals.at(0)?.term !== proposals.at(-1)?.term) {
      this.proposals = proposals.filter((proposal) => !isDecided(proposal));
      return proposals.filter(isDecided);
    }
    // All proposals have the same term, so the decided ones are a prefix of the list.
    const count = proposals.findIndex((proposal) => !isDecided(proposal));
    return proposals.splice(0, count < 0 ? proposals.length : count);
  }

  /** Removes one attempt at a read or a proposal, and returns its packet. */
  takeAttempt(request: RequestId, currentTerm: Term): ClientRequest | undefined {
    const isIt = isOf(request);
    const list = [this.reads, this.unplaced, this.proposals].find((waiting) => waiting.some(isIt));
    if (list === undefined) return undefined;
    // Prefer the attempt of the current term. An older one may be left over from an entry that was overwritten.
    const current = list.findIndex((one) => isIt(one) && 'term' in one && one.term === currentTerm);
    return list.splice(current >= 0 ? current : list.findIndex(isIt), 1)[0].packet;
  }

  hasProposal(request: RequestId): boolean {
    return this.unplaced.some(isOf(request)) || this.proposals.some(isOf(request));
  }

  addRead(read: PendingRead): void {
    this.reads.push(read);
  }

  /** Sets the ReadIndex of one of `reads`. */
  confirmRead(read: { readIndex: LogIndex }, readIndex: LogIndex): void {
    read.readIndex = readIndex;
  }

  /** Removes the reads that `matches` selects, and returns them. */
  takeReads(matches: (read: PendingRead) => boolean): readonly PendingRead[] {
    const taken = this.reads.filter(matches);
    if (taken.length > 0) this.reads = this.reads.filter((read) => !taken.includes(read));
    return taken;
  }

  addChange(change: PendingChange): void {
    this.changes.push(change);
  }

  /** Removes the changes that `matches` selects, and returns them. */
  takeChanges(matches: (change: PendingChange) => boolean): readonly PendingChange[] {
    const taken = this.changes.filter(matches);
    if (taken.length > 0) this.changes = this.changes.filter((change) => !taken.includes(change));
    return taken;
  }

  addUnconfirmed(change: UnconfirmedChange): void {
    this.unconfirmed = [...this.unconfirmed, change];
  }

  takeUnconfirmed(request: RequestId): UnconfirmedChange | undefined {
    const change = this.unconfirmed.find(isOf(request));
    if (change !== undefined) this.unconfirmed = this.unconfirmed.filter((one) => one !== change);
    return change;
  }

  /** Returns the id under which the adapter reports the operation's end. */
  beginOperation(name: string, text: string, since: number): string {
    this.operationCount += 1;
    const request = String(this.operationCount);
    this.operations = [...this.operations, { request, name, text, since }];
    return request;
  }

  takeOperation(request: string): OpenOperation | undefined {
    const ended = this.operations.find((one) => one.request === request);
    this.operations = this.operations.filter((one) => one !== ended);
    return ended;
  }

  clear(): void {
    this.proposals = [];
    this.unplaced = [];
    this.changes = [];
    this.reads = [];
    this.unconfirmed = [];
    this.operations = [];
    this.operationCount = 0;
  }

  copy(): PendingRequests {
    const copy = Object.assign(new WritablePendingRequests(), this);
    copy.proposals = this.proposals.slice();
    copy.unplaced = this.unplaced.slice();
    copy.changes = this.changes.slice();
    copy.reads = this.reads.map((read) => ({ ...read }));
    return copy;
  }
}

export type PendingRequests = Sealed<WritablePendingRequests>;
export const PendingRequests: new () => PendingRequests = WritablePendingRequests;

/** Selects the attempts at one request. */
export function isOf(request: RequestId): (one: { readonly packet: ClientRequest }) => boolean {
  return ({ packet }) => isSameRequest(packet.request, request);
}
