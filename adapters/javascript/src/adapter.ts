// The adapter. It connects the small Raft in raft.ts, as a black box. To connect your library, call
// that instead. README.md says how to report more.

// The kit comes first, because it replaces timers, clocks and random numbers.
import { adapterFor, type Host, type Library, serve } from '../kit/promises.mjs';
import type { About, StartCall } from '../kit/messages.mjs';
import { type Config, Raft, type Request, type Response } from './raft.js';

const ABOUT: About = {
  protocol: 5,
  name: 'raft.ts',
  version: '1',
  reports: [],
  can: [],
  options: ['electionTimeoutTicksMax'],
};

/** Starts a node from its persisted state, with Whitewater as its storage and its network. */
function start(host: Host, call: StartCall): Library {
  const { id, members, options } = call;
  const tick = host.tickMilliseconds;
  const shortest = options.electionTimeoutTicksMin * tick;
  const stored = JSON.parse(call.state ?? '{ "term": 0, "log": [] }') as Config['stored'];
  const raft = new Raft({
    id,
    peers: members.voters.filter((voter) => voter !== id),
    heartbeatMilliseconds: options.heartbeatTicks * tick,
    // A timer shows at the end of its tick, so the shortest timeout needs the tick before it.
    electionMilliseconds: [shortest - tick + 1, options.electionTimeoutTicksMax * tick],
    stored,
    save(term, vote, entries) {
      if (entries.length > 0) stored.log.splice(entries[0].index - 1, Infinity, ...entries);
      return host.store(() => ({ state: JSON.stringify({ term, vote, log: stored.log }) }));
    },
    async call(to, request) {
      const message = { to, body: request };
      const response = await host.request(message, 10 * shortest).catch(() => undefined);
      return response as Response | undefined;
    },
    apply({ command }) {
      if (command !== undefined) host.apply(command);
    },
  });
  return {
    async propose({ data }) {
      return (await raft.propose(data)) ? undefined : 'only a leader takes commands';
    },
    async serve(body) {
      return { body: await raft.handle(body as Request) };
    },
  };
}

await serve(adapterFor(ABOUT, start));
