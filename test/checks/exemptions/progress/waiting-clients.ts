// Requests that still wait when the cluster has recovered.

import type { SomeCases } from '../trial.ts';
import { before } from './edits.ts';

/** A client sends a command, at which the leader runs `code`. */
function sending(command: string, code: string) {
  return {
    design: 'paper',
    lines: `cluster of 3; elect 0; client 2 sends first; tick until all has applied first; client 1 sends ${command} to 0`,
    edits: [
      before(
        'requests.ts',
        'node.appendNew({ data',
        `if (request.data.includes('${command}')) { ${code} }`,
      ),
    ],
  };
}

/** For 5,000 ticks, the leader rejects a command, and appends an entry of its own now and then. */
function busyWith(entry: string) {
  const trial = sending('later', "if (node.now < 5000) return 'busy';");
  const work = `if (node.commit > 1 && node.now < 5000 && node.now % 10 === 0) node.appendNew(${entry});`;
  return {
    ...trial,
    edits: [...trial.edits, before('replication.ts', 'leader.heartbeatAt =', work)],
  };
}

/** Sessions make a second copy of a command harmless. */
const EARLIER_COMMAND = '{ data: node.log.after(0).find(({ data }) => data)?.data }';

export const WAITING_CLIENTS = {
  'clients-wait/still-busy': {
    legal: busyWith(EARLIER_COMMAND),
    bug: {
      ...busyWith("{ kind: 'no-op' }"),
      mistake: 'is busy with nothing but no-ops',
    },
  },
  'clients-wait/long-command': {
    legal: sending('a'.repeat(200), "return 'too long';"),
    bug: {
      ...sending('a'.repeat(200), 'return undefined;'),
      mistake: 'drops a long command in silence',
    },
  },
} satisfies SomeCases;
