// Records the corpus of a release: what it ships, what it writes, and what all of that gives.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { transformSync } from 'esbuild';
import { globSync } from 'tinyglobby';
import type * as Whitewater from '../../index.ts';
import type * as Data from '../../apps/web/data/index.ts';
import { EDITION_NAMES, isNewerVersion } from '../../sim/index.ts';
import { CORPORA, observe, releases } from './corpus.ts';
import { programOf } from './declarations.ts';
import { CAMPAIGN, FAILURES, FORGETFUL, FORGETFUL_RUNS, LAB, PARTS } from './parts.ts';
import { writeServerData } from './record-servers.ts';
import { interruptSession, writeAdapterSessions, writeShards } from './record-sessions.ts';
import { writeServerProjects } from './server-projects.ts';
import { type Observed, Workspace } from './workspace.ts';

const TICKETS = 210;
const ADAPTER_TICKETS = 14;
/** Their number shares no factor with that of the profiles, so every pair occurs. */
const OVERRIDES: readonly Whitewater.Overrides[] = [
  {},
  { ticks: 300, nodes: 5, pace: 'steady' },
  { ticks: 300, pace: 'stepwise' },
  { ticks: 300, learners: 1, gap: 4, clients: 2, keys: 1 },
  { ticks: 300, branches: [{ tick: 100, seed: 'b' }] },
];

/** What builds etcd's adapter, and the lists of known bugs. Go fetches the library. */
const ADAPTER_FILES = [
  'adapters/{etcd,go,go/folder,go/protocol}/{*.go,go.mod,go.sum}',
  'adapters/{etcd,raft-rs}/findings/*.raft',
  'adapters/known/*.json',
  '!**/*_test.go',
];

const PROGRAM_PAGES = [
  'docs/reference/api.md',
  'docs/internals/embedding.md',
  'examples/embedding/README.md',
];

/** Returns the new folder in `corpora`. Inputs such as histories come from the release before. */
export async function record(project: string, corpora: string): Promise<string> {
  const user = new Workspace(join(CORPORA, releases().at(-1) ?? ''), project);
  const corpus = join(corpora, user.version);
  if (existsSync(corpus))
    throw new Error(`${corpus} exists; raise the version in package.json first`);
  const remove = (...names: string[]) => {
    for (const name of names) rmSync(user.path(name), { recursive: true, force: true });
  };
  remove('changes.jsonl', 'types', 'scenarios', 'programs', 'campaign', 'failures', 'server-data');
  remove('known.json', 'known', 'shards', 'course', 'lab', 'with-adapter', 'host-data');
  copyShipped(user);
  packAdapters(user);
  await writeStored(user);
  writeServerData(user);
  writeHostData(user);
  writeKnown(user);
  writeShards(user);
  writeLab(user);
  writeServerProjects(user);
  await interruptSession(user, 'campaign', CAMPAIGN.split(' '));
  await writeAdapterSessions(user);
  remove('node_modules', 'types', 'adapters', 'known-out', 'course');

  const later = new Workspace(user.folder, project);
  const expected: Record<string, Observed> = {};
  for (const [name, part] of Object.entries(PARTS)) {
    const { names, results } = await observe(later, name, part);
    const ending = results[`check of ${name}`];
    if (ending !== 'completes') throw new Error(`the part ${name} fails: ${ending}`);
    expected[name] = {
      names,
      results: Object.fromEntries(Object.entries(results).filter(([, is]) => is !== 'kept')),
    };
  }
  writeFileSync(user.path('expected.json'), `${JSON.stringify(expected, null, 1)}\n`);
  cpSync(user.folder, corpus, { recursive: true });
  return corpus;
}

