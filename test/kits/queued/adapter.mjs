// The adapter for raft.mjs, with the kit's plain storage functions.

import { adapterFor, serve } from '../../../adapters/javascript/kit/promises.mjs';
import { Raft } from './raft.mjs';

const ABOUT = {
  protocol: 5,
  name: 'queued',
  version: '1',
  failOn: 'convention',
  can: ['snapshots'],
  options: ['electionTimeoutTicksMax'],
  contract: { snapshots: 'library', applies: 'during-write' },
};

const KINDS = { grant: 'vote', follow: 'append', install: 'snapshot' };

function start(host, { id, members, options }) {
  const tick = host.tickMilliseconds;
  const peers = members.voters.filter((voter) => voter !== id);
  const raft = new Raft(id, peers, host.load(), {
    heartbeat: options.heartbeatTicks * tick,
    shortest: (options.electionTimeoutTicksMin - 1) * tick + 1,
    longest: options.electionTimeoutTicksMax * tick,
    saveState: (term, vote) => host.saveState(term, vote),
    append: (entries) => host.append(entries),
    truncate: (index) => host.truncate(index),
    saveSnapshot: (snapshot, settings) => host.saveSnapshot(snapshot, settings),
    apply: (entry) => host.apply(entry),
    call(to, body) {
      const { type, term, index, logTerm, entries, commit } = body;
      const log = type === 'follow' && { entries: entries.length, commit };
      const message = { kind: `${KINDS[type]}-request`, to, term, index, logTerm, ...log, body };
      return host.request(message).catch(() => undefined);
    },
  });
  return {
    propose: ({ data }) => (raft.role === 'leader' ? raft.append({ data }) : 'not the leader'),
    snapshot: ({ snapshot }) => raft.keep(snapshot),
    compact() {},
    async serve(request) {
      const body = await raft.handle(request);
      const { type, index, entries } = request;
      const end = type !== 'grant' && { index: index + (body.success ? entries.length : 0) };
      return {
        kind: `${KINDS[type]}-response`,
        term: body.term,
        refused: !body.success,
        ...end,
        body,
      };
    },
    report(out) {
      const { role, term, vote, leader, commit } = raft;
      out.status = { role, term, vote, leader, commit };
    },
  };
}

await serve(adapterFor(ABOUT, start));
