// A steady load: clients that send their next request soon after the last one has ended.

import type { Ask } from '../../core/client/index.ts';
import { clientOf, submit } from './simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { readsThroughLog } from '../common/declared/model.ts';
import { drawChance } from '../common/determinism/random.ts';
import { drawRequest } from '../service/workload.ts';
import { BusyClients } from '../state/strain.ts';
import type { HostWorld } from '../host/host-world.ts';

/** The number of the first load client, far above the numbers that tests use. */
const FIRST_LOAD_CLIENT = 901;
export const LOAD_KEY = 'x';

/** The ticks of a write on a quiet network: to the leader, to its followers, and back both ways. */
const ROUND_TRIP_TICKS = 4;
/** The chance that an idle client lets a tick pass. */
const HESITATION_PERCENT = 25;

/**
 * Gives idle load clients their next request. Every third request is a read, and every write has a unique value.
 *
 * Clients that send in the same tick are answered in the same tick, and a fault would meet all their requests in
 * one stage. So only a share of them may send in a tick, and the seed makes each wait now and then.
 */
export function tickLoad(world: HostWorld): void {
  const { raft, setup, now } = world;
  const canRead = raft.about.can.has('reads') || readsThroughLog(raft.about);
  const load = world.part(BusyClients);
  const { amount: count } = load;
  const isInStep = setup.hasHastyClients === true;
  let turns = isInStep ? count : Math.ceil(count / ROUND_TRIP_TICKS);
  for (let place = 0; place < count && turns > 0; place++) {
    const number = FIRST_LOAD_CLIENT + (isInStep ? place : (now + place) % count);
    const { outstanding, ended } = clientOf(world, number);
    if (outstanding !== null) continue;
    if (!isInStep && drawChance(load.saltFor(world.seed), now, number, HESITATION_PERCENT))
      continue;
    turns -= 1;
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
