// Connects server.mjs, unedited. To connect your server, follow docs/connecting.md in Whitewater's package.

import { connect, run } from '../kit/server.mjs';

const address = (id) => `localhost:${8000 + id}`;
const about = {
  name: 'example',
  address,
  electionMilliseconds: 300, // The server's shortest election timeout.
  heartbeatMilliseconds: 100,
  fixed: { noOp: true }, // Whether a new leader appends an empty entry.
  can: ['reads'],
};

await connect(about, async (host, { id, members }) => {
  process.env.CLUSTER = members.voters.map(address).join(',');
  // Like `node server.mjs ID`. The result has the file's top-level variables, exported or not.
  const raft = await run('./server.mjs', id);
  const entryAt = (index) => raft.log[index]; // The first index is 1.
  return {
    async propose({ data }) {
      // Return a reason only if the command can never take effect.
      if (raft.role !== 'leader') return 'not the leader';
      const headers = { 'content-type': 'application/json' };
      const body = JSON.stringify({ key: 'k', value: data });
      const { ok } = await fetch(`http://${address(id)}/set`, { method: 'POST', headers, body });
      if (ok) host.confirmWrite(data);
    },
    async read({ request }) {
      const { ok, status } = await fetch(`http://${address(id)}/get?key=k`, { redirect: 'manual' });
      return ok ? host.confirmRead(request) : `status ${status}`;
    },
    report(out) {
      host.applyUpTo(raft.lastApplied, entryAt, (entry) => entry.command?.value);
      out.status = { role: raft.role, term: raft.term, leader: raft.leader ?? -1 };
    },
  };
});
