// Network faults: lost, duplicated and late messages, cuts of every shape, and messages delivered
// by hand.

import type { NodeId } from '../../core/index.ts';
import {
  type GeneratorContext,
  type FaultGenerator,
  nodeSetText,
  ids,
  drawNodePair,
  everStartedNodes,
  type GeneratorStep,
  drawVictim,
} from './context.ts';
import { isReported } from '../../sim/index.ts';
import { tuningOf } from './tuning.ts';

/** The rates to draw from for message loss, duplication and so on, in percent. Repeated values are likelier. */
const FAULT_RATE_PERCENTS = [1, 1, 1, 5, 5, 5, 5, 10, 10, 10, 10, 25, 25, 25, 50, 50, 100];

/** How often a fault concerns a kind of message, compared with the others. */
export const MESSAGE_WEIGHTS = {
  'append-request': 8,
  'append-response': 8,
  'vote-request': 3,
  'vote-response': 3,
  'pre-vote-request': 2,
  'pre-vote-response': 2,
  'snapshot-request': 2,
  'snapshot-response': 2,
  'timeout-now': 1,
  'read-request': 1,
  'read-response': 1,
  'fetch-request': 1,
  'fetch-response': 1,
  'client-request': 1,
  'client-response': 2,
};
const WEIGHTED_MESSAGES = Object.entries(MESSAGE_WEIGHTS);

/** Filters out the kinds of messages that this cluster never sends. Editions before 0.9 keep all kinds. */
export function inUse(
  { world }: GeneratorContext,
  kinds: readonly (readonly [string, number])[],
): readonly (readonly [string, number])[] {
  if (!tuningOf(world).avoidsUnusedMessages) return kinds;
  const { raft, nodes } = world;
  const { can } = raft.about;
  const unused = [
    !can.has('read-only-peers') && 'fetch',
    !can.has('snapshots') && 'snapshot',
    !can.has('transfer') && 'timeout',
    !can.has('reads') && 'read',
    !nodes.some(({ options }) => options.preVote) && 'pre',
  ];
  return kinds.filter(([kind]) => !unused.includes(kind.split('-')[0]));
}

/** Affects a share of the messages, on all links or on one. */
export function messageFaults(verb: 'lose' | 'duplicate' | 'reorder' | 'replay'): FaultGenerator {
  return (context) => {
    const percent = context.dice.pick(FAULT_RATE_PERCENTS);
    const link = context.dice.chance(35) ? drawLink(context) : null;
    return `${verb} ${percent}%${link === null ? '' : ` on ${link}`}`;
  };
}

function drawLink(context: GeneratorContext): string | null {
  const ends = drawNodePair(context);
  if (ends === null) return null;
  return `${ends[0]} ${context.dice.chance(30) ? '<->' : '->'} ${ends[1]}`;
}

export function delays({ dice }: GeneratorContext): GeneratorStep {
  const low = dice.between(1, 3);
  const high = low + dice.pick([1, 2, 4, 8, 15, 30]);
  return `delay ${low}..${high}${dice.pick(['', '', ' exponential', ' bimodal'])}`;
}

export function slowLinks(context: GeneratorContext): GeneratorStep {
  const link = drawLink(context);
  if (link === null) return null;
  const low = context.dice.between(2, 12);
  return `delay ${low}..${low + context.dice.between(0, 10)} on ${link}`;
}

export function clogs(context: GeneratorContext): GeneratorStep {
  const link = drawLink(context);
  return link !== null && `clog ${link} for ${context.dice.pick([3, 8, 15, 30, 60])}`;
}

/** Clogs the links of several nodes, each for a different time. Source: FoundationDB's swizzle-clogging. */
export function staggeredClogs(context: GeneratorContext): GeneratorStep {
  const all = ids(everStartedNodes(context));
  if (all.length < 2) return null;
  return context.dice
    .some(all)
    .map(
      (id) =>
        `clog ${id} <-> ${nodeSetText(without(all, [id]))} for ${context.dice.between(2, 40)}`,
    );
}

function without(all: readonly NodeId[], some: readonly NodeId[]): readonly NodeId[] {
  return all.filter((id) => !some.includes(id));
}

export function queues({ dice }: GeneratorContext): GeneratorStep {
  return `set network.queue to ${dice.pick([0, 1, 1, 2, 2, 4, 8])}`;
}

/** Two groups that cannot reach each other. Nodes in neither group can reach only each other. */
export function partitions(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const all = ids(everStartedNodes(context));
  if (all.length < 2) return null;
  if (all.length > 3 && dice.chance(15)) {
    const first = dice.take(all, 1 + dice.between(0, 1));
    const second = dice.take(without(all, first), 1 + dice.between(0, 1));
    return `partition ${first.join(' ')} | ${second.join(' ')}`;
  }
  const isBySize = dice.chance(50);
  const first = isBySize
    ? dice.take(all, dice.between(1, all.length - 1))
    : all.filter(() => dice.chance(50));
  const second = without(all, first);
  if (first.length === 0 || second.length === 0) return null;
  return `partition ${first.join(' ')} | ${second.join(' ')}`;
}

