// The kit for libraries with timers and promises. It replaces globals, so it runs in a process.

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/surroundings.ts';

const KIT = new URL('../../adapters/javascript/kit/promises.mjs', import.meta.url).href;

/**
 * The answers to calls, from a library that runs `propose` for each proposal. The nodes 0 and 2 have the
 * same seed. A call goes to node 0, unless it names another.
 */
function answersOf(propose: string, ...calls: readonly (string | object)[]): unknown[] {
  const folder = folderWith({
    'adapter.mjs': `
      import { adapterFor, serve, StorageError } from '${KIT}';
      import { randomBytes, randomUUID } from 'node:crypto';
      import { promisify } from 'node:util';
      import { setTimeout as sleep } from 'node:timers/promises';
      await serve(adapterFor({}, (host) => ({
        report(out) { out.view = 'the same'; },
        serve: async (body, from) => ({ kind: 'other', term: 0, body: body + ' from ' + from }),
        async propose() { ${propose} },
      })));`,
  });
  const starts = [0, 1, 2].map((id) => ({
    call: 'start',
    node: id,
    id,
    seed: id % 2,
    verbose: true,
  }));
  const lines = [...starts, ...calls].map((call) => {
    const named = typeof call === 'string' ? { call } : call;
    return `${JSON.stringify({ node: 0, nodes: [0], count: 50, data: 'x', ...named })}\n`;
  });
  const { stdout } = spawnSync(process.execPath, [`${folder}/adapter.mjs`], {
    input: lines.join(''),
    encoding: 'utf8',
  });
  const answers = stdout.trim().split('\n');
  return answers.slice(starts.length).map((line) => JSON.parse(line) as unknown);
}

const after = (ticks: number, output: object) => ({ ticks, outputs: [{ node: 0, ...output }] });

test('time passes only in ticks, on every clock, and prints do not disturb the answers', () => {
  const library = `
    console.log('noise'); process.stdout.write('more');
    clearTimeout(setTimeout(() => host.log('cleared'), 10));
    await sleep(150);
    await promisify(setTimeout)(100);
    await new Promise((go) => setImmediate(go));
    host.log([new Date().toISOString(), performance.now(), process.hrtime.bigint(), process.hrtime()].join(' '));`;
  expect(answersOf(library, 'propose', 'tick')).toEqual([
    { log: ['noise', 'more'] },
    after(3, { log: ['2030-01-01T00:00:00.250Z 250 250000000 0,250000000'] }),
  ]);
});

test('each node draws from its seed', () => {
  const library = `host.log(String(Math.random())); host.log(randomUUID()); host.log(randomBytes(8).toString('hex'))`;
  const calls = [0, 1, 2].map((node) => ({ call: 'propose', node }));
  const [first, other, same] = answersOf(library, ...calls) as { log: string[] }[];
  expect(same).toEqual(first);
  expect(new Set([...first.log, ...other.log]).size).toBe(6);
});

test('an error that the storage caused is a stop', () => {
  const library = `throw new Error('cannot save', { cause: new StorageError() })`;
  expect(answersOf(library, 'propose')).toEqual([{ stopped: 'Error: cannot save' }]);
});

test('writes take turns, and block', () => {
  const library = `await host.store(() => ({ state: 's' })); host.log('durable');`;
  const [write, log] = [{ state: 's' }, ['durable']];
  const answers = answersOf(library, 'propose', 'propose', 'written', 'written', 'written');
  expect(answers).toEqual([{ write }, {}, { log, write }, { log }, {}]);
});

test('a request is served once, or is lost, or times out', () => {
  const library = `
    const message = { kind: 'other', to: 1, term: 0, body: 'ping' };
    host.log(await host.request(message, 500).catch((error) => error.message));`;
  const bodyOf = (answer: unknown) =>
    (answer as { messages: { body: unknown }[] }).messages[0].body;
  const proposals = ['propose', 'propose', 'propose'];
  const [first, second] = answersOf(library, ...proposals).map(bodyOf);
  const step = { call: 'step', node: 1, body: first };
  const [served, again] = answersOf(library, step, step);
  expect(again).toEqual({});
  const ends = [{ call: 'step', body: bodyOf(served) }, { call: 'lost', body: second }, 'tick'];
  expect(answersOf(library, ...proposals, ...ends).slice(3)).toEqual([
    { log: ['ping from 0'] },
    { log: ['the connection was lost'] },
    after(5, { log: ['the request timed out'] }),
  ]);
});

test('a refusal comes at once, or later with the name of its call', () => {
  expect(answersOf(`return 'no'`, 'propose')).toEqual([{ refused: 'no' }]);
  expect(answersOf(`await sleep(1); return 'no'`, 'propose', 'tick')).toEqual([
    {},
    after(1, { failed: [{ call: 'propose', request: 'x', why: 'no' }] }),
  ]);
});

test.each([
  [`throw new Error('broken')`, 'adapterError', 'broken'],
  [`void Promise.reject(new Error('broken'))`, 'adapterError', 'broken'],
  [`process.nextTick(() => { throw new Error('broken'); })`, 'adapterError', 'broken'],
  [`setImmediate(() => { throw new Error('broken'); })`, 'adapterError', 'broken'],
  [`const spin = () => setImmediate(spin); spin()`, 'panic', '`setImmediate`'],
])('%s ends its node alone, with `%s`', (library, field, words) => {
  expect(answersOf(library, 'propose', { call: 'written', node: 1 })).toEqual([
    { [field]: expect.stringContaining(words) as string },
    {},
  ]);
});
