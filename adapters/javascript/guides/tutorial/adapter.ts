// The adapter. It connects the small Raft in raft.ts, and reports its status, messages and writes.

// The kit comes first, because it replaces timers, clocks and random numbers.
import { adapterFor, type Host, type Library, serve } from '../../kit/promises.mjs';
import type { About, Entry, Message, StartCall } from '../../kit/messages.mjs';
import { type LogEntry, Raft, type Request, type Response } from '../../src/raft.js';

const ABOUT: About = {
  protocol: 5,
  name: 'raft.ts',
  version: '1',
  reports: ['status', 'messages', 'writes'],
  can: [],
  options: ['electionTimeoutTicksMax'],
};

/** Starts a node from its persisted state, with Whitewater as its storage and its network. */
function start(host: Host, call: StartCall): Library {
  const { id, members, options } = call;
  const tick = host.tickMilliseconds;
  const shortest = options.electionTimeoutTicksMin * tick;
  const { term, vote, entries } = host.load();
  const raft = new Raft({
    id,
    peers: members.voters.filter((voter) => voter !== id),
    heartbeatMilliseconds: options.heartbeatTicks * tick,
    // A timer shows at the end of its tick, so the shortest timeout needs the tick before it.
    electionMilliseconds: [shortest - tick + 1, options.electionTimeoutTicksMax * tick],
    stored: { term, vote: vote < 0 ? undefined : vote, log: entries.map(logEntryOf) },
    saveState: (term, vote) => host.saveState(term, vote ?? -1),
    saveEntries: (entries) => host.append(entries.map(entryOf)),
    async call(to, request) {
      const message = describeRequest(to, request);
      const response = await host.request(message, 10 * shortest).catch(() => undefined);
      return response as Response | undefined;
    },
    apply: (entry) => host.apply(entryOf(entry)),
  });
  return {
    report(out) {
      const { role, term, vote = -1, leader = -1, commitIndex: commit } = raft;
      out.status = { role, term, vote, leader, commit };
    },
    async propose({ data }) {
      return (await raft.propose(data)) ? undefined : 'only a leader takes commands';
    },
    async serve(body) {
      return describeResponse(body as Request, await raft.handle(body as Request));
    },
  };
}

function entryOf({ index, term, command }: LogEntry): Entry {
  return command === undefined ? { index, term, kind: 'no-op' } : { index, term, data: command };
}

function logEntryOf({ index, term, kind, data = '' }: Entry): LogEntry {
  return kind === 'no-op' ? { index, term } : { index, term, command: data };
}

function describeRequest(to: number, body: Request): Message {
  const common = { to, term: body.term, index: body.index, logTerm: body.logTerm, body };
  if (body.type === 'vote') return { kind: 'vote-request', ...common };
  return { kind: 'append-request', ...common, entries: body.entries.length, commit: body.commit };
}

function describeResponse(request: Request, body: Response): Omit<Message, 'to'> {
  const common = { term: body.term, refused: !body.success, body };
  if (request.type === 'vote') return { kind: 'vote-response', ...common };
  const index = request.index + (body.success ? request.entries.length : 0);
  return { kind: 'append-response', ...common, index };
}

await serve(adapterFor(ABOUT, start));
