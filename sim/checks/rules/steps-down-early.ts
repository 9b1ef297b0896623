import { configurationText } from '../../common/describe-requests.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import { blockedCommit, rpcTicksOf } from '../design.ts';
import { isUndisturbedSince, type Leaderships } from '../facts/leaderships.ts';
import { rule } from '../rule.ts';

export const stepsDownEarly = rule({
  property: 'orderly-removal',
  code: 'steps-down-early',
  headline: 'Leader steps down before its removal is committed',
  evidence: 'convention',
  says: 'A leader does not step down for its removal until the removal is committed.',
  source: 'thesis 4.2.2',
  waivers: ['storage-error', 'not-promised'],
  on: {
    leadershipEnded(check, server, node, leaderships) {
      const { world } = check;
      const { id, name, disk, configurations } = server;
      const newest = configurations.at(-1);
      if (newest === undefined || newest.configuration.voters.includes(id)) return;
      const isWriting = world.out.write.needed || disk.pending.length > 0;
      const blocked = isWriting ? blockedCommit(world, node, newest, node.log.lastIndex) : 0;
      // A removed leader that steps down later may have begun another change.
      const known = Math.max(node.commitIndex, blocked);
      const committed = configurations.findLast(({ index }) => index <= known);
      if (committed !== undefined && !mayVote(committed.configuration, id)) return;
      if (server.shutdown !== null) return;
      if (server.hasStorageError) return check.waive('storage-error');
      const reason = otherReason(world, server, node, leaderships);
      if (reason === 'unsteady-check') check.waive('not-promised');
      if (reason !== 'none') return;
      check.fail(id, {
        message: `${name} steps down in term ${node.currentTerm} before its removal is committed`,
        expected: 'it leads until it has committed a configuration in which it has no vote',
        observed: `entry ${newest.index} has the configuration ${configurationText(newest.configuration)}, and its commitIndex is ${node.commitIndex}`,
      });
    },
  },
});

/** If a leader gives a reason, only that counts. `unsteady-check`: only a short quorum check would explain it. */
function otherReason(
  world: World,
  server: Server,
  node: NodeView,
  leaderships: Leaderships,
): 'some' | 'none' | 'unsteady-check' {
  const { id, disk, ownTicks } = server;
  const { configuration, options } = node;
  const { can } = world.raft.about;
  const given = [...world.out.events].find((event) => event.kind === 'stepped-down')?.reason;
  // A library that has waited for its disk may show only the campaign that followed.
  const reason = given ?? (node.isMirror === true ? 'unknown' : undefined);
  if (reason === 'requested') return world.lastFaultAt === world.now ? 'some' : 'none';
  if (reason === 'stalled-disk') return disk.pending.length > 0 ? 'some' : 'none';
  if ((reason !== 'lost-quorum' && reason !== 'unknown') || !options.checkQuorum) return 'none';
  if (reason === 'unknown' && can.has('stalled-disks') && mayHaveStalled(world, server))
    return 'some';
  if (reason === 'unknown' && !mayLackQuorum(world, server, node, leaderships)) return 'none';
  const known = leaderships.of(id);
  if (known?.configuration !== configuration) return 'some';
  const from = Math.max(known.since, ownTicks - options.electionTimeoutTicksMin);
  if (!hasMajority(configuration, leaderships.heardBy(id, from))) return 'some';
  return can.has('steady-quorum-checks') ? 'none' : 'unsteady-check';
}

/** Whether a leader may have missed answers, even by a short lease. */
function mayLackQuorum(
  world: World,
  { id, ownTicks, options }: Server,
  { configuration }: NodeView,
  leaderships: Leaderships,
): boolean {
  const timeout = options.electionTimeoutTicksMin;
  // It has just waited for its disk, so it may have decided earlier.
  if (leaderships.of(id) === undefined) return true;
  const mayIgnoreLate = rpcTicksOf(world, options) > 0;
  if (mayIgnoreLate && !isUndisturbedSince(world, world.now - timeout)) return true;
  return !hasMajority(configuration, leaderships.heardBy(id, ownTicks - (timeout >> 1)));
}

/** Whether a node's disk may have held up a write for an election timeout. */
function mayHaveStalled(world: World, { disk, options }: Server): boolean {
  const timeout = options.electionTimeoutTicksMin;
  const isSlow = 2 * (disk.latency ?? world.settings.diskLatency).max >= timeout;
  const mayHaveBeenSlow = world.lastFaultAt > 0 && world.lastFaultAt > world.now - 2 * timeout;
  return disk.pending.length > 0 && (disk.fullSince >= 0 || isSlow || mayHaveBeenSlow);
}
