// Stalls an election at one of its steps while the cluster moves on. Its leftovers, such as a stale candidate,
// a late message or a half-stored vote, then reach the next leader or candidate.

import type { NodeId } from '../../../core/index.ts';
import { type GeneratorContext, nodeSetText, type GeneratorStep } from '../context.ts';
import {
  failBetweenWrites,
  reconnectWithHeartbeatsOnly,
  leaderAndVoters,
} from './interruptions.ts';
import {
  writeBurst,
  election,
  exposeDamage,
  checkRecoveryRelyingOn,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
} from './parts.ts';

export function interruptedElections(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndVoters(context);
  if (cluster === null) return null;
  const { leader, voters } = cluster;
  // Interrupt a voter mostly without pre-vote: with it, the lagging node seldom gets as far as requesting
  // votes.
  const isOfVoter = voters.length > 1 && dice.chance(world.node(leader).options.preVote ? 8 : 70);
  return (isOfVoter ? interruptedVote : stalledCampaign)(context, leader, voters);
}

/** Makes a node campaign, and does not wait for the result. */
function campaign({ dice, world }: GeneratorContext, id: NodeId): GeneratorStep {
  const { can } = world.raft.about;
  if (
    can.has('transfer') &&
    world.leader() !== undefined &&
    dice.chance(can.has('campaign') ? 50 : 90)
  )
    return `transfer leadership to ${id}`;
  if (can.has('campaign')) return `campaign ${id}${can.has('forced-campaigns') ? ' by force' : ''}`;
  const { electionTimeoutTicksMax: timeout } = world.node(id).options;
  return [
    `drop all append-request for ${timeout}`,
    `tick ${world.node(id).options.electionTimeoutTicksMin - 1}`,
  ];
}

function isCandidateCheck(id: NodeId): (context: GeneratorContext) => boolean {
  return ({ world }) => world.node(id).state === 'candidate';
}

/**
 * Stalls a campaign at one step: its TimeoutNow, its disk write, its vote requests or their
 * responses.
 */
function stalledCampaign(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const id = dice.pick(others);
  const rivals = others.filter((other) => other !== id);
  const timeout = minElectionTimeoutOf(context);
  const [obstacle, end, isReplaced] = dice.weighted<readonly [string, string, boolean]>([
    [[`hold timeout-now to ${id}`, 'release', true], world.raft.about.can.has('transfer') ? 1 : 0],
    [[`disk ${id} full`, `disk ${id} works`, dice.chance(15)], 4],
    [[`hold vote-request from ${id}`, 'release', dice.chance(80)], 1],
    [[`hold vote-response to ${id}`, 'release', dice.chance(90)], 4],
  ]);
  const start = [obstacle, campaign(context, id), waitUntil(isCandidateCheck(id), timeout)];
  if (!isReplaced || rivals.length === 0) {
    return [
      start,
      // Wait out the timeout, because a leader accepts no writes until it has aborted the transfer.
      `tick ${timeout + dice.between(2, 5)}`,
      [writeBurst(dice.between(1, 3)), 'tick 4'],
      dice.chance(85) && checkRecoveryRelyingOn(id),
      end,
      drawWait(context),
    ];
  }
  // A campaign lasts longer if the candidate's clock stops. Never with lease reads, because a
  // stopped clock breaks a lease.
  const isSlow = !world.node(id).options.leaseReads && dice.chance(90);
  return [
    start,
    isSlow && `clock ${id} stops ${7 * timeout}`,
    drawWait(context, [-1, -1, 2, 4]),
    `isolate ${id}`,
    election([leader, ...rivals], 85),
    dice.chance(50) && [writeBurst(1), 'settle'],
    dice.chance(80)
      ? reconnectWithHeartbeatsOnly(context, id)
      : [`heal ${id}`, drawWait(context, [0, 2, 5])],
    end,
    drawWait(context, [-1, 3, 5]),
    dice.chance(15) && exposeDamage(id),
  ];
}

/** A node fails while it stores a vote. The next to request its vote is a former leader with an outdated log. */
function interruptedVote(
  context: GeneratorContext,
  earlier: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const voter = dice.pick(others);
  const rest = others.filter((other) => other !== voter);
  const successor = dice.pick(rest);
  const candidate = rest.length > 1 && dice.chance(30) ? dice.pick(rest) : voter;
  const timeout = minElectionTimeoutOf(context);
  const { can } = world.raft.about;
  const hasHeard = ({ world: later }: GeneratorContext): boolean =>
    later.node(voter).core?.leaderId === successor;
  return [
    // The voter misses this election, so its stored vote stays the one for the former leader.
    dice.chance(85) && `drop all vote-request to ${voter} for ${timeout}`,
    election([successor], 100),
    waitUntil(hasHeard, timeout),
    `crash ${earlier}`,
    [writeBurst(dice.between(1, 2)), 'settle', 'tick 2'],
    failBetweenWrites(voter, (later) => campaign(later, candidate)),
    `cut {${earlier} ${voter}} <-> ${nodeSetText(rest)}`,
    `restart ${earlier}`,
    can.has('campaign')
      ? `campaign ${earlier}`
      : [`clock ${voter} stops ${2 * timeout}`, waitUntil(isCandidateCheck(earlier), 2 * timeout)],
    drawWait(context, [3, 5, 8]),
    'heal',
  ];
}
