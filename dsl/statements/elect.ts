import type { Node, NodeId } from '../../core/index.ts';
import {
  endpointName,
  faults,
  grouped,
  hasMajority,
  excludesFault,
  mayVote,
  needsAllToForm,
  type SimulatedHost,
  type World,
} from '../../sim/index.ts';
import { eachNode, explainRole } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import { waitLimitOf, nodesOf } from '../scope/scope.ts';
import type { Wait } from '../context/run.ts';
import { singleNodeOperand, statement, within } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

/** The default timeout of `elect`, in rounds of three election timeouts. */
const DEFAULT_ELECTION_ROUNDS = 15;

export const elect = statement({
  family: 'nodes',
  syntax: ['elect', { node: singleNodeOperand }, { bound: within }],
  help: 'Advances time until a node is leader, keeps others from winning, and deposes a leader that rejects its votes. It works with any adapter that reports a status.',
  options: { 'within N': 'fails after N ticks instead of 45 maximum election timeouts' },
  example: 'elect 1',
  needs: () => ['status'],
  also: {
    'elect/make NODE [as] [new] leader [WITHIN] | elect leader ID | set leader to/= ID': ({
      NODE,
      ID,
      WITHIN,
    }) => `elect ${NODE || ID} ${WITHIN}`,
    'ID (become~ | is elected [as]) leader': rejectWithChoices('this can be an order or a wait', {
      'elect ID': 'to make it so',
      'eventually ID.state is leader': 'to wait for it',
    }),
  },
  isBetweenEvents: false,
  effect: 'no-fault',
  act: ({ node, bound }, run) => {
    const { world } = run;
    const problem = eachNode([node], run, 'runs', (id) => world.node(id).isLive);
    if (problem !== undefined) return problem;
    const [id] = nodesOf(node, run);
    if (hasWon(world, id)) return undefined;
    world.noteFault(id, 'elect', 'is to be elected: its rivals wait, and lose messages');
    const most =
      bound === null
        ? DEFAULT_ELECTION_ROUNDS * faults.electionRound(world)
        : waitLimitOf(bound, run);
    const isPlan = run.state.isPlan || run.place.isGenerated === true;
    return run.wait(untilElected(id, world.now, most, isPlan));
  },
});

function untilElected(id: NodeId, since: number, most: number, isPlan: boolean): Wait {
  return (world) => {
    const ticks = world.now - since;
    if (ticks < most && !hasWon(world, id)) {
      // Holding the other nodes back would keep such a cluster from forming.
      if (!needsAllToForm(world)) faults.favour(world, id, ticks);
      return 'waiting';
    }
    faults.endFavour(world);
    if (world.leader()?.id === id) return 'over';
    const problem = notElectedProblem(world, world.node(id), ticks);
    if (!isPlan) return problem;
    world.remark('note', `skipped: ${problem.message}`);
    return 'over';
  };
}

function isBlockedByLeader(world: World, id: NodeId): boolean {
  return world.leader()?.id !== id && faults.blockingLeaders(world, id).length > 0;
}

/** Whether a node is leader, and no reachable voter has a higher term that would depose it. */
function hasWon(world: World, id: NodeId): boolean {
  const leader = world.leader();
  if (leader?.id !== id) return false;
  const { configuration, currentTerm } = leader.core;
  return world.nodes.every(
    (other) =>
      (other.core?.currentTerm ?? 0) <= currentTerm ||
      !mayVote(configuration, other.id) ||
      whyOutOfReach(world, other, id) !== undefined,
  );
}

function notElectedProblem(world: World, host: SimulatedHost, ticks: number): Problem {
  const { id, name, core, state } = host;
  const facts = {
    expected: `${name} is the leader`,
    observed: `its state is ${state} after ${grouped(ticks)} ticks`,
  };
  const cannot = (reason: string, why: readonly string[] = []): Problem => ({
    message: `${name} cannot win an election, because ${reason}`,
    ...facts,
    why,
  });
  if (core === null || !host.isLive) return cannot('it does not run');
  if (!mayVote(core.configuration, id)) return cannot('it is not a voter');
  const obstacles = world.nodes.map((voter) =>
    voter.id === id || !mayVote(core.configuration, voter.id)
      ? undefined
      : (whyOutOfReach(world, voter, id) ?? whyNoVote(voter, core)),
  );
  const why = obstacles.filter((obstacle) => obstacle !== undefined);
  if (!hasMajority(core.configuration, (voter) => obstacles[voter] === undefined)) {
    return cannot('no majority can vote for it', why);
  }
  const leader = world.leader();
  return {
    message: `${name} was not elected within ${grouped(ticks)} ticks`,
    ...facts,
    why: [
      ...why,
      ...(leader === undefined ? [] : [`${leader.name} still leads`]),
      ...(isBlockedByLeader(world, id) ? whyNotDeposed(world) : []),
      ...explainRole(world, host),
      ...whyNoCampaign(world, host, ticks),
    ],
  };
}

/** A hint that the library may appoint its leaders, if the node stayed a follower throughout a full `elect`. */
function whyNoCampaign(world: World, host: SimulatedHost, ticks: number): readonly string[] {
  const { name, state } = host;
  const { roleSince } = host.diagnostics;
  const hasWaited = state === 'follower' && roleSince <= world.now - ticks;
  // A rejected vote shows that the node did campaign: some libraries ask for pre-votes as followers.
  const wasRejected = world.nodes.some(({ diagnostics }) => diagnostics.voteRefusals.has(host.id));
  if (
    !hasWaited ||
    wasRejected ||
    world.raft.library === undefined ||
    ticks < DEFAULT_ELECTION_ROUNDS * faults.electionRound(world)
  )
    return [];
  return [
    `${name} never became a candidate, and \`elect\` waits for that; if a coordinator appoints this library’s leaders, write \`tick until one leader\` instead`,
  ];
}

function whyNotDeposed({ raft: { about } }: World): readonly string[] {
  const needed = 'the leader’s vote is needed';
  if (about.can.has('step-down') || !excludesFault(about, 'crashes')) return [needed];
  return [`${needed}, and \`elect\` can neither make it step down nor restart it`];
}

function whyOutOfReach({ network }: World, voter: SimulatedHost, id: NodeId): string | undefined {
  const { name, core, isLive, state } = voter;
  if (!isLive) return `${name} is ${core === null ? state : 'paused'}`;
  const isCut = network.isCut(id, voter.id) || network.isCut(voter.id, id);
  return isCut ? `a link between ${endpointName(id)} and ${name} is cut` : undefined;
}

function whyNoVote({ name, core }: SimulatedHost, node: Node): string | undefined {
  if (core === null || !faults.isAhead(core, node)) return undefined;
  const [theirs, ours] = [core, node].map(({ log }) => `${log.lastIndex}@${log.lastTerm}`);
  return `the log of ${name} ends at ${theirs}, ahead of ${ours} on ${endpointName(node.id)}`;
}
