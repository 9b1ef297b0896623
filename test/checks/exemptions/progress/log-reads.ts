// A library without ReadIndex, whose read is an entry behind forty commands.

import type { Edit } from '../../../designs/planted.ts';
import type { SomeCases } from '../trial.ts';
import { appliesUnless, before, LED, on } from './edits.ts';

const BURST = Array.from({ length: 40 }, (_, at) => `client ${at + 2} sends a to 0`).join('; ');

export const readBehindBacklog = (...bugs: Edit[]) =>
  on('one-by-one')(
    `${LED}; ${BURST}; tick; client 1 reads x from 0; tick 200`,
    before('switches.ts', 'const fixed = fixedOf(on);', "can.splice(can.indexOf('reads'), 1);"),
    ...bugs,
  );

export const LOG_READS = {
  'unanswered-read/in-the-log': {
    legal: readBehindBacklog(),
    bug: {
      ...readBehindBacklog(appliesUnless('node.commit > 41')),
      mistake: 'commits the entry of a read, and never applies it',
    },
  },
} satisfies SomeCases;
