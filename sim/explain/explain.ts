// Why a cluster does not elect a leader, commit entries or answer requests. Reports print these
// reasons when a wait times out or the cluster does not recover. A reason is one or more clauses,
// divided by `; `.

import {
  type Configuration,
  type Leader,
  majorityOf,
  type NodeId,
  type PeerProgress,
} from '../../core/index.ts';
import { endpointName, endpointNames, positionName } from '../common/endpoint.ts';
import { hasMajority, isJoint } from '../common/majority.ts';
import { isRunning, type RunningServer, type Server, type VoteRefused } from '../server/server.ts';
import { refusalText } from '../trace/refusals.ts';
import type { World } from '../world.ts';
import { clientReasons } from './clients.ts';
import { countIs, linkProblem, nodeProblem } from './links.ts';

/** What keeps the cluster from making progress, most important first; empty when nothing does. */
export function explainStall(world: World): readonly string[] {
  const leader = world.leader();
  const reasons = leader?.isLive === true ? leaderReasons(world, leader) : electionReasons(world);
  return sayOnce([...reasons, ...clientReasons(world)]);
}

/** What blocks the whole cluster, as one clause of `explainStall`; undefined if nothing does. */
export function obstacleOf(world: World): string | undefined {
  const leader = world.leader();
  const missing = missingQuorum(world, newestConfiguration(world))?.split('; ', 1).join();
  return leader === undefined
    ? (missing ?? tieReason(world))
    : (staleReason(world, leader) ?? missing);
}

/** That other nodes have left the leader's term. */
function staleReason(world: World, { name, core, generation }: RunningServer): string | undefined {
  const peers = world.nodes.filter((each) => each.generation === generation);
  const termOf = (server: Server): number => server.core?.currentTerm ?? server.disk.term;
  const term = Math.max(...peers.map(termOf));
  if (term <= core.currentTerm) return undefined;
  const ahead = peers.filter((each) => termOf(each) === term).map(({ id }) => id);
  return `${endpointNames(ahead)} ${ahead.length === 1 ? 'is' : 'are'} in term ${term}, but the leader ${name} is in term ${core.currentTerm}`;
}

/** The same reasons without the clauses about nodes that an earlier reason has. */
export function sayOnce(reasons: readonly string[]): readonly string[] {
  const said = new Set<string>();
  return [...new Set(reasons)].flatMap((reason) => {
    const clauses = reason.split('; ').filter((clause) => !said.has(clause));
    // Clauses that do not begin with a node belong to the start of their reason.
    for (const clause of clauses) if (/^n\d/.test(clause)) said.add(clause);
    return clauses.length === 0 ? [] : clauses.join('; ');
  });
}

/** What keeps the cluster from electing a leader. */
export function electionReasons(world: World): readonly string[] {
  const missing = missingQuorum(world, newestConfiguration(world));
  const running = world.nodes.filter(isRunning);
  const campaigns = running.flatMap((server) => campaignReason(world, server) ?? []);
  const live = running.filter(({ id, isLive, core }) => isLive && votesIn(core.configuration, id));
  return [
    missing ?? [],
    campaigns.length > 0 ? campaigns : live.map((server) => waitingReason(world, server)),
    stepDownReasons(world),
    tieReason(world) ?? [],
    missing === undefined ? world.nodes.flatMap((server) => problemOf(server) ?? []) : [],
  ].flat();
}

/** One half of a configuration: all its voters, unless it is joint. */
interface Half {
  readonly voters: readonly NodeId[];
  /** What follows a number of voters: nothing, or ` of the new voters {1 2 3}`. */
  readonly label: string;
}

/** The halves that each need a majority. */
function halvesOf(configuration: Configuration): readonly Half[] {
  const { voters, outgoing } = configuration;
  if (!isJoint(configuration)) return [{ voters, label: '' }];
  return [
    { voters: outgoing, label: ` of the old voters {${outgoing.join(' ')}}` },
    { voters, label: ` of the new voters {${voters.join(' ')}}` },
  ];
}

function votesIn({ voters, outgoing }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id);
}

