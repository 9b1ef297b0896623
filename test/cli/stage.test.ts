// `--stage`, and `stage` in the project file: what is tested, what says so, and what keeps it.

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { slow } from '../setup/tier.ts';
import { runProcess } from './built-command.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { useYoungRaft } from './young-raft.ts';

const ELECTION = 'cluster of 3\ntick until one leader\n';
const RESTART =
  'cluster of 3\nclient a\ntick until all has applied a\ncrash all\nrestart all\neventually all has applied a within 100\n';
const FUZZ = 'fuzz --jobs 1 --no-cause --no-shrink --nodes 3 --pace stepwise --ticks 25';

function projectAt(stage?: string, files: Record<string, string> = { 'a.raft': ELECTION }) {
  withoutThreads();
  const project = JSON.stringify({ adapter: 'young', stage });
  const folder = folderWith({ 'whitewater.config.json': project, ...files });
  const ww = (line: string) => whitewater(folder, line.replace(/^whitewater /, '').split(' '));
  const summaryOf = async (line: string) => objectsOf(await ww(`${line} --json`)).at(-1)!;
  return { folder, ww, summaryOf };
}

test('an unknown stage gets its place and a suggestion', async () => {
  const { ww } = projectAt(undefined, { 'a.raft': `stage election\n${ELECTION}` });
  for (const [line, place] of [
    ['run', 'a.raft:1'],
    ['fuzz --stage election', '--stage'],
    ['check-adapter --stage election', '--stage'],
  ]) {
    useYoungRaft();
    const { status, out, err } = await ww(line);
    expect([status, out + err]).toEqual([2, expect.stringContaining(place)]);
    expect(out + err).toContain('did you mean `elections`');
  }
});

slow.test.each([
  ['elections', {}, ELECTION],
  ['elections', {}, 'cluster of 3\nclient a\neventually all has applied a within 100\n'],
  ['replication', { replicates: true }, RESTART],
])('a failure suggests the stage %s, with a command that passes', async (stage, youth, text) => {
  useYoungRaft(youth);
  const { ww, summaryOf } = projectAt(undefined, { 'a.raft': text, 'b.raft': ELECTION });
  const command = `whitewater run . --stage ${stage}`;
  expect(objectsOf(await ww('run a.raft --no-cause --json'))[1]).toMatchObject({
    failure: { suggestedStage: { stage } },
  });
  expect((await ww('run --no-cause')).out).toContain(`\n  ${command}\n`);
  expect(await summaryOf(command)).toMatchObject({ status: 0, stage });
});

slow.test('a black box that takes no writes is told what the first stage needs', async () => {
  useYoungRaft({ declares: { reports: [] } });
  const { summaryOf } = projectAt(undefined, { 'a.raft': 'cluster of 1\n' });
  expect((await summaryOf('run')).suggestedStage).toMatchObject({
    stage: 'elections',
    observed: expect.stringContaining('`status`') as unknown,
  });
});

slow.test('no stage is suggested if another run has applied a write', async () => {
  useYoungRaft({ replicates: true, bug: 'no-writes-among-three' });
  const files = { 'a.raft': 'cluster of 3\n', 'b.raft': 'cluster of 1\n' };
  const outcome = async (line: string) => {
    const { status, out } = await projectAt(undefined, files).ww(line);
    return [status, /--stage\s+elections/.test(out)];
  };
  expect(await outcome('run a.raft --no-cause')).toEqual([1, true]);
  expect(await outcome('run --no-cause')).toEqual([1, false]);
  expect(
    await outcome(`${FUZZ.replace(' --nodes 3', '')} --seed 1 --runs 6 --stage replication`),
  ).toEqual([1, false]);
});

test('a wrong test or a bug suggests no stage', async () => {
  useYoungRaft({ replicates: true });
  const lost =
    'cluster of 3\nelect 0\nisolate 0\nclient 1 sends a to 0\ntick 50\ncheck no leader\n';
  const { summaryOf } = projectAt(undefined, { 'a.raft': lost });
  const summary = await summaryOf('run --no-cause');
  expect([summary.status, summary.suggestedStage]).toEqual([1, undefined]);
});

slow.test('every summary names the stage, and what it leaves out', async () => {
  useYoungRaft();
  const { ww, summaryOf } = projectAt('elections');
  for (const line of ['run', 'run --reporter tap', 'run --reporter markdown', `${FUZZ} --runs 2`]) {
    const { status, out } = await ww(line);
    expect([status, out], line).toEqual([0, expect.stringContaining('young 1 at stage elections')]);
    expect(out, line).toMatch(/not checked.*writes, reads/is);
  }
  expect((await ww('run --reporter junit')).out).toContain('name="stage" value="elections"');
  expect(await summaryOf(`${FUZZ} --runs 2`)).toMatchObject({
    stage: 'elections',
    gaps: expect.arrayContaining([
      expect.objectContaining({ kind: 'unchecked', code: 'stage/elections' }),
    ]) as unknown,
  });
});

