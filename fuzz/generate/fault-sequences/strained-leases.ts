// Attacks a leader's lease (thesis 6.4.1). With three nodes:
//
// 1. The leader n0 is cut off from n2, the rival, so its lease depends on n1 alone.
// 2. n0 is isolated, and n1 restarts, campaigns or gets TimeoutNow, which may make it forget the lease.
// 3. n2 campaigns. If it wins, a client writes to n2, and another reads from n0 by lease.

import type { NodeId } from '../../../core/index.ts';
import { key } from '../client-requests.ts';
import { type Context, group, leaderAndOthers, type Step } from '../context.ts';
import { election, follows, freeClient, timeoutOf, waitUntil } from './parts.ts';

/** A leader, the `voters` that uphold its lease, and the `rivals` that have lost contact with it. */
interface Lease {
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
  readonly rivals: readonly NodeId[];
}

export function strainedLeases(context: Context): Step {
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
    waitUntil(follows(others, id), timeoutOf(context)),
    hasLateAnswers ? lateAnswers(context, lease) : strain(lease, temptation(context, lease)),
  ];
}

/**
 * Cuts the rivals off from the leader, runs `disturb`, and then tries to elect a new leader before the lease
 * ends.
 */
function strain(lease: Lease, disturb: Step): Step {
  const { leader, voters, rivals } = lease;
  const leads = ({ world }: Context): boolean => world.leader()?.id === leader;
  return (context) => {
    if (!leads(context)) return null;
    const { dice } = context;
    const timeout = timeoutOf(context);
    const attempt = (among: readonly NodeId[]): Step => [
      (later) => leads(later) && election(among, 0),
      waitUntil((later) => !leads(later) || !isCampaigning(later, among), timeout >> 2),
    ];
    return [
      `cut ${leader} <-> ${group(rivals)}`,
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

function isCampaigning({ world }: Context, nodes: readonly NodeId[]): boolean {
  return nodes.some((id) => world.node(id).state !== 'follower');
}

/** The old leader gets a read as soon as its successor has answered a write. */
function staleRead(context: Context, old: NodeId): Step {
  const name = key(context);
  const writer = freeClient(context);
  const isAnswered = ({ world }: Context): boolean =>
    (world.clients.get(writer)?.outstanding ?? null) === null;
  return [
    `client ${writer} writes ${name} = ${context.newValue()} to leader`,
    'settle',
    waitUntil(isAnswered, timeoutOf(context) >> 1),
    (later) => `client ${freeClient(later)} reads ${name} by lease from ${old} without redirects`,
    'settle',
  ];
}

function restartOf(nodes: readonly NodeId[]): Step {
  return [`crash ${nodes.join(' ')}`, `restart ${nodes.join(' ')}`];
}

/** Isolates the leader, and draws an event that may make its voters disregard the lease. */
function temptation(context: Context, { leader, voters }: Lease): Step {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const cut = `isolate ${leader}`;
  const transfer = ['hold timeout-now', `transfer leadership to ${dice.pick(voters)}`, 'settle'];
  // Sometimes wait until the leader has aborted the transfer, and may trust its lease again.
  const delay = dice.chance(30) && `tick ${timeoutOf(context) + dice.between(1, 5)}`;
  return dice.weighted<Step>([
    [[cut, `tick ${timeoutOf(context) + dice.between(0, 1)}`], 2],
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
function lateAnswers(context: Context, { leader: former, voters, rivals }: Lease): Step {
  const [leader, ...rest] = voters;
  const lease = { leader, voters: [former, ...rest], rivals };
  return [
    rivals.map((rival) => `hold append-request from ${former} to ${rival}`),
    `tick ${context.world.node(former).options.heartbeatTicks}`,
    `transfer leadership to ${leader}`,
    'settle',
    waitUntil(follows([...lease.voters, ...rivals], leader), timeoutOf(context)),
    strain(lease, [election(rivals, 0), `isolate ${leader}`, 'release', 'settle']),
    'release',
  ];
}
