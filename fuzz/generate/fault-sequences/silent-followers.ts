// Followers stop responding to a leader that keeps leading. Its requests time out and it backs off, and then
// it needs those followers for an operation or for its quorum.

import type { NodeId } from '../../../core/index.ts';
import { type GeneratorContext, nodeSetText, type GeneratorStep } from '../context.ts';
import { drawOperation } from './crossed-operations.ts';
import { leaderAndVoters } from './interruptions.ts';
import {
  writeBurst,
  leadNewTerm,
  readFrom,
  checkMajorityRecovers,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
} from './parts.ts';

export function silentFollowers(context: GeneratorContext): GeneratorStep {
  const cluster = leaderAndVoters(context);
  if (cluster === null) return null;
  const { leader, voters } = cluster;
  // Removing one voter shrinks the quorum only if their number is even. `voters` excludes the leader.
  const mayEvict = voters.length % 2 === 1 && context.world.raft.about.can.has('changes');
  const sequence = context.dice.weighted([
    [longSilence, voters.length > 1 ? 6 : 0],
    [dwindlingQuorum, 4],
    [removeSilentFollower, mayEvict ? 6 : 0],
  ]);
  return sequence(context, leader, voters);
}

/** Requests wait for a quorum, which the leader regains by removing a silent follower. */
function removeSilentFollower(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice } = context;
  const silent = dice.take(others, Math.ceil(others.length / 2));
  return [
    'tick 2',
    `isolate ${nodeSetText(silent)}`,
    dice.chance(50) && drawWait(context, [1, 2]),
    dice.chance(80) && ((later) => readFrom(later, leader)),
    dice.chance(40) && writeBurst(1),
    drawWait(context, [0, 1, 2]),
    `remove ${silent[0]}`,
    `tick ${dice.pick([2, 6, 6]) * minElectionTimeoutOf(context)}`,
    'heal',
  ];
}

/** One follower is silent until the leader has backed off. */
function longSilence(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const id = dice.pick(others);
  const timeout = minElectionTimeoutOf(context);
  const [fault, end] = dice.weighted([
    [[`isolate ${id}`, `heal ${id}`], 8],
    [[`crash ${id}`, `restart ${id}`], 1],
    [[`drop all append-request to ${id} with entries`, 'calm'], 1],
  ]);
  const isReplaced = ({ world: later }: GeneratorContext): boolean => later.leader()?.id !== leader;
  // Skip the long wait if the leader has been replaced, because the aim is to let this leader back off.
  const afterSilence = (steps: GeneratorStep): GeneratorStep => [
    [fault, writeBurst(1), `tick ${Math.ceil(1.5 * timeout)}`],
    (later) => (isReplaced(later) ? end : [`tick ${5 * timeout}`, steps]),
  ];
  // Make the quorum depend on the returning follower. Mostly without pre-vote, where it returns with a higher
  // term.
  if (dice.chance(world.node(id).options.preVote ? 10 : 55)) {
    const rest = others.filter((other) => other !== id);
    const lost = dice.take(rest, Math.floor(others.length / 2));
    return afterSilence([
      end,
      `isolate ${nodeSetText(lost)}`,
      writeBurst(1),
      waitUntil(isReplaced, 3 * timeout),
      'heal',
    ]);
  }
  const request =
    world.raft.about.can.has('transfer') && dice.chance(70)
      ? `transfer leadership to ${id}`
      : (later: GeneratorContext) => drawOperation(later, leader, id);
  return afterSilence([
    // Repeat the request, as an operator would who sees no result.
    Array.from({ length: dice.pick([1, 1, 2]) }, () => [request, `tick ${timeout + 2}`]),
    [request, 'tick 2'],
    end,
    dice.chance(85) && [
      leadNewTerm(leader),
      checkMajorityRecovers((some) => some.includes(leader)),
    ],
  ]);
}

/** The followers fall silent one after the other, so that the leader's requests time out at different times. */
function dwindlingQuorum(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice } = context;
  const timeout = minElectionTimeoutOf(context);
  const lasting = `for ${4 * timeout}`;
  const silence = dice.weighted<(id: NodeId) => string>([
    // A follower with a stalled disk may still respond to heartbeats.
    [(id) => `disk ${id} full ${lasting}`, 6],
    [(id) => `pause ${id} ${lasting}`, 1],
    [(id) => `cut ${id} -> ${leader} ${lasting}`, 1],
  ]);
  const half = Math.ceil(others.length / 2);
  return [
    'tick 2',
    [others.slice(0, half), others.slice(half)].map((some) => [
      some.map(silence),
      writeBurst(1),
      `tick ${Math.ceil((dice.between(50, 80) * timeout) / 100)}`,
    ]),
    dice.chance(90) && `isolate ${leader} for ${3 * timeout}`,
    context.world.raft.about.can.has('unreachable-peers') && dice.chance(70)
      ? reportFailedSends(leader, others, 3 * timeout)
      : waitUntil(({ world }) => world.node(leader).state !== 'leader', 3 * timeout),
  ];
}

/**
 * Reports `peers` as unreachable at every heartbeat, as a transport would, while the node leads and `ticks`
 * last.
 */
function reportFailedSends(leader: NodeId, peers: readonly NodeId[], ticks: number): GeneratorStep {
  return ({ world }) => {
    const { state, options } = world.node(leader);
    if (ticks <= 0 || state !== 'leader') return null;
    return [
      `report ${nodeSetText(peers)} unreachable to ${leader}`,
      `tick ${options.heartbeatTicks}`,
      reportFailedSends(leader, peers, ticks - options.heartbeatTicks),
    ];
  };
}
