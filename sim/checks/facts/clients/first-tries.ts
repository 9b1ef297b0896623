// Follows the attempts that a leader has no reason to fail: a request that reaches a calm cluster, and a write
// that a server has applied. The client's retry would hide such a failure.

import type { Answer } from '../../../../core/client/index.ts';
import {
  type Entry,
  type LogIndex,
  NO_REQUEST,
  type NodeId,
  type RequestId,
  type Term,
} from '../../../../core/index.ts';
import { isRetryingProbe } from '../../../common/endpoint.ts';
import { isMember } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { type ClientRequest, isSameRequest } from '../../../common/packet.ts';
import type { ReadOnly } from '../../../common/read-only.ts';
import type { ClientOrReadRequest } from '../../../state/listener.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { Reign } from '../leadership/calm.ts';
import { isLinkHealthy } from '../replication/clear-link.ts';
import { leadsTerm } from './request-waits.ts';

/** After so many of its longest election timeouts, a leader has not answered late, but not at all. */
export const NEVER_ANSWERED_TIMEOUTS = 10;

interface Attempt {
  readonly packet: ReadOnly<ClientRequest>;
  readonly term: Term;
  readonly arrivedAt: number;
  /** The ticks in which nothing has kept the leader from answering. */
  readonly waited: number;
}

/** A request that has reached the leader of a calm cluster without load. */
export interface CalmAttempt extends Attempt {
  readonly reign: Reign;
  /** Whether another request has come since, so that the leader may be too busy. */
  readonly hasRival: boolean;
}

/** A write that a server has accepted and applied as the leader of one term. */
export interface AppliedWrite extends Attempt {
  readonly index: LogIndex;
  readonly appliedAt: number;
  /** The id of the last message that was sent by then. */
  readonly sent: number;
}

/** How an attempt has failed. Undefined if it got no answer. */
export type Rejection = Extract<Answer, { ok: false }> | undefined;

/** The attempts and the lists are replaced and never changed, so copies share them. */
export class FirstTryTracker extends FactTracker {
  calm: CalmAttempt | undefined;
  applied: readonly AppliedWrite[] = [];
  /** By client: its newest request that has reached a leader, and the tick in which it first did. */
  private newest = new Map<number, { readonly sequence: number; readonly at: number }>();
  /** Until this tick, a new request counts as load. An answer to `sole` ends that early. */
  private busyUntil = 0;
  private sole: RequestId | undefined;

  /** Whether a new request would count as load. */
  get isBusy(): boolean {
    return this.world.now < this.busyUntil;
  }

  /** The longest wait of an open attempt; -1 if there is none. */
  get longestWait(): number {
    let longest = this.calm?.waited ?? -1;
    for (const { waited } of this.applied) longest = Math.max(longest, waited);
    return longest;
  }

  requested(host: HostView, node: NodeView, packet: ClientOrReadRequest): void {
    if (node.role.kind !== 'leader') return;
    const { now, checks } = this.world;
    const { request } = packet;
    const isAlone = !this.isBusy;
    this.busyUntil = now + host.options.electionTimeoutTicksMax;
    this.sole = isAlone ? request : undefined;
    if (this.calm !== undefined && !this.calm.hasRival)
      this.calm = { ...this.calm, hasRival: true };
    if (packet.kind !== 'client-request' || isRetryingProbe(request.client)) return;
    if (request.sequence <= (this.newest.get(request.client)?.sequence ?? 0)) return;
    this.newest.set(request.client, { sequence: request.sequence, at: now });
    const { ask } = packet;
    const isJudged = ask.kind === 'command' || (ask.kind === 'read' && ask.manner !== 'stale');
    const reign = isJudged && isAlone ? checks.calm.calmReign : undefined;
    if (reign?.leader !== host.id || this.calm !== undefined || !this.isReplicated(node)) return;
    this.calm = { packet, term: reign.term, arrivedAt: now, waited: 0, reign, hasRival: false };
  }

  /** Whether the leader has no earlier entry to commit or to replicate. */
  private isReplicated({ log, commitIndex, configuration, lastApplied }: NodeView): boolean {
    const { nodes, checks } = this.world;
    const hasAll = ({ id, core }: HostView): boolean =>
      !isMember(configuration, id) ||
      (checks.reportsLog ? core?.log.lastIndex === commitIndex : core?.lastApplied === lastApplied);
    return (!checks.reportsLog || commitIndex === log.lastIndex) && nodes.every(hasAll);
  }

