import type { LogIndex, NodeId, Term, TimeoutNow } from '../../../core/index.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import { isRunning } from '../../node/simulated-host.ts';
import { rpcTimeoutTicks } from '../design.ts';
import { isClusterFaultFreeSince } from '../facts/leadership/leaderships.ts';
import {
  hasNoObstacles,
  isTransferTargetUpToDate,
  type TransferObstacles,
  transferObstaclesOf,
} from '../facts/leadership/transfers.ts';
import { isFaultless, UNFINISHED_WORK_HOLD_UPS, wasHeldUp } from '../hold-ups.ts';
import { type Check, rule } from '../rule.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { HostView } from '../../state/view.ts';
import type { CheckedWorld } from '../checked-world.ts';

type TransferExemption =
  'open-change' | 'other-transfer' | 'appended' | 'slow-messages' | 'backlog' | 'other-candidate';

interface WatchedTransfer {
  readonly target: NodeId;
  /** The term of the old leader, and the world tick in which the transfer began. */
  readonly term: Term;
  readonly startedAt: number;
  readonly obstacles: TransferObstacles;
  /** Whether another transfer may have ended or overtaken this one. */
  readonly isContested: boolean;
  /**
   * Set if the transfer is checked only from its TimeoutNow on: the end of the leader's log then. The
   * leader may abort such a transfer and append more, so that the target loses.
   */
  readonly lastIndex?: LogIndex;
  /**
   * Whether the TimeoutNow left before the target had the leader's last entry. The target may then wait, and
   * give up.
   */
  readonly isEarly?: boolean;
  /**
   * Whether the target had the TimeoutNow and the whole log, and still did not campaign. No earlier fault
   * explains that.
   */
  readonly isIgnored?: boolean;
}