function copyShipped(user: Workspace): void {
  const { project } = user;
  const declarations = programOf([project])
    .getSourceFiles()
    .map(({ fileName }) => relative(project, fileName));
  for (const file of ['package.json', ...declarations.filter((each) => each.startsWith('dist'))]) {
    cpSync(join(project, file), user.path(`types/${file}`));
  }
  for (const [name, cwd] of [
    ['types', user.folder],
    ['scenarios', project],
  ]) {
    execFileSync('tar', ['czf', user.path(`${name}.tar.gz`), '--numeric-owner', name], { cwd });
  }
  const pages = PROGRAM_PAGES.map((page) => readFileSync(join(project, page), 'utf8')).join('\n');
  mkdirSync(user.path('programs'));
  // A block that is followed by its output is a whole program.
  const blocks = pages.matchAll(/^```ts\n((?:(?!```).*\n)*)```\n(?:(?!```).*\n)*```text$/gm);
  for (const [offset, [, source]] of [...blocks].entries()) {
    writeFileSync(
      user.path(`programs/${offset + 1}.mjs`),
      transformSync(source, { loader: 'ts' }).code,
    );
  }
  const filter = (file: string) => !file.endsWith('.md');
  cpSync(join(project, 'adapters/javascript'), user.path('adapter'), { recursive: true, filter });
}

function packAdapters(user: Workspace): void {
  const cwd = user.project;
  const files = globSync(ADAPTER_FILES, { cwd }).sort();
  execFileSync('tar', ['czf', user.path('adapters.tar.gz'), '--numeric-owner', ...files], { cwd });
}

async function writeStored(user: Workspace): Promise<void> {
  const { RANDOM_FAULTS, RANDOM_PROFILES, ticketOf } =
    await user.load<typeof Whitewater>('whitewater');
  const { stdout } = user.node(user.command, ...FAILURES.split(' '), FORGETFUL, '--json');
  const implementation = /:on=([^:]+)/.exec(stdout)?.[1];
  // Each edition that a replay id can have is frozen.
  const editions = EDITION_NAMES.filter(
    (name) => name !== '0.1' && !isNewerVersion(name, user.version),
  );
  const tickets = Array.from({ length: TICKETS + ADAPTER_TICKETS }, (_, count) => {
    const profile = RANDOM_PROFILES[count % RANDOM_PROFILES.length];
    const edition = editions[count % editions.length];
    const overrides = OVERRIDES[count % OVERRIDES.length];
    const spec = { seed: `2.${count}`, profile, overrides, edition };
    if (count < TICKETS) return ticketOf(user.version, spec);
    return ticketOf(user.version, { ...spec, overrides: { ticks: 200 } }, implementation);
  });
  writeFileSync(user.path('tickets.txt'), `${tickets.join('\n')}\n`);
  rmSync(user.path('random.plan.raft'));
  user.whitewater(
    `replay ${tickets[RANDOM_PROFILES.indexOf('everything')]} --save random.plan.raft`,
  );
  const tests = [...RANDOM_PROFILES, ...RANDOM_FAULTS].map(
    (name) => `test "${name}"\ncluster of 3\nrun random 10 ticks with ${name}\n`,
  );
  writeFileSync(user.path('random-faults.raft'), tests.join('\n'));
  for (const name of ['passing', 'failing'])
    user.whitewater(`run ${name}.raft --trace-out ${name}.trace.jsonl`);
  const { encodeLink } = await user.load<typeof Data>('apps/web/data/index.ts');
  const scenario = {
    file: 'passing.raft',
    text: user.read('passing.raft'),
    used: [],
    test: 0,
    seed: '7',
  };
  writeFileSync(
    user.path('link.txt'),
    `#${await encodeLink({ scenario, at: 20 }, user.version)}\n`,
  );
}

function writeHostData(user: Workspace): void {
  mkdirSync(user.path('host-data'));
  const { status, stderr } = user.node('hosts.mjs', 'host-data', 'create');
  if (status !== 0) throw new Error(`hosts.mjs writes no stores: ${stderr}`);
}

/** A list with a failed statement and the failures of random runs, and the edition of those runs. */
function writeKnown(user: Workspace): void {
  const update = ['--known', 'known.json', '--update-known', '--adapter', FORGETFUL];
  user.whitewater('run failing.raft', ...update);
  const { of } = user.whitewater(`${FORGETFUL_RUNS} --out known-out`, ...update);
  if (!existsSync(user.path('known')))
    throw new Error(`\`whitewater ${FORGETFUL_RUNS}\` found no bug in \`${FORGETFUL}\``);
  writeFileSync(user.path('edition.txt'), `${of('campaign')[0].edition}\n`);
}

/** A results folder with two saved failures, and the student's code after one of them was fixed. */
function writeLab(user: Workspace): void {
  const layOut = (...bugs: string[]): void => {
    const words = ['test/lab/lay-out.ts', user.path('course'), '2025', ...bugs];
    execFileSync(process.execPath, ['--import', 'tsx', ...words], { cwd: user.project });
  };
  for (const bugs of [['panic'], ['vote-not-saved', 'panic']]) {
    layOut(...bugs);
    user.whitewater(LAB);
  }
  layOut('panic');
  execFileSync('tar', ['czf', 'course.tar.gz', '--numeric-owner', 'course'], { cwd: user.folder });
  // The adapter is built again, and `.gitignore` would keep the folder out of the repository.
  for (const name of user.list('lab').filter((one) => one !== 'failures'))
    rmSync(user.path(`lab/${name}`), { recursive: true });
}