  /** A whole server applies an entry. The entry of a delete does not name its request. */
  applying({ requests }: HostView, node: NodeView, entry: Entry): void {
    const { index, term } = entry;
    if (entry.kind !== 'command' || !leadsTerm(node, term)) return;
    const isNamed = !isSameRequest(entry.request, NO_REQUEST);
    const attempts = requests.unplaced.filter(
      ({ packet: { ask, request } }) =>
        ask.kind === 'command' &&
        ask.command === entry.command &&
        (!isNamed || isSameRequest(request, entry.request)),
    );
    // A server may keep one waiter for all attempts at a request.
    if (attempts.length !== 1 || attempts[0].term !== term) return;
    const { packet } = attempts[0];
    const first = this.newest.get(packet.request.client);
    if (first?.sequence !== packet.request.sequence) return;
    if (this.applied.some((one) => isSameRequest(one.packet.request, packet.request))) return;
    const { now: appliedAt, counts } = this.world;
    const write = { packet, term, arrivedAt: first.at, waited: 0, index, appliedAt };
    this.applied = [...this.applied, { ...write, sent: counts.lastMessageId }];
  }

  /** A node has ended an attempt, even if the host does not pass the answer on. */
  responded(by: NodeId, request: RequestId, answer: Answer): void {
    const { world, calm, sole } = this;
    if (sole !== undefined && isSameRequest(sole, request)) this.busyUntil = world.now;
    if (calm === undefined && this.applied.length === 0) return;
    const host = world.nodes[by];
    const isEnded = ({ packet }: Attempt): boolean =>
      packet.to === by && isSameRequest(packet.request, request);
    const write = this.applied.find(isEnded);
    if (write !== undefined && !isOpen(host, write)) {
      this.applied = this.applied.filter((one) => one !== write);
      // An error that comes sooner may be a timeout that expired as the entry was applied.
      if (!answer.ok && write.waited >= host.options.electionTimeoutTicksMin && leads(host, write))
        this.rules.appliedWriteFailed(host, write, answer);
    }
    if (calm === undefined || !isEnded(calm)) return;
    this.calm = undefined;
    if (!answer.ok && !calm.hasRival && world.checks.calm.calmReign === calm.reign)
      this.rules.firstTryFailed(host, calm, answer);
  }

  tickEnded(): void {
    if (this.applied.length > 0) this.applied = this.applied.flatMap((one) => this.await(one));
    const { calm, world } = this;
    if (calm === undefined) return;
    this.calm = undefined;
    if (world.checks.calm.calmReign !== calm.reign) return;
    const host = world.nodes[calm.packet.to];
    if (isOverdue(host, calm)) this.rules.firstTryFailed(host, calm, undefined);
    else this.calm = { ...calm, waited: calm.waited + 1 };
  }

  /** A handler may wait for each of its own RPCs, so only ticks with healthy links to all members count. */
  private await(write: AppliedWrite): AppliedWrite[] {
    const { world } = this;
    const { packet, arrivedAt, sent, waited } = write;
    const host = world.nodes[packet.to];
    if (host.core === null || !leads(host, write) || !isOpen(host, write)) return [];
    if (
      !host.core.configuration.voters.every((id) => isLinkHealthy(world, host, id, arrivedAt, sent))
    )
      return [write];
    if (!isOverdue(host, write)) return [{ ...write, waited: waited + 1 }];
    this.rules.appliedWriteFailed(host, write, undefined);
    return [];
  }

  copy(world: CheckedWorld, rules: RuleBook): FirstTryTracker {
    const copy = new FirstTryTracker(world, rules);
    Object.assign(copy, this, { world, rules });
    copy.newest = new Map(this.newest);
    return copy;
  }
}

function leads({ core }: HostView, { term }: Attempt): boolean {
  return core !== null && leadsTerm(core, term);
}

function isOpen({ requests }: HostView, { packet }: Attempt): boolean {
  return requests.unplaced.some((one) => isSameRequest(one.packet.request, packet.request));
}

function isOverdue({ options }: HostView, { waited }: Attempt): boolean {
  return waited >= NEVER_ANSWERED_TIMEOUTS * options.electionTimeoutTicksMax;
}
