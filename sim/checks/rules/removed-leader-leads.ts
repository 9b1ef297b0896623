import type { ConfigurationAt, NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { designOf } from '../../common/design.ts';
import { isMember, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import { blocksOnWrites } from '../design.ts';
import { type Check, rule } from '../rule.ts';

/** How long a removed leader that steps down later may take, in its longest election timeouts. */
const LINGERING_TIMEOUTS = 4;

export const removedLeaderLeads = rule({
  property: 'only-voters-campaign',
  code: 'removed-leader-leads',
  headline: 'Leader keeps leading after it loses its vote',
  evidence: 'convention',
  says: 'A leader steps down when it commits its own removal, or soon after with `steps-down-later`.',
  source: 'thesis 4.2.2',
  reports: ['status', 'writes'],
  waivers: ['left-to-host', 'during-write'],
  // By leader that has committed its removal: since when, by its own clock, it could step down.
  state: () => ({ since: new Map<NodeId, number>() }),
  on: {
    becameLeader({ state }, { id }) {
      state.since.delete(id);
    },
    // The write may have kept it from stepping down.
    written({ state }, { id }) {
      state.since.delete(id);
    },
    leaderCommitted(check, server, node) {
      const newest = server.configurations.at(-1);
      if (newest === undefined || newest.index > node.commitIndex) return;
      if (!mayVote(newest.configuration, server.id)) checkRemoved(check, server, node, newest);
    },
  },
});

/** Until it steps down, a removed leader is safe, because it is in no quorum. */
function checkRemoved(
  check: Check<{ since: Map<NodeId, number> }, 'left-to-host' | 'during-write'>,
  { id, name, ownTicks, disk }: Server,
  node: NodeView,
  { index, configuration }: ConfigurationAt,
): void {
  const { world, state } = check;
  const { removedLeader, rpcTimeout } = designOf(world.raft.about);
  if (removedLeader === 'keeps-leading') return check.waive('left-to-host');
  // In this design, a leader that became a learner is still a member, and was not removed.
  if (removedLeader === 'steps-down-later' && isMember(configuration, id)) return;
  // A write that blocks may come between the commit and that entry, or hide the step-down until it ends.
  const isWriting = disk.pending.length > 0;
  if ((isWriting || node.lastApplied < index) && blocksOnWrites(world))
    return check.waive('during-write');
  let when = 'when';
  if (removedLeader === 'steps-down-later') {
    const since = state.since.get(id) ?? ownTicks;
    state.since.set(id, since);
    const most = (LINGERING_TIMEOUTS + rpcTimeout) * node.options.electionTimeoutTicksMax;
    if (ownTicks - since <= most) return;
    if (isWriting) return check.waive('during-write');
    when = `within ${most} ticks after`;
  }
  check.fail(id, {
    about: { index, term: node.currentTerm },
    message: `${name} still leads term ${node.currentTerm}, although it committed the configuration ${configurationText(configuration)}, in which it is not a voter`,
    expected: `a leader steps down ${when} it commits its own removal`,
    observed: 'it still leads',
  });
}
