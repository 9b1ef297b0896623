// The state of one node (paper Figure 2), and how it stores and sends.

import type { Call } from '../../../sim/protocol/index.ts';
import { type Entry, Log, type Snapshot } from './log.ts';
import type { Members } from './members.ts';
import { type Content, describe } from './messages.ts';
import { Outbox, type Status, type Write } from './outbox.ts';
import { fixedOf, HEARTBEATS_PER_TIMEOUT, type Switches } from './switches.ts';

export const NOBODY = -1;

/** What a leader knows of another node. Times are on the leader's clock. */
export interface Peer {
  readonly id: number;
  match: number;
  next: number;
  /** The last index of the newest request. */
  sent: number;
  /** The highest serial that it has answered. */
  answered: number;
  /** Responses up to this serial are meant for an earlier node with the same id. */
  readonly since: number;
  /** Refusals up to this serial are out of date. */
  rewound: number;
  heardAt: number;
  /** Whether it gets a request even if there are no new entries. */
  isDue: boolean;
  /** With `rpc`: the request that it has not answered. */
  awaited: { readonly serial: number; readonly until: number } | null;
  /** How much of the snapshot it has. */
  offset: number;
  /** Until this tick, a large chunk may still be on its way, and the peer gets only heartbeats. */
  chunkDueAt: number;
  /** Until this tick, it may need the entries after a large snapshot. */
  needsLogUntil: number;
  /** With `tells-removed`: the index of its removal. */
  removedAt: number | null;
}

export interface Leader {
  readonly kind: 'leader';
  readonly peers: Map<number, Peer>;
  /** Once this entry is committed, the leader knows all that was ever committed (thesis 6.4). */
  readonly firstIndex: number;
  /** Each read, with the last serial from before it arrived. */
  readonly reads: Map<string, number>;
  /** The members that `peers` was made for, and since when. */
  members: Members | null;
  membersAt: number;
  heartbeatAt: number;
  transfer: { readonly to: number; readonly until: number; isOrdered: boolean } | null;
  /** When it committed its own removal. */
  removedAt: number | null;
}

export type Role =
  | { readonly kind: 'follower' }
  | { readonly kind: 'pre-candidate' | 'candidate'; readonly votes: Set<number> }
  | Leader;

/** What must survive a crash besides the log. The last two need `stored-state`. */
export interface HardState {
  readonly term: number;
  readonly vote: number;
  /** The election of this term is over, so the node grants no vote, whatever `vote` says. */
  readonly isDecided: boolean;
  /** How often the node has resumed any term. Serials follow from it, so it never falls. */
  readonly resumptions: number;
}

export class Node {
  readonly id: number;
  readonly joins: boolean;
  readonly on: Switches;
  readonly options: Call<'start'>['options'];
  readonly outbox: Outbox;
  hard: HardState;
  log: Log;
  snapshot: Snapshot | null;
  /** The chunks of a snapshot that have arrived in this term. */
  incoming: Snapshot | null = null;
  role: Role = { kind: 'follower' };
  /** The leader of this term, and the last one that the node followed in any term. */
  leader = NOBODY;
  lastLeader = NOBODY;
  commit: number;
  applied: number;
  /** That of its last request. */
  serial = 0;
  /** Its clock, in ticks. */
  now = 0;
  heardAt = 0;
  timerStartedAt = 0;
  electionTimeout = 0;
  private random: number;
  private readonly isVerbose: boolean;

