// A project whose file names a service: the guide, and every command that gets the service from there.

import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { TaskMeta } from 'vitest';
import { expect, test } from 'vitest';
import { runFile } from '../../integrations/node/index.ts';
import { checkOptions } from '../../integrations/vitest/options.ts';
import { projectUse } from '../../integrations/vitest/project.ts';
import { raftFile } from '../../integrations/vitest/runtime.ts';
import { blocksOf } from '../../tools/docs/pages.ts';
import { assertShown, commandsOf } from '../docs/transcripts.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { withoutThreads } from './fuzz/local-workers.ts';

const GUIDE = blocksOf('docs/testing-your-service.md');
const [RIGHT, WRONG] = GUIDE.find(({ language }) => language === 'diff')!
  .text.split('\n')
  .map((line) => line.slice(1));
const CONFIG = 'whitewater.config.json';
const SAVED = `needs service "Locks"
needs invariant "a holder keeps its lock"
plan
cluster of 1
client 1 sends "acquire a 0"
client 1 sends "release a 7"
`;

function project(): string {
  const folder = folderWith({ [CONFIG]: '{ "service": "./service.mjs" }', 'saved.raft': SAVED });
  cpSync('examples/service', folder, { recursive: true });
  return folder;
}

/** A copy of a project with an edit, because vitest keeps the modules of a folder. */
function edited(folder: string, file: string, from: string, to: string): string {
  const copy = folderWith({});
  cpSync(folder, copy, { recursive: true });
  const text = readFileSync(join(copy, file), 'utf8');
  expect(text).toContain(from);
  writeFileSync(join(copy, file), text.replace(from, to));
  return copy;
}

async function typed(folder: string, line: string) {
  withoutThreads();
  const { status, out, err } = await whitewater(folder, line.split(' '));
  return { status, out, text: out + err };
}

test('the guide quotes the project of `init service`', () => {
  const files = ['locks.mjs', 'service.mjs', 'scenarios/first.raft'];
  const all = files.map((file) => readFileSync(`examples/service/${file}`, 'utf8')).join('\n');
  const quotes = GUIDE.filter(({ word }) => word === 'example');
  expect(quotes).toHaveLength(6);
  for (const { text } of quotes) expect(all).toContain(text.trimEnd());
});

test('the guide works, and its saved test is red before the fix and green after it', async () => {
  let folder = folderWith({});
  let last = '';
  for (const { language, word, text } of GUIDE) {
    if (language === 'diff') folder = edited(folder, 'locks.mjs', RIGHT, WRONG);
    if (word !== 'service') continue;
    if (language === 'js') {
      folder = edited(folder, 'locks.mjs', WRONG, RIGHT);
      const source = JSON.stringify(relative(folder, resolve('index.ts')));
      writeFileSync(join(folder, 'program.mts'), text.replace("'whitewater'", source));
      await import(join(folder, 'program.mts'));
      continue;
    }
    for (const { command, shown, status } of commandsOf(text)) {
      const ended = await typed(folder, command.replace('whitewater ', ''));
      assertShown(shown, (last = ended.out));
      expect(ended.status, ended.text).toBe(status);
    }
  }
  const saved = /view (whitewater-out\S+)/.exec(last)![1];
  expect(await typed(folder, `run ${saved}`)).toMatchObject({ status: 0 });
  const broken = edited(folder, 'locks.mjs', RIGHT, WRONG);
  expect(await typed(broken, `run ${saved}`)).toMatchObject({ status: 1 });

  const plan = readdirSync(join(broken, 'whitewater-out')).find((one) => one.includes('.plan.'))!;
  const recorded = readFileSync(join(broken, 'whitewater-out', plan), 'utf8');
  expect(recorded).toContain('needs invariant "a holder keeps its lock"');
  const id = /replay id (\S+:service=Locks:\S+)/.exec(recorded)![1];
  expect(await typed(broken, `replay ${id}`)).toMatchObject({ status: 1 });
  const elsewhere = await typed(folderWith({}), `replay ${id}`);
  expect(elsewhere).toMatchObject({ status: 2 });
  expect(elsewhere.text).toContain('needs the service Locks');
  const shrunk = await typed(broken, `shrink whitewater-out/${plan} --runs 100`);
  expect(shrunk.text).toContain('runs on the service Locks');
});

test('a saved test is an error without its service or its invariant', async () => {
  const folder = project();
  for (const line of ['run saved.raft --built-in', 'shrink saved.raft --built-in']) {
    const { status, text } = await typed(folder, line);
    expect([status, text]).toEqual([2, expect.stringContaining('needs the service "Locks"')]);
  }
  const renamed = edited(folder, 'service.mjs', 'a holder keeps', 'an owner keeps');
  const { status, text } = await typed(renamed, 'run saved.raft');
  expect([status, text]).toEqual([2, expect.stringContaining('needs the invariant "a holder')]);
  expect(() => runFile(join(folder, 'saved.raft'), { folder })).toThrow('nothing was tested');
});

