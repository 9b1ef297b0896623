// The kit for JavaScript: synchronous storage, black boxes, and whose error it is.

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/surroundings.ts';

const KIT = new URL('../../adapters/javascript/kit/promises.mjs', import.meta.url).href;

/** Its commands say what to do. */
const FILES = {
  'library.mjs': `
    export const fail = () => { throw new Error('the library is broken'); };
    export const callBack = (callback) => callback();`,
  'adapter.mjs': `
    import { adapterFor, serve } from '${KIT}';
    import { callBack, fail } from './library.mjs';
    await serve(adapterFor(JSON.parse(process.argv[2]), (host) => {
      const status = { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 };
      const words = {
        term: () => host.storeSync({ term: (status.term += 1) }),
        forgottenVote: () => (status.vote = 2),
        store: () => host.storeSync({ state: 's' }),
        otherStore: () => host.store(() => ({ state: 's' })),
        send: () => host.send({ to: 1, body: 0 }),
        apply: () => host.apply({ index: (status.commit += 1), term: 0, data: 'x' }),
        noOp: () => host.apply({ index: 0, term: 0, kind: 'no-op' }),
        restore: () => host.restore([]),
        own: () => { throw new Error('the adapter is broken'); },
        ownInCallback: () => callBack(() => JSON.parse('{')),
        library: () => fail(),
        fatalLogger: () => callBack(() => { throw new Error('the library gives up'); }),
        sendInCallback: () => callBack(words.send),
        relay: () => { try { fail(); } catch (cause) { throw new Error('failed', { cause }); } },
      };
      return {
        report(out) { out.status = { ...status }; },
        tick() { host.log('tick'); },
        propose({ data }) {
          if (data === 'refuse') return 'no';
          for (const word of data.split(' ')) words[word]();
        },
      };
    }));`,
};

/** For each list of steps, the answers of a new node. A step is a command, or the name of a call. */
function answersOf(
  { stacks = false, ...about }: { stacks?: boolean; reports?: [] },
  ...nodes: readonly (readonly string[])[]
): unknown[][] {
  const calls = nodes.flatMap((steps, node) => [
    {
      call: 'start',
      node,
      id: 0,
      seed: 1,
      term: 0,
      vote: -1,
      verbose: true,
      stacks,
    },
    ...steps.map((step) =>
      ['written', 'tick', 'campaign'].includes(step)
        ? { call: step, node, nodes: [node], count: 1 }
        : { call: 'propose', node, data: step },
    ),
  ]);
  const words = [`${folderWith(FILES)}/adapter.mjs`, JSON.stringify(about)];
  const input = calls.map((call) => `${JSON.stringify(call)}\n`).join('');
  const { stdout } = spawnSync(process.execPath, words, { input, encoding: 'utf8' });
  const lines = stdout.trim().split('\n');
  return nodes.map(({ length }) =>
    lines
      .splice(0, length + 1)
      .slice(1)
      .map((line) => JSON.parse(line) as unknown),
  );
}

const messages = [{ kind: 'other', term: 0, to: 1, body: { from: 0, body: 0 } }];

test('each write has an answer, and holds back what follows', () => {
  const steps = ['send term forgottenVote send store apply', 'written', 'written', 'written'];
  const status = { role: 'follower', term: 1, vote: 2, leader: -1 };
  expect(answersOf({}, steps)[0]).toEqual([
    { messages, write: { term: 1, vote: -1 }, status: { ...status, commit: 0 } },
    { messages, write: { term: 1, vote: -1, state: 's' } },
    { committed: [{ index: 1, term: 0, data: 'x' }], status: { ...status, commit: 1 } },
    {},
  ]);
});

test('calls and ticks wait for a write, and a black box reports only commands', () => {
  const [waiting, restoring] = answersOf(
    { reports: [] },
    ['refuse', 'store', 'tick', 'refuse', 'store', 'apply', 'written', 'written'],
    ['apply restore noOp apply send'],
  );
  const [write, failed] = [{ state: 's' }, [{ call: 'propose', request: 'refuse', why: 'no' }]];
  expect(waiting).toEqual([
    { refused: 'no' },
    { write },
    { ticks: 1, outputs: [] },
    ...[{}, {}, {}],
    { log: ['tick'], failed, write },
    { applied: ['x'] },
  ]);
  expect(restoring).toEqual([{ restored: [], applied: ['x'], messages }]);
});

test('only an error that is surely the adapter’s is reported as that', () => {
  const having = (name: string, text: string) => ({
    [name]: expect.stringContaining(text) as string,
  });
  const cases = [
    [['own'], { adapterError: 'Error: the adapter is broken at adapter.mjs:15' }],
    [['ownInCallback'], having('adapterError', 'adapter.mjs:16')],
    [['campaign'], having('adapterError', 'no method `campaign`')],
    [['store otherStore'], having('adapterError', 'both `store` and `storeSync`')],
    [['fatalLogger'], having('panic', 'the library gives up')],
    [['relay'], having('panic', 'failed')],
    [['store send', 'library', 'written'], having('panic', 'the library is broken')],
  ] as const;
  const answers = answersOf({}, ...cases.map(([steps]) => steps));
  expect(answers.map((all) => all.at(-1))).toMatchObject(cases.map(([, last]) => last));
});

test('stacks have the frames of the library, and no others', () => {
  const answers = answersOf(
    { stacks: true },
    ['sendInCallback'],
    ['relay'],
    ['fatalLogger'],
    ['send'],
  );
  const file = expect.stringMatching(/library\.mjs$/) as string;
  expect(answers.map(([answer]) => (answer as { stacks?: unknown }).stacks)).toEqual([
    [{ at: 'send', frames: [{ function: 'callBack', file, line: 3 }] }],
    [{ at: 'panic', frames: [{ function: 'fail', file, line: 2 }] }],
    [{ at: 'panic', frames: [{ function: 'callBack', file, line: 3 }] }],
    undefined,
  ]);
});
