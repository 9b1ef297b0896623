// A steady load: clients that send their next request as soon as the last one has ended.

import { clientOf, submit } from './simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { readsThroughLog } from '../common/declared/model.ts';
import type { World } from '../world.ts';

/** The number of the first load client, far above the numbers that tests use. */
const FIRST_LOAD_CLIENT = 901;
export const LOAD_KEY = 'x';

/**
 * Gives each idle load client its next request. Every third request is a read, and every write has a unique
 * value.
 */
export function tickLoad(world: World): void {
  const { about } = world.raft;
  const canRead = about.can.has('reads') || readsThroughLog(about, world.edition);
  for (let number = FIRST_LOAD_CLIENT; number < FIRST_LOAD_CLIENT + world.busyClients; number++) {
    const { outstanding, ended } = clientOf(world, number);
    if (outstanding !== null) continue;
    const ask =
      canRead && (number + ended.length) % 3 === 0
        ? ({ kind: 'read', query: LOAD_KEY, manner: 'index' } as const)
        : commandAsk({ kind: 'write', key: LOAD_KEY, value: `v${number}-${ended.length + 1}` });
    submit(world, number, { ask, to: null, redirects: true });
  }
}
