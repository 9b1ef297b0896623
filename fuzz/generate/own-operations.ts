// Calls the custom operations that an adapter declares, alone or during requests, writes, shutdowns and
// faults.

import type { NodeId } from '../../core/index.ts';
import type { OwnOperation } from '../../sim/index.ts';
import {
  type GeneratorContext,
  isFaultEnabled,
  type GeneratorStep,
  drawVictim,
} from './context.ts';
import {
  requestsToLeader,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
} from './fault-sequences/parts.ts';
import { drawSettingValue } from './own-settings.ts';

export function customOperationCalls(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const id = drawVictim(context);
  if (id === null || operationsOf(context).length === 0) return null;
  const call = (node = id): string => drawCustomCall(context, node);
  const busy = [requestsToLeader, drawWait(context, [0, 1, 1, 2, 3])];
  const slow = dice.between(2, 12);
  const writing = [
    `disk ${id} slow ${slow} for ${4 * slow}`,
    requestsToLeader,
    waitUntil((later) => later.world.node(id).disk.pending.length > 0, 4),
  ];
  const others = Array.from({ length: dice.between(1, 3) }, () => [
    drawWait(context, [0, 0, 1, 2]),
    call(dice.chance(70) ? id : (drawVictim(context) ?? id)),
  ]);
  const lasting = `for ${dice.pick([2, minElectionTimeoutOf(context), 4 * minElectionTimeoutOf(context)])}`;
  const fault = dice.pick([`isolate ${id} ${lasting}`, `crash ${id} ${lasting}`]);
  // `shut down` blocks until the node has stopped, so a call during the shutdown must be scheduled beforehand.
  const shutdown = [
    dice.chance(50) ? call() : `after 1 ticks: ${call()}`,
    `shut down ${id} cleanly`,
    `restart ${id}`,
    // If the shutdown took no time, the scheduled call still needs this tick.
    'tick 1',
  ];
  return dice.weighted<GeneratorStep>([
    [[dice.chance(70) && busy, call()], 4],
    [[writing, call()], 3],
    [[dice.pick([busy, writing]), call(), others], 3],
    [[dice.pick([busy, writing]), call(), drawWait(context, [0, 0, 1, 2]), fault], 2],
    [[busy, `isolate ${id} ${lasting}`, drawWait(context, [0, 1, 3]), call()], 1],
    [[writing, shutdown], world.raft.about.can.has('shutdown') ? 2 : 0],
  ]);
}

/**
 * With a chance of `percent`, a call of a custom operation on the node. Makes no draw if the run has no such
 * calls.
 */
export function maybeCustomCall(
  context: GeneratorContext,
  id: NodeId,
  percent: number,
): string | null {
  if (operationsOf(context).length === 0 || !isFaultEnabled(context, 'own-operations')) return null;
  return context.dice.chance(percent) ? drawCustomCall(context, id) : null;
}

/** Draws a call of a custom operation on node `id`. The adapter must have one that random runs may call. */
function drawCustomCall(context: GeneratorContext, id: NodeId): string {
  const { dice } = context;
  const { name, min = 0, max } = dice.pick(operationsOf(context));
  if (max === undefined) return `call ${name} on ${id}`;
  return `call ${name} ${drawSettingValue(dice, { name, min, max, usual: min })} on ${id}`;
}

function operationsOf({ world }: GeneratorContext): readonly OwnOperation[] {
  return world.raft.about.operations?.filter(({ scripted }) => scripted !== true) ?? [];
}
