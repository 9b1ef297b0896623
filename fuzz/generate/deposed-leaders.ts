// Provokes stale reads: while a deposed leader still acts as leader, one client writes to its successor and
// another reads from the old leader. Any fault can open this short window, so the generator checks before
// every statement.

import { hasMajority, type SimulatedHost, type World } from '../../sim/index.ts';
import { drawKey } from './client-requests.ts';
import {
  type GeneratorContext,
  nodeSetText,
  ids,
  isFaultEnabled,
  type GeneratorStep,
} from './context.ts';
import { freeClient, minElectionTimeoutOf, waitUntil } from './fault-sequences/parts.ts';

/** A node that acts as the leader of an earlier term than `world.leader()`. */
export function deposedLeader(world: World): SimulatedHost | undefined {
  const leader = world.leader();
  if (leader === undefined) return undefined;
  return world.nodes.find((host) => host !== leader && host.core?.role.kind === 'leader');
}

/**
 * Whether a leader with check-quorum has lost its majority, and has not stepped down yet. The generator then
 * waits in short steps, so as not to miss the time with two leaders.
 */
export function isLeaderCutOff(world: World): boolean {
  const leader = world.network.hasCuts ? world.leader() : undefined;
  if (leader?.isLive !== true || !leader.options.checkQuorum) return false;
  const { id, core } = leader;
  return !hasMajority(core.configuration, (voter) => !world.network.isCut(id, voter));
}

/**
 * Stops the clock of a leader that is cut off, so that it steps down later. Never with lease reads,
 * because a stopped clock breaks a lease.
 */
export function delayedStepDown(context: GeneratorContext): GeneratorStep {
  const leader = context.world.leader();
  if (leader === undefined || leader.options.leaseReads || !context.dice.chance(35)) return null;
  return `clock ${leader.id} stops ${6 * minElectionTimeoutOf(context)}`;
}

export function requestsToBothLeaders(context: GeneratorContext): GeneratorStep {
  const { dice, world, newValue } = context;
  const old = deposedLeader(world);
  const leader = world.leader();
  if (old === undefined || leader === undefined) return null;
  const isStopped = old.clock.stoppedUntil > world.now;
  if (dice.chance(isStopped ? 10 : 30)) return null;
  const name = drawKey(context);
  const timeout = minElectionTimeoutOf(context);
  const lease = old.options.leaseReads && dice.chance(80) ? ' by lease' : '';
  const request =
    (words: string): GeneratorStep =>
    (later) =>
      `client ${freeClient(later)} ${words} without redirects`;
  return [
    request(`writes ${name} = ${newValue()} to ${leader.id}`),
    'settle',
    request(`reads ${name}${lease} from ${old.id}`),
    isFaultEnabled(context, 'stale-reads') &&
      world.raft.about.can.has('inner-state') &&
      request(`reads ${name} stale from ${old.id}`),
    dice.chance(40) && request(`writes ${name} = ${newValue()} to ${old.id}`),
    dice.chance(70) && 'settle',
    // The old leader learns of its successor from a heartbeat, and gets a write before any new entry arrives.
    dice.chance(isStopped ? 70 : 25) && [
      `drop all append-request to ${old.id} with entries for ${timeout}`,
      `heal ${old.id}`,
      `cut ${old.id} -> ${nodeSetText(ids(world.nodes).filter((id) => id !== old.id))} for ${timeout}`,
      waitUntil((later) => later.world.node(old.id).state !== 'leader', timeout),
      request(`writes ${name} = ${newValue()} to ${old.id}`),
      'settle',
    ],
  ];
}
