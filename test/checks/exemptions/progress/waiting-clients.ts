// Requests that still wait when the cluster has recovered.

import type { SomeCases } from '../trial.ts';
import { before } from './edits.ts';

/** A client sends a command, at which the leader runs `code`. */
function sending(command: string, code: string) {
  return {
    design: 'paper',
    lines: `cluster of 3; elect 0; tick until all follow 0; client 1 sends ${command} to 0`,
    edits: [
      before(
        'requests.ts',
        'node.appendNew({ data',
        `if (request.data.includes('${command}')) { ${code} }`,
      ),
    ],
  };
}

const ownWork = (until: number): string => `if (node.now < ${until} && !(node.now < node.workAt)) {
  node.workAt = node.now + 20;
  node.appendNew({ kind: 'no-op' });
}`;

export const WAITING_CLIENTS = {
  'clients-wait/still-busy': {
    legal: sending('later', `${ownWork(5000)} if (node.now < 5000) return 'busy';`),
    bug: {
      ...sending('later', `${ownWork(200)} return 'busy';`),
      mistake: 'stays busy after its work',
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
