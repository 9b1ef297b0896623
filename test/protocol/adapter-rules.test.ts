// The rules that an adapter adds are reported, waived, listed and shrunk like any other.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { explain } from '../../apps/web/model/explanation.ts';
import { parseFile, type RunOptions, runTest } from '../../dsl/index.ts';
import { ADAPTER_RULE_PATTERN, RULES } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { runProcess } from '../cli/built-command.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';
import { answerer } from './core-adapter.ts';

const FRAMES = [{ function: 'check', file: 'src/machine.go', line: 7 }];

/** Runs a scenario in which the adapter reports `violation` when n1 campaigns. */
function run(violation: object = {}, options: RunOptions = {}, hello: object = {}, header = '') {
  const violations = [{ rule: 'crash', message: 'too early', frames: FRAMES, ...violation }];
  const create = () => {
    const answer = answerer();
    return (call: Call): unknown => ({
      ...(answer(call) as object),
      ...(call.call === 'hello' && { failOn: 'act', ...hello }),
      ...(call.call === 'campaign' && { violations }),
    });
  };
  const [scenario] = parseFile('a.raft', `${header}cluster of 3\ncampaign 1\n`).tests;
  return runTest(scenario, { raft: new Adapter(() => connectionTo(create)), ...options });
}

test('a violation that an adapter reports fails the run under the prefix `adapter-`, which no built-in rule has', () => {
  expect(run()).toMatchObject({
    verdict: 'violated',
    failure: {
      level: 'rule',
      evidence: 'act',
      finding: { property: 'assertion', rule: 'adapter-crash', facts: [] },
      message: 'n1 reports: too early',
      reportedAt: { node: 1, frames: FRAMES },
    },
  });
  expect(RULES.filter(({ code }) => ADAPTER_RULE_PATTERN.test(code))).toEqual([]);
});

test('the viewer shows an adapter’s violation at its event, with its name, message and stack', () => {
  const { failure, trace = [] } = run({}, { trace: true });
  const { headline, story, stacks, row } = explain(failure!, trace, 'a.raft');
  expect({ headline, story, stacks, event: trace[row].text }).toMatchInlineSnapshot(`
    {
      "event": "assertion is violated: n1 reports: too early",
      "headline": "Violation of adapter-crash",
      "stacks": [
        {
          "frames": [
            "at check (machine.go:7)",
          ],
          "tick": undefined,
          "title": "n1 reports it",
        },
      ],
      "story": "n1 reports: too early",
    }
  `);
});

test('the user, the test and the adapter can each waive an adapter’s rule by its name', () => {
  const waivers = [{ rule: 'adapter-crash', reason: 'it is harmless' }];
  const results = [
    run({}, { waive: ['adapter-crash'] }),
    run({}, {}, {}, 'waive adapter-crash\n'),
    run({}, {}, { waivers }),
    run({}, { waive: ['adapter-other'] }),
  ];
  expect(results.map(({ verdict, waived }) => [verdict, waived])).toEqual([
    ['passed', ['adapter-crash/by-user']],
    ['passed', ['adapter-crash/by-user']],
    ['passed', ['adapter-crash/by-adapter']],
    ['violated', undefined],
  ]);
});

test('an adapter’s violation only warns under `--fail-on outcome`, and passes if it is a known bug', () => {
  const rules = [{ rule: 'adapter-crash' }];
  expect(run({}, { failOn: 'outcome' })).toMatchObject({ verdict: 'passed', warnings: rules });
  const known = [{ property: 'assertion', rule: 'adapter-crash', facts: [], after: [] }];
  expect(run({}, { known })).toMatchObject({ verdict: 'passed', tolerated: rules });
  expect(run({ rule: 'other' }, { known }).verdict).toBe('violated');
});

test.each(['', 'In Order', 'a/b', 'a-', '<b>', 'a'.repeat(61)])(
  'the invalid rule name %j is an adapter error',
  (rule) => {
    const { verdict, failure } = run({ rule });
    expect([verdict, failure?.headline]).toEqual(['broken', 'Error in the adapter']);
  },
);