/** Why too few voters are running; undefined when a quorum is running. */
export function missingQuorum(world: World, configuration: Configuration): string | undefined {
  // A node that a recovery left out is not part of this cluster.
  const running = world.nodes.map(
    ({ isLive, generation }) => isLive && generation === world.generation,
  );
  if (hasMajority(configuration, (id) => running[id])) return undefined;
  const missing = halvesOf(configuration).find(
    ({ voters }) => voters.filter((id) => running[id]).length < majorityOf(voters),
  );
  const { voters, label } = missing ?? { voters: configuration.voters, label: '' };
  const absent = voters.filter((id) => !running[id]);
  const details = absent.map((id) => {
    const server = world.nodes.at(id);
    const problem = server === undefined ? 'was never started' : nodeProblem(server);
    return `${endpointName(id)} ${problem ?? 'belongs to a cluster that was recovered without it'}`;
  });
  const count = voters.length - absent.length;
  const needed = majorityOf(voters);
  const idle = running.flatMap((runs, id) => (runs && !votesIn(configuration, id) ? id : []));
  const shortage =
    count === 0
      ? `no voter${label} is running`
      : `only ${count} of ${voters.length} voters${label} ${count === 1 ? 'is' : 'are'} running, but ${needed} are needed`;
  const head =
    idle.length === 0
      ? shortage
      : `${shortage}, and ${endpointNames(idle)} ${idle.length === 1 ? 'does' : 'do'} not vote`;
  return [head, ...details].join('; ');
}

/**
 * The configuration of the running node with the highest commitIndex, or else the committed one.
 */
export function newestConfiguration(world: World): Configuration {
  let best: RunningServer | undefined;
  for (const server of world.nodes) {
    if (!isRunning(server) || server.core.configuration.voters.length === 0) continue;
    if (server.generation !== world.generation) continue;
    if (best === undefined || server.core.commitIndex > best.core.commitIndex) best = server;
  }
  return best?.core.configuration ?? world.checker.committedConfiguration.configuration;
}

function stepDownReasons(world: World): readonly string[] {
  return world.nodes.flatMap((server) => stepDownReason(world, server) ?? []);
}

/** That a node stepped down lately because it had lost its quorum; undefined when it did not. */
export function stepDownReason(world: World, server: Server): string | undefined {
  const { core, steppedDown, options } = server;
  if (core === null || core.role.kind === 'leader') return undefined;
  if (steppedDown?.reason !== 'lost-quorum') return undefined;
  if (world.now - steppedDown.tick > 5 * options.electionTimeoutTicksMax) return undefined;
  return `${server.name} stepped down in tick ${steppedDown.tick}, because no quorum had answered it for an election timeout`;
}

/** That all nodes have the same fixed election timeout. */
function tieReason(world: World): string | undefined {
  const started = world.nodes.filter(({ condition }) => condition !== 'absent');
  const bounds = started.flatMap(({ options }) => [
    options.electionTimeoutTicksMin,
    options.electionTimeoutTicksMax,
  ]);
  if (started.length === 1 || new Set(bounds).size !== 1) return undefined;
  return `every node campaigns after exactly ${bounds[0]} ticks, so all elections may tie`;
}

/** `n0 is a candidate in term 3 with 1 of 2 votes; n1 …`; undefined without a campaign. */
export function campaignReason(world: World, server: RunningServer): string | undefined {
  const { role, configuration, currentTerm } = server.core;
  if (role.kind !== 'candidate' && role.kind !== 'pre-candidate') return undefined;
  const what = role.kind === 'candidate' ? 'votes' : 'pre-votes';
  const isGranted = (id: NodeId): boolean => role.ballots[id] === 'granted';
  const halves = halvesOf(configuration);
  const counts = halves.map(
    ({ voters, label }) =>
      `${voters.filter(isGranted).length} of ${majorityOf(voters)} ${what}${label}`,
  );
  const head = `${server.name} is a ${role.kind} in term ${currentTerm} with ${counts.join(' and ')}`;
  const others = new Set(halves.flatMap(({ voters }) => voters));
  const details = [...others]
    .filter((id) => id !== server.id && !isGranted(id))
    .map((id) => `${endpointName(id)} ${ballotReason(world, server, id)}`);
  return [head, problemOf(server) ?? [], details].flat().join('; ');
}

function ballotReason(world: World, { id }: Server, voter: NodeId): string {
  const problem = linkProblem(world, id, voter);
  if (problem !== undefined) return problem;
  const refused = world.nodes[voter].voteRefusals.get(id);
  return refused === undefined ? 'has not answered yet' : refusedText(refused, id);
}

/** A node's election timer, the leader it follows, and why its last campaign failed. */
export function waitingReason(world: World, { id, name, core }: RunningServer): string {
  const { role, currentTerm, electionElapsed, electionTimeout, leaderId } = core;
  if (!votesIn(core.configuration, id)) return `${name} does not vote, so it never campaigns`;
  const timeout = electionTimeout < 0 ? 'a timeout that is not drawn yet' : `${electionTimeout}`;
  const follows = leaderId < 0 ? '' : `, and it follows ${endpointName(leaderId)}`;
  const head = `${name} is a ${role.kind} in term ${currentTerm}; its election timer is at ${electionElapsed} of ${timeout}${follows}`;
  const refusals = world.nodes.flatMap((voter) => {
    const refused = voter.voteRefusals.get(id);
    if (refused?.term !== (refused?.pre === true ? currentTerm + 1 : currentTerm)) return [];
    return `${voter.name} ${refusedText(refused, id)}`;
  });
  return [head, ...refusals].join('; ');
}

