// A leader's lease rests on as few voters as possible, because the others have given it up. Then the leader is cut off, and at
// once something may make those voters break their promise. Source: thesis 6.4.1.

import type { NodeId } from '../../../core/index.ts';
import { key } from '../client-requests.ts';
import { type Context, group, leaderAndOthers, type Step } from '../context.ts';
import { election, follows, freeClient, timeoutOf, waitUntil } from './parts.ts';

/** A leader, the voters on which its lease rests, and the rivals that have given it up. */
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

/** The rivals lose their leader. After the temptation, the others try to replace it before its lease ends. */
function strain(lease: Lease, tempt: Step): Step {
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
      tempt,
      attempt(rivals),
      // Voters that have kept their promise so far may still forget it.
      dice.chance(50) && ((later) => leads(later) && [restartOf(voters), attempt(rivals)]),
      // Under load, the rivals lack the log to win.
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

/** The leader is cut off, and something happens to the voters. */
function temptation(context: Context, { leader, voters }: Lease): Step {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const cut = `isolate ${leader}`;
  const transfer = ['hold timeout-now', `transfer leadership to ${dice.pick(voters)}`, 'settle'];
  // A leader may abort the transfer, and take up its lease again.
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