export function isolations(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && `isolate ${id}`;
}

/** Two halves that only one or two nodes connect. */
export function bridges(context: GeneratorContext): GeneratorStep {
  const all = ids(everStartedNodes(context));
  if (all.length < 3) return null;
  const bridge = context.dice.take(all, all.length > 4 ? context.dice.between(1, 2) : 1);
  const rest = without(all, bridge);
  const half = context.dice.take(rest, Math.max(1, rest.length >> 1));
  return `cut ${nodeSetText(half)} <-> ${nodeSetText(without(rest, half))}`;
}

export function rings(context: GeneratorContext): GeneratorStep {
  const all = ids(everStartedNodes(context));
  if (all.length < 4) return null;
  return all.map((id, place) => {
    const before = all.at(place - 1);
    const after = all[(place + 1) % all.length];
    const far = all.filter((other) => other > id && other !== before && other !== after);
    return far.length > 0 && `cut ${id} <-> ${nodeSetText(far)}`;
  });
}

export function oneWayCuts(context: GeneratorContext): GeneratorStep {
  const ends = drawNodePair(context);
  if (ends === null) return null;
  const [from, to] = ends;
  const all = ids(everStartedNodes(context));
  return context.dice.pick([
    `cut ${from} -> ${nodeSetText(without(all, [from]))}`,
    `cut ${nodeSetText(without(all, [to]))} -> ${to}`,
    `cut ${from} -> ${to}`,
  ]);
}

export function drops(context: GeneratorContext): GeneratorStep {
  const isOfAll = context.dice.chance(40);
  const amount = isOfAll ? 'all' : `next ${context.dice.pick([1, 1, 1, 2, 3])}`;
  const { kind, ends } = drawMessageFilter(context, isOfAll ? 90 : 45);
  return `drop ${amount}${kind === null ? '' : ` ${kind}`}${ends}`;
}

export function holds(context: GeneratorContext): GeneratorStep {
  const { kind, ends } = drawMessageFilter(context, 90);
  return `hold ${kind ?? 'all'}${ends}`;
}

export function deliveries(context: GeneratorContext): GeneratorStep {
  const { world } = context;
  // Hold some messages first if there are none. Frequent repairs would otherwise leave nothing to deliver.
  const needsHold = tuningOf(world).holdsBeforeDelivery && world.network.held.length === 0;
  return needsHold ? [holds(context), 'tick 3', delivery] : delivery(context);
}

function delivery({ dice, world }: GeneratorContext): GeneratorStep {
  const { held } = world.network;
  if (held.length === 0) return null;
  const { packet } = dice.pick(held);
  const from = packet.kind === 'client-request' ? '' : ` from ${packet.from}`;
  const to = packet.kind === 'client-response' ? '' : ` to ${packet.to}`;
  const count = dice.pick([1, 1, 2]);
  return `deliver ${dice.chance(30) ? 'all' : `next ${count}`} ${packet.kind}${from}${to}`;
}

/**
 * Which messages to drop or hold; null means all kinds. `receiverPercent` says how often
 * the filter names a receiver if it names no sender.
 */
function drawMessageFilter(
  context: GeneratorContext,
  receiverPercent: number,
): { readonly kind: string | null; readonly ends: string } {
  const { dice } = context;
  const drawn = dice.weighted(inUse(context, WEIGHTED_MESSAGES));
  const ends = drawNodePair(context);
  const isOfClient = drawn.startsWith('client');
  const hasFrom = dice.chance(55) && drawn !== 'client-request';
  const hasTo = dice.chance(hasFrom ? 45 : receiverPercent) && drawn !== 'client-response';
  const isOpaque = !isOfClient && !isReported(context.world.raft.about, 'messages');
  const kind = dice.chance(isOfClient ? 0 : 12) || isOpaque ? null : drawn;
  const isSeveral = dice.chance(20);
  const from = ends === null || !hasFrom ? '' : ` from ${ends[0]}`;
  if (ends === null || !hasTo) return { kind, ends: from };
  const others = ids(everStartedNodes(context)).filter((id) => id !== ends[0]);
  const to = isSeveral ? `{${dice.some(others).join(' ')}}` : ends[1];
  return { kind, ends: `${from} to ${to}` };
}

export function shuffles({ dice }: GeneratorContext): GeneratorStep {
  return dice.chance(75) ? 'shuffle' : 'shuffle off';
}

/** Ends one of the present network faults. */
export function repairNetwork(context: GeneratorContext): GeneratorStep {
  const { network } = context.world;
  const repairs: string[] = [];
  if (network.hasCuts)
    repairs.push('heal', 'heal', `heal ${context.dice.pick(ids(everStartedNodes(context)))}`);
  if (network.held.length > 0 || network.rules.some(({ action }) => action === 'hold'))
    repairs.push('release', 'release');
  for (const verb of ['lose', 'duplicate', 'reorder'] as const) {
    if (network.chances[verb] > 0) repairs.push(`${verb} 0%`);
  }
  if (network.delay !== null) repairs.push('delay 1..1');
  return repairs.length > 0 && context.dice.pick(repairs);
}
