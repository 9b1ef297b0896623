// `npm run lists -- LIBRARY [ID…]` makes each change to a copy of a library, and runs the push job of `init` with the
// library's list of known bugs. A harmless change must stay green, a look-alike must be red, and neither is "fixed".

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { globSync } from 'tinyglobby';
import { loadEngine } from '../../apps/engine/load.ts';
import { runToEnd } from '../../apps/system/runs/execute.ts';
import type { Summary } from '../implementations/measure.ts';
import { LibraryCopy } from '../detection/planting-go/copy.ts';
import { LIBRARIES } from '../detection/planting-go/libraries.ts';
import { Switches } from '../detection/planting-go/switches.ts';
import { type Change, CHANGES } from './changes.ts';

const PUSH_RUNS = '200';
/** Runs whose hashes are compared, to see that a harmless change is no trivial one. */
const HASHED_RUNS = 10;
const UPDATES_MAX = 10;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    /** For the rates. With 0, the list gets none, and the job has no random runs. */
    runs: { type: 'string', default: '1000' },
    /** In place of the whole suite. It still reruns all scenarios of the list. */
    topic: { type: 'string' },
    /** Keeps the list and its rates, and takes them from there the next time. */
    keep: { type: 'string' },
    jobs: { type: 'string', default: '1' },
  },
});
const [name, ...ids] = positionals;
const library = LIBRARIES.find((one) => one.name === name);
const all = CHANGES.filter((change) => change.library === name);
if (library === undefined || ids.some((id) => all.every((change) => change.id !== id))) {
  const names = (library ? all.map(({ id }) => id) : LIBRARIES.map((one) => one.name)).join(', ');
  console.error(`type npm run lists -- LIBRARY [ID…], and choose from ${names}`);
  process.exit(2);
}

using copy = new LibraryCopy(library, process.cwd());
const folder = resolve(values.keep ?? copy.folder);
const list = join(folder, library.known);
const switches = new Switches(
  join(copy.folder, 'switches'),
  all.map(({ id }) => id),
);
let sessions = 0;
const errors = copy.plant(all);
if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
const adapter = switches.commandFor(copy.buildAdapter('planted'));
if (!existsSync(list)) prepareList(adapter);
// If the job is red anyway, a red look-alike proves nothing.
const unchanged = pushJob('harmless', adapter);
if (unchanged !== 'green') throw new Error(`without a change, the job is ${unchanged}`);
const chosen = ids.length === 0 ? all : ids.flatMap((id) => all.filter((one) => one.id === id));
const hashes = chosen.some(({ kind }) => kind === 'harmless') ? await hashesOf(adapter) : [];
for (const change of chosen) {
  switches.set(change.id);
  const changed = change.kind === 'harmless' ? await hashesOf(adapter) : undefined;
  const differing = changed?.filter((hash, at) => hash !== hashes[at]).length ?? 0;
  const hashed = changed ? `, ${differing} of ${HASHED_RUNS} hashes differ` : '';
  const outcome = pushJob(change.kind, adapter);
  const idle = switches.struck().includes(change.id) ? '' : ', it changed no run';
  console.log(`${change.kind} ${change.id}: ${outcome}${idle}${hashed}`);
}

/** Copies the list, and updates it on the unchanged library until it has rates. */
function prepareList(adapter: string): void {
  for (const path of globSync(['adapters/known/*.json', 'adapters/*/findings/**/*.raft']))
    cpSync(path, join(folder, path));
  for (let round = 1; values.runs !== '0'; round += 1) {
    const { knownFindings } = fuzz(adapter, values.runs, '--update-known');
    console.log(`update ${round}: ${knownFindings?.added ?? 0} new cases in ${dirname(list)}`);
    if (knownFindings?.recorded) return;
    if (round === UPDATES_MAX) throw new Error(`no rates: ${knownFindings?.whyUnrecorded ?? ''}`);
  }
}

/** A look-alike stops at its first failure. The suite reruns all scenarios of the list, so it says what is fixed. */
function pushJob(kind: Change['kind'], adapter: string): string {
  const parts = new Map<string, Summary>();
  const bail = kind === 'look-alike' ? ['--bail'] : [];
  const suite = whitewater(adapter, 'suite', ...(values.topic ? [values.topic] : []), ...bail);
  parts.set('suite', suite);
  const isDecided = kind === 'look-alike' && suite.status !== 0;
  if (!isDecided && values.runs !== '0') parts.set('fuzz', fuzz(adapter, PUSH_RUNS, ...bail));
  const red = [...parts].filter(([, { status }]) => status !== 0);
  const reasons = red.map(([part, { status, knownFindings, suite: score }]) => {
    const tests = score?.failures.map(({ scenario }) => scenario) ?? [];
    const risen = knownFindings?.risen?.map((one) => `${one.signature} in ${one.count} runs`) ?? [];
    return `${part}: ${[`status ${status}`, ...tests, ...risen].join(', ')}`;
  });
  const lists = [...parts.values()].flatMap(({ knownFindings }) => knownFindings ?? []);
  const fixed = lists.flatMap((one) => one.fixed ?? []).map(({ reason }) => `fixed: ${reason}`);
  const undecided = lists
    .flatMap((one) => one.undecided ?? [])
    .map(({ reason, why }) => `cannot tell: ${reason} (${why})`);
  return [
    red.length === 0 ? 'green' : `red (${reasons.join('; ')})`,
    ...new Set([...fixed, ...undecided]),
  ].join(', ');
}

function fuzz(adapter: string, runs: string, ...more: string[]): Summary {
  const out = join(copy.folder, `out-${++sessions}`);
  const words = ['--seed', '1', '--runs', runs, '--jobs', values.jobs, '--no-shrink', '--out', out];
  return whitewater(adapter, 'fuzz', ...words, ...more);
}

function whitewater(adapter: string, ...words: string[]): Summary {
  const options = ['--adapter', adapter, '--known', list, '--no-cause', '--json'];
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['bin/whitewater.js', ...words, ...options],
    {
      encoding: 'utf8',
      maxBuffer: 2 ** 30,
    },
  );
  const summary = stdout.split('\n').findLast((line) => line.startsWith('{"type":"summary"'));
  if (summary === undefined) throw new Error(`${words.join(' ')} did not finish: ${stderr}`);
  return JSON.parse(summary) as Summary;
}

async function hashesOf(adapter: string): Promise<string[]> {
  using engine = await loadEngine({ adapter });
  const hashes = [];
  for (let index = 0; index < HASHED_RUNS; index += 1) {
    const spec = { seed: `1.${index}`, profile: 'everything', overrides: {} } as const;
    const run = engine.runner.startRandom(spec);
    hashes.push((await runToEnd(run, new AbortController().signal, {})).hash);
  }
  return hashes;
}
