// Records the corpus of a release: what it ships, what it writes, and what all of that gives.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { transformSync } from 'esbuild';
import type * as Whitewater from '../../index.ts';
import type * as Data from '../../apps/web/data/index.ts';
import { CORPORA, observe, releases } from './corpus.ts';
import { programOf } from './declarations.ts';
import { CAMPAIGN, FAILURES, FORGETFUL, PARTS } from './parts.ts';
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
  copyShipped(user);
  await writeStored(user);
  await interruptSession(user);
  remove('node_modules', 'types');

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
  const page = readFileSync(join(project, 'docs/api.md'), 'utf8');
  mkdirSync(user.path('programs'));
  // A block that is followed by its output is a whole program.
  const blocks = page.matchAll(/^```ts\n((?:(?!```).*\n)*)```\n(?:(?!```).*\n)*```text$/gm);
  for (const [offset, [, source]] of [...blocks].entries()) {
    writeFileSync(
      user.path(`programs/${offset + 1}.mjs`),
      transformSync(source, { loader: 'ts' }).code,
    );
  }
  const filter = (file: string) => !file.endsWith('.md');
  cpSync(join(project, 'adapters/javascript'), user.path('adapter'), { recursive: true, filter });
}

async function writeStored(user: Workspace): Promise<void> {
  const { RANDOM_FAULTS, RANDOM_PROFILES, ticketOf } =
    await user.load<typeof Whitewater>('whitewater');
  const { stdout } = user.node(user.command, ...FAILURES.split(' '), FORGETFUL);
  const implementation = /:on=([^:]+)/.exec(stdout)?.[1];
  const tickets = Array.from({ length: TICKETS + ADAPTER_TICKETS }, (_, count) => {
    const profile = RANDOM_PROFILES[count % RANDOM_PROFILES.length];
    const spec = { seed: `2.${count}`, profile, overrides: OVERRIDES[count % OVERRIDES.length] };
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
  const { encodeLink } = await user.load<typeof Data>('dist/apps/web/data/index.js');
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
  mkdirSync(user.path('server-data'));
  user.node('servers.mjs', user.project, user.path('server-data'), '30');
  // Locks, ports and the key are made anew at each start.
  for (const name of readdirSync(user.path('server-data'), { recursive: true, encoding: 'utf8' })) {
    const file = user.path(`server-data/${name}`);
    if (
      !name.endsWith('.log') &&
      statSync(file, { throwIfNoEntry: false })?.isDirectory() === false
    )
      rmSync(file, { force: true });
  }
}

async function interruptSession(user: Workspace): Promise<void> {
  // A stop can come before the first run, so each attempt waits longer.
  for (let waitMs = 1000; waitMs < 60_000; waitMs *= 1.3) {
    const limit = { timeout: Math.round(waitMs), killSignal: 'SIGINT' } as const;
    const words = [user.command, ...CAMPAIGN.split(' ')];
    await once(
      spawn(process.execPath, words, { cwd: user.folder, stdio: 'ignore', ...limit }),
      'exit',
    );
    const saved = existsSync(user.path('campaign')) ? user.list('campaign', '.progress.json') : [];
    if (saved.some((name) => /"totals":\{"runs":[1-9]/.test(user.read(`campaign/${name}`)))) return;
  }
  throw new Error(`\`whitewater ${CAMPAIGN}\` left no progress when it was interrupted`);
}