/** That a node refused a candidate its vote or pre-vote, and why. */
export function refusedText(refused: VoteRefused, candidate: NodeId): string {
  const what = refused.pre ? 'pre-vote' : 'vote';
  return `refused ${endpointName(candidate)} a ${what} for term ${refused.term} in tick ${refused.tick}: ${refusalText(refused)}`;
}

function problemOf(server: Server): string | undefined {
  const problem = nodeProblem(server);
  return problem === undefined ? undefined : `${server.name} ${problem}`;
}

function leaderReasons(world: World, server: RunningServer): readonly string[] {
  const { role, currentTerm } = server.core;
  if (role.kind !== 'leader') return [];
  const own = nodeProblem(server);
  const rivals = world.nodes.flatMap(({ id, name, core }) =>
    core?.role.kind === 'leader' && id !== server.id
      ? `${name} still leads term ${core.currentTerm}; ${server.name} leads term ${currentTerm}`
      : [],
  );
  return [
    own === undefined ? [] : `${server.name}, the leader, ${own}`,
    staleReason(world, server) ?? missingQuorum(world, server.core.configuration) ?? [],
    commitReason(world, server, role) ?? [],
    role.targets.flatMap((id) => lagReason(world, server, role, id) ?? []),
    stepDownReasons(world),
    rivals,
  ].flat();
}

/** Why the leader's last entry is not committed. */
function commitReason(
  world: World,
  { id: leader, name, core }: RunningServer,
  { matchIndex }: Leader,
): string | undefined {
  const { log, currentTerm } = core;
  const index = core.commitIndex + 1;
  if (index > log.lastIndex) return undefined;
  const head = `${name}’s entry ${positionName(index, log.termAt(index) ?? 0)} is not committed`;
  for (const { voters, label } of halvesOf(core.configuration)) {
    const holders = voters.filter((id) => (matchIndex[id] ?? 0) >= index);
    if (holders.length >= majorityOf(voters)) continue;
    const missing = voters.filter((id) => !holders.includes(id));
    const details = missing.map((id) => `${endpointName(id)} ${matchReason(world, leader, id)}`);
    return `${head} yet: the leader knows it to be durable on ${endpointNames(holders)}, ${holders.length} of the ${majorityOf(voters)} voters needed${label}; ${details.join('; ')}`;
  }
  const isStored = hasMajority(
    core.configuration,
    (id) => log.termAt(matchIndex[id] ?? 0) === currentTerm,
  );
  if (isStored)
    return `${head}, although a quorum has acknowledged an entry of term ${currentTerm}`;
  return log.lastTerm < currentTerm
    ? `${head}: entries from older terms are committed with the first entry of term ${currentTerm} (5.4.2), and there is none yet`
    : `${head}: no later entry of term ${currentTerm} is on a quorum yet`;
}

function matchReason(world: World, leader: NodeId, id: NodeId): string {
  if (id === leader) return nodeProblem(world.nodes[id]) ?? 'has not made it durable yet';
  return linkProblem(world, leader, id) ?? 'has not acknowledged it yet';
}

/** Why a follower does not have what the leader has. */
function lagReason(
  world: World,
  { id: leader, name, core }: RunningServer,
  role: Leader,
  id: NodeId,
): string | undefined {
  const { core: follower, disk, name: other } = world.nodes[id];
  const isEqual =
    follower?.log.lastIndex === core.log.lastIndex &&
    follower.log.lastTerm === core.log.lastTerm &&
    follower.commitIndex === core.commitIndex &&
    follower.currentTerm === core.currentTerm;
  if (isEqual) return undefined;
  const has = follower?.log.lastIndex ?? disk.readableIndex;
  const problem = linkProblem(world, leader, id) ?? 'is reachable and only needs to catch up';
  const flow = flowText(role.peers[id], role.nextIndex[id] ?? 1);
  return `${other} has entries up to ${has} and commitIndex ${follower?.commitIndex ?? 0}, and the leader ${name} has ${core.log.lastIndex} and ${core.commitIndex}; ${other} ${problem}${flow}`;
}

function flowText(progress: PeerProgress | undefined, next: number): string {
  switch (progress?.flow) {
    case undefined:
      return '';
    case 'snapshot': {
      const { snapshot, offset } = progress;
      return `; a snapshot up to ${snapshot.index} is being sent, ${offset} of ${snapshot.data.length} so far`;
    }
    case 'probe':
      return `; the leader asks whether their logs agree before entry ${next}`;
    case 'replicate': {
      const count = progress.inflight.length;
      return count === 0 ? '' : `; ${countIs(count, 'request')} unanswered`;
    }
  }
}
