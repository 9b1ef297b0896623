// A follower that saves for every heartbeat, and waits for the write.

import type { SomeCases } from '../trial.ts';
import { appliesUnless, before, on } from './edits.ts';

export const SAVES_ALWAYS = before('follower.ts', 'const response =', 'node.save({});');
export const EAGER = 'cluster of 2 with heartbeat 1; elect 0; tick 10';
export const OUTPACED = `${EAGER}; set disk.latency to 3; disk 1 slow 50; tick 600`;

export const SLOW_DISK = {
  'member-behind/slow-disk': {
    legal: on('hobby')(OUTPACED, SAVES_ALWAYS),
    bug: {
      ...on('hobby')(
        OUTPACED,
        SAVES_ALWAYS,
        before(
          'server.ts',
          'this.queue.push(input);',
          'this.node.isStuck ||= this.queue.length > 50;',
        ),
        appliesUnless('node.isStuck'),
      ),
      mistake: 'stops applying for good once its queue overflows, which needs a slow disk',
      failsBy: 'no-write',
    },
  },
} satisfies SomeCases;
