// `history` gives a verdict only if nothing that it ignores could change it, and accepts correct histories.

import { expect, test } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';

async function check(text: string, ...flags: string[]) {
  const words = ['history', 'h.log', '--json', ...flags];
  const { status, out } = await whitewater(folderWith({ 'h.log': text }), words);
  return { status, ...(JSON.parse(out.split('\n')[0]) as { verdict: string; hint?: string }) };
}

function operation(f: string, value: string, more = '', process = 0): string {
  const event = (type: string): string =>
    `{"process":${process},"type":"${type}","f":"${f}","value":${value}${more}}\n`;
  return event('invoke') + event('ok');
}

function records(...all: [input: object, output: object][]): string {
  return all
    .map(([Input, Output], at) =>
      JSON.stringify({ Input, Output, Call: 2 * at, Return: 2 * at + 1 }),
    )
    .join('\n');
}

test.each([
  ['time', operation('read', 'null', ',"time":30') + operation('write', '5', ',"time":10', 1)],
  [
    'owner',
    operation('write', '{"value":1,"owner":"bob"}') +
      operation('read', '{"value":1,"owner":"ann"}'),
  ],
  [
    ':c1',
    '{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n{:process :c1 :type :ok :f :fetch :value 7}',
  ],
  ['Output', records([{ Op: 'put', Value: 'a' }, { Value: 'b' }])],
])('the verdict is unknown if `%s` is ignored, unless the user says so', async (name, text) => {
  expect(await check(text)).toMatchObject({
    status: 1,
    verdict: 'unknown',
    hint: expect.stringContaining(`--ignore ${name}`) as string,
  });
  expect(await check(text, '--ignore', name)).toMatchObject({ status: 0, verdict: 'linearizable' });
});

test('a violation is unknown too if what is ignored may explain it', async () => {
  const text = operation('read', '5', ',"time":30') + operation('write', '5', ',"time":10', 1);
  expect((await check(text)).verdict).toBe('unknown');
  expect((await check(text, '--ignore', 'time')).verdict).toBe('violated');
});

test.each([
  ['1e-07', '1e-7', 'linearizable'],
  ['1.50', '1.5', 'linearizable'],
  ['0.00012', '1.2E-4', 'linearizable'],
  ['1e+21', '1000000000000000000000', 'linearizable'],
  ['-0.0', '0', 'linearizable'],
  ['1.5', '15', 'violated'],
  ['1.5', '-1.5', 'violated'],
  ['1e-7', '1e-8', 'violated'],
  ['9007199254740993.0', '9007199254740992', 'violated'],
])('after a write of %s, a read of %s is %s', async (written, read, verdict) => {
  expect((await check(operation('write', written) + operation('read', read))).verdict).toBe(
    verdict,
  );
});

const GET = { Op: 'get', Key: 'x' };
const PUT: [object, object] = [{ Op: 'put', Key: 'x', Value: 'a' }, {}];

test.each<[string, string, [object, object][]]>([
  ['"" before any write', 'linearizable', [[GET, { Value: '' }], PUT]],
  ['"" after a write', 'violated', [PUT, [GET, { Value: '' }]]],
  ['"" that is said to exist', 'violated', [[GET, { Value: '', Exists: true }]]],
  ['no value before any write', 'linearizable', [[GET, { status: 'ok' }], PUT]],
  ['no value after a write', 'violated', [PUT, [GET, { status: 'ok' }]]],
])('in Porcupine’s records, a read of %s is %s', async (_, verdict, all) => {
  expect((await check(records(...all))).verdict).toBe(verdict);
  const renamed = records(...all).replaceAll('"Return"', '"return_time"');
  expect((await check(renamed)).verdict).toBe(verdict);
});

test.each([
  [':timeout', 'line 2 is a `fail` with the reason `timeout`'],
  [':not-leader', '--initial 7'],
])('if a write that failed with %s is read, the hint has "%s"', async (error, hint) => {
  const text = `{:process 1 :type :invoke :f :write :value 7}
{:process 1 :type :fail :f :write :value 7 :error ${error}}
{:process 2 :type :invoke :f :read}
{:process 2 :type :ok :f :read :value 7}`;
  expect(await check(text)).toMatchObject({
    verdict: 'violated',
    hint: expect.stringContaining(hint) as string,
  });
});

test.each([
  ['two invocations', 'invoke 0 100; invoke 1 99; ok 0 200; ok 1 210 4', 'linearizable'],
  ['two responses', 'invoke 0 100; invoke 1 101; ok 0 200; ok 1 199 4', 'linearizable'],
  [
    'events whose order explains the read either way',
    'invoke 0 1; invoke 1 5; ok 0 4; ok 1 6 4',
    'linearizable',
  ],
  ['events of a violation in both orders', 'invoke 0 1; invoke 1 5; ok 0 4; ok 1 6 7', 'violated'],
  ['events that hide a stale read', 'invoke 0 1; invoke 1 5; ok 0 4; ok 1 6 nil', 'unknown'],
  ['events that may excuse a stale read', 'invoke 0 1; ok 0 5; invoke 1 4; ok 1 6 nil', 'unknown'],
  ['a call and its own response', 'invoke 0 2; ok 0 1; invoke 1 5; ok 1 6 4', 'unknown'],
  [
    'nanoseconds that hide a stale read',
    'invoke 0 1800000000000000001; invoke 1 1800000000000000005; ok 0 1800000000000000004; ok 1 1800000000000000006 nil',
    'unknown',
  ],
])('a time that goes back between %s', async (_name, events, verdict) => {
  // Process 0 writes 4, and process 1 reads.
  const lines = events.split('; ').map((event) => {
    const [type, process, time, found = 'nil'] = event.split(' ');
    const call = process === '0' ? ':f :write, :value 4' : `:f :read, :value ${found}`;
    return `{:type :${type}, ${call}, :process ${process}, :time ${time}}\n`;
  });
  expect(await check(lines.join(''))).toMatchObject({ verdict });
});
