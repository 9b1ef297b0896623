// `--fail-on` and `--waive`: what fails, what warns, and what records the choice.

import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { createCluster, runScenario } from '../../api/index.ts';
import { mergeWarningsByRule } from '../../apps/cli/shared/report/warnings.ts';
import { parseShardFile, shardFileText } from '../../apps/cli/shared/fuzzing/shard-file.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { prepareRunForPage } from '../../apps/system/page/carry.ts';
import { runTest } from '../../dsl/index.ts';
import { RandomRun, readReplayId, formatReplayId } from '../../fuzz/index.ts';
import { replayOf } from '../../apps/command-line/index.ts';
import { long, slow } from '../setup/tier.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf, oddLibrary, useOddLibrary } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

const ELECTION = 'cluster of 1\ntick 40\nno convergence\n';
const NEW = { failOn: 'act' } as const;
const FUZZ = 'fuzz --adapter odd --ticks 5 --nodes 1 --profile clients --no-cause --jobs 1';

function commandsIn(files: Record<string, string> = { 'a.raft': ELECTION }) {
  const folder = folderWith(files);
  const ww = (line: string) => whitewater(folder, line.replace(/^whitewater /, '').split(' '));
  return { ww, folder };
}

test.each([
  ['--waive vote-clered', 'did you mean `vote-cleared`'],
  ['--waive election-safety', 'two-leaders'],
  ['--waive states-differ', 'cannot be waived'],
  ['--waive two-votes,vote-cleared', 'its own --waive'],
  ['--fail-on harm', 'Use outcome'],
])('%s is refused with advice', async (words, advice) => {
  const { status, err } = await commandsIn().ww(`run ${words}`);
  expect([status, err]).toEqual([2, expect.stringContaining(advice)]);
});

slow.test('a weaker finding warns, and the command of the summary makes it fail', async () => {
  useOddLibrary('hides-vote', NEW);
  const { ww } = commandsIn({ 'a.raft': ELECTION, 'b.raft': ELECTION });
  const summary = objectsOf(await ww('run --adapter odd --json')).at(-1);
  const command = 'whitewater run a.raft --seed 1 --adapter odd --fail-on convention';
  expect(summary).toMatchObject({
    status: 0,
    failOn: 'act',
    ruleWarnings: [{ rule: 'vote-cleared', evidence: 'convention', runs: 2, command }],
  });
  expect(objectsOf(await ww(`${command} --json --no-cause`))[1]).toMatchObject({
    evidence: 'convention',
    failure: { finding: { rule: 'vote-cleared' } },
  });
  for (const reporter of ['text', 'tap', 'junit', 'markdown']) {
    const { out } = await ww(`run --adapter odd --reporter ${reporter}`);
    expect(out.split(command), reporter).toHaveLength(2);
  }
});

test('rules that guard safety come first, each with the example that no other rule precedes', () => {
  const base = { property: 'election-safety', evidence: 'act', message: '', runs: 1 } as const;
  const joined = mergeWarningsByRule([
    { ...base, rule: 'other', guardsSafety: false, index: 0, after: [], runs: 9 },
    { ...base, rule: 'safety', guardsSafety: true, index: 0, after: ['other'] },
    { ...base, rule: 'safety', guardsSafety: true, index: 5, after: [] },
  ]);
  expect(joined).toMatchObject([{ rule: 'safety', runs: 2, index: 5 }, { rule: 'other' }]);
});

test('a waiver that is used is in the summary', async () => {
  const { ww } = commandsIn();
  const waivers = [{ rule: 'vote-cleared', reason: 'it stores that it leads' }];
  useOddLibrary('hides-vote');
  expect(objectsOf(await ww('run --adapter odd --waive vote-cleared --json')).at(-1)).toMatchObject(
    {
      status: 0,
      waivers: [{ rule: 'vote-cleared', waiver: 'by-user', runs: 1 }],
    },
  );
  useOddLibrary('hides-vote', { ...NEW, waivers });
  expect((await ww('run --adapter odd')).out).toContain('not checked: vote-cleared (waived)');
  expect((await ww('run --adapter odd --verbose')).out).toContain(waivers[0].reason);
});

