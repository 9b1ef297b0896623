// Checks how leadership ends, as a part of "convergence". With check-quorum, a leader steps down
// when no quorum answers it (thesis 6.2). A leadership transfer succeeds if nothing fails (thesis
// 3.10). Also checks "orderly removal" (thesis 4.2.2).

import type {
  Configuration,
  CoreEvent,
  LogIndex,
  NodeId,
  Term,
  TimeoutNow,
} from '../../../core/index.ts';
import { insideOf, type NodeView } from '../../common/node-view.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { endpointNames } from '../../common/endpoint.ts';
import { hasMajority, isJoint, isMember, mayVote, quorumOf } from '../../common/majority.ts';
import type { Listener, Request } from '../../listener.ts';
import type { Before } from '../../server/before.ts';
import { isRunning, type RunningServer, type Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import { hasUnknownChange } from '../../liveness/isolated-quorum.ts';
import { rpcTicksOf, waitsForDisk } from '../design.ts';

/** What a leader's quorum check depends on. Any change gives the leader its full time again. */
interface Leadership {
  readonly term: Term;
  readonly configuration: Configuration;
  readonly timeout: number;
  /** Its own clock when this began. */
  readonly since: number;
  /** Its own clock when it may first have been without a quorum for too long. */
  readonly dueAt: number;
}

/** A transfer that must succeed if nothing fails. */
interface Transfer {
  readonly target: NodeId;
  /** The term of the old leader, and the world tick in which the transfer began. */
  readonly term: Term;
  readonly startedAt: number;
  /**
   * Set if the transfer is checked only from the order to campaign on: the end of the leader's log
   * then. The leader may abort such a transfer and append more, so that the target loses.
   */
  readonly lastIndex?: LogIndex;
  /** The order left before the target had that entry. Then the target may wait for it, and give up. */
  readonly isEarly?: boolean;
}

/** Remembers which nodes answered which leader. */
export class LeadershipWatch implements Listener {
  private readonly world: World;
  /** By node that leads; undefined for others. */
  private leaderships: (Leadership | undefined)[] = [];
  /** By leader and node: the leader's own clock when that node last answered it. */
  private answeredAt: number[][] = [];
  /** By old leader. */
  private transfers: (Transfer | undefined)[] = [];
  /** The latest order to campaign that was the first in its term. */
  private order: TimeoutNow | null = null;
  /** The tick in which a leader last gave up a transfer. */
  private abortedAt = -Infinity;

  constructor(world: World) {
    this.world = world;
  }

  answered({ id, ownTicks }: Server, core: NodeView, by: NodeId, term: Term): void {
    if (term === core.currentTerm) (this.answeredAt[id] ??= [])[by] = ownTicks;
  }

  /** Even a request that a library refuses may end the transfer before it, which it does not report. */
  requested({ id }: Server, _node: NodeView, request: Request): void {
    const isTransfer = request.kind === 'client-request' && request.ask.kind === 'transfer';
    if (isTransfer && this.world.raft.about.unreported.has('transfer-aborted')) {
      this.transfers[id] = undefined;
    }
  }

  coreEvent(server: Server, event: CoreEvent): void {
    if (event.kind === 'transfer-aborted') this.abortedAt = this.world.now;
    if (event.kind !== 'transfer-started' || !isRunning(server)) return;
    // The quorum check may share its timer with the transfer.
    if (!this.world.raft.about.can.has('steady-quorum-checks'))
      this.leaderships[server.id] = undefined;
    const { target } = event;
    const transfer = { target, term: server.core.currentTerm, startedAt: this.world.now };
    // The order may have left in the same call.
    const isOrdered = this.transfers[server.id]?.target === target;
    if (mustSucceed(this.world, server.core, target) && !this.hasRival(transfer.term, target)) {
      this.transfers[server.id] = transfer;
    } else if (!isOrdered) this.transfers[server.id] = undefined;
  }

  /** However long a target took to catch up, it must win once it is ordered to campaign. */
  handedOver(order: TimeoutNow): void {
    const { from, to: target, term } = order;
    if (this.hasRival(term, target)) this.transfers[from] = undefined;
    if (term <= (this.order?.term ?? 0)) return;
    this.order = order;
    const { core } = this.world.nodes[from];
    if (core === null || !isUnopposed(this.world, core, target)) return;
    const { lastIndex } = core.log;
    const isEarly = this.world.node(target).core?.log.termAt(lastIndex) !== core.log.lastTerm;
    this.transfers[from] ??= { target, term, startedAt: this.world.now, lastIndex, isEarly };
  }

  /** Whether another node than `target` was ordered to campaign in a term, or an old order may arrive. */
  private hasRival(term: Term, target: NodeId): boolean {
    if (this.world.now - this.abortedAt <= this.world.network.latencyMax) return true;
    return this.order?.term === term && this.order.to !== target;
  }

  /** A leader that is being removed stays until the members without it are committed. */
  changed(server: Server, core: NodeView, before: Before): void {
    if (before.role !== 'leader' || core.role.kind === 'leader') return;
    if (core.currentTerm !== before.term || server.generation !== this.world.generation) return;
    const newest = server.configurations.at(-1);
    if (newest === undefined || newest.configuration.voters.includes(server.id)) return;
    const { index, configuration } = newest;
    const isWriting = this.world.out.write.needed || server.disk.pending.length > 0;
    const blocked = isWriting ? this.world.checker.blockedCommit(core, newest) : 0;
    // A removed leader that steps down later may have begun another change.
    const known = Math.max(core.commitIndex, blocked);
    const committed = server.configurations.findLast((one) => one.index <= known);
    const isRemoved = committed !== undefined && !mayVote(committed.configuration, server.id);
    if (isRemoved || this.hasOtherReason(server, core)) return;
    this.world.reportViolation({
      property: 'orderly-removal',
      rule: 'steps-down-early',
      node: server.id,
      message: `${server.name} steps down in term ${before.term} before its removal is committed`,
      expected: 'it leads until it has committed members in which it has no vote',
      observed: `entry ${index} has the members ${configurationText(configuration)}, and its commitIndex is ${core.commitIndex}`,
    });
  }

  /**
   * Whether a leader that steps down can have another reason than its removal. If it gives one, only
   * that counts.
   */
  private hasOtherReason(server: Server, core: NodeView): boolean {
    const { id, disk, ownTicks } = server;
    const { out, now, lastFaultAt, raft } = this.world;
    const { can } = raft.about;
    const given = [...out.events].find((event) => event.kind === 'stepped-down')?.reason;
    // A library that has waited for its disk may show only the campaign that followed.
    const reason = given ?? (core.isMirror === true ? 'unknown' : undefined);
    if (server.hasStorageError) return true;
    if (reason === 'requested') return lastFaultAt === now;
    if (reason === 'stalled-disk') return disk.pending.length > 0;
    if ((reason !== 'lost-quorum' && reason !== 'unknown') || !core.options.checkQuorum)
      return false;
    if (reason === 'unknown' && can.has('stalled-disks') && mayHaveStalled(this.world, server))
      return true;
    if (reason === 'unknown' && !this.mayLackQuorum(server, core)) return false;
    if (!can.has('steady-quorum-checks')) return true;
    const known = this.leaderships[id];
    if (known?.configuration !== core.configuration) return true;
    const from = Math.max(known.since, ownTicks - core.options.electionTimeoutTicksMin);
    const answeredAt = this.answeredAt.at(id) ?? [];
    return !hasMajority(core.configuration, (other) => other === id || answeredAt[other] > from);
  }

  /** Whether a leader may have missed answers, even by a short lease. */
  private mayLackQuorum({ id, ownTicks, options }: Server, { configuration }: NodeView): boolean {
    const { world } = this;
    const timeout = options.electionTimeoutTicksMin;
    // It has just waited for its disk, so it may have decided earlier.
    if (this.leaderships[id] === undefined) return true;
    const mayIgnoreLate = rpcTicksOf(world, options) > 0;
    if (mayIgnoreLate && !isUndisturbedSince(world, world.now - timeout)) return true;
    const answeredAt = this.answeredAt.at(id) ?? [];
    const from = ownTicks - (timeout >> 1);
    return !hasMajority(configuration, (other) => other === id || answeredAt[other] > from);
  }

  tickEnded(): void {
    for (const server of this.world.nodes) {
      const { core, id } = server;
      if (core?.role.kind === 'leader' && core.options.checkQuorum && this.isCurrent(server)) {
        this.checkQuorum(server, core);
      } else this.leaderships[id] = undefined;
      const transfer = this.transfers.at(id);
      if (transfer !== undefined) this.checkTransfer(server, transfer);
    }
  }

  /** While it writes, an implementation may not say that it stepped down. */
  private isCurrent(server: Server): boolean {
    return server.isLive && !waitsForDisk(this.world, server);
  }

  /** The old leader ends a transfer after the shortest election timeout. */
  private checkTransfer(server: Server, transfer: Transfer): void {
    const { target, term, startedAt, lastIndex, isEarly } = transfer;
    const { world } = this;
    const { core, name } = world.node(target);
    // The target may already have transferred leadership to another node in the same tick.
    const hasLed = core !== null && world.checker.hasLed(target, term, core.currentTerm);
    const { electionTimeoutTicksMin: shortest, electionTimeoutTicksMax: longest } = server.options;
    const span = lastIndex === undefined ? shortest : 2 * shortest;
    if (!hasLed && world.now - startedAt <= span) return;
    this.transfers[server.id] = undefined;
    // Messages lost shortly before the transfer may be missing at the target.
    const since = startedAt - longest - rpcTicksOf(world, server.options);
    if (hasLed || !isUndisturbedSince(world, since)) return;
    if (isEarly === true && core?.currentTerm === term) return;
    if (lastIndex !== undefined && mayHaveAppended(world, lastIndex + 1, term)) return;
    world.reportViolation({
      property: 'convergence',
      rule: 'transfer-fails',
      facts: [this.order?.term === term ? 'target-was-ordered' : 'no-order'],
      node: target,
      message: `${server.name}, leader of term ${term}, transfers leadership to ${name} in tick ${startedAt}, nothing fails, but ${name} is not elected within ${span} ticks`,
      expected: `${name} leads a term above ${term}`,
      observed: `${name} ${core === null ? 'does not run' : `is a ${core.role.kind} in term ${core.currentTerm}`}`,
    });
  }

  /**
   * A leader checks its quorum once per shortest election timeout, and steps down at the first
   * check that fails. So it leads for at most two timeouts after the last answers.
   */
  private checkQuorum(server: Server, core: NodeView): void {
    const { id, ownTicks } = server;
    const { configuration, currentTerm: term } = core;
    const timeout = core.options.electionTimeoutTicksMin;
    const known = this.leaderships[id];
    const isSame =
      known?.term === term && known.configuration === configuration && known.timeout === timeout;
    if (!isSame) {
      this.leaderships[id] = {
        term,
        configuration,
        timeout,
        since: ownTicks,
        dueAt: ownTicks + 2 * timeout,
      };
    } else if (ownTicks >= known.dueAt) this.checkAnswers(server, known);
  }

  private checkAnswers({ id, name, ownTicks }: Server, known: Leadership): void {
    const { term, configuration, timeout } = known;
    const span = 2 * timeout;
    const answeredAt = this.answeredAt.at(id) ?? [];
    const since = (tick: number) => (other: NodeId) => other === id || answeredAt[other] > tick;
    const isQuorum = quorumOf(this.world.raft.about);
    // A quorum that answered within one timeout is good for another.
    if (isQuorum(configuration, since(ownTicks - timeout))) {
      this.leaderships[id] = {
        term,
        configuration,
        timeout,
        since: known.since,
        dueAt: ownTicks + timeout,
      };
      return;
    }
    const isRecent = since(ownTicks - span);
    if (isQuorum(configuration, isRecent)) return;
    const others = this.world.nodes.filter((other) => other.id !== id && isRecent(other.id));
    this.leaderships[id] = undefined;
    const names = others.length === 0 ? 'no node' : endpointNames(others.map((other) => other.id));
    this.world.reportViolation({
      property: 'convergence',
      rule: 'leads-without-quorum',
      facts: [
        others.length === 0
          ? 'no-answers'
          : others.some((other) => !mayVote(configuration, other.id))
            ? 'non-voter-answers'
            : 'minority-answers',
        ...(mayVote(configuration, id) ? [] : ['non-voter-leads']),
      ],
      node: id,
      message: `${name} still leads term ${term}, although no quorum answered it for ${span} ticks`,
      expected: 'a leader that no quorum answers steps down',
      observed: `${names} answered it`,
    });
  }

  copy(world: World): LeadershipWatch {
    const copy = new LeadershipWatch(world);
    copy.leaderships = this.leaderships.slice();
    copy.answeredAt = this.answeredAt.map((answered) => answered.slice());
    copy.transfers = this.transfers.slice();
    copy.order = this.order;
    copy.abortedAt = this.abortedAt;
    return copy;
  }
}

/**
 * Whether a transfer that begins now must succeed if nothing fails: the target was sent the whole
 * log, will not refuse a part of it, and there is time for all messages.
 */
function mustSucceed(world: World, leader: NodeView, target: NodeId): boolean {
  const { id, log, options } = leader;
  const { network, settings, nodes } = world;
  const { min, max } = network.latencyOf(id, target);
  return (
    hasSentAll(world, leader, target) &&
    (min === max || nodes[target].core?.log.lastIndex === log.lastIndex) &&
    5 * network.latencyMax + 3 * settings.diskLatency.max < options.electionTimeoutTicksMin &&
    isUnopposed(world, leader, target)
  );
}

function hasSentAll({ evidence, nodes }: World, leader: NodeView, target: NodeId): boolean {
  const { id, log } = leader;
  const role = insideOf(leader)?.role;
  if (role?.kind === 'leader') {
    return role.peers[target]?.flow === 'replicate' && role.nextIndex[target] === log.lastIndex + 1;
  }
  // During a write, a leader may have entries that it has not shown yet.
  if (leader.role.kind !== 'leader' || nodes[id].disk.pending.length > 0) return false;
  const acknowledged = evidence.acknowledged(leader, target);
  const isSent = acknowledged > 0 && leader.role.nextIndex[target] === log.lastIndex + 1;
  return isSent || acknowledged === log.lastIndex;
}

/**
 * Whether a target with the whole log must win if nothing fails: all nodes follow the leader, both
 * can vote, no membership change is in progress, and an election takes less than any timeout.
 */
function isUnopposed(world: World, leader: NodeView, target: NodeId): boolean {
  const { id, configuration, configurationIndex, currentTerm, options } = leader;
  const { network, settings, raft } = world;
  // An implementation that waits for its disk may have to finish another write first, and may
  // write its term and its vote one after the other.
  const writes = raft.about.can.has('concurrent-writes') ? 2 : 8;
  const needed =
    2 * network.latencyMax + Math.max(options.heartbeatTicks, writes * settings.diskLatency.max);
  // Any other node could campaign at any time.
  const follows = ({ core }: RunningServer): boolean =>
    core.role.kind === 'follower' &&
    core.leaderId === id &&
    core.currentTerm === currentTerm &&
    isMember(configuration, core.id);
  const isReady = (server: RunningServer): boolean =>
    (server.id === id || follows(server)) &&
    needed < server.options.electionTimeoutTicksMin &&
    !hasUnknownChange(world, server);
  return (
    !isJoint(configuration) &&
    configurationIndex <= leader.commitIndex &&
    mayVote(configuration, id) &&
    mayVote(configuration, target) &&
    world.nodes.filter(isRunning).every(isReady)
  );
}

/** Whether some node has an entry of a term at an index, or may have had one before it compacted. */
function mayHaveAppended({ nodes }: World, index: LogIndex, term: Term): boolean {
  return nodes
    .filter(isRunning)
    .some(({ core: { log } }) => index < log.baseIndex || log.holds(index, term));
}

/** Whether a node's disk may have held up a write for an election timeout. */
function mayHaveStalled(world: World, { disk, options }: Server): boolean {
  const timeout = options.electionTimeoutTicksMin;
  const isSlow = 2 * (disk.latency ?? world.settings.diskLatency).max >= timeout;
  const mayHaveBeenSlow = world.lastFaultAt > 0 && world.lastFaultAt > world.now - 2 * timeout;
  return disk.pending.length > 0 && (disk.fullSince >= 0 || isSlow || mayHaveBeenSlow);
}

/** Whether there has been no fault since a tick. Links may differ in their latency. */
function isUndisturbedSince(world: World, tick: number): boolean {
  return (
    world.lastFaultAt <= tick &&
    world.chaos === null &&
    world.network.isReliable &&
    world.nodes.every((server) => server.isHealthySince(tick))
  );
}
