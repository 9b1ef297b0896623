// Compares a node's answers with those of its peers. Once in a tick, a message to each peer reports the sum of this
// node's answers, and the last sum that a quorum is known to share.

import {
  type Configuration,
  type LogIndex,
  membersOf,
  type Node,
  type NodeId,
  type Output,
  quorumIndex,
} from '../index.ts';
import type { AnswerSum, AnswerSums } from './answer-sums.ts';
import type { Applier } from './applier.ts';
import type { Contacts } from './contacts.ts';

type Report = readonly [...own: AnswerSum, agreed: LogIndex, agreedSum: number, version: number];

/** For so many of the longest election timeouts, a node whose answers or state are in dispute takes no snapshot. */
export const DISPUTE_MAX = 10;

type Subject = 'answers' | 'state';

/** The warning of a node that differs from one peer. */
export function disputeText(peer: NodeId, subject: Subject, index: LogIndex): string {
  const what =
    subject === 'answers' ? 'given different answers to' : 'reached different states from';
  return `and n${peer} have ${what} the same log, up to entry ${index}. A node that contradicts a majority stops. If both go on, no majority agrees: give all nodes the same state machine, and restart them`;
}

/** The error with which a node stops. */
export function contradiction(id: NodeId, subject: Subject, index: LogIndex): Error {
  const what = subject === 'answers' ? 'given other answers' : 'reached another state';
  return new Error(
    `n${id} has ${what} than a majority, up to entry ${index}, so its state machine differs from theirs or is not deterministic. Start it with the code of the other nodes. If it stops again, remove it, and add a node with a new id. To change the ${subject} on purpose, give the machine a new \`version\``,
  );
}

export class Agreement {
  /** Up to this index, a quorum is known to have given this node's answers. */
  agreed: LogIndex = 0;
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly contacts: Contacts;
  private readonly warn: (text: string) => void;
  /** By peer: a report that waits until this node has applied as much. */
  private readonly waiting = new Map<NodeId, Report>();
  /** By peer: up to where it has given the same answers. */
  private readonly matched: (LogIndex | undefined)[] = [];
  /** By peer: the tick since which it has given others. */
  private readonly disputes = new Map<NodeId, number>();
  private readonly versions = new Map<NodeId, number>();
  private readonly told = new Set<NodeId>();
  /** What turns this node's sums into those that begin at an earlier index. */
  private shift: { of: AnswerSums; since: LogIndex; by: number };
  /** That of the last count. A busy leader gets many requests between two reports. */
  private counted: Configuration | undefined;
  private ticks = 0;

  constructor(node: Node, applier: Applier, contacts: Contacts, warn: (text: string) => void) {
    this.node = node;
    this.applier = applier;
    this.contacts = contacts;
    this.warn = warn;
    this.shift = { of: applier.answers, since: applier.answers.since, by: 0 };
  }

  /** The members whose answers differ from this node's. */
  get differing(): NodeId[] {
    return membersOf(this.node.configuration).filter((id) => this.disputes.has(id));
  }

  /** The newest version of the machine that every member has, as far as they have just said so. */
  get commonVersion(): number {
    const { node, applier, contacts, versions } = this;
    const versionOf = (id: NodeId): number => (contacts.isSilent(id) ? 0 : (versions.get(id) ?? 0));
    const others = membersOf(node.configuration).filter((id) => id !== node.id);
    return Math.min(applier.versions.newest, ...others.map(versionOf));
  }

  /**
   * Whether a snapshot may replace the log up to an index. Until a quorum agrees, the earlier code of this node may
   * need that log. But it must not grow for ever where no quorum agrees.
   */
  allowsSnapshotAt(index: LogIndex): boolean {
    const most = DISPUTE_MAX * this.node.options.electionTimeoutTicksMax;
    return (
      index <= this.agreed || this.disputes.values().some((since) => this.ticks - since > most)
    );
  }

  /** Followers do not talk to each other, so those that disagree with their leader must ask around. */
  tick(out: Output): void {
    this.ticks += 1;
    this.told.clear();
    if (this.disputes.size === 0 || this.differing.length === 0) return;
    for (const id of membersOf(this.node.configuration))
      if (id !== this.node.id) this.contacts.probes.ask(id, out);
  }

  /** Undefined if the peer has had one in this tick. */
  reportFor(peer: NodeId): Report | undefined {
    if (this.told.has(peer)) return undefined;
    this.told.add(peer);
    const { position, versions } = this.applier;
    const agreedSum = this.sumAt(this.agreed);
    const agreed = agreedSum === undefined ? 0 : this.agreed;
    const sum = this.sumAt(position.index) ?? 0;
    return [this.shift.since, position.index, sum, agreed, agreedSum ?? 0, versions.newest];
  }

  take(peer: NodeId, given: readonly number[]): void {
    const report = given as Report;
    this.versions.set(peer, report[5]);
    // A follower that always lags would otherwise never reach the index of a report.
    if (!this.waiting.has(peer)) this.waiting.set(peer, report);
  }

  /** Errors: throws if a quorum has given other answers than this node. */
  compare(): void {
    const { node, matched, waiting } = this;
    const { index } = this.applier.position;
    let hasNews = matched[node.id] !== index;
    for (const [peer, report] of waiting) {
      if (report[1] > index) continue;
      hasNews = true;
      waiting.delete(peer);
      this.compareWith(peer, report);
    }
    matched[node.id] = index;
    if (!hasNews && node.configuration === this.counted) return;
    this.counted = node.configuration;
    this.agreed = Math.max(this.agreed, Math.min(index, quorumIndex(node.configuration, matched)));
  }

  private compareWith(peer: NodeId, [since, index, sum, agreed, agreedSum]: Report): void {
    const own = this.sumAt(index);
    if (own === undefined || since > this.shift.since) return;
    const ownAgreed = agreed > since ? this.sumAt(agreed) : undefined;
    if (since < this.shift.since) {
      // A sum that no quorum has confirmed may be that of a node which is about to stop.
      if (ownAgreed !== undefined) this.adopt(since, agreedSum - ownAgreed);
      else if (agreed <= since) this.adopt(since, sum - own);
      return;
    }
    if (ownAgreed !== undefined && ownAgreed !== agreedSum)
      throw contradiction(this.node.id, 'answers', agreed);
    if (ownAgreed !== undefined) this.agreed = Math.max(this.agreed, agreed);
    if (own !== sum) return this.dispute(peer, index);
    this.matched[peer] = Math.max(this.matched[peer] ?? 0, index);
    this.disputes.delete(peer);
  }

  private dispute(peer: NodeId, index: LogIndex): void {
    if (this.disputes.has(peer)) return;
    this.disputes.set(peer, this.ticks);
    this.warn(disputeText(peer, 'answers', index));
  }

  private adopt(since: LogIndex, difference: number): void {
    this.shift = { ...this.shift, since, by: (this.shift.by + difference) | 0 };
  }

  private sumAt(index: LogIndex): number | undefined {
    const { answers } = this.applier;
    // A snapshot has brought other sums.
    if (this.shift.of !== answers) this.shift = { of: answers, since: answers.since, by: 0 };
    const sum = answers.at(index);
    return sum === undefined ? undefined : (sum + this.shift.by) | 0;
  }
}