/** An adapter whose operation `keep` reports a violation for arguments of 3 or more. */
const adapterSource = (hello: object): string => `
import { serve } from '${pathToFileURL(resolve('adapters/javascript/kit/plain.mjs')).href}';
import { createAdapter } from '${pathToFileURL(resolve('adapters/javascript/adapter.mjs')).href}';
const answerTo = createAdapter();
const message = '<script>]]>&\\u001b[2J\\n::error::x';
const frames = [{ function: '<script>\\u001b', file: 'a.js', line: 0 }];
await serve((call) => {
  if (call.call === 'hello') return { ...answerTo(call), failOn: 'act', operations: [{ name: 'keep', max: 20 }], ...${JSON.stringify(hello)} };
  if (call.call !== 'operate') return answerTo(call);
  const violations = call.value < 3 ? [] : [{ rule: 'keeps-few', message, frames }];
  return { returned: [{ request: call.request }], violations };
});
`;

function project(hello: object = {}) {
  const folder = folderWith({
    'a.mjs': adapterSource(hello),
    'a.raft': 'cluster of 2\ncall keep 9 on 0\n',
  });
  const adapter = ['--adapter', `"${process.execPath}" "${folder}/a.mjs"`];
  return {
    folder,
    adapter,
    type: (...words: string[]) => whitewater(folder, [...words, ...adapter]),
  };
}

test('markup and control characters in an adapter’s violation are escaped in the terminal and in JUnit', async () => {
  const { folder, type } = project();
  const { status, out } = await type(
    'run',
    'a.raft',
    '--no-cause',
    '--reporter',
    'junit',
    '-o',
    'a.xml',
  );
  const xml = readFileSync(join(folder, 'a.xml'), 'utf8');
  expect(status).toBe(1);
  expect(out).toContain('n0 reports: <script>]]>&·[2J ∷error∷x');
  expect(out).toContain('at <script>␛ (a.js)');
  expect(xml).toContain('adapter-keeps-few');
  for (const markup of ['<script>', ']]>', '\u001b']) expect(xml).not.toContain(markup);
});

slow.test.each([
  ['run', 'a.raft'],
  ['fuzz', '--runs', '1', '--ticks', '20', '--jobs', '1', '--no-shrink'],
])('`%s` says that a misspelt waiver was never used', async (...words) => {
  withoutThreads();
  const waivers = ['adapter-keeps-few', 'adapter-keep-few'].flatMap((rule) => ['--waive', rule]);
  const { status, out } = await project().type(...words, ...waivers);
  expect(status).toBe(0);
  expect(out).toContain('note: the waiver of adapter-keep-few was never used');
  if (words[0] === 'run') expect(out).not.toContain('of adapter-keeps-few was never');
});

slow.test.each([
  ['3.7.0', [expect.stringMatching(/--known \S*adapters\/known\/etcd-3\.7\.0\.json/)]],
  ['3.7.1', undefined],
])(
  'a failure on etcd raft %s suggests a list of known bugs only if one ships for that version',
  async (version, notes) => {
    const { type } = project({ name: 'etcd raft', version });
    const { out } = await type('run', 'a.raft', '--no-cause', '--json');
    const summary = JSON.parse(out.trim().split('\n').at(-1)!) as { optionNotes?: string[] };
    expect(summary.optionNotes).toEqual(notes);
  },
);

slow.test(
  'an adapter’s violation shrinks to one `call`, with the smallest argument that fails',
  async () => {
    const { folder, type } = project();
    await type('shrink', 'a.raft');
    const text = readFileSync(join(folder, 'a.shrunk.raft'), 'utf8');
    expect(text.match(/^(?:cluster|call) .*/gm)).toEqual(['cluster of 1', 'call keep 3 on 0']);
  },
);

slow.test(
  '`fuzz` finds an adapter’s violation, and a shard that waives it can be merged',
  async () => {
    const { folder, adapter } = project();
    // The threads of the built command start sooner than those of the sources.
    const type = (...words: string[]) => runProcess(folder, [...words, ...adapter]);
    const fuzz = ['fuzz', '--jobs', '1', '--ticks', '40', '--no-shrink', '--no-cause'];
    const found = await type(...fuzz, '--runs', '50', '--bail');
    expect([found.status, found.out]).toEqual([1, expect.stringContaining('adapter-keeps-few')]);
    const waived = ['--runs', '2', '--waive', 'adapter-keeps-few', '--out', 'shards'];
    expect((await type(...fuzz, ...waived, '--shard', '1/1')).status).toBe(0);
    const { status, err } = await whitewater(folder, ['merge', 'shards', '--out', 'merged']);
    expect(status, err).toBe(0);
  },
);