test('vitest tests the service, and watches what it imports', async () => {
  const run = async (folder: string) => {
    const { tested, sources } = projectUse(join(folder, 'saved.raft'), folder, checkOptions({}));
    expect(sources).toContain(join(folder, 'locks.mjs'));
    const task = { meta: {} as TaskMeta };
    const file = { path: 'saved.raft', sources: [['saved.raft', SAVED] as const] };
    await raftFile({ ...tested, ...file, folder, seed: '1', limits: {} }).run(0, task);
    return task.meta.whitewater;
  };
  expect(await run(project())).toMatchObject({ verdict: 'passed', raft: 'the service Locks' });
  await expect(run(edited(project(), 'locks.mjs', RIGHT, WRONG))).rejects.toThrow('has lost a');
});

test('a `sometimes` that no run reaches fails the session, and a shard leaves that to `merge`', async () => {
  const folder = edited(project(), 'service.mjs', "value === 'stale token'", 'false');
  for (const shard of [1, 2]) {
    const { status } = await typed(folder, `fuzz --runs 2 --shard ${shard}/2 --out s${shard}`);
    expect(status).toBe(0);
  }
  const [merged, whole] = [await typed(folder, 'merge s1 s2'), await typed(folder, 'fuzz -n 2')];
  expect([merged.status, whole.status]).toEqual([1, 1]);
  expect(whole.out).toContain('sometimes a stale token is refused: never reached');
  expect(merged.out).toContain(/^acquire .*$/m.exec(whole.out)![0]);
  appendFileSync(join(folder, 'locks.mjs'), '// Another version.\n');
  expect((await typed(folder, 'merge s1 s2')).text).toContain('other sources');
});

test.each([
  [CONFIG, './service.mjs', './none.mjs', 'there is no file ./none.mjs'],
  [CONFIG, '{', '{ "adapter": "a",', 'its project has no "adapter"'],
  ['service.mjs', 'const service', 'const services', 'rename its export `services`'],
  ['service.mjs', 'const invariants', 'const invariant', 'rename its export `invariant`'],
  ['service.mjs', '() => new Locks()', 'Locks', 'write `() => new Locks()`'],
  ['service.mjs', 'afterCommand({', 'after({', '"tokens grow" in invariants needs one function'],
  ['locks.mjs', 'const LEASE = 30', 'throw new Error("no")', 'cannot load ./service.mjs: no'],
])('a mistake in %s is refused at once: %s → %s', async (file, from, to, message) => {
  const { status, text } = await typed(edited(project(), file, from, to), 'run saved.raft');
  expect([status, text]).toEqual([2, expect.stringContaining(message)]);
});

test.each(['suite', 'check-adapter', 'fuzz --suite'])('`%s` is not for a service', async (line) => {
  const { status, text } = await typed(project(), line);
  expect([status, text]).toEqual([2, expect.stringContaining('names a service')]);
});

test('the trace does not call the final check’s write a duplicate', async () => {
  const { out } = await typed(project(), 'run scenarios --trace');
  expect(out).toContain('converged');
  expect(out).not.toContain('was done before');
});

test('a session in which no command succeeds fails', async () => {
  const typo = edited(project(), 'service.mjs', 'return `acquire ', 'return `aquire ');
  const folder = edited(typo, 'service.mjs', 'export const sometimes', 'const unused');
  const { status, out } = await typed(
    folder,
    'fuzz --runs 1 --ticks 20 --edition 2.0 --pace steady',
  );
  expect([status, out]).toEqual([1, expect.stringContaining('no command succeeded')]);
});

test('a mistake in the workload names its line, and saves no test', async () => {
  const folder = edited(project(), 'service.mjs', 'answers.filter(isGrant)', 'answers.none.x');
  const { status, out } = await typed(folder, 'fuzz');
  expect([status, out]).toEqual([1, expect.stringMatching(/service\.mjs:13:/)]);
  expect(out).not.toMatch(/warning|\.raft/);
});

test('a trace has the service’s snapshots, up to the command that breaks a rule', async () => {
  const folder = edited(project(), 'locks.mjs', RIGHT, WRONG);
  await typed(folder, 'run saved.raft --json --trace-out trace.jsonl');
  const events = readFileSync(join(folder, 'trace.jsonl'), 'utf8').trim().split('\n');
  const snapshots = events.flatMap(
    (line) => (JSON.parse(line) as { service?: string }).service ?? [],
  );
  expect(snapshots).toEqual([
    '{"holders":[],"lastToken":0}',
    '{"holders":[["a",{"token":1,"until":30}]],"lastToken":1}',
    '{"holders":[],"lastToken":1}',
  ]);
});
