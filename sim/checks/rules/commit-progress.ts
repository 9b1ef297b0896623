import type { NodeId } from '../../../core/index.ts';
import { endpointNames, positionName } from '../../common/endpoint.ts';
import { notCheckedGap, NOT_CHECKED_REASONS } from '../../common/findings/gaps.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import { blocksOnWrites, rpcTimeoutTicks } from '../design.ts';
import {
  healthyLinkGraceTicks,
  PROGRESS_CHECK_INTERVAL,
  isLinkHealthy,
} from '../facts/replication/clear-link.ts';
import { type CommitStall, IDLE_ROUND_TRIPS_MIN } from '../facts/replication/commit-stalls.ts';
import {
  holdUpExemptions,
  currentHoldUpExemption,
  isHeldUp,
  WAITING_HOLD_UPS,
  type WaitExemption,
} from '../hold-ups.ts';
import { commitStallFacts } from '../facts/replication/lag.ts';
import { type Breach, type Check, like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';
import type { CheckedWorld } from '../checked-world.ts';

/** How long a leader with a full or failing disk may block the others, in longest election timeouts. */
const BAD_DISK_TIMEOUTS = 3;

export const quorumIsReady = rule({
  property: 'commit-progress',
  code: 'quorum-is-ready',
  headline: 'Commits stall although a quorum is ready',
  evidence: 'convention',
  says: 'A leader commits or steps down if any quorum can store its entries.',
  source: 'thesis 10.2.1',
  exemptions: {
    ...holdUpExemptions(
      ['blocking-write', 'withheld-entries'],
      'a leader that is not blocked commits',
    ),
    'paused-goroutine': {
      when: 'a goroutine is paused on the leader, or on a peer whose acknowledgement it needs',
      still: 'a leader that is not paused commits with any quorum of the other nodes',
    },
    ...holdUpExemptions(['shutdown'], 'the shutdown of another node is no reason'),
    'unseen-wait': {
      when: NOT_CHECKED_REASONS['unseen-wait'],
      still: 'it commits with any healthy quorum that gets all its messages',
    },
    'unread-reply': {
      when: 'a message reaches a server behind a late or lost one on its TCP connection',
      still: 'the deadline begins again, and holds once the leader can read what arrives',
    },
  },
  on: {
    commitStalls(check, host, _node, stall) {
      if (isHeldUp(check.world, host, ['shutdown'])) return check.exempt('shutdown');
      // A library with `rpcTimeout` ignores late responses, so a response that has arrived may not count.
      const countsAll = rpcTimeoutTicks(check.world, host.options) === 0;
      const probes = countsAll && check.world.raft.about.can.has('probing-heartbeats');
      if (countsAll) checkRespondingQuorum(check, host, stall, probes);
      if (!probes) checkReachableQuorum(check, host, stall);
    },
  },
});

export const fullDisk = rule({
  property: 'commit-progress',
  code: 'full-disk',
  headline: 'Leader with a full disk blocks all commits',
  evidence: 'convention',
  says: 'With check-quorum, a leader with a full disk steps down if a quorum can write. Without `stalled-disks`, this only warns.',
  source: 'thesis 6.2',
  needs: ['check-quorum'],
  exemptions: {
    'not-promised': {
      when: 'the adapter does not list `stalled-disks`',
      still: 'the run warns, and the leader commits once its disk has room',
    },
    ...holdUpExemptions(['pause'], 'the leader steps down in time once its own goroutines run'),
  },
  on: {
    commitStalls(check, host, { options }, stall) {
      const { world } = check;
      const { disk } = host;
      const { ownTicks } = host.clock;
      const isBlocked =
        disk.fullSince >= 0 && disk.pending.some(({ entries }) => entries.length > 0);
      stall.blockedSince =
        isBlocked && options.checkQuorum ? (stall.blockedSince ?? ownTicks) : null;
      const bound = BAD_DISK_TIMEOUTS * options.electionTimeoutTicksMax;
      if (stall.blockedSince === null || ownTicks - stall.blockedSince <= bound) return;
      const canWrite = canWritePredicate(world, host);
      if (!hasMajority(stall.configuration, canWrite)) return;
      if (stall.isPaused) return check.exempt('paused-goroutine');
      const quorum = { bound, counts: canWrite, does: 'is running and can write' };
      if (world.raft.about.can.has('stalled-disks')) return reportStall(check, host, stall, quorum);
      check.exempt('not-promised');
      // A leader that is blocked in a write still reports that it leads after another node has replaced it.
      if (world.leader() !== host) return world.noteGap(notCheckedGap('full-disk', 'not-promised'));
      if (world.notes.warnings.some(({ rule }) => rule === 'full-disk')) return;
      const breach = stallBreach(world, host, stall, quorum);
      const message = `${breach.message}; its own disk has been full since tick ${disk.fullSince}`;
      check.fail(host.id, { ...breach, message, onlyWarns: true });
    },
  },
});

export const failingDisk = rule({
  ...like(fullDisk),
  code: 'failing-disk',
  headline: 'Leader with a failing disk blocks all commits',
  says: 'A leader whose writes all fail commits or steps down if a quorum can write. This only warns.',
  needs: ['adapter'],
  reports: ['status', 'writes'],
  // By leader: its own clock at the first command of the current `spell`. A spell is a period with the same
  // term, commit index and disk failure.
  state: () => ({ first: [] as ({ readonly spell: string; readonly at: number } | undefined)[] }),
  on: {
    // A leader that rejects every command has nothing to commit, so the event `commitStalls` is never raised.
    proposed(check, host) {
      const { world, state } = check;
      const { id, name, core, disk, options } = host;
      const { ownTicks } = host.clock;
      const { failingSince } = disk;
      if (failingSince < 0 || core === null || world.leader() !== host) return;
      const { currentTerm: term, commitIndex, configuration } = core;
      const first = state.first[id];
      const spell = `${term} ${commitIndex} ${failingSince}`;
      const bound = BAD_DISK_TIMEOUTS * options.electionTimeoutTicksMax;
      if (!hasMajority(configuration, canWritePredicate(world, host))) state.first[id] = undefined;
      else if (first?.spell !== spell) state.first[id] = { spell, at: ownTicks };
      else if (ownTicks - first.at > bound)
        check.fail(id, {
          onlyWarns: true,
          message: `${name} keeps leading and commits no command, although a quorum is running and can write; its own disk has failed all writes since tick ${failingSince}`,
          expected: `it commits or steps down within ${bound} ticks`,
          observed: `its commitIndex stays at ${commitIndex}`,
        });
    },
  },
});

/** Returns a predicate: whether a node of this leader's cluster is running and can write to its disk. */
function canWritePredicate(
  { nodes }: CheckedWorld,
  { identity }: HostView,
): (id: NodeId) => boolean {
  const takesWrites = ({ disk }: HostView): boolean => disk.fullSince < 0 && disk.failingSince < 0;
  return (id) =>
    nodes.at(id)?.identity.generation === identity.generation &&
    nodes[id].isLive &&
    takesWrites(nodes[id]);
}

type StallCheck = Check<unknown, WaitExemption | 'unseen-wait' | 'unread-reply'>;

function checkRespondingQuorum(
  check: StallCheck,
  host: HostView,
  stall: CommitStall,
  probes: boolean,
): void {
  const { world } = check;
  const { id, options } = host;
  const { ownTicks } = host.clock;
  const hasAll = (other: NodeId): boolean =>
    (stall.trips[other]?.matchIndex ?? 0) >= stall.lastIndex;
  const seemsReady = (other: NodeId): boolean => {
    if (other === id) return !isHeldUp(world, host, ['write', 'failing-disk']);
    if (other in world.nodes && isHeldUp(world, world.nodes[other], ['failing-disk']))
      return hasAll(other);
    // Heartbeats may get through while entries are lost. So answered heartbeats show that a peer is ready
    // only if they also probe for missing entries.
    return probes ? (stall.trips[other]?.count ?? 0) >= IDLE_ROUND_TRIPS_MIN : hasAll(other);
  };
  const isReady = (other: NodeId): boolean =>
    seemsReady(other) && (hasAll(other) || !isPaused(world, other));
  const bound = options.electionTimeoutTicksMin;
  if (!hasMajority(stall.configuration, seemsReady)) {
    stall.readySince = null;
    return;
  }
  let holdUp = blocksOnWrites(world)
    ? currentHoldUpExemption(world, host, WAITING_HOLD_UPS)
    : undefined;
  if (stall.isPaused || !hasMajority(stall.configuration, isReady)) holdUp = 'paused-goroutine';
  if (holdUp !== undefined && world.now - stall.since > bound) check.exempt(holdUp);
  stall.readySince = holdUp === undefined ? (stall.readySince ?? ownTicks) : null;
  if (stall.readySince !== null && ownTicks - stall.readySince > bound)
    reportUnlessUnread(check, host, stall, {
      bound,
      counts: isReady,
      does: 'has it or is ready to store it',
    });
}

/**
 * Fails a leader that commits nothing although a quorum is idle and gets all of its messages. No design
 * permits that.
 */
function checkReachableQuorum(check: StallCheck, host: HostView, stall: CommitStall): void {
  const { world } = check;
  const { now } = world;
  const { sent } = stall;
  stall.sent = world.counts.lastMessageId;
  const isIdle = (id: NodeId): boolean =>
    id === host.id ||
    ((stall.trips[id]?.count ?? 0) >= IDLE_ROUND_TRIPS_MIN &&
      (stall.busyAt[id] ?? 0) < now - PROGRESS_CHECK_INTERVAL);
  const isReady = (id: NodeId): boolean =>
    isIdle(id) && isLinkHealthy(world, host, id, now - PROGRESS_CHECK_INTERVAL, sent);
  stall.clearSince = hasMajority(stall.configuration, isReady) ? (stall.clearSince ?? now) : null;
  const bound = healthyLinkGraceTicks(world, host);
  if (stall.clearSince === null) {
    if (now - stall.since <= bound || !hasMajority(stall.configuration, isIdle)) return;
    const runs = (id: NodeId): boolean => isIdle(id) && !isPaused(world, id);
    if (stall.isPaused || !hasMajority(stall.configuration, runs))
      return check.exempt('paused-goroutine');
    world.noteGap(notCheckedGap('slow-commits', 'unseen-wait'));
    check.exempt('unseen-wait');
  } else if (now - stall.clearSince > bound)
    reportUnlessUnread(check, host, stall, {
      bound,
      counts: isReady,
      does: 'is idle and gets all its messages',
    });
}

function isPaused(world: CheckedWorld, id: NodeId): boolean {
  return isHeldUp(world, world.nodes[id], ['pause']);
}

/**
 * For the report: the nodes with which a leader could have committed within `bound` ticks. `does` describes
 * them.
 */
interface ReadyQuorum {
  readonly bound: number;
  readonly counts: (id: NodeId) => boolean;
  readonly does: string;
}

function reportUnlessUnread(
  check: StallCheck,
  host: HostView,
  stall: CommitStall,
  quorum: ReadyQuorum,
): void {
  if (!stall.hasUnreadMessage) return reportStall(check, host, stall, quorum);
  check.world.checks.commitStalls.restart(host.id);
  check.exempt('unread-reply');
}

function reportStall(check: Check, host: HostView, stall: CommitStall, quorum: ReadyQuorum): void {
  check.world.checks.commitStalls.restart(host.id);
  check.fail(host.id, stallBreach(check.world, host, stall, quorum));
}

function stallBreach(
  world: CheckedWorld,
  host: HostView,
  stall: CommitStall,
  { bound, counts, does }: ReadyQuorum,
): Breach {
  const { name, disk } = host;
  const voters = [...world.nodes.keys()].filter(
    (other) => mayVote(stall.configuration, other) && counts(other),
  );
  const full = disk.fullSince < 0 ? '' : `; its disk has been full since tick ${disk.fullSince}`;
  return {
    facts: commitStallFacts(world, host, stall.lastIndex),
    message: `${name} keeps leading without committing ${positionName(stall.lastIndex, stall.term)}, although a quorum (${endpointNames(voters)}) ${does}`,
    expected: `it commits or steps down within ${bound} ticks`,
    observed: `its commitIndex stays at ${stall.commitIndex}${full}`,
  };
}
