import { viewedServer } from '../../servers/kit.ts';
import { ELECT } from '../bugs.ts';
import { FALLS_SILENT, rejectsFirst, REST } from '../cases/calm.ts';
import type { SomeCases } from './trial.ts';

const WITHOUT_NO_OP = `cluster of 3 with noOp off; ${ELECT}; ${REST}`;
const READ = 'client 1 reads x from 0; tick 220';
const WRITE = 'client 1 sends a to 0; tick 9';
const LONG_WRITE = `allow error refused: client 1 writes x = ${'a'.repeat(70)} to 0 without redirects; tick 9`;
const RESTED = `cluster of 3; elect 0; ${REST}`;
/** n2 is never told of its removal, and its clock has stood still since. */
const REMOVED = `cluster of 3 with preVote off, checkQuorum off; ${ELECT}; clock 2 runs 10%; isolate 2; remove 2; tick 30; heal; ${REST}`;

const LIMITED = `cluster of 1 with setting commandSizeMax 9, setting plainClients 1; elect 0; ${REST}`;

export const CALM = {
  'first-try-fails/no-entry-in-term': {
    legal: { given: WITHOUT_NO_OP, lines: READ },
    bug: {
      given: `${WITHOUT_NO_OP}; ${WRITE}`,
      lines: 'client 2 reads x from 0; tick 9',
      bug: rejectsFirst('readIndex'),
      mistake: 'rejects a read after a write of its term',
    },
  },
  'first-try-fails/unusual-write': {
    legal: { lines: `${RESTED}; ${LONG_WRITE}`, library: viewedServer({ valueLengthMax: 50 }) },
    bug: {
      lines: `${RESTED}; client 1 writes x = ${'a'.repeat(50)} to 0; tick 9`,
      library: viewedServer({ valueLengthMax: 50 }),
      mistake: 'rejects a shorter write',
    },
  },
  'first-try-fails/above-size-limit': {
    legal: {
      given: LIMITED,
      lines: `allow error refused: client 1 sends ${'a'.repeat(10)}; tick 9`,
      isOnHost: true,
    },
    bug: {
      given: LIMITED,
      lines: `allow error refused: client 1 sends ${'a'.repeat(9)}; tick 9`,
      isOnHost: true,
      hostBug({ nodes: [{ shipped }] }) {
        Object.assign(shipped!.recorded['host']['settings'], { commandSizeMax: 8 });
      },
      mistake: 'refuses a command of exactly the largest size',
    },
  },
  'idle-leader-deposed/non-member': {
    legal: { given: REMOVED, lines: 'tick 200' },
    bug: {
      given: REMOVED,
      lines: 'tick 30',
      bug: FALLS_SILENT,
      mistake: 'loses its leader while the removed node is quiet',
    },
  },
} satisfies SomeCases;
