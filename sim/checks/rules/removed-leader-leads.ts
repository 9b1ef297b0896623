import type { ConfigurationAt, NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { designOf } from '../../common/declared/design.ts';
import { isMember, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { blocksOnWrites } from '../design.ts';
import { type Check, rule } from '../rule.ts';
import { holdUpExemptions, isHeldUp } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';

/**
 * With the design `steps-down-later`: how long a removed leader may keep leading, in longest election
 * timeouts.
 */
const LINGERING_TIMEOUTS = 4;

/**
 * At most this many writes extend a removed leader's deadline. Otherwise, steady load would exempt it for
 * ever.
 */
const EXEMPT_WRITES_MAX = 32;

/** The time since a leader has committed its removal, by its own clock. */
interface TimeSinceRemoval {
  readonly since: number;
  readonly seenAt: number;
  /** The ticks in which no write held the leader up, and how many writes it has finished. */
  readonly freeTicks: number;
  readonly writes: number;
}

type RemovalCheck = Check<
  { lingering: Map<NodeId, TimeSinceRemoval> },
  'left-to-host' | 'leads-as-learner' | 'steps-down-later' | 'during-write' | 'not-applied'
>;

export const removedLeaderLeads = rule({
  property: 'only-voters-campaign',
  code: 'removed-leader-leads',
  headline: 'Leader keeps leading after it loses its vote',
  evidence: 'convention',
  says: 'A leader steps down when it commits a configuration in which it has no vote.',
  source: 'thesis 4.2.2',
  reports: ['status', 'writes'],
  exemptions: {
    'left-to-host': {
      when: 'the adapter declares `keeps-leading`',
      still: 'the leader counts in no quorum',
    },
    'leads-as-learner': {
      when: 'the adapter declares `steps-down-later`, and the leader is a learner',
      still: 'it counts in no quorum, and steps down once it is removed',
    },
    'steps-down-later': {
      when: 'the adapter declares `steps-down-later`',
      still: 'it steps down within four of its longest election timeouts, plus `rpcTimeout`',
    },
    ...holdUpExemptions(
      ['write'],
      'the time between its writes counts, and all time after 32 writes',
    ),
    'not-applied': {
      when: 'the library blocks on writes, and has yet to apply the removal',
      still: 'it steps down within an election timeout, unless the test holds up its state machine',
    },
  },
  state: () => ({ lingering: new Map<NodeId, TimeSinceRemoval>() }),
  on: {
    becameLeader({ state }, { id }) {
      state.lingering.delete(id);
    },
    written({ state }, { id, clock }) {
      const known = state.lingering.get(id);
      if (known !== undefined && known.writes < EXEMPT_WRITES_MAX)
        state.lingering.set(id, { ...known, seenAt: clock.ownTicks, writes: known.writes + 1 });
    },
    leaderCommitted(check, host, node) {
      const newest = host.observed.configurations.at(-1);
      if (newest === undefined || newest.index > node.commitIndex) return;
      if (!mayVote(newest.configuration, host.id)) checkRemovedLeader(check, host, node, newest);
      else if (check.state.lingering.size > 0) check.state.lingering.delete(host.id);
    },
  },
});

/**
 * Checks that a leader which has committed its own removal or demotion steps down in time. The delay is safe,
 * because the leader counts in no quorum. With the design `steps-down-later`, this run is legal
 * (`during-write`):
 *
 * 1. n0 commits its own removal, and keeps serving for the moment.
 * 2. n0 accepts a command, whose write takes longer than `LINGERING_TIMEOUTS`.
 * 3. n0 steps down after the write. Only the ticks outside the write count against its deadline.
 */
function checkRemovedLeader(
  check: RemovalCheck,
  host: HostView,
  node: NodeView,
  { index, configuration }: ConfigurationAt,
): void {
  const { world, state } = check;
  const { id, name } = host;
  const { ownTicks } = host.clock;
  const { removedLeader, rpcTimeout } = designOf(world.raft.about);
  if (removedLeader === 'keeps-leading') return check.exempt('left-to-host');
  const isLater = removedLeader === 'steps-down-later';
  if (isLater && isMember(configuration, id)) {
    state.lingering.delete(id);
    return check.exempt('leads-as-learner');
  }
  const known = state.lingering.get(id) ?? {
    since: ownTicks,
    seenAt: ownTicks,
    freeTicks: 0,
    writes: 0,
  };
  const isWriting = isHeldUp(world, host, ['write']) && known.writes < EXEMPT_WRITES_MAX;
  const isUnapplied = node.lastApplied < index && blocksOnWrites(world);
  if (isUnapplied && isHeldUp(world, host, ['slow-applier'])) {
    state.lingering.delete(id);
    return check.exempt('not-applied');
  }
  const freeTicks = known.freeTicks + (isWriting ? 0 : ownTicks - known.seenAt);
  state.lingering.set(id, { ...known, seenAt: ownTicks, freeTicks });
  const timeout = node.options.electionTimeoutTicksMax;
  const most = (LINGERING_TIMEOUTS + rpcTimeout) * timeout;
  if (isLater && ownTicks - known.since <= most) return check.exempt('steps-down-later');
  if (isLater ? freeTicks <= most : isWriting && blocksOnWrites(world))
    return check.exempt('during-write');
  if (isUnapplied && freeTicks <= timeout) return check.exempt('not-applied');
  const when = isLater ? `within ${most} ticks after` : 'when';
  check.fail(id, {
    about: { index, term: node.currentTerm },
    message: `${name} still leads term ${node.currentTerm}, although it committed the configuration ${configurationText(configuration)}, in which it is not a voter`,
    expected: `a leader steps down ${when} it commits its own removal`,
    observed: 'it still leads',
  });
}
