// Every form of a history gives the operations that were written, and no damage crashes the reader or the check.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ParsedValue } from '../../sim/linearizability/form.ts';
import {
  checkHistory,
  readHistory,
  windowLines,
  windowSentence,
} from '../../sim/linearizability/index.ts';
import { readForm } from '../../sim/linearizability/read-form.ts';
import { damagedLines, damagedText, SEEDED } from './damage.ts';
import { sweep } from '../setup/sweep.ts';

function edn(value: unknown): string {
  if (value === null) return 'nil';
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`;
  if (typeof value !== 'object') return JSON.stringify(value);
  return `{${Object.entries(value)
    .map((pair) => pair.map(edn).join(' '))
    .join(', ')}}`;
}

function dataOf(form: ParsedValue): unknown {
  if (form.kind === 'nil') return null;
  if ('text' in form) return form.kind === 'plain' ? JSON.parse(form.text) : form.text;
  const items = form.items.map(dataOf);
  if (form.kind === 'list') return items;
  return Object.fromEntries(
    items.flatMap((item, at) => (at % 2 === 0 ? [[item, items[at + 1]]] : [])),
  );
}

test.each(['JSON', 'EDN'])('any value round-trips through the %s reader', async (name) => {
  const isJson = name === 'JSON';
  const property = fc.property(
    fc.jsonValue({ maxDepth: 4, stringUnit: sweep('binary', 'binary-ascii') }),
    (value) => {
      const text = isJson ? JSON.stringify(value, null, 1) : edn(value);
      const form = readForm({ text, isJson, at: 0, problem: undefined });
      expect(JSON.stringify(dataOf(form!))).toBe(JSON.stringify(value));
    },
  );
  await fc.assert(property, SEEDED);
});

const operation = fc.record({
  f: fc.constantFrom('read', 'write'),
  key: fc.constantFrom('x', 'y'),
  value: fc.nat(2),
  isAnswered: fc.boolean(),
  start: fc.nat(20),
  length: fc.nat(9),
});
type Drawn = typeof operation extends fc.Arbitrary<infer Value> ? Value : never;

/** Each operation has its own process, and no two events have the same time. */
function timed(all: Drawn[]) {
  return all.map((each, process) => ({
    ...each,
    process,
    call: each.start * 100 + process,
    end: (each.start + each.length) * 100 + 50 + process,
  }));
}

function eventsOf(all: Drawn[]) {
  return timed(all)
    .flatMap(({ process, f, key, value, isAnswered, call, end }) => [
      { process, type: 'invoke', f, key, value: f === 'read' ? null : value, time: call },
      { process, type: isAnswered ? 'ok' : 'info', f, key, value, time: end },
    ])
    .sort((a, b) => a.time - b.time);
}

const jsonLines = (all: object[]) => all.map((each) => `${JSON.stringify(each)}\n`).join('');
const log = (lead: string) => (all: Drawn[]) =>
  eventsOf(all)
    .map(
      ({ process, type, f, key, value }) =>
        `${lead}${process}\t:${type}\t:${f}\t${edn([key, value])}\n`,
    )
    .join('');
const records = (parts: (each: Drawn) => [object, object]) => (all: Drawn[]) =>
  jsonLines(
    timed(all).map((each) => {
      const [Input, output] = parts(each);
      const Output = each.isAnswered ? output : { Error: 'timeout' };
      return { ClientId: each.process, Input, Call: each.call, Output, Return: each.end };
    }),
  );

const FORMS: Record<string, (all: Drawn[]) => string> = {
  'JSON lines': (all) => jsonLines(eventsOf(all)),
  'a JSON list': (all) => JSON.stringify(eventsOf(all), null, 2),
  EDN: (all) =>
    eventsOf(all)
      .map(edn)
      .join('\n')
      .replace(/"(\w+)"(?= )/g, ':$1'),
  'history.txt': log(''),
  'a log': log('INFO  jepsen.util - '),
  Porcupine: records(({ f, key, value }) => [{ Op: f, Key: key, Value: value }, { Value: value }]),
  etcd: records(({ f, key, value }) => {
    const pair = { Key: key, Value: { Value: String(value) } };
    return f === 'read'
      ? [{ Type: 'range', Range: { Start: key, End: '' } }, { Range: { KVs: [pair] } }]
      : [
          {
            Type: 'txn',
            Txn: { Conditions: null, OperationsOnSuccess: [{ Type: 'put-operation', Put: pair }] },
          },
          { Txn: { Results: [{}] } },
        ];
  }),
};
const histories = fc.array(operation, { minLength: 1, maxLength: 8 });

test.each(Object.entries(FORMS))(
  'reading a history as %s keeps the operations and their real-time order',
  async (_, write) => {
    const property = fc.property(histories, fc.constantFrom('\n', '\r\n', '\r'), (all, ending) => {
      const read = readHistory(write(all).replaceAll('\n', ending));
      if (!read.ok) throw new Error(read.message);
      const found = read.operations.toSorted((a, b) => Number(a.process) - Number(b.process));
      expect(
        found.map(({ call, key, result, outcome, returnedAt }) => [
          ...[
            call.kind,
            key,
            ('value' in call ? call.value : result)?.replaceAll('"', ''),
            outcome,
          ],
          found.map((other) => returnedAt < other.invokedAt),
        ]),
      ).toEqual(
        timed(all).map(({ f, key, value, isAnswered, end }) => [
          ...[
            f,
            key,
            isAnswered || f === 'write' ? String(value) : undefined,
            isAnswered ? 'ok' : 'unknown',
          ],
          timed(all).map((other) => end < other.call),
        ]),
      );
    });
    await fc.assert(property, { ...SEEDED, numRuns: sweep(50, 10) });
  },
);

test.each(Object.entries(FORMS))(
  'a damaged history in the format %s gets an error with a line, or is checked without a crash',
  async (name, write) => {
    const [sample] = await fc.sample(fc.array(operation, { minLength: 5, maxLength: 5 }), SEEDED);
    const damaged = /lines|Porcupine|etcd/.test(name) ? damagedLines : damagedText;
    const property = fc.property(
      damaged(write(sample)),
      fc.option(fc.string(), { nil: undefined }),
      (text, initial) => {
        const read = readHistory(text, { keyed: false, initial });
        if (!read.ok)
          return void expect(read.line).toBeLessThanOrEqual(text.split(/[\r\n]/).length);
        const { window } = checkHistory(read.operations);
        if (window)
          expect([windowSentence(window), ...windowLines(window)].join()).not.toContain(
            'undefined',
          );
      },
    );
    await fc.assert(property, SEEDED);
  },
);
