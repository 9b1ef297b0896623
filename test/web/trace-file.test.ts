import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runScenario } from '../../api/index.ts';
import { EventWindow, readTrace } from '../../apps/page-data/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';

const TWO = 'test "good"\ncluster of 1\ntest "bad"\ncluster of 3\ntick 40\ncheck 0.term is 99\n';

async function traceOf(text: string): Promise<string> {
  const folder = folderWith({ 'my.raft': text });
  await whitewater(folder, ['run', 'my.raft', '--trace-out', 'trace.jsonl']);
  return readFileSync(join(folder, 'trace.jsonl'), 'utf8');
}

const read = (text: string, grep?: string) => readTrace(new Blob([text]).stream(), grep);

slow.test('a trace gives back the events that were written', async () => {
  const text = 'cluster of 5\nrun random 400 ticks\n';
  const { recorded, notices, scenario } = await read(await traceOf(text));
  const [{ trace, hash }] = runScenario(text, { trace: true }).tests;
  expect([notices, scenario.text, recorded.result.hash]).toEqual([[], text, hash]);
  expect(recorded.events).toEqual(JSON.parse(JSON.stringify(trace)));
});

test('of several tests, the one that failed is read, with its explanation', async () => {
  const trace = await traceOf(TWO);
  const { recorded, reproduce } = await read(trace);
  expect(recorded.result).toMatchObject({ test: 'bad', failure: { span: { line: 6 }, cause: {} } });
  expect(reproduce).toBe('whitewater run my.raft:3 --seed 1');
  expect((await read(trace, 'GOOD')).recorded.result.verdict).toBe('passed');
  await expect(read(trace, 'ugly')).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: No test in this trace has "ugly" in its name.]`,
  );
});

test('a damaged trace is read up to the damage', async () => {
  const lines = (await traceOf('cluster of 3\n')).split('\n');
  const start = lines.slice(0, 9).join('\n');
  expect((await read(start)).notices).toEqual([expect.stringContaining('cut off')]);
  const changes = [
    { i: 3 },
    { cause: 8 },
    { node: 'n99999' },
    { tick: 1e12 },
    { text: {} },
    { message: 1 },
    { change: { kind: 'start' } },
  ];
  const changed = changes.map((change) => JSON.stringify({ ...JSON.parse(lines[9]), ...change }));
  for (const line of [lines[9].slice(0, 30), 'null', ...changed]) {
    const { recorded, notices } = await read(`${start}\n${line}`);
    expect(notices, line).toEqual([expect.stringContaining('Line 10 ')]);
    expect([recorded.events.length, recorded.result.verdict]).toEqual([8, 'interrupted']);
  }
});

test.each([
  '',
  'PK\u0003\u0004',
  '{"type":"invoke","f":"read"}',
  '{"type":"trace","format":2}',
  '{"type":"trace","format":1}',
])('%j is refused', async (text) => {
  await expect(read(text)).rejects.toThrowErrorMatchingSnapshot();
});

test('a long run keeps its end, and the roles that it starts from', () => {
  const text = 'cluster of 3\ntick 50\nrepeat 30 times\nclient foo\ntick 5\nend\n';
  const trace = runScenario(text, { trace: true }).tests[0].trace!;
  const window = new EventWindow(40);
  for (const event of trace) window.add([event]);
  const kept = window.events();
  expect(kept).toHaveLength(80);
  expect(kept.slice(40)).toEqual(trace.slice(-40));
  expect(kept).toEqual(expect.arrayContaining(trace.filter(({ kind }) => kind === 'role')));
});