  constructor(on: Switches, start: Call<'start'>) {
    const { term, vote, state, snapshot, options } = start;
    this.id = start.id;
    this.joins = start.joins === true;
    this.on = on;
    this.options = { ...options, ...fixedOf(on) };
    if (on.has('derived-heartbeat')) {
      const ticks = Math.floor(options.electionTimeoutTicksMin / HEARTBEATS_PER_TIMEOUT);
      this.options.heartbeatTicks = Math.max(1, ticks);
    }
    this.hard =
      state === undefined
        ? { term, vote, isDecided: false, resumptions: 0 }
        : (JSON.parse(state) as HardState);
    const knowsNobody = on.has('first-entry') || (on.has('empty-joiners') && this.joins);
    const members = knowsNobody ? { voters: [] } : start.members;
    this.snapshot = snapshot ?? null;
    this.log = new Log(snapshot ?? { index: 0, term: 0, members });
    this.applied = this.log.base.index;
    this.log.append(start.entries.filter(({ index }) => index > this.applied));
    this.commit = Math.max(this.applied, Math.min(start.commit, this.log.last.index));
    this.random = start.seed;
    this.isVerbose = start.verbose === true;
    const reportsMembers = !on.has('required-calls');
    this.outbox = new Outbox(on, { term, index: this.log.last.index }, () =>
      reportsMembers ? { ...this.status(), members: this.members } : this.status(),
    );
    this.restartTimer();
  }

  get term(): number {
    return this.hard.term;
  }

  /** The configuration that counts. */
  get configuration() {
    return this.log.configurationAt(this.on.has('members-on-apply') ? this.applied : Infinity);
  }

  get members(): Members {
    return this.configuration.members;
  }

  become(role: Role): void {
    const hasChanged = role.kind !== this.role.kind;
    this.role = role;
    this.leader = role.kind === 'leader' ? this.id : NOBODY;
    if (role.kind !== 'follower') this.lastLeader = NOBODY;
    // A newer term alone must not put off an election, or a node that cannot win prevents it.
    if (hasChanged || role.kind !== 'follower') this.restartTimer();
    if (!this.isVerbose) return;
    (this.outbox.open.log ??= []).push(`became ${role.kind} in term ${this.term}`);
    this.outbox.open.view = `${role.kind} since tick ${this.now} of its own clock`;
  }

  enterTerm(term: number, vote = NOBODY, isDecided = false): void {
    this.incoming = null;
    this.save({ term, vote, isDecided });
  }

  /** Stores first, so if storage blocks, the status shows the change only once it is durable. */
  save(change: Partial<HardState>): void {
    const hard = { ...this.hard, ...change };
    const { term, vote } = hard;
    const state = this.on.has('stored-state') && { state: JSON.stringify(hard) };
    this.store({ term, vote, ...state });
    this.hard = hard;
  }

  append(entries: Entry[]): void {
    this.log.append(entries);
    this.store({ entries });
  }

  appendNew(content: Omit<Entry, 'index' | 'term'>): void {
    this.append([{ index: this.log.last.index + 1, term: this.term, ...content }]);
  }

  store(write: Write): void {
    this.outbox.store(write, { term: write.term ?? this.term, index: this.log.last.index });
  }

  /** Sends once all that was stored is durable. */
  send(to: number, content: Content, term = this.term): void {
    const list = this.on.has('blocking') ? 'messages' : 'messagesAfterWrite';
    (this.outbox.open[list] ??= []).push(describe({ from: this.id, to, term, ...content }));
  }

  /** Sends a message that promises nothing but its term. */
  sendEarly(to: number, content: Content): void {
    const { id: from, term, outbox } = this;
    if (outbox.durable.term < term) this.send(to, content);
    else (outbox.open.messages ??= []).push(describe({ from, to, term, ...content }));
  }

  private status(): Status {
    const { term, vote } = this.hard;
    const isHint = this.leader === NOBODY && this.on.has('old-leader-hint');
    const leader = isHint ? this.lastLeader : this.leader;
    return { role: this.role.kind, term, vote, leader, commit: this.commit };
  }

  private restartTimer(): void {
    const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = this.options;
    this.random = (Math.imul(this.random, 1664525) + 1013904223) >>> 0;
    // The low bits have a short period, so two nodes that drew from them could tie for ever.
    this.electionTimeout = least + Math.floor((this.random / 2 ** 32) * (most - least + 1));
    this.timerStartedAt = this.now;
  }
}
