// A phase of load without faults. Links have unequal latencies and clients never pause, so some node is always
// behind, while operators transfer leadership and promote learners. Faults would hide the bugs that show here,
// because an operation under faults is exempt from having to succeed.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import { drawKey } from '../client-requests.ts';
import {
  type GeneratorContext,
  nodeSetText,
  ids,
  everStartedNodes,
  type GeneratorStep,
} from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import { waitUntil } from './parts.ts';

export function busyPhases(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const { electionTimeoutTicksMin: timeout, electionTimeoutTicksMax: longest } =
    everStartedNodes(context)[0].options;
  const readPercent = dice.pick([10, 50, 90]);
  const load = (ticks: number): GeneratorStep =>
    Array<GeneratorStep>(ticks).fill([requestsOfIdleClients(readPercent), 'tick 1']);
  const rounds = Array.from({ length: dice.between(2, 4) }, () => [
    dice.pick([transfer, promotion]),
    load(dice.between(timeout, 3 * timeout)),
  ]);
  return [
    world.now > 0 && 'calm',
    unequalLatencies(context, timeout),
    `tick ${longest}`,
    waitUntil((later) => later.world.leader() !== undefined, 2 * longest),
    load(timeout),
    rounds,
  ];
}

/** Slows down the links of some nodes, or varies all latencies, well below the election timeout (paper 5.6). */
function unequalLatencies(context: GeneratorContext, timeout: number): GeneratorStep {
  const { dice } = context;
  const all = ids(everStartedNodes(context));
  const most = dice.between(2, Math.max(2, Math.trunc(timeout / 4)));
  if (all.length < 2 || dice.chance(30)) return `delay ${dice.between(0, 1)}..${most}`;
  return dice
    .take(all, dice.between(1, all.length >> 1))
    .map((far) => slowLinksOfNode(context, far, most));
}

/** Messages to and from a node take up to `most` ticks. */
function slowLinksOfNode(context: GeneratorContext, far: NodeId, most: number): GeneratorStep {
  const others = ids(everStartedNodes(context)).filter((id) => id !== far);
  return (
    others.length > 0 &&
    `delay ${context.dice.pick([1, most])}..${most} on ${far} <-> ${nodeSetText(others)}`
  );
}

/** Most idle clients send their next request. Some skip a tick, so that the clients do not run in lockstep. */
function requestsOfIdleClients(readPercent: number): GeneratorStep {
  return (context) => {
    const { dice, world, profile, newValue } = context;
    return Array.from({ length: profile.clients + 3 }, (_, offset) => {
      const client = offset + 1;
      if ((world.clients.get(client)?.outstanding ?? null) !== null || dice.chance(30)) return null;
      const reads = world.raft.about.can.has('reads') && dice.chance(readPercent);
      return `client ${client} ${reads ? read(context) : `writes ${drawKey(context)} = ${newValue()}`}`;
    });
  };
}

function read(context: GeneratorContext): string {
  const { dice } = context;
  const { id, options } = dice.pick(everStartedNodes(context));
  const lease = options.leaseReads && dice.chance(50) ? ' by lease' : '';
  return `reads ${drawKey(context)}${lease}${dice.chance(50) ? ` from ${id}` : ''}`;
}

function transfer({ dice, world }: GeneratorContext): GeneratorStep {
  const others = newestConfiguration(world).voters.filter((id) => id !== world.leader()?.id);
  return others.length > 0 && `transfer leadership to ${dice.pick(others)}`;
}

/** Promotes a learner, or adds one if there is none. */
function promotion(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const { learners, staged } = newestConfiguration(world);
  if (staged.length > 0) return null;
  if (learners.length > 0) return `promote ${dice.pick(learners)}`;
  const outsiders = nonMembersOf(context);
  if (outsiders.length === 0) return null;
  const id = dice.pick(outsiders);
  const isAutomatic = world.raft.about.can.has('automatic-promotion') && dice.chance(50);
  return [
    `add ${id} ${isAutomatic ? 'then promote' : 'as learner'}`,
    dice.chance(50) && slowLinksOfNode(context, id, Math.max(2, world.network.latencyMax)),
  ];
}
