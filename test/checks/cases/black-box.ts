// Test cases for the rules on applied commands, if an adapter reports no log.

import * as core from '../../../core/index.ts';
import type { Case } from '../case.ts';

const BLACK_BOX = { reports: [], given: 'cluster of 3; tick 40', lines: 'client a b; tick 30' };

export const BLACK_BOXES = {
  'command-not-proposed': {
    ...BLACK_BOX,
    bug: { propose: (node, command, ...rest) => core.propose(node, `${command}!`, ...rest) },
  },
  'commands-differ': {
    ...BLACK_BOX,
    bug: {
      step(node, message, out) {
        core.step(node, message, out);
        if (node.role.kind !== 'leader' && out.committed.items[0]?.command === 'a')
          out.committed.clear();
      },
    },
  },
  'leader-adopts-term': {
    reports: ['status'],
    given: 'cluster of 3 with checkQuorum off; elect 0; tick 5; isolate 0; elect 1',
    lines: 'heal; tick 5',
    bug: {
      step(node, message, out) {
        const isNewer = 'term' in message && message.term > node.currentTerm;
        if (isNewer && node.role.kind === 'leader') node.currentTerm = message.term;
        else core.step(node, message, out);
      },
    },
  },
} satisfies Record<string, Case>;
