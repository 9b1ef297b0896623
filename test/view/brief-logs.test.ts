// Which of a library's log lines a report shows without `--verbose`.

import { expect, test } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { briefLogs } from '../../sim/view/text/library-lines.ts';

test('a brief report keeps one node’s unhandled exception despite many later log lines of another node', () => {
  const events = Array.from({ length: 30 }, (_, tick) => {
    const [node, text] = tick < 3 ? [0, 'asyncio: unhandled KeyError'] : [1, 'connection lost'];
    return { said: 'log', node, tick, text } as TraceEvent;
  });
  expect(briefLogs(events, 30).slice(0, 2)).toEqual([
    ['log', 'n0, tick 2: asyncio: unhandled KeyError'],
    ['log', 'n1, tick 25: connection lost'],
  ]);
});
