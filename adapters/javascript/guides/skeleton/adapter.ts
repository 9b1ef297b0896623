// The adapter. It describes your Raft in `ABOUT`, converts Whitewater's ticks to milliseconds, and
// passes each call on.

// The kit comes first, because it replaces timers, clocks and random numbers.
import { adapterFor, type Host, type Library, serve } from '../../kit/promises.mjs';
import type { About, StartCall } from '../../kit/messages.mjs';
import { type Message, Raft } from './raft.js';

const ABOUT: About = {
  protocol: 5,
  name: 'my raft',
  version: '1',
  // The strictest setting: departures from the paper fail too.
  failOn: 'convention',
  reports: ['status'],
  can: [],
  options: ['electionTimeoutTicksMax'],
  // A node may apply an entry that it is still writing.
  contract: { applies: 'during-write' },
};

function start(host: Host, { id, members, options }: StartCall): Library {
  const tick = host.tickMilliseconds;
  const raft = new Raft(host, id, members.voters, {
    heartbeat: options.heartbeatTicks * tick,
    // A timer shows at the end of its tick, so the shortest timeout needs the tick before it.
    shortest: (options.electionTimeoutTicksMin - 1) * tick + 1,
    longest: options.electionTimeoutTicksMax * tick,
  });
  return {
    receive: (body, from) => raft.receive(body as Message, from),
    propose: ({ data }) => (raft.role === 'leader' ? raft.propose(data) : 'not the leader'),
    report(out) {
      const { role, term, vote, leader, commitIndex: commit } = raft;
      out.status = { role, term, vote, leader, commit };
    },
  };
}

await serve(adapterFor(ABOUT, start));
