// A steady load: clients that send their next request as soon as the last one has ended.

import type { Ask } from '../../core/client/index.ts';
import { clientOf, submit } from './simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { readsThroughLog } from '../common/declared/model.ts';
import { drawRequest } from '../service/workload.ts';
import { busyClientsOf } from '../state/strain.ts';
import type { HostWorld } from '../host/host-world.ts';

/** The number of the first load client, far above the numbers that tests use. */
const FIRST_LOAD_CLIENT = 901;
export const LOAD_KEY = 'x';

/**
 * Gives each idle load client its next request. Every third request is a read, and every write has a unique
 * value.
 */
export function tickLoad(world: HostWorld): void {
  const { about } = world.raft;
  const canRead = about.can.has('reads') || readsThroughLog(about);
  for (
    let number = FIRST_LOAD_CLIENT;
    number < FIRST_LOAD_CLIENT + busyClientsOf(world);
    number++
  ) {
    const { outstanding, ended } = clientOf(world, number);
    if (outstanding !== null) continue;
    const isRead = canRead && (number + ended.length) % 3 === 0;
    const ask = nextAsk(world, number, ended.length + 1, isRead);
    submit(world, number, { ask, to: null, redirects: true });
  }
}

function nextAsk(world: HostWorld, client: number, ordinal: number, isRead: boolean): Ask {
  const { workload, service } = world.setup;
  if (workload === undefined && service?.needsWorkload !== true) {
    if (isRead) return { kind: 'read', query: LOAD_KEY, manner: 'index' };
    return commandAsk({ kind: 'write', key: LOAD_KEY, value: `v${client}-${ordinal}` });
  }
  const key = { seed: world.seed, client, ordinal };
  if (isRead && workload?.query !== undefined)
    return { kind: 'read', query: drawRequest(world, 'query', key), manner: 'index' };
  return { kind: 'command', command: drawRequest(world, 'command', key) };
}
