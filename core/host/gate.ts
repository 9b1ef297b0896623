// Decides which messages reach the core. It keeps out those of other clusters, and the responses of a member that
// has gone back in time.

import type { AppendRequest, Message, Node, NodeId, Output, Term } from '../index.ts';
import type { Contacts } from './contacts.ts';
import type { Identity, Objection } from './identity.ts';
import type { Loss } from './probes.ts';

export class Gate {
  private readonly node: Node;
  private readonly identity: Identity;
  private readonly contacts: Contacts;
  private readonly warn: (text: string) => void;
  /** By peer: the objection to its last message. */
  private readonly strangers = new Map<NodeId, string>();
  /** By member: the term in which this node led, and found that it has lost entries. */
  private readonly lostIn = new Map<NodeId, Term>();

  constructor(node: Node, identity: Identity, contacts: Contacts, warn: (text: string) => void) {
    this.node = node;
    this.identity = identity;
    this.contacts = contacts;
    this.warn = warn;
  }

  /** The members that have lost entries which they had acknowledged to this leader. */
  get lost(): NodeId[] {
    const { role } = this.node;
    return role.kind === 'leader' ? role.targets.filter((peer) => this.isLost(peer)) : [];
  }

  /**
   * `probe` if the message was one, or its answer.
   * Errors: throws if this node has no data yet, and one of its founders disagrees on how the cluster begins,
   * or if a leader contradicts what this node knows to be committed.
   */
  pass(message: Message, out: Output): 'core' | 'probe' | 'refused' {
    const { from } = message;
    const objection = this.identity.objectionTo(message);
    if (objection !== undefined) {
      this.refuse(message, objection, out);
      return 'refused';
    }
    if (this.strangers.size > 0) this.strangers.delete(from);
    // Its later term must still depose this leader.
    if (this.isLost(from) && !('term' in message && message.term > this.node.currentTerm))
      return 'refused';
    const { probes } = this.contacts;
    const taken = probes.take(message, out);
    if (typeof taken === 'object') {
      this.noteLoss(taken);
      return 'refused';
    }
    this.contacts.hear(from);
    if (taken) return 'probe';
    probes.checkRejection(message, out);
    if (message.kind === 'append-request') this.checkKeepsCommitted(message);
    return 'core';
  }

  /** Raft rules such a leader out, unless members that have lost their data have elected it. */
  private checkKeepsCommitted({ from, term, prevLogIndex, entries }: AppendRequest): void {
    const { id, log, commitIndex, currentTerm } = this.node;
    if (prevLogIndex >= commitIndex || term < currentTerm) return;
    const other = entries.find(
      (one) => one.index <= commitIndex && (log.termAt(one.index) ?? one.term) !== one.term,
    );
    if (other === undefined) return;
    throw new Error(
      `the leader n${from} lacks the committed entry ${other.index} of n${id}, so a member has lost data, as by a second start with \`isNew\` or from an old copy. Keep the folder of n${id}, which may be the only one with those writes. \`backUpFolder\` saves them, but not the writes that n${from} has taken since`,
    );
  }

  private isLost(peer: NodeId): boolean {
    const { role, currentTerm } = this.node;
    return this.lostIn.size > 0 && role.kind === 'leader' && this.lostIn.get(peer) === currentTerm;
  }

  private refuse(message: Message, { text, isOfFounding }: Objection, out: Output): void {
    const { from, kind } = message;
    // The other founders could form a second cluster beside the sender's, and acknowledge writes in it.
    if (isOfFounding && this.hasNoData())
      throw new Error(`n${this.node.id} founds no cluster, because ${text}`);
    if (kind.endsWith('-request')) this.contacts.probes.answer(message, out);
    if (this.strangers.get(from) === text) return;
    this.strangers.set(from, text);
    this.warn(`refuses the messages of n${from}, because ${text}`);
  }

  private hasNoData(): boolean {
    const { snapshot, log } = this.node;
    return snapshot === null && log.entriesFrom(1).every(({ kind }) => kind === 'no-op');
  }

  private noteLoss({ peer, acknowledged, lastIndex }: Loss): void {
    if (this.node.role.kind !== 'leader') return;
    this.lostIn.set(peer, this.node.currentTerm);
    this.warn(
      `no longer counts on n${peer}, which has gone back in time: it had acknowledged entry ${acknowledged}, and its log now ends at ${lastIndex}. Remove n${peer} from the cluster, and add a node with a new id`,
    );
  }
}
