// Which of a library's log lines a report shows without `--verbose`.

import { expect, test } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { briefLogs } from '../../sim/view/text/library-lines.ts';

test('the lines of other nodes do not hide an unhandled exception', () => {
  const events = Array.from({ length: 30 }, (_, tick) => {
    const [node, text] = tick < 3 ? [0, 'asyncio: unhandled KeyError'] : [1, 'connection lost'];
    return { said: 'log', node, tick, text } as TraceEvent;
  });
  expect(briefLogs(events, 30).slice(0, 2)).toEqual([
    ['log', 'n0, tick 2: asyncio: unhandled KeyError'],
    ['log', 'n1, tick 25: connection lost'],
  ]);
});
