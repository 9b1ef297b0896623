// Crashes, and work without end.

import { append, ELECT, instead, LED, onTick } from '../bugs.ts';
import type { Bug, Case } from '../case.ts';

/** Nodes answer each response with some of their own. */
const echoes = (times: number): Bug =>
  instead('append-response', (_node, response, out) => {
    for (let count = 0; count < times; count++)
      out.messages.push({ ...response, from: response.to, to: response.from });
  });

export const BOUNDS = {
  crash: { given: LED, bug: onTick(1, ({ log }) => log.truncateFrom(9)), isStrict: true },
  'endless-log': {
    given: `cluster of 1; ${ELECT}; disk 0 full`,
    lines: 'tick 4',
    bug: onTick(0, (node, out) => {
      for (let count = 0; count < 5_200; count++) append(node, out);
    }),
  },
  'endless-call': {
    given: LED,
    lines: 'tick 3',
    bug: instead('append-response', (_node, response, out) => {
      for (;;) out.messages.push(response);
    }),
  },
  'endless-tick': { given: `${LED}; set network.latency to 0`, lines: 'tick 3', bug: echoes(1) },
  'endless-exchange': { given: LED, lines: 'tick 2; settle', bug: echoes(1) },
  flood: { given: LED, lines: 'tick 20', bug: echoes(2) },
} satisfies Record<string, Case>;
