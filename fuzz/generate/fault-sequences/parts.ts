// What fault sequences are made of: waits, requests, elections, compactions, and reads that show
// what a node has missed. A sequence is a few faults in a row that together reach states which
// single faults seldom do.

import type { NodeId } from '../../../core/index.ts';
import {
  drawIsolatedQuorum,
  faults,
  hasMajority,
  isReported,
  mayVote,
  presumedLeader,
  saltOf,
  type SimulatedHost,
  type World,
} from '../../../sim/index.ts';
import { drawCommand, drawKey, drawWrite } from '../client-requests.ts';
import {
  type GeneratorContext,
  type FaultGenerator,
  nodeSetText,
  ids,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { tuningOf } from '../tuning.ts';

/** Ticks to wait; -1 waits until the cluster settles. */
const DEFAULT_WAIT_CHOICES: readonly number[] = [0, -1, -1, -1, 1, 2, 5, 12, 30];

/** Waits that can be long enough for an election timeout. */
export const LONG_WAIT_CHOICES: readonly number[] = [0, -1, -1, 3, 12, 25, 45];

/** Draws a wait from `waits`: 0 is none, -1 is `settle`, and any other number is ticks. */
export function drawWait(
  { dice }: GeneratorContext,
  waits: readonly number[] = DEFAULT_WAIT_CHOICES,
): GeneratorStep {
  const ticks = dice.pick(waits);
  return ticks < 0 ? 'settle' : ticks > 0 && `tick ${ticks}`;
}

/** Lets single ticks pass until `isTrue`, for at most `ticks` ticks. */
export function waitUntil(
  isTrue: (context: GeneratorContext) => boolean,
  ticks: number,
): GeneratorStep {
  return (context) => ticks > 0 && !isTrue(context) && ['tick 1', waitUntil(isTrue, ticks - 1)];
}

/** A predicate: whether each of `nodes` that is up follows `leader`, and its log ends in the same term. */
export function allFollow(
  nodes: readonly NodeId[],
  leader: NodeId,
): (context: GeneratorContext) => boolean {
  return ({ world }) => {
    const last = world.node(leader).core?.log.lastTerm;
    return nodes.every((id) => {
      const { core } = world.node(id);
      return core === null || (core.leaderId === leader && core.log.lastTerm === last);
    });
  };
}

/** Draws one to three commands or writes. `aim` can rewrite each line, to choose its target. */
export function drawSomeWrites(
  context: GeneratorContext,
  aim: (line: string) => string = (line) => line,
): readonly string[] {
  const { dice } = context;
  const list: string[] = [];
  for (let count = dice.between(1, 3); count > 0; count -= 1) {
    const request = dice.chance(50) ? drawCommand : drawWrite;
    list.push(aim(request(context)));
  }
  return list;
}

/** Requests of clients, often sent straight to the leader, because finding the leader takes time. */
export function requestsToLeader(context: GeneratorContext): readonly string[] {
  return drawSomeWrites(context, (line) =>
    context.dice.chance(60)
      ? line.replace(/( to \d+)?( without redirects)?$/, ' to leader$2')
      : line,
  );
}

/** The first client number for bursts. It is above the ordinary clients, so a burst never queues behind them. */
const FIRST_BURST_CLIENT = 20;

/** A burst of writes, each by a client of its own. */
export function writeBurst(count: number, verb: 'writes' | 'sends' = 'writes'): GeneratorStep {
  return writeBurstTo('leader', count, verb);
}

/** Sends `count` concurrent writes to a node. A node that is given by id gets them without redirects. */
export function writeBurstTo(
  node: NodeId | 'leader',
  count: number,
  verb: 'writes' | 'sends' = 'writes',
): GeneratorStep {
  const to = node === 'leader' ? node : `${node} without redirects`;
  return (context) => {
    const { world, newValue } = context;
    const idle = Array.from(
      { length: 2 * count + 4 },
      (_, offset) => FIRST_BURST_CLIENT + offset,
    ).filter((client) => (world.clients.get(client)?.outstanding ?? null) === null);
    const words = (): string => (verb === 'sends' ? verb : `writes ${drawKey(context)} =`);
    return idle
      .slice(0, count)
      .map((client) => `client ${client} ${words()} ${newValue()} to ${to}`);
  };
}

/** The first burst client that has no outstanding request. */
export function freeClient({ world }: GeneratorContext): number {
  let client = FIRST_BURST_CLIENT;
  while ((world.clients.get(client)?.outstanding ?? null) !== null) client += 1;
  return client;
}

/** A read that only this node may answer. */
export function readFrom(context: GeneratorContext, id: NodeId): string {
  const { dice, world } = context;
  const lease = world.node(id).options.leaseReads && dice.chance(50) ? ' by lease' : '';
  return `client ${freeClient(context)} reads ${drawKey(context)}${lease} from ${id} without redirects`;
}

/** The minimum election timeout in ticks. If the nodes differ, the largest of their minimums. */
export function minElectionTimeoutOf({ world }: GeneratorContext): number {
  return Math.max(...world.nodes.map(({ options }) => options.electionTimeoutTicksMin));
}

export function slowDisk({ dice }: GeneratorContext, nodes: string): GeneratorStep {
  return `disk ${nodes} slow ${dice.pick([5, 10, 20, 50])}`;
}

/** Compacts one node's log up to about its last applied entry. Chooses the leader if it is in `among`. */
export function compaction(among: readonly NodeId[]): GeneratorStep {
  return ({ dice, world }) => {
    // Without a reported log, there is no index to compact to. Write entries so that the library compacts by
    // itself.
    if (!isReported(world.raft.about, 'writes'))
      return Array.from({ length: dice.pick([1, 2, 3, 5]) }, () => [
        writeBurst(dice.between(2, 6)),
        `tick ${dice.between(3, 8)}`,
      ]);
    const able = among.filter((id) => (world.node(id).core?.lastApplied ?? 0) > 0);
    if (able.length === 0) return null;
    const leader = presumedLeader(world)?.id;
    const id = leader !== undefined && able.includes(leader) ? leader : dice.pick(able);
    const last = world.node(id).core?.lastApplied ?? 1;
    return `compact ${id} to ${Math.max(1, last - dice.between(0, 2))}`;
  };
}

/**
 * Compacts these nodes' whole logs, and then waits, because a library may defer that while requests are in
 * flight.
 */
export function fullCompaction(among: readonly NodeId[]): GeneratorStep {
  return ({ world }) => {
    if (!world.raft.about.can.has('snapshots') || !isReported(world.raft.about, 'writes'))
      return compaction(among);
    const able = among.filter((id) => (world.node(id).core?.lastApplied ?? 0) > 0);
    const timeout = world.node(among[0]).options.electionTimeoutTicksMin;
    return able.length > 0 && [`compact ${nodeSetText(able)}`, `tick ${4 * timeout}`];
  };
}

/**
 * Writes and compacts until node `absent` can catch up only from a snapshot. That can take several rounds,
 * because libraries keep a tail of their log.
 */
export function compactPastNode(absent: NodeId, rounds = 4): GeneratorStep {
  return ({ dice, world }) => {
    const leader = presumedLeader(world);
    if (leader === undefined || leader.id === absent || rounds === 0) return null;
    if (!world.raft.about.can.has('snapshots') || !isReported(world.raft.about, 'writes'))
      return compaction([leader.id]);
    const { disk } = world.node(absent);
    const { base } = leader.core.log;
    if (
      base.index > disk.lastIndex ||
      base.term > (disk.writtenAt(disk.lastIndex) ?? disk.base).term
    )
      return null;
    const others = ids(world.nodes).filter((id) => id !== absent && world.node(id).isLive);
    return [
      [writeBurst(dice.between(1, 11 - 2 * rounds)), 'settle', 'tick 1', 'settle'],
      `compact ${dice.chance(60) ? leader.id : nodeSetText(others)}`,
      'settle',
      compactPastNode(absent, rounds - 1),
    ];
  };
}

/**
 * Starts an election on one of `among`, by whatever means the implementation has. Skips leaders and stopped
 * nodes.
 */
export function election(among: readonly NodeId[], forcedPercent = 70): GeneratorStep {
  return ({ dice, world }) => {
    const able = among.filter((id) => world.node(id).isLive && world.node(id).state !== 'leader');
    if (able.length === 0) return null;
    const prefersWinners = dice.chance(tuningOf(world).likelyWinnerPercent);
    const id = dice.pick(prefersWinners ? likelyWinners(world, able) : able);
    if (!isReported(world.raft.about, 'status')) return blackBoxElection(world.node(id));
    if (tuningOf(world).electsWithoutCampaigns && !world.raft.about.can.has('campaign')) {
      if (tuningOf(world).steersElections) return electWithoutCampaignCall(id, forcedPercent);
      return `elect ${id} within ${faults.electionRound(world)}`;
    }
    const isForced = dice.chance(forcedPercent);
    if (!isForced || world.raft.about.can.has('forced-campaigns')) {
      return [`campaign ${id}${isForced ? ' by force' : ''}`, 'settle'];
    }
    // The campaign cannot be forced, so the voters must first go a timeout without hearing from a leader.
    const leader = tuningOf(world).steersElections ? world.leader() : undefined;
    if (leader?.isLive === true && !world.network.isCut(leader.id, id))
      return silenceLeaderAndCampaign(leader.id, world.node(id));
    return [`tick ${world.node(id).options.electionTimeoutTicksMin}`, `campaign ${id}`, 'settle'];
  };
}

/**
 * Drops the leader's appends and lets a node campaign after the minimum election timeout. Tries again after
 * the maximum, because some libraries reject votes for that long.
 */
function silenceLeaderAndCampaign(leader: NodeId, { id, options }: SimulatedHost): GeneratorStep {
  const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = options;
  const campaignAfter = (ticks: number): GeneratorStep => [
    `tick ${ticks}`,
    `campaign ${id}`,
    'settle',
  ];
  return [
    `drop all append-request from ${leader} for ${most + 2}`,
    campaignAfter(least),
    ({ world }) => world.leader()?.id !== id && campaignAfter(most + 1 - least),
  ];
}

/**
 * Elects a node of an implementation that cannot be told to campaign. Such an election takes
 * several timeouts, so a leadership transfer may replace it. An election that the node cannot win
 * is mostly left out.
 */
function electWithoutCampaignCall(id: NodeId, transferPercent: number): GeneratorStep {
  return ({ dice, world }) => {
    const leads = (later: GeneratorContext): boolean => later.world.leader()?.id === id;
    const elect = (later: GeneratorContext): GeneratorStep =>
      !leads(later) && `elect ${id} within ${faults.electionRound(world)}`;
    const { core, options } = world.node(id);
    const reaches = (other: NodeId): boolean =>
      world.nodes.at(other)?.isLive === true &&
      !world.network.isCut(id, other) &&
      !world.network.isCut(other, id);
    if (
      core === null ||
      !mayVote(core.configuration, id) ||
      !hasMajority(core.configuration, reaches)
    )
      return dice.chance(40) && `tick ${options.electionTimeoutTicksMax}`;
    const leader = world.leader()?.id;
    const mayTransfer =
      leader !== undefined && reaches(leader) && world.raft.about.can.has('transfer');
    const transfer = [`transfer leadership to ${id}`, 'settle', waitUntil(leads, 3)];
    return [
      mayTransfer && dice.chance(transferPercent) && transfer,
      elect,
      dice.chance(70) && 'settle',
    ];
  };
}

/** The voters among these whose logs allow a majority to vote for them, or else all of these. */
function likelyWinners(world: World, among: readonly NodeId[]): readonly NodeId[] {
  const winners = among.filter((id) => {
    const { core } = world.node(id);
    return core !== null && mayVote(core.configuration, id) && faults.hasLogToWin(world, core);
  });
  return winners.length > 0 ? winners : among;
}

/**
 * An election for a black box, which reports no roles: waits until the old leader may have timed out,
 * fast-forwards one node's clock, and sends a command that reveals who has won.
 */
function blackBoxElection({ id, options }: SimulatedHost): GeneratorStep {
  const { electionTimeoutTicksMin: least, electionTimeoutTicksMax: most } = options;
  return [
    `tick ${least}`,
    `tick ${id} ${most} times`,
    'settle',
    'tick 2',
    (later) => `client ${idleClient(later, 1)} sends ${later.newValue()} to ${id}`,
    'tick 4',
  ];
}

/** Elects a leader first if there is none, because many short runs would never have one. */
export function electingLeaderFirst(sequence: FaultGenerator): FaultGenerator {
  return (context) =>
    presumedLeader(context.world) === undefined
      ? [election(ids(liveNodes(context)), 0), sequence]
      : sequence(context);
}

/** Lets `others` replace their lost leader, by an explicit campaign or by waiting for their timers. */
export function electSuccessor(
  { dice }: GeneratorContext,
  others: readonly NodeId[],
  timeout: number,
): GeneratorStep {
  if (dice.chance(40)) return election(others);
  if (dice.chance(50)) return `tick ${timeout + dice.between(0, timeout + 3)}`;
  // Campaign as early as check-quorum allows, while the old leader may still hold its lease.
  return [`tick ${timeout + dice.between(0, 2)}`, election(others, 20)];
}

/**
 * The lowest client number, from `first` on, that has no outstanding request. Gives up after a few spare
 * clients.
 */
function idleClient({ profile, world }: GeneratorContext, first: number): number {
  let client = first;
  while (client < profile.clients + 3 && (world.clients.get(client)?.outstanding ?? null) !== null)
    client += 1;
  return client;
}

/** A client reads from a node that may have missed what others wrote. */
export function readFromStaleNode(
  context: GeneratorContext,
  node: NodeId,
  name = drawKey(context),
): GeneratorStep {
  const { dice, profile, world } = context;
  const lease = world.node(node).options.leaseReads && dice.chance(75) ? ' by lease' : '';
  const redirects = dice.chance(30) ? ' without redirects' : '';
  return [
    (later) => {
      const client = idleClient(later, profile.clients + 1);
      return `client ${client} reads ${name}${lease} from ${node}${redirects}`;
    },
    drawWait(context),
  ];
}

/**
 * Draws a follow-up that may expose a fault's damage: more writes, a read from the old leader, or an election.
 */
export function drawFollowUp(context: GeneratorContext, leader: NodeId): GeneratorStep {
  const others = ids(liveNodes(context)).filter((id) => id !== leader);
  const choose = context.dice.weighted<() => GeneratorStep>([
    [() => null, 3],
    [() => [requestsToLeader(context), drawWait(context)], 2],
    [() => readFromStaleNode(context, leader), 2],
    [() => writeThenRead(context, leader), 3],
    [() => isolateAndReplaceLeader(context, leader, others), 2],
  ]);
  return choose();
}

/**
 * A leader is isolated, the others elect a new one and go on, and a client reads from the old one.
 */
export function isolateAndReplaceLeader(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  return [`isolate ${leader}`, election(others, 85), writeThenRead(context, leader)];
}

/**
 * Clients send requests to a node that may no longer lead, so that its entries may be overwritten.
 */
export function requestsToOldLeader(context: GeneratorContext, node: NodeId): GeneratorStep {
  const { dice, profile, newValue } = context;
  const name = drawKey(context);
  const list: string[] = [];
  for (let count = dice.between(1, 3); count > 0; count -= 1) {
    const words = dice.chance(50) ? 'sends ' : `writes ${name} = `;
    const client = dice.between(1, profile.clients);
    list.push(`client ${client} ${words}${newValue()} to ${node} without redirects`);
  }
  return [list, dice.chance(50) && readFromStaleNode(context, node, name)];
}

/** A client writes, then another one reads the same key from a node that may lack the write. */
export function writeThenRead(context: GeneratorContext, node: NodeId): GeneratorStep {
  const name = drawKey(context);
  const value = context.newValue();
  const writer = context.dice.between(1, context.profile.clients);
  return [
    (later) => `client ${idleClient(later, writer)} writes ${name} = ${value} to leader`,
    'settle',
    readFromStaleNode(context, node, name),
  ];
}

/**
 * Draws a majority and, if it includes `leader`, checks now that it recovers on its own. The final check would
 * miss a stuck leader that is replaced before the run ends.
 */
export function checkRecoveryIfIncluding(leader: NodeId): GeneratorStep {
  return (context) => {
    const { dice, world } = context;
    if (tuningOf(world).limitsCopies && !canAffordClusterCopy(context)) return null;
    const salt = saltOf(String(dice.between(0, 999)), 'isolated quorum');
    const majority = drawIsolatedQuorum(world, salt, 0);
    return majority?.includes(leader) === true && `check {${majority.join(' ')}} recover alone`;
  };
}

const CHEAP_COPY_TICKS = 140;

/**
 * Draws whether to make a recovery check. Copying a cluster replays all its calls, so the chance falls with
 * its age.
 */
function canAffordClusterCopy({ dice, world }: GeneratorContext): boolean {
  return world.now <= CHEAP_COPY_TICKS || dice.between(0, 2 * world.now) <= CHEAP_COPY_TICKS;
}

/**
 * Checks that a majority recovers on its own. Draws up to 16 majorities to find one that `isWanted`, or takes
 * the last.
 */
export function checkMajorityRecovers(
  isWanted: (majority: readonly NodeId[]) => boolean,
): GeneratorStep {
  return (context) => {
    const { dice, world } = context;
    if (!canAffordClusterCopy(context)) return null;
    let majority = null;
    for (let tries = 0; tries < 16 && (majority === null || !isWanted(majority)); tries++) {
      const salt = saltOf(String(dice.between(0, 999)), 'isolated quorum');
      majority = drawIsolatedQuorum(world, salt, 0);
    }
    return majority !== null && `check {${majority.join(' ')}} recover alone`;
  };
}

/** Checks that a majority without the current leader can elect one and recover. */
export function checkRecoveryWithoutLeader({ world }: GeneratorContext): GeneratorStep {
  const leader = presumedLeader(world)?.id;
  return checkMajorityRecovers((majority) => majority.every((id) => id !== leader));
}

/** Makes node `id` the leader of a new term, and sends it requests. */
export function leadNewTerm(id: NodeId): GeneratorStep {
  return (context) => {
    const others = ids(liveNodes(context)).filter((other) => other !== id);
    return [
      drawWait(context, [-1, 5, 12]),
      ({ world }) => presumedLeader(world)?.id === id && election(others, 85),
      election([id], 85),
      requestsToLeader,
      'tick 5',
    ];
  };
}

/**
 * Checks that a majority with node `id` recovers on its own. If another node leads, tries to leave that one
 * out.
 */
export function checkRecoveryRelyingOn(id: NodeId): GeneratorStep {
  return ({ world }) => {
    const leader = presumedLeader(world)?.id;
    return checkMajorityRecovers(
      (some) => some.includes(id) && some.every((one) => one === id || one !== leader),
    );
  };
}

/**
 * Exposes hidden damage on a node by relying on it: as the leader, in a bare majority, for a read, or after a
 * restart.
 */
export function exposeDamage(id: NodeId): GeneratorStep {
  return ({ dice }) =>
    dice.weighted<GeneratorStep>([
      [leadNewTerm(id), 3],
      [checkRecoveryRelyingOn(id), 3],
      [(later) => writeThenRead(later, id), 2],
      [[`crash ${id}`, `restart ${id}`], 1],
    ]);
}
