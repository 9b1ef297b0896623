// A client that has outlived its cluster: it has used another one, which is gone when the test begins.

import { SessionClient, type SessionOutbox } from '../../core/client/index.ts';
import { FIRST_RECORD, Host } from '../../core/host/index.ts';
import { draw, type Salt } from '../common/determinism/random.ts';

const PATIENCE = { timeout: Infinity, retry: 20, pause: 1 };
/** A host that serves no command within this many ticks is broken, which the test's own cluster will show. */
const TICKS_MAX = 100;

/** A client that has had one command applied by a cluster of one `Host`, before the tick `now`. */
export function clientOfFormerCluster(salt: Salt, now: number): SessionClient {
  let draws = 0;
  const host = new Host({
    id: 0,
    founders: [0],
    options: { electionTimeoutTicksMin: 3, electionTimeoutTicksMax: 3 },
    random: () => draw(salt, ++draws, 0) / 2 ** 32,
    bus: { send: () => 1, cancel: () => undefined },
    store: { read: () => [FIRST_RECORD], write: (_, done) => done() },
    machine: {
      apply: () => ({ outcome: 'done', value: 'of the former cluster' }),
      read: () => '',
      snapshot: () => '',
      restore: () => undefined,
    },
  });
  const client = new SessionClient();
  const out: SessionOutbox = { requests: [], ended: [] };
  client.submit({ ask: { kind: 'command', command: '' }, to: 0, redirects: true }, now - TICKS_MAX);
  for (let tick = now - TICKS_MAX; tick < now && out.ended.length === 0; tick++) {
    host.tick();
    client.advance(tick, [0], PATIENCE, out);
    for (let next; (next = out.requests.shift());) {
      const { request, ask } = next;
      host.serve(request, ask, (answer) => {
        if (answer !== null) client.receive(0, request, answer, tick, [0], PATIENCE, out);
      });
    }
  }
  return client;
}