test('an option overrides a line, and that the adapter; a failure saved without one means convention', async () => {
  useOddLibrary('hides-vote', NEW);
  const { ww } = commandsIn({
    'line.raft': `fail on convention\n${ELECTION}`,
    'waived.raft': `fail on convention\nwaive vote-cleared\n${ELECTION}`,
    'old.raft': withStatementChecksum(`edition 0.6\n${ELECTION}`),
    'outcome.raft': `waive states-differ\n${ELECTION}`,
  });
  const statuses = [];
  for (const words of [
    'line.raft',
    'line.raft --fail-on act',
    'waived.raft',
    'old.raft',
    'outcome.raft',
  ])
    statuses.push((await ww(`run ${words} --adapter odd --no-cause`)).status);
  expect(statuses).toEqual([1, 0, 0, 1, 2]);
});

test.each([
  ['a shrunk failure of 0.5.0', '# Durable promises breaks: n0 clears its vote.', 1],
  ['a recorded run of 0.5.0', '# ticket 0.5.0:crash:1.2:on=odd-1:a81e', 1],
  ['what `replay` saved', '# replay id 2.0.0:crash:1.2:on=odd-1:a81e\nedition 2.0', 1],
  ['what `shrink` saved', '# Failed on odd 1\nedition 2.0', 1],
  ['a recorded run of the built-in Raft', '# replay id 2.0.0:crash:1.2:a81e\nedition 2.0', 0],
  ['a failure of the built-in Raft', '# Failed on the built-in Raft\nedition 2.0', 0],
  ['a written test', '# n0 keeps its vote.', 0],
])(
  'only a library’s failure means convention without a checksum: %s',
  async (_, header, status) => {
    useOddLibrary('hides-vote', NEW);
    const { ww } = commandsIn({ 'a.raft': `${header}\n${ELECTION}` });
    const ran = await ww('run a.raft --adapter odd --no-cause --json');
    expect(ran.status).toBe(status);
    expect(ran.out).toContain('"rule":"vote-cleared"');
  },
);

slow.test(
  'a list and a shard of 2.0.0 stay valid once the adapter’s default is `act`',
  async () => {
    useOddLibrary('hides-vote');
    withoutThreads();
    const { ww, folder } = commandsIn();
    await ww('run a.raft --adapter odd --known k.json --update-known');
    await ww(`${FUZZ} --runs 2 --shard 1/1 --no-shrink --out shard`);
    const [path] = globSync('shard/*.shard.json', { cwd: folder }).map((one) =>
      resolve(folder, one),
    );
    const shard = parseShardFile(readFileSync(path, 'utf8'), path);
    const whole = { ...shard.whole, identity: { ...shard.whole.identity, version: '2.0.0' } };
    writeFileSync(path, shardFileText({ ...shard, whole }));
    useOddLibrary('hides-vote', NEW);
    const listed = objectsOf(await ww('run a.raft --adapter odd --known k.json --json')).at(-1);
    expect(listed).toMatchObject({ status: 0, knownFindings: { stale: [], seen: [{ entry: 0 }] } });
    const merged = await ww('merge shard --adapter odd --no-cause --out merged --json');
    expect(merged.status).toBe(1);
    expect(objectsOf(merged).find(({ type }) => type === 'bug')).toMatchObject({
      smallest: { finding: { rule: 'vote-cleared' } },
    });
  },
);

test('a replay id records both, and means convention without them', () => {
  const spec = { seed: '1', profile: 'clients', overrides: { ticks: 5, nodes: 1 } } as const;
  expect(formatReplayId('0.5.0', { ...spec, failOn: 'convention', waive: [] })).toBe(
    formatReplayId('0.5.0', spec),
  );
  const run = new RandomRun(spec, { raft: oddLibrary('hides-vote', NEW), waive: ['two-votes'] });
  expect(readReplayId(formatReplayId('0.7.0', run.spec, 'odd'))).toMatchObject({
    spec: { failOn: 'act', waive: ['two-votes'] },
  });
  expect(readReplayId(formatReplayId('0.6.0', spec, 'odd'))).toMatchObject({
    spec: { failOn: 'convention' },
  });
});

