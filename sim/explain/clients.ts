// Why clients have no answer yet, and how far the operators' membership changes have come.

import type { Client, Ended, Outstanding } from '../../client/index.ts';
import { askText, configurationText, refusedText } from '../common/describe-requests.ts';
import { clientEndpoint, endpointName, OPERATORS_FIRST, requestName } from '../common/endpoint.ts';
import type { RunningServer } from '../server/server.ts';
import type { World } from '../world.ts';
import { nodeProblem } from './links.ts';

/** The number of ended operators' requests that are listed, the last ones. */
const ENDED_LISTED = 4;

/** A reason for each client that waits for an answer. */
export function clientReasons(
  world: World,
  clients: readonly Client[] = [...world.clients.values()],
): readonly string[] {
  return clients.flatMap((client) =>
    client.outstanding === null ? [] : waitReason(world, client, client.outstanding),
  );
}

function waitReason(world: World, client: Client, outstanding: Outstanding): string {
  const { request, operation, target, attempts, submittedAt, refused } = outstanding;
  const what = `${requestName(request)} (${askText(operation.ask)})`;
  const tries = attempts === 1 ? 'sent once, ' : `sent ${attempts} times, last `;
  const head = `${what} has been waiting since tick ${submittedAt}, ${tries}to ${endpointName(target)}`;
  const reason = targetReason(world, client, target);
  if (reason !== undefined) return `${head}; ${reason}`;
  if (refused === null) return head;
  return `${head}; ${endpointName(refused.by)} answered: ${refusedText(refused.answer)}`;
}

function targetReason(world: World, client: Client, target: number): string | undefined {
  const server = world.nodes[target];
  const { name } = server;
  const problem = nodeProblem(server);
  if (problem !== undefined) return `${name} ${problem}`;
  const endpoint = clientEndpoint(client.number);
  const there = world.network.cutSince(endpoint, target);
  if (there !== undefined) return `its link to ${name} has been cut since tick ${there}`;
  const back = world.network.cutSince(target, endpoint);
  if (back !== undefined) return `the link from ${name} back to it has been cut since tick ${back}`;
  const index = server.proposals.find(({ packet }) => packet.from === endpoint)?.index;
  return index === undefined
    ? undefined
    : `${name} proposed it as entry ${index}, which is not applied yet`;
}

/** The leader's configuration, how far learners are, and the state of the operators' requests. */
export function memberFacts(world: World): readonly string[] {
  const leader = world.leader();
  const operators = [...world.clients.values()].filter(({ number }) => number >= OPERATORS_FIRST);
  const ended = operators
    .flatMap((client) => client.ended)
    .sort((one, other) => one.endedAt - other.endedAt);
  return [
    ...(leader === undefined ? [] : [configurationFact(leader), ...learnerFacts(leader)]),
    ...ended.slice(-ENDED_LISTED).map(endedFact),
    ...clientReasons(world, operators),
  ];
}

function configurationFact({ name, core }: RunningServer): string {
  const { configuration, configurationIndex: index, commitIndex } = core;
  const text = `${name}, the leader, uses the members ${configurationText(configuration)}`;
  if (index === 0) return `${text}, as at the start`;
  return `${text} of entry ${index}, which is ${index <= commitIndex ? 'committed' : 'not committed'}`;
}

function learnerFacts({ core }: RunningServer): readonly string[] {
  const { role, configuration, log, options } = core;
  if (role.kind !== 'leader') return [];
  return configuration.learners.map((id) => {
    const head = `learner ${endpointName(id)} has ${role.matchIndex[id] ?? 0} of ${log.lastIndex} entries`;
    const catchUp = role.peers[id]?.catchUp ?? null;
    if (catchUp === null) return head;
    const state = catchUp.isCaughtUp ? 'it keeps up' : 'it does not keep up yet';
    return `${head}; ${state}: its current round has taken ${catchUp.ticks} ticks, and must take less than ${options.electionTimeoutTicksMin}`;
  });
}

function endedFact({ request, operation, outcome, endedAt }: Ended): string {
  const how = outcome.status === 'ok' ? 'succeeded' : `failed (${outcome.reason})`;
  return `${requestName(request)} (${askText(operation.ask)}) ${how} in tick ${endedAt}`;
}
