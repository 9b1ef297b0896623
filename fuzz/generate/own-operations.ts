// Calls of the operations that an adapter declares: beside requests, and during writes, shutdowns, faults and each other.

import type { NodeId } from '../../core/index.ts';
import type { OwnOperation } from '../../sim/index.ts';
import { type Context, isOn, type Step, victim } from './context.ts';
import { requestsToLeader, timeoutOf, wait, waitUntil } from './fault-sequences/parts.ts';
import { drawSettingValue } from './own-settings.ts';

export function ownOperations(context: Context): Step {
  const { dice, world } = context;
  const id = victim(context);
  if (id === null || operationsOf(context).length === 0) return null;
  const call = (node = id): string => callOn(context, node);
  const busy = [requestsToLeader, wait(context, [0, 1, 1, 2, 3])];
  const slow = dice.between(2, 12);
  const writing = [
    `disk ${id} slow ${slow} for ${4 * slow}`,
    requestsToLeader,
    waitUntil((later) => later.world.node(id).disk.pending.length > 0, 4),
  ];
  const others = Array.from({ length: dice.between(1, 3) }, () => [
    wait(context, [0, 0, 1, 2]),
    call(dice.chance(70) ? id : (victim(context) ?? id)),
  ]);
  const lasting = `for ${dice.pick([2, timeoutOf(context), 4 * timeoutOf(context)])}`;
  const fault = dice.pick([`isolate ${id} ${lasting}`, `crash ${id} ${lasting}`]);
  // A shutdown lets time pass until it has ended, so a call during it is scheduled before.
  const shutdown = [
    dice.chance(50) ? call() : `after 1 ticks: ${call()}`,
    `shut down ${id} cleanly`,
    `restart ${id}`,
    // A shutdown that ends at once leaves that call for the next tick.
    'tick 1',
  ];
  return dice.weighted<Step>([
    [[dice.chance(70) && busy, call()], 4],
    [[writing, call()], 3],
    [[dice.pick([busy, writing]), call(), others], 3],
    [[dice.pick([busy, writing]), call(), wait(context, [0, 0, 1, 2]), fault], 2],
    [[busy, `isolate ${id} ${lasting}`, wait(context, [0, 1, 3]), call()], 1],
    [[writing, shutdown], world.raft.about.can.has('shutdown') ? 2 : 0],
  ]);
}

/** A call at an event of a node, with this chance. It draws nothing unless the run makes calls. */
export function callAt(context: Context, id: NodeId, percent: number): string | null {
  if (operationsOf(context).length === 0 || !isOn(context, 'own-operations')) return null;
  return context.dice.chance(percent) ? callOn(context, id) : null;
}

/** Any operation that random runs may call. There must be one. */
function callOn(context: Context, id: NodeId): string {
  const { dice } = context;
  const { name, min = 0, max } = dice.pick(operationsOf(context));
  if (max === undefined) return `call ${name} on ${id}`;
  return `call ${name} ${drawSettingValue(dice, { name, min, max, usual: min })} on ${id}`;
}

function operationsOf({ world }: Context): readonly OwnOperation[] {
  return world.raft.about.operations?.filter(({ scripted }) => scripted !== true) ?? [];
}
