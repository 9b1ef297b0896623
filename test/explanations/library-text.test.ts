// A library's log lines and views, in traces and reports.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { stepsTo } from '../../sim/index.ts';
import { eventObject, failureSections } from '../../sim/view/index.ts';
import { eventOf } from '../../apps/page-data/trace-lines.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { problemsOf, type Schema } from '../view/schema.ts';
import { failed } from './failing-runs.ts';

/** A failure on a library that adds something to its answer to each message. */
function failureWith(words: object) {
  const create = () => {
    const answer = answerer();
    return (call: Call) => ({ ...(answer(call) as object), ...(call.call === 'step' && words) });
  };
  return failed(
    'cluster of 3\ncampaign 0\ntick 30\ncrash 2\ncheck no leader',
    new Adapter(() => connectionTo(create)),
  ).failure;
}

test('a report shows the library’s log lines, and each running node’s last description of its state', () => {
  const failure = failureWith({ log: ['got it'], view: 'all well' });
  const report = failureSections(failure, { columns: 100 }).flat().join('\n');
  expect(report).toMatchSnapshot();
  expect(report.match(/n\d(?=, tick \d+: all well)/g)).toEqual(['n0', 'n1']);
  expect(failure.events.filter(({ said }) => said === 'view')).toHaveLength(3);
  const [talking, silent] = [failure, failureWith({})].map((each) =>
    stepsTo(each).map(({ text }) => text),
  );
  expect(talking).toEqual(silent);
});

test('a library’s log line has terminal escapes and CI commands neutralized, and round-trips through a trace file', () => {
  const { events } = failureWith({ log: ['\u001b[31mred\n::error::X ##[error]\u001b]0;\u202e'] });
  const line = events.find(({ said }) => said === 'log')!;
  expect(line.text).toBe('red ∷error∷X #·[error]·]0;·');
  expect(eventOf({ ...eventObject(line) })).toEqual(line);
});

test('the trace of a library matches the schema', () => {
  const schema = JSON.parse(readFileSync('docs/trace.schema.json', 'utf8')) as Schema;
  for (const event of failureWith({ log: ['got it'], view: 'all well' }).events) {
    expect(problemsOf(JSON.parse(JSON.stringify(eventObject(event))), schema, schema)).toEqual([]);
  }
});

test('excessive log output is truncated, and the trace advises a lower log level', () => {
  const long = 'x'.repeat(2_000);
  const { events } = failureWith({ log: Array<string>(100).fill(long), view: long });
  const said = events.filter((event) => event.said !== undefined);
  expect(Math.max(...said.map(({ text }) => text.length))).toBe(601);
  expect(said.length).toBeLessThan(300 + 2 * (events.length - said.length));
  expect(said.at(-1)?.text).toMatchInlineSnapshot(
    `"(lines are left out here: print less, or lower the library’s log level)"`,
  );
});
