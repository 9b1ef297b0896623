// Single messages that arrive late, or twice.

import { endpointCodes, WORLD } from '../common/endpoint.ts';
import type { DelayOrDuplicateRule } from '../network/network.ts';
import { filterText } from '../network/packet-filter.ts';
import type { World } from '../world/world.ts';
import { noteDeparture } from '../world/outside-model.ts';

/** Delays or duplicates the next packets that are sent and match the detour's filter. */
export function addDetour(world: World, detour: DelayOrDuplicateRule): void {
  const { action, filter, remaining, ticks } = detour;
  if (action === 'duplicate') noteDeparture(world, 'duplication');
  world.network.addDetour(detour);
  const { kind = 'message', from = [], to = [], term, entries } = filter;
  const ranges = [term, entries].map((range) => range && `${range.min}..${range.max}`);
  const link = `${endpointCodes(from)} -> ${endpointCodes(to)}`;
  const code = `${action}-next ${remaining} ${kind} ${link} ${ticks} ${ranges.join()}`;
  const time = ticks === 0 ? '' : ` ${action === 'delay' ? 'by' : 'after'} ${ticks} ticks`;
  const text = `the network will ${action} ${filterText(filter, remaining)}${time}`;
  world.noteFault(WORLD, code, text);
}