slow.test('what fuzz saves and prints fails again without the option', async () => {
  useOddLibrary('hides-vote', NEW);
  withoutThreads();
  const { ww } = commandsIn({});
  const lines = objectsOf(await ww(`${FUZZ} --runs 3 --fail-on convention --shrink-runs 3 --json`));
  const bug = lines.find(({ type }) => type === 'bug') as Record<'plan' | 'shrunk', string> & {
    smallest: { ticket: string };
  };
  expect(bug).toMatchObject({ evidence: 'convention' });
  expect(lines.at(-1)).toMatchObject({
    commonCause: { count: 3, total: 3, rule: 'vote-cleared', smallest: { place: bug.shrunk } },
  });
  for (const words of [`run ${bug.plan}`, `run ${bug.shrunk}`, `replay ${bug.smallest.ticket}`])
    expect((await ww(`${words} --adapter odd --no-cause`)).status, words).toBe(1);
});

long.test('shards add up their warnings, and merge refuses a mix', async () => {
  useOddLibrary('hides-vote', NEW);
  withoutThreads();
  const { ww } = commandsIn({});
  await ww(`${FUZZ} --runs 2 --shard 1/2 --out one`);
  await ww(`${FUZZ} --runs 2 --shard 2/2 --out two`);
  await ww(`${FUZZ} --runs 2 --shard 2/2 --out other --fail-on outcome`);
  const summary = objectsOf(await ww('merge one two --adapter odd --json')).at(-1);
  const [warning] = summary?.ruleWarnings as { command: string }[];
  expect([summary?.status, warning]).toMatchObject([0, { rule: 'vote-cleared', runs: 2 }]);
  expect((await ww(`${warning.command} --no-cause`)).status).toBe(1);
  const mixed = await ww('merge one other');
  expect(mixed.status).toBe(2);
  expect(mixed.err).toContain('--fail-on outcome instead of --fail-on act');
  expect((await ww('merge one two --fail-on outcome')).status).toBe(2);
});

test('the API takes both, and its scenarios record them', () => {
  const adapter = oddLibrary('hides-vote');
  const cluster = createCluster({ nodes: 1, adapter, failOn: 'act' });
  cluster.tick(40);
  expect(cluster.warnings).toMatchObject([{ rule: 'vote-cleared' }]);
  expect(runScenario(cluster.scenario(), { adapter }).tests[0].warnings).toEqual(cluster.warnings);
  expect(runScenario(ELECTION, { adapter, waive: ['vote-cleared'] }).passed).toBe(true);
  expect(() => runScenario(ELECTION, { waive: ['states-differ'] })).toThrow(RangeError);
  expect(() => createCluster({ failOn: 'harm' as never })).toThrow(RangeError);
});

test('a page computes its run from a text that has the options as lines', async () => {
  const engine = await loadEngine();
  const [test] = engine.parseFile('a.raft', `fail on act\n${ELECTION}`, {
    read: () => undefined,
  }).tests;
  const result = runTest(test, {});
  const replay = replayOf(result, test, [test], { failOn: 'outcome', waive: ['two-votes'] });
  expect(
    await prepareRunForPage({ test, result, replay }, engine, new AbortController().signal),
  ).toMatchObject({
    recorded: null,
    scenario: { text: `fail on outcome\nwaive two-votes\n${ELECTION}` },
  });
});

long.test('with outcome, runs and shrinking go on past a broken act rule', async () => {
  withoutThreads();
  const { ww } = commandsIn({});
  const bug = `--bug ${resolve('fixtures/bugs/read-quorum-off-by-one')} --no-cause --json`;
  const lines = objectsOf(
    await ww(`fuzz ${bug} --fail-on outcome --runs 300 --bail --shrink-runs 100`),
  );
  const { shrunk } = lines.find(({ type }) => type === 'bug') as { shrunk: string };
  expect(objectsOf(await ww(`run ${shrunk} ${bug}`))[0]).toMatchObject({
    evidence: 'outcome',
    property: 'linearizability',
    ruleWarnings: [{ evidence: 'act', guardsSafety: true }],
  });
});
