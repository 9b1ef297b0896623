// What operators do in a random run: change the members, move leadership, compact logs, recover a
// cluster.

import { membersOf, type NodeId } from '../../core/index.ts';
import { newestConfiguration } from '../../sim/index.ts';
import {
  canLoseDisk,
  type GeneratorContext,
  ids,
  everStartedNodes,
  liveNodes,
  type GeneratorStep,
} from './context.ts';
import { tuningOf } from './tuning.ts';

const NODE_IDS_MAX = 9;

/** A change of the configuration, mostly one that makes sense. */
export function reconfigurations(context: GeneratorContext): GeneratorStep {
  const { dice, profile, world } = context;
  const members = membersOf(newestConfiguration(world));
  const outsiders = nonMembersOf(context);
  // Sometimes ask a specific node, so that the change can reach a deposed leader.
  const through = dice.chance(20) ? ` through ${dice.pick(ids(everStartedNodes(context)))}` : '';
  const wiped = ids(world.nodes.filter(({ life }) => life.condition === 'wiped'));
  const returns = wiped.length > 0 && dice.chance(40);
  const strangers = returns ? wiped : outsiders;
  const anyNode = (): NodeId => dice.between(0, profile.nodesMax - 1);
  const stranger = strangers.length > 0 && dice.chance(85) ? dice.pick(strangers) : anyNode();
  const member = members.length > 0 && dice.chance(90) ? dice.pick(members) : anyNode();
  const { learners } = newestConfiguration(world);
  const learner = learners.length > 0 ? dice.pick(learners) : member;
  const all = Array.from({ length: profile.nodesMax }, (_, id) => id);
  const voters = dice.take(all, dice.between(1, Math.min(5, all.length)));
  const change = dice.weighted([
    [`add ${stranger}`, 4],
    [`add ${stranger} as learner`, 2],
    [`add ${stranger} then promote`, 2],
    [`remove ${member}`, members.length > 1 ? 6 : 1],
    [`promote ${learner}`, 2],
    [`demote ${member}`, 2],
    [`replace ${member} with ${stranger}`, 3],
    [`reconfigure to {${voters.join(' ')}}`, 4],
  ]);
  return `${change}${through}`;
}

/** Nodes that are no members, including some that have never been started. */
export function nonMembersOf({ world, profile }: GeneratorContext): readonly NodeId[] {
  const members = membersOf(newestConfiguration(world));
  const all = Array.from({ length: profile.nodesMax }, (_, id) => id);
  const outsiders = all.filter((id) => !members.includes(id));
  if (!tuningOf(world).avoidsRemovedIds || world.raft.about.can.has('reused-ids')) return outsiders;
  // A removed node cannot come back, so a long run needs more ids.
  const unused = outsiders.filter(
    (id) => (world.nodes.at(id)?.life.condition ?? 'absent') === 'absent',
  );
  return unused.length > 0 || world.nodes.length >= NODE_IDS_MAX ? unused : [world.nodes.length];
}

export function transfers(context: GeneratorContext): GeneratorStep {
  const leader = context.world.leader()?.id;
  const able = ids(everStartedNodes(context)).filter((id) => id !== leader);
  return able.length > 0 && `transfer leadership to ${context.dice.pick(able)}`;
}

export function snapshots(context: GeneratorContext): GeneratorStep {
  const able = liveNodes(context).filter(({ core }) => (core?.lastApplied ?? 0) > 0);
  return able.length > 0 && `snapshot ${context.dice.pick(able).id}`;
}

export function compactions(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const able = liveNodes(context).filter(({ core }) => (core?.lastApplied ?? 0) > 0);
  if (able.length === 0) return null;
  const leader = world.leader();
  const isOfLeader = leader !== undefined && able.includes(leader) && dice.chance(50);
  const { id, core } = isOfLeader ? leader : dice.pick(able);
  return `compact ${id} to ${Math.max(1, (core?.lastApplied ?? 1) - dice.between(0, 3))}`;
}

export function readOnlyPeers(context: GeneratorContext): GeneratorStep {
  const outsiders = nonMembersOf(context);
  if (outsiders.length === 0) return null;
  const node = context.dice.pick(outsiders);
  const sources = ids(liveNodes(context)).filter((id) => id !== node);
  if (sources.length === 0) return false;
  const attach = `attach ${node} to ${context.dice.pick(sources)}`;
  // Separately drawn operations would hardly ever chain two read-only peers, or add a peer to the
  // configuration. So one draw may do both steps.
  if (!context.world.raft.about.can.has('read-only-peers')) return attach;
  const { peerJoinsPercent, peerChainPercent, peerFetchesSnapshotPercent } = tuningOf(
    context.world,
  );
  if (context.dice.chance(peerFetchesSnapshotPercent))
    return disturbSnapshotFetch(context, node, sources);
  if (context.dice.chance(peerJoinsPercent)) return [attach, 'tick 8', `add ${node}`, 'tick 8'];
  const next = outsiders.find((id) => id !== node);
  return next !== undefined && context.dice.chance(peerChainPercent)
    ? [attach, `attach ${next} to ${node}`]
    : attach;
}

/**
 * Some runs begin with a read-only peer that fetches a snapshot. Later, under faults, two sources would seldom
 * have the same state.
 */
export function initialReadOnlyPeer(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  if (!world.raft.about.can.has('core') || !dice.chance(tuningOf(world).earlyPeerPercent))
    return null;
  const peer = nonMembersOf(context).at(0);
  const sources = ids(liveNodes(context)).filter((id) => id !== peer);
  if (peer === undefined || sources.length === 0) return null;
  return ['set snapshot.padding to 1', 'tick 40', disturbSnapshotFetch(context, peer, sources)];
}

/**
 * Attaches a read-only peer that needs a snapshot. During the transfer, its source compacts again, or is
 * replaced.
 */
function disturbSnapshotFetch(
  context: GeneratorContext,
  peer: NodeId,
  sources: readonly NodeId[],
): GeneratorStep {
  const { dice, newValue } = context;
  const [first, second = first] = dice.take(sources, 2);
  const compact =
    (id: NodeId): GeneratorStep =>
    ({ world }) => {
      const { core, isLive } = world.node(id);
      return (
        isLive && core !== null && core.lastApplied > 0 && `compact ${id} to ${core.lastApplied}`
      );
    };
  const start = [`set ${first}.snapshotChunk to 30`, compact(first), `attach ${peer} to ${first}`];
  if (dice.chance(50)) {
    // A peer that leaves unfit sources would find its way back to the first, or to a whole log.
    const isLost = dice.chance(tuningOf(context.world).peerLosesSourcePercent);
    return [
      (isLost ? sources.filter((id) => id !== first) : [second]).map(compact),
      start,
      'tick 3',
      isLost && canLoseDisk(context, first) && `wipe ${first}`,
      `attach ${peer} to ${second}`,
      'tick 20',
    ];
  }
  const load = Array.from({ length: 12 }, () => [
    `client 1 sends ${newValue()}`,
    'tick 4',
    compact(first),
  ]);
  return [start, load];
}

export function disasterRecoveries({ dice, world }: GeneratorContext): GeneratorStep {
  const able = world.nodes.filter(
    ({ life }) => life.condition === 'up' || life.condition === 'down',
  );
  if (able.length === 0) return null;
  const voters = ids(dice.some(able));
  const survivors =
    voters.length === 1 ? `${voters[0]} as sole voter` : `{${voters.join(' ')}} as voters`;
  // Without fencing, even a correct implementation ends in a split brain.
  return `recover ${survivors}, fencing all`;
}
