// Records the corpus of a release: what it ships, what it writes, and what all of that gives.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import type * as Data from '../../apps/page-data/index.ts';
import { RANDOM_FAULTS, RANDOM_PROFILES } from '../../dsl/index.ts';
import { type Overrides, formatReplayId } from '../../fuzz/index.ts';
import { EDITION_NAMES, isNewerVersion } from '../../sim/index.ts';
import { CORPORA, expectedOf, observe, releases, writeExpected } from './corpus.ts';
import { helpPage } from './manual-commands.ts';
import { shownBy } from './manual-names.ts';
import { mistakesIn } from './manual-programs.ts';
import { MANUAL, packManual } from './manual.ts';
import {
  FUZZ_SESSION,
  FAILURES,
  FORGETFUL,
  FORGETFUL_RUNS,
  LAB,
  MANUAL_PARTS,
  PARTS,
} from './parts.ts';
import { packProjects, PROJECTS } from './projects.ts';
import { writeHostCode } from './record-host.ts';
import { writeServerData } from './record-servers.ts';
import { interruptSession, writeAdapterSessions, writeShards } from './record-sessions.ts';
import { writeServerProjects } from './server-projects.ts';
import { type Observed, Workspace } from './workspace.ts';

const REPLAY_IDS = 210;
const ADAPTER_REPLAY_IDS = 14;
/** Their number shares no factor with that of the profiles, so every pair occurs. */
const OVERRIDES: readonly Overrides[] = [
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

/** Returns the new folder. Inputs such as histories come from the release before. */
export async function record(project: string): Promise<string> {
  const previous = join(CORPORA, releases().at(-1) ?? '');
  const user = new Workspace(previous, project);
  const corpus = join(CORPORA, user.version);
  if (existsSync(corpus))
    throw new Error(`${corpus} exists; raise the version in package.json first`);
  const remove = (...names: string[]) => {
    for (const name of names) rmSync(user.path(name), { recursive: true, force: true });
  };
  remove('changes.jsonl', 'scenarios', 'campaign', 'failures', 'server-data');
  remove('known.json', 'known', 'shards', 'course', 'lab', 'with-adapter', 'host-data');
  copyShipped(user);
  packManual(user, await helpPage(user));
  packProjects(user);
  packAdapters(user);
  await writeStored(user);
  writeServerData(user);
  writeHostData(user);
  writeHostCode(project, user.path('host-code.mjs'));
  writeKnown(user);
  writeShards(user);
  writeLab(user);
  writeServerProjects(user);
  await interruptSession(user, 'campaign', FUZZ_SESSION.split(' '));
  await writeAdapterSessions(user);
  remove('node_modules', 'adapters', 'known-out');

  const later = new Workspace(user.folder, project);
  const isShown = shownBy(later);
  const expected: Record<string, Observed> = {};
  for (const [name, part] of Object.entries(PARTS)) {
    const { names, results } = await observe(later, name, part);
    const ending = results[`check of ${name}`];
    if (ending !== 'completes') throw new Error(`the part ${name} fails: ${ending}`);
    // A recorded result counts as right from then on.
    const mistakes = mistakesIn(results);
    if (mistakes.length > 0) throw new Error(`mend the manual first:\n${mistakes.join('\n')}`);
    expected[name] = { names: narrowed(names, isShown), results };
  }
  writeExpected(user.folder, expected);
  cpSync(user.folder, corpus, { recursive: true });
  keepOnlyStoredData(previous);
  return corpus;
}

function narrowed(
  names: Observed['names'],
  isKept: (group: string, name: string) => boolean,
): Observed['names'] {
  const groups = Object.entries(names).map(
    ([group, all]) => [group, all.filter((name) => isKept(group, name))] as const,
  );
  return Object.fromEntries(groups.filter(([, kept]) => kept.length > 0));
}

/** A new release ends the promise of the manual before it. */
function keepOnlyStoredData(corpus: string): void {
  for (const name of [MANUAL, PROJECTS]) rmSync(join(corpus, `${name}.tar.gz`), { force: true });
  const expected: Record<string, Observed> = {};
  for (const [part, { names, results }] of Object.entries(expectedOf(corpus))) {
    if (part in MANUAL_PARTS) continue;
    expected[part] = { names: narrowed(names, (group) => !group.startsWith('JSON')), results };
  }
  writeExpected(corpus, expected);
}

function copyShipped(user: Workspace): void {
  const { project } = user;
  const words = ['czf', user.path('scenarios.tar.gz'), '--numeric-owner', 'scenarios'];
  execFileSync('tar', words, { cwd: project });
  const filter = (file: string) => !file.endsWith('.md');
  cpSync(join(project, 'adapters/javascript'), user.path('adapter'), { recursive: true, filter });
}

function packAdapters(user: Workspace): void {
  const cwd = user.project;
  const files = globSync(ADAPTER_FILES, { cwd }).sort();
  execFileSync('tar', ['czf', user.path('adapters.tar.gz'), '--numeric-owner', ...files], { cwd });
}

async function writeStored(user: Workspace): Promise<void> {
  const { stdout } = user.node(user.command, ...FAILURES.split(' '), FORGETFUL, '--json');
  const implementation = /:on=([^:]+)/.exec(stdout)?.[1];
  // Each edition that a replay id can have is frozen.
  const editions = EDITION_NAMES.filter(
    (name) => name !== '0.1' && !isNewerVersion(name, user.version),
  );
  const replayIds = Array.from({ length: REPLAY_IDS + ADAPTER_REPLAY_IDS }, (_, count) => {
    const profile = RANDOM_PROFILES[count % RANDOM_PROFILES.length];
    const edition = editions[count % editions.length];
    const overrides = OVERRIDES[count % OVERRIDES.length];
    const spec = { seed: `2.${count}`, profile, overrides, edition };
    if (count < REPLAY_IDS) return formatReplayId(user.version, spec);
    return formatReplayId(user.version, { ...spec, overrides: { ticks: 200 } }, implementation);
  });
  writeFileSync(user.path('tickets.txt'), `${replayIds.join('\n')}\n`);
  rmSync(user.path('random.plan.raft'));
  user.whitewater(
    `replay ${replayIds[RANDOM_PROFILES.indexOf('everything')]} --save random.plan.raft`,
  );
  const tests = [...RANDOM_PROFILES, ...RANDOM_FAULTS].map(
    (name) => `test "${name}"\ncluster of 3\nrun random 10 ticks with ${name}\n`,
  );
  writeFileSync(user.path('random-faults.raft'), tests.join('\n'));
  for (const name of ['passing', 'failing'])
    user.whitewater(`run ${name}.raft --trace-out ${name}.trace.jsonl`);
  const { encodeLink } = await user.load<typeof Data>('apps/page-data/index.ts');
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
    execFileSync(process.execPath, words, { cwd: user.project });
  };
  for (const bugs of [['panic'], ['vote-not-saved', 'panic']]) {
    layOut(...bugs);
    user.whitewater(LAB);
  }
  layOut('panic');
  user.pack('course');
  // The adapter is built again, and `.gitignore` would keep the folder out of the repository.
  for (const name of user.list('lab').filter((one) => one !== 'failures'))
    rmSync(user.path(`lab/${name}`), { recursive: true });
}
