// Answers as other languages' libraries write them: null for what is absent, a byte order mark, blank lines.

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { parseAnswerWithCache } from '../../apps/system/adapter/lines.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';

const ADAPTER = `
import { createInterface } from 'node:readline';
import { createAdapter } from '${pathToFileURL(resolve('adapters/javascript/adapter.mjs')).href}';
const answerTo = createAdapter();
const isOdd = process.argv[2] === 'odd';
const ABSENT = { hello: { contract: null }, tick: { outputs: null } };
if (isOdd) process.stdout.write('\\uFEFF');
for await (const line of createInterface({ input: process.stdin })) {
  const call = JSON.parse(line);
  const absent = ABSENT[call.call] ?? { status: null, write: null, messages: null, panic: null, refused: null };
  const answer = answerTo(call);
  process.stdout.write(isOdd ? JSON.stringify({ ...absent, ...answer }) + '\\r\\n\\n \\r\\n ' : JSON.stringify(answer) + '\\n');
}
`;

slow.test(
  'null fields, a byte order mark, CRLF and blank lines in an adapter’s output do not change the run',
  async () => {
    const folder = folderWith({
      'a.mjs': ADAPTER,
      'a.raft': 'cluster of 3\ntick until one leader\nclient foo\ntick 20\n',
    });
    const run = (mode: string) =>
      whitewater(folder, ['run', '--adapter', `"${process.execPath}" "${folder}/a.mjs" ${mode}`]);
    const plain = await run('plain');
    const odd = await run('odd');
    const hashIn = (out: string) => /\b[0-9a-f]{8,}\b/.exec(out)![0];
    expect([odd.status, hashIn(odd.out)], odd.out).toEqual([0, hashIn(plain.out)]);
  },
);

const read = (answer: object) =>
  parseAnswerWithCache(JSON.stringify(answer), { call: 'stop', node: 1 });

test('null in an answer is read as -1 for a node id, and as empty for a required list', () => {
  const status = { role: 'follower', term: 1, commit: 0 };
  expect(read({ status: { ...status, vote: null, leader: null } })).toEqual({
    status: { ...status, vote: -1, leader: -1 },
  });
  const hello = '{"protocol":5,"name":"x","version":"1","can":null,"options":null}';
  expect(parseAnswerWithCache(hello, { call: 'hello', protocol: 5 })).toMatchObject({
    can: [],
    options: [],
  });
});

test('the body of a message keeps its nulls', () => {
  const messages = [null, { a: null }].map((body) => ({ kind: 'other', to: 0, term: 1, body }));
  expect(read({ messages, write: null })).toEqual({ messages });
});

test('null is rejected for a required number, and in an unknown field', () => {
  expect(() => read({ committed: [{ index: null, term: 1 }] })).toThrow('`committed.0.index`');
  expect(() => read({ mesages: null })).toThrowErrorMatchingInlineSnapshot(
    `[Error: the adapter’s answer to \`stop\` has a field \`mesages\`, which the protocol does not have]`,
  );
});

test('an answer that was valid for another call is still rejected as the answer to `tick`', () => {
  expect(read({ log: ['x'] })).toEqual({ log: ['x'] });
  const tick = () => parseAnswerWithCache('{"log":["x"]}', { call: 'tick', nodes: [1], count: 1 });
  expect(tick).toThrow('`tick`');
});
