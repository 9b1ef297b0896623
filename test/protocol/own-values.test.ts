// The field `own`, and the conditions that read it.

import { expect, test } from 'vitest';
import { formatSource, parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { failureSections, headlineOf } from '../../sim/view/text/failure.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';

type Values = Record<string, string>;
type More = (call: Call, answer: AdapterOutput) => AdapterOutput;

const parse = (lines: string) =>
  parseFile('test.raft', `cluster of 3\ncampaign 0\ntick 5\n${lines}\nno convergence\n`);

function run(lines: string, more: More) {
  const create = () => {
    const answer = createAdapter();
    return (call: Call) => {
      const given = answer(call) as AdapterOutput;
      return { ...given, ...(call.call === 'hello' ? {} : more(call, given)) };
    };
  };
  const { tests, diagnostics } = parse(lines);
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { raft: new Adapter(() => connectionTo(create)), trace: true });
}

const own = (values: Values) => ({
  own: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const atStart =
  (values: (id: number) => Values): More =>
  (call) =>
    call.call === 'start' ? own(values(call.id)) : {};

const USUAL: More = (call, { status }) => {
  if (call.call !== 'start') return status?.role === 'leader' ? own({ termStart: '1' }) : {};
  return own({ termStart: '', id: `${call.id}`, phase: 'Idle', Commit: '-1.5' });
};

test.each([
  ['check 0.own.termStart is 1 and 1.own.termStart is nothing', 'passed'],
  ['check 0.own.termStart is 2', 'failed'],
  ['check 1.own.termStart >= 0', 'failed'],
  ['check all.own.phase is Idle and 0.own.phase is not idle', 'passed'],
  ['check 0.own.Commit < 0 and 0.own.Commit is "-1.5"', 'passed'],
  ['check 2.own.id > 1.own.id and 1.own.id in {1 5}', 'passed'],
  ['check 0.term is 0.own.termStart and 0.own.id is 1.leader', 'passed'],
  ['let $before = 1.own.id\ncheck 2.own.id > $before and 0.term is $before', 'passed'],
  // The values of a node that is down are unknown, so they satisfy no comparison.
  ['crash 0\ncheck 0.own.id is 0', 'failed'],
  ['crash 0\ncheck 0.own.id is nothing', 'failed'],
  ['crash 0\nrestart 0\ncheck 0.own.termStart is nothing', 'passed'],
])('a test of the adapter’s custom `own` values, %j, has %s', (lines, verdict) => {
  expect(run(lines, USUAL).verdict).toBe(verdict);
});

test('`own` values do not change the hash, and a failure report shows the latest ones', () => {
  const { failure, hash } = run('check no leader', USUAL);
  expect(hash).toBe(run('check no leader', () => ({})).hash);
  expect(failureSections(failure!, { columns: 100, detail: 'brief' })[1]).toEqual([
    'own       n0: id is 0, phase is Idle, Commit is -1.5, termStart is 1',
    '          n1: id is 1, phase is Idle, Commit is -1.5',
    '          n2: id is 2, phase is Idle, Commit is -1.5',
  ]);
});

test.each([
  'check 0.own.termStrat is 1',
  'check 0.own.termStrat is not 1',
  'eventually 0.term is 0.own.termStrat within 3',
  'never 1.own.termStrat is 1',
])('the misspelt `own` value in `%s` fails at its line, with a suggestion', (line) => {
  const { failure } = run(line, USUAL);
  expect(failure).toMatchObject({ headline: 'Unknown value: own.termStrat', span: { line: 4 } });
  expect(failure?.why).toContain('did you mean `termStart`?');
});

test('the formatter keeps the case of an `own` name, and a malformed `own` path is rejected', () => {
  const line = 'cluster of 3\ncheck 0.own.Commit is Idle\n';
  expect(formatSource('test.raft', line.replace('own', 'OWN'))).toMatchObject({ text: line });
  const paths = ['0.own', '0.own.a.b', '0.onw.a', 'marked.own.a'];
  const hints = paths.map((path) => parse(`mark 0\ncheck ${path} is 1`).diagnostics[0]);
  expect(hints.map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "write one name after \`own\`, such as \`.own.termStart\`",
      "write one name after \`own\`, such as \`.own.termStart\`",
      "a node has no property \`onw\`",
      "\`mark\` remembers no \`own\` values",
    ]
  `);
});

test('the built-in Raft skips a test that reads `own` values', () => {
  expect(runTest(parse('check 0.own.id is 0').tests[0], {}).verdict).toBe('skipped');
});

test('a long `own` value is truncated with a hash, and its control characters are escaped', () => {
  const values = atStart((id) => ({ long: `\u001b]0;::x${'y'.repeat(5_000)}${id}` }));
  const { observed } = run('check 0.own.long is 1.own.long', values).failure!;
  expect(observed).toMatch(/^n0\.own\.long is ·]0;∷xy{193}…\w{8}\b/);
});

test.each<[Values, string]>([
  [{ 'a b': '1' }, 'use a letter'],
  [Object.fromEntries(Array.from({ length: 33 }, (_, at) => [`v${at}`, ''])), 'more than 32'],
])('`own` values with a bad name or too many names are an adapter error (%#)', (values, words) => {
  const { verdict, failure } = run(
    '',
    atStart(() => values),
  );
  expect(verdict).toBe('broken');
  expect(failure?.message).toContain(words);
});

test('a panic’s report keeps the last log line despite a flood of logs, and keeps the stack out of the headline', () => {
  const panic = 'Error: no entry\n    at append (raft.js:3:1)';
  const { failure } = run('client foo\ntick 5', ({ call }) => {
    if (call === 'propose') return { panic, log: [...Array<string>(300).fill('noise'), 'last'] };
    return call === 'step' ? { log: Array<string>(100).fill('noise') } : {};
  });
  const report = failureSections(failure!, { columns: 100, detail: 'brief' }).flat().join('\n');
  expect(report).toMatch(/n0, tick 6: last$/m);
  expect(report).toMatch(/^stack +at append \(raft\.js:3:1\)$/m);
  expect(headlineOf(failure!)).toMatch(/n0 panics: Error: no entry$/);
});