interface TransferRuleState {
  /** By leader: the transfer that it has begun, until the rule has checked it. */
  readonly open: (WatchedTransfer | undefined)[];
  /** The first TimeoutNow of the newest term that had one. */
  order: TimeoutNow | null;
  /** By node: the tick in which it was last sent a TimeoutNow. */
  readonly orderedAt: (number | undefined)[];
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
  exemptions: {
    'open-change': {
      when: 'a membership change is in progress, or has taken the leader’s vote',
      still: 'the leader gives the transfer up, and serves writes again',
    },
    'other-transfer': {
      when: 'another transfer was asked for, ordered or given up at the same time',
      still: 'a TimeoutNow to a follower leads to a campaign',
    },
    // A legal run:
    //
    // 1. The leader n0 begins a transfer to n1, which does not have the last entry yet.
    // 2. n1 catches up. n0 sends the TimeoutNow, and considers the transfer finished.
    // 3. n0 appends and replicates another command.
    // 4. n1 campaigns without that entry, and loses.
    appended: {
      when: 'the leader has given up a transfer that was held up, and appended an entry after the TimeoutNow',
      still: 'a transfer that nothing holds up succeeds',
    },
    'slow-messages': {
      when: 'messages and writes are too slow for the election timeout',
      still: 'a TimeoutNow to a follower leads to a campaign',
    },
    backlog: {
      when: 'a write that began on a slow disk holds up the leader, the target or its quorum',
      still: 'a TimeoutNow to a follower leads to a campaign once that write ends',
    },
    'other-candidate': {
      when: 'a node that did not follow the leader campaigns, has a later term, or is needed for the election',
      still: 'a target that follows the leader campaigns',
    },
  },
  state: (): TransferRuleState => ({ open: [], order: null, orderedAt: [], abortedAt: -Infinity }),
  on: {
    // A new transfer request, even a rejected one, may abort the current transfer. Not every adapter reports
    // that.
    requested({ world, state }, { id }, _node, request) {
      const isTransfer = request.kind === 'client-request' && request.ask.kind === 'transfer';
      if (isTransfer && world.raft.about.unreported.has('transfer-aborted'))
        markContested(state, id);
    },
    coreEvent({ world, state }, { id, core }, event) {
      if (event.kind === 'transfer-aborted') state.abortedAt = world.now;
      if (event.kind !== 'transfer-started' || core === null) return;
      const { target } = event;
      const isContested = hasCompetingTransfer(world, state, core.currentTerm, target);
      // The TimeoutNow may have left in the same call.
      const isOrdered = state.open[id]?.target === target;
      const transfer =
        mayVote(core.configuration, target) && isTransferTargetUpToDate(world, core, target)
          ? { ...newWatchedTransfer(world, core, target, false), isContested }
          : undefined;
      if (!isOrdered || mustSucceed(transfer)) state.open[id] = transfer;
    },
    // However long a target took to catch up, it must win once it gets the TimeoutNow.
    handedOver({ world, state }, order) {
      const { from, to: target, term } = order;
      state.orderedAt[target] = world.now;
      if (hasCompetingTransfer(world, state, term, target)) markContested(state, from);
      if (term <= (state.order?.term ?? 0)) return;
      state.order = order;
      const { core } = world.nodes[from];
      if (core === null || !mayVote(core.configuration, target) || mustSucceed(state.open[from]))
        return;
      const { lastIndex, lastTerm } = core.log;
      const isEarly = world.node(target).core?.log.termAt(lastIndex) !== lastTerm;
      state.open[from] = {
        ...newWatchedTransfer(world, core, target, true),
        term,
        lastIndex,
        isEarly,
      };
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

function newWatchedTransfer(
  world: CheckedWorld,
  leader: NodeView,
  target: NodeId,
  isOrdered: boolean,
): WatchedTransfer {
  const obstacles = transferObstaclesOf(world, leader, target, isOrdered);
  return { target, term: leader.currentTerm, startedAt: world.now, obstacles, isContested: false };
}

function markContested({ open }: TransferRuleState, leader: NodeId): void {
  open[leader] &&= { ...open[leader], isContested: true };
}

function mustSucceed(transfer: WatchedTransfer | undefined): boolean {
  return transfer?.isContested === false && hasNoObstacles(transfer.obstacles);
}

/**
 * Whether another transfer competes with this one: a node other than `target` was sent a TimeoutNow in this
 * term, or the TimeoutNow of an aborted transfer may still arrive.
 */
function hasCompetingTransfer(
  { now, network }: CheckedWorld,
  { order, abortedAt }: TransferRuleState,
  term: Term,
  target: NodeId,
): boolean {
  return now - abortedAt <= network.latencyMax || (order?.term === term && order.to !== target);
}

/**
 * Checks at the end of a tick that the target has won in time. A leader aborts a transfer after the shortest
 * election timeout.
 */
function checkTransfer(
  check: Check<TransferRuleState, TransferExemption>,
  host: HostView,
  transfer: WatchedTransfer,
): void {
  const { target, term, startedAt, obstacles, lastIndex, isEarly } = transfer;
  const { world, ledger, state } = check;
  const { core, name } = world.node(target);
  // The target may already have transferred leadership to another node in the same tick.
  const hasLed = core !== null && ledger.hasLed(target, term, core.currentTerm);
  const { electionTimeoutTicksMin: shortest, electionTimeoutTicksMax: longest } = host.options;
  const delay = waitsForWrite(host, transfer) ? obstacles.ticks : 0;
  const usual = lastIndex === undefined ? shortest : 2 * shortest;
  const span = usual + delay;
  if (ignoresTimeoutNow(check, host, transfer))
    state.open[host.id] = { ...transfer, isIgnored: true };
  if (!hasLed && world.now - startedAt <= span) return;
  state.open[host.id] = undefined;
  // Messages lost shortly before the transfer may be missing at the target.
  const since = startedAt - longest - rpcTimeoutTicks(world, host.options);
  const isInTime = hasLed && world.now - startedAt <= usual + 1;
  const isIgnored =
    transfer.isIgnored === true &&
    core?.currentTerm === term &&
    isFaultless(world, world.node(target), since);
  if (isInTime || !isClusterFaultFreeSince(world, isIgnored ? startedAt - 1 : since)) return;
  if (hasLed) return check.exempt(obstacles.isSlow ? 'slow-messages' : 'backlog');
  if (isEarly === true && core?.currentTerm === term) return;
  const exemption = failedTransferExemption(check, host, transfer);
  if (exemption !== undefined) return check.exempt(exemption);
  check.fail(target, {
    facts: [state.order?.term === term ? 'target-was-ordered' : 'no-order'],
    message: `${host.name}, leader of term ${term}, transfers leadership to ${name} in tick ${startedAt}, nothing fails, but ${name} is not elected within ${span} ticks`,
    expected: `${name} leads a term above ${term}`,
    observed: `${name} ${core === null ? 'does not run' : `is a ${core.role.kind} in term ${core.currentTerm}`}`,
  });
}

function ignoresTimeoutNow(
  { world, ledger }: Check,
  leader: HostView,
  { target, term }: WatchedTransfer,
): boolean {
  const host = world.node(target);
  const order = ledger.orders.openTo(target, term).find(({ by }) => by === 'timeout-now');
  if (order === undefined || leader.core === null) return false;
  const { lastIndex, lastTerm } = leader.core.log;
  return (
    host.state === 'follower' &&
    host.core?.log.termAt(lastIndex) === lastTerm &&
    2 * (host.clock.ownTicks - order.at) >= host.options.electionTimeoutTicksMin &&
    !wasHeldUp(host, UNFINISHED_WORK_HOLD_UPS, order.at + 1)
  );
}

/** The exemption under which a correct Raft could have failed this transfer too. Undefined if none applies. */
function failedTransferExemption(
  { world, state }: Check<TransferRuleState>,
  leader: HostView,
  transfer: WatchedTransfer,
): TransferExemption | undefined {
  const { target, term, startedAt, obstacles, isContested, lastIndex } = transfer;
  const { hasOpenChange, isSlow, strays, writers } = obstacles;
  if (hasOpenChange) return 'open-change';
  const hasAppended = lastIndex !== undefined && mayHaveAppended(world, lastIndex + 1, term);
  const { min, max } = world.network.latencyOf(leader.id, target);
  // A target may ignore a TimeoutNow that an entry has overtaken.
  if (hasAppended && min < max) return 'appended';
  if (strays.includes(target)) return 'other-candidate';
  const hasCampaigned = (id: NodeId): boolean =>
    (world.nodes[id].diagnostics.campaigned?.tick ?? -1) >= startedAt;
  const hasMovedOn = (id: NodeId): boolean => (world.nodes[id].core?.currentTerm ?? 0) > term;
  const hasBegun = hasCampaigned(target) || hasMovedOn(target) || hasMovedOn(leader.id);
  const isOrdered = (state.orderedAt[target] ?? -1) >= startedAt;
  if (isOrdered && !hasBegun) return undefined;
  if (hasAppended) return 'appended';
  if (isContested) return 'other-transfer';
  if (isSlow) return 'slow-messages';
  if (waitsForWrite(leader, transfer)) return 'backlog';
  const disturbs = (id: NodeId): boolean =>
    hasCampaigned(id) || (strays.includes(id) && hasMovedOn(id));
  const isOver = hasBegun || leader.state !== 'leader';
  return isOver && (!hasReadyQuorum(obstacles) || [...strays, ...writers].some(disturbs))
    ? 'other-candidate'
    : undefined;
}

function waitsForWrite(leader: HostView, { target, obstacles }: WatchedTransfer): boolean {
  return obstacles.writers.some(
    (id) => id === leader.id || id === target || !hasReadyQuorum(obstacles),
  );
}

function hasReadyQuorum({ configuration, strays, writers }: TransferObstacles): boolean {
  return hasMajority(configuration, (id) => !strays.includes(id) && !writers.includes(id));
}

/** Whether some node has an entry of a term at an index, or may have had one before it compacted. */
function mayHaveAppended({ nodes }: CheckedWorld, index: LogIndex, term: Term): boolean {
  return nodes
    .filter(isRunning)
    .some(({ core: { log } }) => index < log.baseIndex || log.holds(index, term));
}
