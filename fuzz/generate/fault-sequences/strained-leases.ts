// Attacks a leader's lease (thesis 6.4.1). With three nodes:
//
// 1. The leader n0 is cut off from n2, the rival, so its lease depends on n1 alone.
// 2. n0 is isolated, and n1 restarts, campaigns or gets TimeoutNow, which may make it forget the lease.
// 3. n2 campaigns. If it wins, a client writes to n2, and another reads from n0 by lease.

import type { NodeId } from '../../../core/index.ts';
import { drawKey } from '../client-requests.ts';
import {
  type GeneratorContext,
  nodeSetText,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import { election, allFollow, freeClient, minElectionTimeoutOf, waitUntil } from './parts.ts';

/** A leader, the `voters` that uphold its lease, and the `rivals` that have lost contact with it. */
interface LeaseRoles {
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
  readonly rivals: readonly NodeId[];
}

export function leaseAttacks(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster?.leader.options.leaseReads !== true) return null;
  const { id, core } = cluster.leader;
  const others = cluster.others.filter((other) => core.configuration.voters.includes(other));
  if (others.length < 2) return null;
  const rivals = dice.take(others, others.length >> 1);
  const voters = others.filter((other) => !rivals.includes(other));
  const lease = { leader: id, voters, rivals };
  // Only without pre-vote do the rivals reach a later term, which their late responses then carry.
  // The rivals must also need only one more vote for a majority.
  const hasLateAnswers =
    voters.length === rivals.length &&
    world.raft.about.can.has('transfer') &&
    dice.chance(rivals.some((rival) => !world.node(rival).options.preVote) ? 70 : 5);
  return [
    world.lastFaultAt > 0 && dice.chance(70) && 'calm',
    'settle',
    waitUntil(allFollow(others, id), minElectionTimeoutOf(context)),
    hasLateAnswers
      ? lateResponsesDuringLease(context, lease)
      : challengeLease(lease, disturbLeaseVoters(context, lease)),
  ];
}

/**
 * Cuts the rivals off from the leader, runs `disturb`, and then tries to elect a new leader before the lease
 * ends.
 */
function challengeLease(lease: LeaseRoles, disturb: GeneratorStep): GeneratorStep {
  const { leader, voters, rivals } = lease;
  const leads = ({ world }: GeneratorContext): boolean => world.leader()?.id === leader;
  return (context) => {
    if (!leads(context)) return null;
    const { dice } = context;
    const timeout = minElectionTimeoutOf(context);
    const attempt = (among: readonly NodeId[]): GeneratorStep => [
      (later) => leads(later) && election(among, 0),
      waitUntil((later) => !leads(later) || !isCampaigning(later, among), timeout >> 2),
    ];
    return [
      `cut ${leader} <-> ${nodeSetText(rivals)}`,
      `tick ${timeout + dice.between(0, timeout >> 1)}`,
      disturb,
      attempt(rivals),
      // If the voters have upheld the lease so far, a restart may make them forget it.
      dice.chance(50) && ((later) => leads(later) && [restartOf(voters), attempt(rivals)]),
      // Let the voters campaign too, because under load the rivals' logs are too short to win.
      dice.chance(50) && attempt(voters),
      (later) => !leads(later) && staleRead(later, leader),
      `heal ${leader}`,
    ];
  };
}

function isCampaigning({ world }: GeneratorContext, nodes: readonly NodeId[]): boolean {
  return nodes.some((id) => world.node(id).state !== 'follower');
}

/** The old leader gets a read as soon as its successor has answered a write. */
function staleRead(context: GeneratorContext, old: NodeId): GeneratorStep {
  const name = drawKey(context);
  const writer = freeClient(context);
  const isAnswered = ({ world }: GeneratorContext): boolean =>
    (world.clients.get(writer)?.outstanding ?? null) === null;
  return [
    `client ${writer} writes ${name} = ${context.newValue()} to leader`,
    'settle',
    waitUntil(isAnswered, minElectionTimeoutOf(context) >> 1),
    (later) => `client ${freeClient(later)} reads ${name} by lease from ${old} without redirects`,
    'settle',
  ];
}

function restartOf(nodes: readonly NodeId[]): GeneratorStep {
  return [`crash ${nodes.join(' ')}`, `restart ${nodes.join(' ')}`];
}

/** Isolates the leader, and draws an event that may make its voters disregard the lease. */
function disturbLeaseVoters(
  context: GeneratorContext,
  { leader, voters }: LeaseRoles,
): GeneratorStep {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const cut = `isolate ${leader}`;
  const transfer = ['hold timeout-now', `transfer leadership to ${dice.pick(voters)}`, 'settle'];
  // Sometimes wait until the leader has aborted the transfer, and may trust its lease again.
  const delay = dice.chance(30) && `tick ${minElectionTimeoutOf(context) + dice.between(1, 5)}`;
  return dice.weighted<GeneratorStep>([
    [[cut, `tick ${minElectionTimeoutOf(context) + dice.between(0, 1)}`], 2],
    [[cut, restartOf(voters)], 2],
    [[cut, voters.map((voter) => election([voter], 0))], 4],
    [[cut, `forget leader ${voters.join(' ')}`], can.has('forget-leader') ? 3 : 0],
    [
      [transfer, delay, cut, 'deliver all timeout-now', 'release', 'settle'],
      can.has('transfer') ? 2 : 0,
    ],
  ]);
}

/**
 * The leader transfers its leadership, and becomes one of the voters on which its successor's lease
 * rests. The rivals get the former leader's requests late, and respond during that lease.
 */
function lateResponsesDuringLease(
  context: GeneratorContext,
  { leader: former, voters, rivals }: LeaseRoles,
): GeneratorStep {
  const [leader, ...rest] = voters;
  const lease = { leader, voters: [former, ...rest], rivals };
  return [
    rivals.map((rival) => `hold append-request from ${former} to ${rival}`),
    `tick ${context.world.node(former).options.heartbeatTicks}`,
    `transfer leadership to ${leader}`,
    'settle',
    waitUntil(allFollow([...lease.voters, ...rivals], leader), minElectionTimeoutOf(context)),
    challengeLease(lease, [election(rivals, 0), `isolate ${leader}`, 'release', 'settle']),
    'release',
  ];
}
