// The guard of releases tells a break from an addition.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { observeAction } from '../../tools/released/action.ts';
import { accept, outcomesOf } from '../../tools/released/corpus.ts';
import { contentsOf } from '../../tools/released/junit.ts';
import { helpPage, isInHelp, observeFlags } from '../../tools/released/manual-commands.ts';
import { mistakesIn } from '../../tools/released/manual-programs.ts';
import { type Observed, Workspace } from '../../tools/released/workspace.ts';
import { slow } from '../setup/tier.ts';

const folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('an expected value changes only with a reason', () => {
  const expected = { names: { flag: ['-a'] }, results: { run: 'passed' } };
  const observed = { names: { flag: ['-b'] }, results: { run: 'failed' } };
  const breaks = () => outcomesOf(folder, expected, observed).filter(({ was, is }) => was !== is);
  const [flag, run] = breaks();
  expect([flag.what, run.what]).toEqual(['flag: -a', 'run']);
  accept(folder, run, 'the check missed a lost write');
  expect(breaks()).toEqual([flag]);
  accept(folder, flag, ' ');
  expect(breaks).toThrow('changes.jsonl:2');
});

test('a program of the manual that fails is a mistake, and not a result to record', () => {
  const results = {
    'program a.md:1': 'runs',
    'output of a.md:1': 'as shown',
    'program a.md:9': 'Error: Cannot find module',
    'types of a.md/1.mts': 'correct',
    'check of programs': 'completes',
  };
  expect(mistakesIn(results)).toEqual(['program a.md:9: Error: Cannot find module']);
});

test('a sample excuses only the absence of what it has left out', () => {
  const corpus = mkdtempSync(join(folder, 'corpus-'));
  const [whole, newest, older] = [undefined, { age: 0 }, { age: 1 }].map(
    (sample) => new Workspace(corpus, corpus, sample),
  );
  const things = ['#1', '#2', '#3'];
  const uses = [whole, newest, older].map((user) => {
    onTestFinished(() => rmSync(user.folder, { recursive: true }));
    return [user.some(things, 2).join(), user.leavesToNewest('field')];
  });
  expect(uses).toEqual([
    ['#1,#2,#3', false],
    ['#1,#3', false],
    ['#2', true],
  ]);
  const results = Object.fromEntries(things.map((thing) => [thing, 'passed']));
  older.gives('#3', 'failed');
  const outcomes = outcomesOf(
    corpus,
    { names: { field: ['a'], flag: ['-a'] }, results },
    older.observed,
  );
  expect(outcomes.map(({ what, is }) => `${what} ${is}`)).toEqual([
    'flag: -a gone',
    '#2 missing',
    '#3 failed',
  ]);
});

slow.test('a corpus records the flags and the examples that only `--help` shows', async () => {
  const user = new Workspace(mkdtempSync(join(folder, 'corpus-')), process.cwd());
  onTestFinished(() => rmSync(user.folder, { recursive: true }));
  vi.spyOn(user, 'load').mockResolvedValue(await import('../../apps/cli/program.ts'));
  await observeFlags(user);
  const { names } = user.observed;
  expect(names['flag of fuzz']).toEqual(expect.arrayContaining(['-n', '--runs', '--pace=steady']));
  const page = await helpPage(user);
  const unrecorded = names.command.flatMap((command) =>
    names[`flag of ${command}`].filter((flag) => !isInHelp(page, command, flag)),
  );
  expect(unrecorded, 'only hidden flags').toEqual(['--clientProcessId']);
  expect(page.match(/(?<=^## ).+/gm)?.sort()).toEqual(names.command);
  expect(page).toContain('\n  whitewater run my-test.raft --seed random\n');
});

test('a JUnit report may gain attributes and reword messages, but not lose or change one', () => {
  const was = '<suite tests="1"><case line="3" time="0.1"><failure message="a"/></case></suite>';
  const lost = (is: string) => contentsOf(was).filter((each) => !contentsOf(is).includes(each));
  expect(lost(was.replace('"a"', '"b" type="c"').replace('0.1', '0.2'))).toEqual([]);
  expect(lost(was.replace(' line="3"', ''))).toEqual(['/suite[1]/case[1]@line=3']);
  expect(lost(was.replace('"1"', '"2"'))).toEqual(['/suite[1]@tests=1']);
});

slow.test(
  'the action may gain optional inputs, but keeps its defaults, outputs and artifacts',
  () => {
    const project = mkdtempSync(join(folder, 'action-'));
    const user = new Workspace(mkdtempSync(join(folder, 'corpus-')), project);
    onTestFinished(() => rmSync(user.folder, { recursive: true }));
    const observed = (text: string): Observed => {
      writeFileSync(join(project, 'action.yml'), text);
      user.observed = { names: {}, results: {} };
      observeAction(user);
      return user.observed;
    };
    const action = `
inputs:
  minutes: { default: '10' }
  adapter: { required: true }
outputs:
  pages: {}
runs:
  steps:
    - { id: job, run: 'echo "name=$GITHUB_JOB" >>"$GITHUB_OUTPUT"' }
    - { uses: actions/upload-artifact@v7, with: { name: 'pages-\${{ steps.job.outputs.name }}' } }
`;
    const expected = observed(action);
    const breaks = (from: string, to: string) =>
      outcomesOf(project, expected, observed(action.replace(from, to)))
        .filter(({ was, is }) => was !== is)
        .map(({ what }) => what.split(': ').at(-1));
    expect(breaks('inputs:', 'inputs:\n  seed: {}')).toEqual([]);
    expect(breaks('inputs:', 'inputs:\n  seed: { required: true }')).toEqual(['input seed']);
    expect(breaks('required: true', "default: ''")).toEqual([]);
    expect(breaks('  adapter: { required: true }\n', '')).toEqual(['adapter']);
    expect(breaks("'10'", "'5'")).toEqual(['minutes=10']);
    expect(breaks('pages:', 'site:')).toEqual(['pages']);
    expect(breaks('GITHUB_JOB', 'GITHUB_RUN_ID')).toEqual(['pages-raft', 'pages-raft']);
  },
);
