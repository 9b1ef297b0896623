import type { LogIndex, NodeId, Term, TimeoutNow } from '../../../core/index.ts';
import { isJoint, isMember, mayVote } from '../../common/majority.ts';
import { insideOf, type NodeView } from '../../common/node-view.ts';
import { isRunning, type RunningServer, type Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import { blocksOnWrites, hasUnknownChange, rpcTicksOf } from '../design.ts';
import { isUndisturbedSince } from '../facts/leaderships.ts';
import { type Check, rule } from '../rule.ts';

/** A transfer that must succeed if nothing fails. */
interface Transfer {
  readonly target: NodeId;
  /** The term of the old leader, and the world tick in which the transfer began. */
  readonly term: Term;
  readonly startedAt: number;
  /**
   * Set if the transfer is checked only from its TimeoutNow on: the end of the leader's log then. The
   * leader may abort such a transfer and append more, so that the target loses.
   */
  readonly lastIndex?: LogIndex;
  /** The TimeoutNow left before the target had that entry. Then the target may wait for it, and give up. */
  readonly isEarly?: boolean;
}

interface Transfers {
  /** By old leader. */
  readonly open: (Transfer | undefined)[];
  /** The latest TimeoutNow that was the first in its term. */
  order: TimeoutNow | null;
  /** The tick in which a leader last gave up a transfer. */
  abortedAt: number;
}

export const transferFails = rule({
  property: 'convergence',
  code: 'transfer-fails',
  headline: 'Leadership transfer fails',
  evidence: 'convention',
  says: 'Without faults, a transfer to an up-to-date voter succeeds.',
  source: 'thesis 3.10',
  level: 'expectation',
  state: (): Transfers => ({ open: [], order: null, abortedAt: -Infinity }),
  on: {
    // Even a request that a library rejects may end the transfer before it, which it does not report.
    requested({ world, state }, { id }, _node, request) {
      const isTransfer = request.kind === 'client-request' && request.ask.kind === 'transfer';
      if (isTransfer && world.raft.about.unreported.has('transfer-aborted'))
        state.open[id] = undefined;
    },
    coreEvent({ world, state }, { id, core }, event) {
      if (event.kind === 'transfer-aborted') state.abortedAt = world.now;
      if (event.kind !== 'transfer-started' || core === null) return;
      const { target } = event;
      const { currentTerm: term } = core;
      // The TimeoutNow may have left in the same call.
      const isOrdered = state.open[id]?.target === target;
      if (mustSucceed(world, core, target) && !hasRival(world, state, term, target))
        state.open[id] = { target, term, startedAt: world.now };
      else if (!isOrdered) state.open[id] = undefined;
    },
    // However long a target took to catch up, it must win once it gets the TimeoutNow.
    handedOver({ world, state }, order) {
      const { from, to: target, term } = order;
      if (hasRival(world, state, term, target)) state.open[from] = undefined;
      if (term <= (state.order?.term ?? 0)) return;
      state.order = order;
      const { core } = world.nodes[from];
      if (core === null || !isUnopposed(world, core, target)) return;
      const { lastIndex, lastTerm } = core.log;
      const isEarly = world.node(target).core?.log.termAt(lastIndex) !== lastTerm;
      state.open[from] ??= { target, term, startedAt: world.now, lastIndex, isEarly };
    },
    tickEnded(check) {
      const { open } = check.state;
      for (let id = 0; id < open.length; id++) {
        const transfer = open[id];
        if (transfer !== undefined) checkTransfer(check, check.world.nodes[id], transfer);
      }
    },
  },
});

/** Whether another node than `target` got a TimeoutNow in a term, or an old one may arrive. */
function hasRival(
  { now, network }: World,
  { order, abortedAt }: Transfers,
  term: Term,
  target: NodeId,
): boolean {
  return now - abortedAt <= network.latencyMax || (order?.term === term && order.to !== target);
}

/** The old leader ends a transfer after the shortest election timeout. */
function checkTransfer(check: Check<Transfers>, server: Server, transfer: Transfer): void {
  const { target, term, startedAt, lastIndex, isEarly } = transfer;
  const { world, ledger, state } = check;
  const { core, name } = world.node(target);
  // The target may already have transferred leadership to another node in the same tick.
  const hasLed = core !== null && ledger.hasLed(target, term, core.currentTerm);
  const { electionTimeoutTicksMin: shortest, electionTimeoutTicksMax: longest } = server.options;
  const span = lastIndex === undefined ? shortest : 2 * shortest;
  if (!hasLed && world.now - startedAt <= span) return;
  state.open[server.id] = undefined;
  // Messages lost shortly before the transfer may be missing at the target.
  const since = startedAt - longest - rpcTicksOf(world, server.options);
  if (hasLed || !isUndisturbedSince(world, since)) return;
  if (isEarly === true && core?.currentTerm === term) return;
  if (lastIndex !== undefined && mayHaveAppended(world, lastIndex + 1, term)) return;
  check.fail(target, {
    facts: [state.order?.term === term ? 'target-was-ordered' : 'no-order'],
    message: `${server.name}, leader of term ${term}, transfers leadership to ${name} in tick ${startedAt}, nothing fails, but ${name} is not elected within ${span} ticks`,
    expected: `${name} leads a term above ${term}`,
    observed: `${name} ${core === null ? 'does not run' : `is a ${core.role.kind} in term ${core.currentTerm}`}`,
  });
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
  const { network, settings } = world;
  // An implementation that waits for its disk may have to finish another write first, and may
  // write its term and its vote one after the other.
  const writes = blocksOnWrites(world) ? 8 : 2;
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
    needed + backlogOf(world, server) < server.options.electionTimeoutTicksMin &&
    !hasUnknownChange(world, server);
  return (
    !isJoint(configuration) &&
    configurationIndex <= leader.commitIndex &&
    mayVote(configuration, id) &&
    mayVote(configuration, target) &&
    world.nodes.filter(isRunning).every(isReady)
  );
}

/** The ticks that a write still takes beyond the usual latency, because it began while the disk was slow. */
function backlogOf({ now, settings }: World, { disk }: Server): number {
  return Math.max(0, (disk.pending.at(-1)?.due ?? 0) - now - settings.diskLatency.max);
}

/** Whether some node has an entry of a term at an index, or may have had one before it compacted. */
function mayHaveAppended({ nodes }: World, index: LogIndex, term: Term): boolean {
  return nodes
    .filter(isRunning)
    .some(({ core: { log } }) => index < log.baseIndex || log.holds(index, term));
}
