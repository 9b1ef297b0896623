import { expect, test } from 'vitest';
import { eventObject } from '../../sim/view/index.ts';
import { eventOf, failureOf, type Line } from '../../apps/page-data/trace-lines.ts';
import { explain } from '../../apps/web/model/explanation.ts';
import { run } from '../dsl/helpers.ts';

const TEXT = 'cluster of 3\ncampaign 0\ntick 9\ncrash 1\nclient a\ntick 9\ncheck 1 has a';
const { events, ...failure } = run(TEXT, { trace: true }).failure!;

/** A line without the fields that version 0.5.0 did not write. */
function older(line: object): Line {
  const newer = ['fate', 'entry', 'content', 'reasons', 'about', 'symptom'];
  return JSON.parse(
    JSON.stringify(line, (key, value: unknown) => (newer.includes(key) ? undefined : value)),
  ) as Line;
}

test('events get back the data that was only in their sentences', () => {
  expect(events.map((event) => eventOf(older(eventObject(event))))).toEqual(events);
});

test('a failure keeps its words, and links the faults that it dates', () => {
  const { headline, evidence } = explain(failureOf(older(failure))!, events, failure.file);
  expect(headline).toMatchInlineSnapshot(`"Unexpected: n1 has not a"`);
  const down = evidence
    .flatMap(({ clauses }) => clauses)
    .find(({ text }) => text.includes('down since'));
  expect(events[down!.row].text).toBe('crashes');
});

test.each([
  { reasons: [null] },
  { reasons: [[{ code: '', text: '', event: { verbs: 1 } }]] },
  { about: null },
  { symptom: 1 },
  { headline: 1 },
  { cause: { sentence: '', facts: [], lines: [], steps: [], edits: [{}] } },
])('a failure with %j is damaged', (damage) =>
  expect(failureOf({ ...failure, ...damage })).toBeUndefined(),
);
