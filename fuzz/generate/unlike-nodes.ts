// Some runs begin by giving each node its own timeout, settings and term. Among equal nodes, another candidate soon
// wins by luck, which hides a bug that keeps one node from winning or from voting.

import type { NodeId } from '../../core/index.ts';
import { excludesFault } from '../../sim/index.ts';
import { type GeneratorContext, ids, liveNodes, type GeneratorStep } from './context.ts';
import { changesAtOnce, optionChanges } from './host-faults.ts';
import { tuningOf } from './tuning.ts';

/**
 * A node's election timeout, as a percentage of the usual one. At most 200: a library may derive its heartbeat
 * interval from it, and the slowest leader must still keep the fastest follower from campaigning.
 */
const TIMEOUT_PERCENTS = [100, 130, 160, 200];

export function diversifyNodes(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const nodes = ids(liveNodes(context));
  if (nodes.length < 2 || !dice.chance(tuningOf(world).unlikeNodesPercent)) return null;
  return [
    nodes.map((id) => varyNodeOptions(context, id)),
    dice.take(nodes, nodes.length >> 1).map((id) => raiseTermUnnoticed(context, id)),
  ];
}

/**
 * Restarts a node with different options, since most libraries read them only at a start. If the election
 * timeout cannot be set, slows down the node's clock instead.
 */
function varyNodeOptions(context: GeneratorContext, id: NodeId): GeneratorStep {
  const { dice, world } = context;
  const { about } = world.raft;
  const { electionTimeoutTicksMin: usual, leaseReads } = world.node(id).options;
  // Leases rely on equal timeouts.
  const percent = leaseReads ? 100 : dice.pick(TIMEOUT_PERCENTS);
  const least = Math.trunc((usual * percent) / 100);
  const takesOptions = !excludesFault(about, 'mixed-options') && !excludesFault(about, 'crashes');
  const takesTimeout = takesOptions && (about.options?.has('electionTimeoutTicksMin') ?? true);
  const changes = takesOptions ? optionChanges(context, id) : [];
  const lines = dice.take(changes, changesAtOnce(world)).map((change) => change(id));
  if (least > usual && takesTimeout)
    lines.push(`set ${id}.electionTimeout to ${least}..${2 * least}`);
  return [
    lines.length > 0 && [`crash ${id}`, lines, `restart ${id}`],
    least > usual && !takesTimeout && `clock ${id} runs ${Math.trunc(10_000 / percent)}%`,
  ];
}

/**
 * Raises a node's term by campaigns that nobody hears, and isolates it while the others elect a leader in a
 * lower term.
 */
function raiseTermUnnoticed({ dice, world }: GeneratorContext, id: NodeId): GeneratorStep {
  const timeout = world.node(id).options.electionTimeoutTicksMax;
  const campaign = world.raft.about.can.has('campaign')
    ? `campaign ${id}`
    : `tick ${id} ${2 * timeout} times`;
  return [
    `drop all vote-request from ${id} for 1`,
    Array.from({ length: dice.between(1, 4) }, () => [campaign, 'settle']),
    `isolate ${id} for ${dice.between(1, 4) * timeout}`,
  ];
}