slow.test('the HTML report names the stage', async () => {
  // In this process, `--html` would download the viewer's libraries and build it.
  const adapter = `"${process.execPath}" "${resolve('adapters/javascript/main.mjs')}"`;
  const project = JSON.stringify({ adapter, stage: 'elections' });
  const folder = folderWith({ 'whitewater.config.json': project, 'a.raft': ELECTION });
  const { status, err } = await runProcess(folder, ['run', '--html', 'pages']);
  expect(status, err).toBe(0);
  expect(readFileSync(join(folder, 'pages/index.html'), 'utf8')).toContain('stage elections');
});

test('a `stage` line is named too, and is skipped at an earlier stage', async () => {
  useYoungRaft({ replicates: true });
  const { ww, summaryOf } = projectAt(undefined, { 'a.raft': `stage replication\n${ELECTION}` });
  for (const line of ['run', 'run --stage persistence'])
    expect(await summaryOf(line)).toMatchObject({ passed: 1, stage: 'replication' });
  expect((await ww('run --stage elections')).out).toContain('needs the stage `replication`');
});

slow.test('a saved failure and a replay id keep their stage', async () => {
  useYoungRaft({ replicates: true, bug: 'commits-alone' });
  const { folder, ww, summaryOf } = projectAt('elections');
  const found = objectsOf(await ww(`${FUZZ} --runs 30 --bail --stage replication --json`));
  const { plan, smallest } = found.find(({ type }) => type === 'bug') as {
    plan: string;
    smallest: { ticket: string; hash: string };
  };
  expect(smallest.ticket).toContain(':stage=replication:');
  expect(readFileSync(join(folder, plan), 'utf8')).toContain('\nstage replication\n');
  for (const line of [`run ${plan}`, `replay ${smallest.ticket}`]) {
    const again = objectsOf(await ww(`${line} --no-cause --json`)).find((one) => 'hash' in one);
    expect(again, line).toMatchObject({ stage: 'replication', hash: smallest.hash });
  }
  expect((await ww(`replay ${smallest.ticket} --stage elections`)).status).toBe(2);

  // An earlier stage cannot meet that bug, whether it is fixed or not.
  const earlier = objectsOf(await ww(`${FUZZ} --runs 1 --json`));
  expect(earlier.filter(({ answer }) => answer === 'fixed')).toEqual([]);
  expect(earlier.find(({ type }) => type === 'saved')).toMatchObject({ verdicts: ['skipped'] });
  expect(await summaryOf(`${FUZZ} --runs 1`)).toMatchObject({ status: 0 });
});

slow.test(
  'a failure that was found without a stage does not fail the suggested session',
  async () => {
    useYoungRaft();
    const { folder, summaryOf } = projectAt();
    const { suggestedStage } = await summaryOf(`${FUZZ} --runs 1`);
    expect(readdirSync(join(folder, 'whitewater-out'))).not.toEqual([]);
    const { command } = suggestedStage as { command: string };
    expect(await summaryOf(command)).toMatchObject({ status: 0, stage: 'elections' });
  },
);

slow.test('a stage neither changes a list of known bugs nor calls one fixed', async () => {
  useYoungRaft({ replicates: true });
  const { folder, ww, summaryOf } = projectAt(undefined, { 'a.raft': RESTART });
  await ww('run a.raft --no-cause --known known.json --update-known');
  const listed = readFileSync(join(folder, 'known.json'), 'utf8');
  const staged = `${FUZZ} --runs 2 --stage replication --known known.json --update-known`;
  const { knownFindings } = await summaryOf(staged);
  expect(knownFindings).toMatchObject({ fixed: [], undecided: [{ entry: 0 }] });
  expect(readFileSync(join(folder, 'known.json'), 'utf8')).toBe(listed);
});

slow.test('shards keep their stage, and merge only with the same', async () => {
  useYoungRaft({ replicates: true });
  const { ww, summaryOf } = projectAt('elections');
  const session = `${FUZZ} --runs 4 --stage replication`;
  for (const index of [1, 2]) await ww(`${session} --shard ${index}/2 --out s${index}`);
  const { hash } = await summaryOf(session);
  expect(await summaryOf('merge s1 s2')).toMatchObject({ stage: 'replication', hash });
  await ww(`${FUZZ} --runs 4 --shard 2/2 --out other`);
  expect((await ww('merge s1 other')).err).toContain('--stage elections instead of');
});
