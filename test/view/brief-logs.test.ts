// Which of a library's log lines a report shows without `--verbose`.

import { expect, test } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { briefLogs, withoutIdleSyncLines } from '../../sim/view/text/library-lines.ts';

test('a brief report keeps one node’s unhandled exception despite many later log lines of another node', () => {
  const events = Array.from({ length: 30 }, (_, tick) => {
    const [node, text] = tick < 3 ? [0, 'asyncio: unhandled KeyError'] : [1, 'connection lost'];
    return { said: 'log', node, tick, text } as TraceEvent;
  });
  expect(briefLogs(events, events, 30).slice(0, 2)).toEqual([
    ['log', 'n0, tick 2: asyncio: unhandled KeyError'],
    ['log', 'n1, tick 25: connection lost'],
  ]);
});

test('a line on unsynced files is kept only if a disk or a crash makes it matter', () => {
  const logged = (node: number, text: string) => ({ said: 'log', node, text }) as TraceEvent;
  const events = [
    logged(0, 'not synced yet: the name of data'),
    logged(1, 'not synced yet: the name of data'),
    logged(0, 'not synced yet: the data of log'),
    logged(1, 'leads in term 2'),
    { kind: 'fault', node: 0, change: { kind: 'fault', code: 'crash' } } as TraceEvent,
    logged(0, 'not synced yet: the name of data'),
  ];
  expect(withoutIdleSyncLines(events, 'linearizability')).toEqual(events.slice(2, 5));
  expect(withoutIdleSyncLines(events, 'durable-promises')).toEqual(events);
});
