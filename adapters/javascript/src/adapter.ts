// Connects the Raft in raft.ts to Whitewater. To connect your library, change this file.

// The kit comes first, because it replaces timers, clocks and random numbers.
import { adapterFor, type Host, type Library, serve } from '../kit/promises.mjs';
import type { About, Entry, Message, StartCall } from '../kit/messages.mjs';
import { type LogEntry, Raft, type Request, type Response } from './raft.js';

/** What the library is, what it can do, and which settings it follows. */
const ABOUT: Omit<About, 'protocol'> = {
  name: 'raft.ts',
  version: '1',
  can: [],
  options: ['electionTimeoutTicksMax'],
};

/** Starts a node from what its disk holds, with Whitewater as its storage and its network. */
function start(host: Host, { id, members, options, term, vote, entries }: StartCall): Library {
  const tick = host.tickMilliseconds;
  const shortest = options.electionTimeoutTicksMin * tick;
  const raft = new Raft({
    id,
    peers: members.voters.filter((voter) => voter !== id),
    heartbeatMilliseconds: options.heartbeatTicks * tick,
    electionMilliseconds: [shortest, options.electionTimeoutTicksMax * tick],
    stored: { term, vote: vote < 0 ? undefined : vote, log: entries.map(logEntryOf) },
    save: (term, vote, entries) =>
      host.store(() => ({ term, vote: vote ?? -1, entries: entries.map(entryOf) })),
    call: (to, request) =>
      host.request(describeRequest(to, request), 10 * shortest).then(
        (body) => body as Response,
        () => undefined,
      ),
    apply: (entry) => host.apply(entryOf(entry)),
  });
  return {
    async propose({ data }) {
      return (await raft.propose(data)) ? undefined : 'only a leader takes commands';
    },
    async serve(body) {
      const request = body as Request;
      return describeResponse(request, await raft.handle(request));
    },
    report(out) {
      const { role, term, vote = -1, leader = -1, commitIndex: commit } = raft;
      out.status = { role, term, vote, leader, commit };
    },
  };
}

function entryOf({ index, term, command }: LogEntry): Entry {
  return command === undefined ? { index, term, kind: 'no-op' } : { index, term, data: command };
}

function logEntryOf({ index, term, kind, data = '' }: Entry): LogEntry {
  return kind === 'no-op' ? { index, term } : { index, term, command: data };
}

// Only `body` is delivered. The other fields tell the checks and diagrams what a message says.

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
