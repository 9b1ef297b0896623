import { expect, it } from 'vitest';
import { eventsOf, tableOf } from '../../apps/page-data/event-table.ts';
import { run } from '../dsl/helpers.ts';

it('a table keeps every field of every event', () => {
  const text = 'cluster of 3\ncrash 2\nclient a b c\ntick 80';
  const { trace = [] } = run(text, { trace: true });
  expect(trace.some(({ requests }) => requests !== undefined)).toBe(true);
  expect(eventsOf(tableOf(trace))).toEqual(trace);
});
