// The parts of the check. Each uses one kind of thing that users wrote or stored.

import { spawnSync } from 'node:child_process';
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import type * as Fuzz from '../../fuzz/index.ts';
import type * as Data from '../../apps/page-data/index.ts';
import type { KnownBugSummary } from '../../apps/bugs/known/summary.ts';
import { observeAction } from './action.ts';
import { contentsOf } from './junit.ts';
import { observeCommands, observeFlags } from './manual-commands.ts';
import { observeNames } from './manual-names.ts';
import { observeBlocks, observePrograms, observeTypes } from './manual-programs.ts';
import { observeProjects } from './projects.ts';
import { protocolFieldsIn } from './schema-fields.ts';
import {
  observeKitUpdates,
  observeServerProjects,
  observeServerSuites,
} from './server-projects.ts';
import { errorIn, fieldsOf, type Line, type Printed, type Workspace } from './workspace.ts';

export type Part = (user: Workspace) => void | Promise<void>;

export const ADAPTER = 'node adapter/main.mjs';
export const FORGETFUL = 'node adapter/forgetful.mjs';
export const FUZZ_SESSION = 'fuzz -j 1 -n 200 --ticks 100 --out campaign';
export const FAILURES = 'fuzz -j 1 -n 25 -p crash --no-shrink --out failures --adapter';
export const FORGETFUL_RUNS = 'fuzz -j 1 -n 12 -p crash --ticks 300 --no-shrink --no-cause';
export const LISTED = ['--known', 'known.json', '--adapter', FORGETFUL];
export const ADAPTER_SESSION =
  'fuzz -j 1 -n 40 -p crash --ticks 100 --out with-adapter/progress --adapter';
export const LAB = 'lab course --runs 2 --out lab';

const ETCD_LIST = 'adapters/known/etcd-3.7.0.json';

/** So many replay ids go through `replay`. The others save the start of a process. */
const IDS_THROUGH_REPLAY = 7;

/** How much of an older release a sample takes. The releases take turns. */
const OLDER_SAMPLE = { scenarios: 10, replayIds: 4 };

/** What follows the manual. Only the last release's corpus has these parts. */
export const MANUAL_PARTS: Record<string, Part> = {
  programs: observePrograms,
  types: observeTypes,
  names: observeNames,
  blocks: observeBlocks,
  flags: observeFlags,
  commands: observeCommands,
  json(user) {
    // The reports that no part on stored data prints. Those parts note their fields too.
    writeFileSync(user.path('short.raft'), 'cluster of 1\ncheck 0.term is 9\n');
    user.whitewater('run one-write.raft short.raft --seeds 1..3');
    user.whitewater('suite elections --grep vote -j 1 --no-cause --adapter', ADAPTER);
    user.whitewater('fuzz -j 1 -n 3 --ticks 50 --coverage --check-determinism --out json/random');
    user.whitewater('fuzz one-write.raft -j 1 -n 1 --out json/variants');
    user.whitewater('run failing.raft --trace-out json/trace.jsonl');
    user.has('field of a trace', fieldsOf(user.read('json/trace.jsonl')));
    const schema = user.read('node_modules/whitewater/docs/protocol.schema.json');
    user.has('field of the protocol', protocolFieldsIn(schema));
  },
  junit(user) {
    for (const [name, words] of Object.entries({
      tests: ['passing.raft', 'failing.raft'],
      'a mistake': ['mistaken.raft'],
      'an adapter': ['one-write.raft', 'passing.raft', '--adapter', ADAPTER],
    })) {
      const { stdout } = user.node(user.command, 'run', ...words, '--reporter', 'junit');
      user.has(`JUnit of ${name}`, contentsOf(stdout));
    }
  },
  action: observeAction,
  projects: observeProjects,
  'server-suites': observeServerSuites,
};

export const PARTS: Record<string, Part> = {
  ...MANUAL_PARTS,
  scenarios(user) {
    runScenarios(user, 'scenario', 'run scenarios random.plan.raft random-faults.raft');
    if (user.leavesToNewest('failing.raft', 'mistaken.raft', 'explore')) return;
    verdicts(user, 'scenario', 'run failing.raft --trace-out new.jsonl');
    user.whitewater('check mistaken.raft');
    user.whitewater('shrink failing.raft --runs 20');
    user.whitewater('explore --scope', '1 term, 3 lines');
  },
  lines(user) {
    // For the stored data of 0.1.0, which the other parts do not fit.
    for (const name of user.list('.', 'commands.txt')) {
      for (const line of user.read(name).split('\n')) {
        const run = line.startsWith('run scenarios') ? runScenarios : verdicts;
        run(user, line.split(' ')[0], line);
      }
    }
  },
  adapter(user) {
    // The parts `replay` and `known` also run on the release's adapter.
    if (!user.leavesToNewest('check-adapter', 'one-write.raft', 'passing.raft')) {
      user.whitewater('check-adapter', ADAPTER);
      verdicts(user, 'adapter', 'run one-write.raft --adapter', ADAPTER);
      user.whitewater('run passing.raft --adapter', ADAPTER); // Is skipped, because it reads.
    }
    verdicts(user, 'saved failure', 'run failures --adapter', FORGETFUL);
    if (!user.leavesToNewest(FAILURES)) user.whitewater(FAILURES, FORGETFUL);
  },
  async tickets(user) {
    const { RandomRun, readReplayId } = await user.load<typeof Fuzz>('fuzz/index.ts');
    const replayIds = user.read('tickets.txt').split('\n').slice(IDS_THROUGH_REPLAY);
    // This step shares no factor with the numbers of profiles, editions and overrides.
    const taken = user.few(user.some(replayIds, 11), OLDER_SAMPLE.replayIds);
    for (const replayId of replayIds) {
      const read = readReplayId(replayId);
      if (!read.ok) throw new Error(`${replayId}: ${read.problem}`);
      if (read.implementation !== undefined || !taken.includes(replayId)) continue;
      const run = new RandomRun(read.spec);
      while (!run.advance(1000)) continue;
      const { verdict, ticks, hash } = run.result();
      user.gives(`ticket ${replayId}`, runText({ verdict, ticks, hash }));
    }
  },
  replay(user) {
    const replayIds = user.read('tickets.txt').split('\n');
    const ofAdapter = replayIds.filter((replayId) => replayId.includes(':on='));
    const kinds = [replayIds.slice(0, IDS_THROUGH_REPLAY), ofAdapter];
    for (const replayId of kinds.flatMap((kind) => user.few(kind))) {
      const adapter = ofAdapter.includes(replayId) ? ['--adapter', ADAPTER] : [];
      user.gives(
        `ticket ${replayId}`,
        runText(user.whitewater(`replay ${replayId}`, ...adapter).of('test')[0]),
      );
    }
  },
  campaign(user) {
    const resumed = 'campaign: runs that are not repeated';
    if (user.leavesToNewest(FUZZ_SESSION, 'campaign: hash')) {
      const words = [...FUZZ_SESSION.split(' '), '-n', `${storedRuns(user) + 1}`, '--json'];
      const { status, stdout, stderr } = user.node(user.command, ...words);
      if (status !== 0) throw new Error(`the session fails: ${firstLine(stderr)}`);
      user.gives(resumed, (JSON.parse(firstLine(stdout)) as Line).resumed);
      return;
    }
    const { of } = user.whitewater(FUZZ_SESSION);
    user.gives(resumed, of('campaign')[0]?.resumed);
    // A session that starts again has the newest edition, whose hashes may still change.
    const isNew = of('campaign')[0]?.resumed === 0;
    user.gives('campaign: hash', isNew ? 'starts again' : of('summary')[0]?.hash);
  },
  traces(user) {
    for (const name of user.few(user.list('.', '.trace.jsonl'))) {
      const { of, stderr } = user.whitewater(`view ${name} --no-open --out page.html`);
      const damage = /damaged|cut off/.test(stderr) ? ', damaged' : '';
      user.gives(`trace ${name}`, runText(of('page')[0]) + damage);
    }
  },
  histories(user) {
    for (const { file, verdict, operations } of user.whitewater('history histories').lines) {
      if (file) user.gives(`history ${file}`, `${verdict}, ${operations} operations`);
    }
  },
  async link(user) {
    const { decodeLink } = await user.load<typeof Data>('apps/page-data/index.ts');
    const read = await decodeLink(user.read('link.txt'), user.version);
    const { at, scenario } = read.link;
    user.gives('link', JSON.stringify([at, scenario?.seed, scenario?.text, scenario?.used]));
  },
  server(user) {
    const { stdout } = user.node('servers.mjs', user.project, user.path('server-data'));
    user.gives('data of the example server', stdout.trim());
  },
  host(user) {
    const { status, stdout, stderr } = user.node('hosts.mjs', 'host-data');
    if (status !== 0) throw new Error(`hosts.mjs fails: ${errorIn(stderr)}`);
    for (const line of stdout.trim().split('\n')) {
      const { what, value } = JSON.parse(line) as { what: string; value: unknown };
      user.gives(`store of Host: ${what}`, JSON.stringify(value));
    }
  },
  known(user) {
    runs(user, 'known', 'run known failing.raft one-write.raft --no-cause', ...LISTED);
    if (user.leavesToNewest('known: ', '--out known-out')) return;
    session(user, 'known', `${FORGETFUL_RUNS} --out known-out`, ...LISTED);
  },
  lists(user) {
    // Their libraries are not here, so this shows only that each list is read. The part `known` uses one.
    for (const name of user.few(user.list('adapters/known'))) {
      const list = JSON.parse(user.read(`adapters/known/${name}`)) as object;
      const implementation = { name: 'whitewater' };
      writeFileSync(user.path(name), JSON.stringify({ ...list, implementation }));
      const { of, stderr } = user.whitewater(`run one-write.raft --known ${name}`);
      user.gives(`list ${name}`, staleText(of('summary').at(0)) ?? firstLine(stderr));
    }
  },
  shards(user) {
    for (const name of user.list('shards')) {
      const merged = user.whitewater(`merge shards/${name} --out merged-${name}`);
      totals(user, `shards ${name}`, merged);
    }
  },
  'with-adapter'(user) {
    const merge = (folder: string, ...more: string[]): void => {
      const line = `merge ${folder} --no-cause --out merged/${folder}`;
      if (existsSync(user.path(folder))) totals(user, folder, user.whitewater(line, ...more));
    };
    merge('with-adapter/shards', ...LISTED);
    const name = 'continued session';
    if (user.leavesToNewest(name, ADAPTER_SESSION, 'shards/failing')) return;
    merge('shards/failing', '--adapter', FORGETFUL);
    declareFailOn(user, 'adapter/adapter.mjs', "failOn: 'convention',");
    const continued = user.whitewater(ADAPTER_SESSION, ADAPTER);
    user.gives(`${name}: runs that are not repeated`, continued.of('campaign')[0]?.resumed);
    totals(user, name, continued);
  },
  etcd(user) {
    // It has no format of its own.
    if (user.leavesToNewest('etcd')) return;
    buildEtcd(user);
    const adapter = ['--adapter', './etcd'];
    runs(user, 'etcd', 'run old-heartbeat.raft one-write.raft', ...adapter);
    const line = 'fuzz -j 1 -n 16 --ticks 300 --no-shrink --no-cause';
    session(user, 'etcd with crashes', `${line} -p crash --out etcd-crash`, ...adapter);
    // Lists began with 0.6.0.
    if (existsSync(user.path(ETCD_LIST))) {
      adapter.push('--known', ETCD_LIST);
      runs(user, 'etcd', 'run adapters/etcd/findings --no-cause', ...adapter);
    }
    session(user, 'etcd with all faults', `${line} --out etcd-all`, ...adapter);
  },
  'server-projects': observeServerProjects,
  // It replaces the kits that the other parts on servers test.
  'kit-updates': observeKitUpdates,
  lab(user) {
    if (user.leavesToNewest('lab')) return;
    const { of, stderr } = user.whitewater(LAB);
    const saved = of('saved').at(0);
    if (saved === undefined) throw new Error(`lab repeats no saved failure: ${firstLine(stderr)}`);
    user.gives('lab: saved failures', `${saved.fails} fail, ${saved.passes} pass`);
    for (const { id, level, code, place, wasSaved } of of('finding'))
      user.has('finding of lab', [JSON.stringify({ id, level, code, place, wasSaved })]);
    for (const { id } of of('fixed')) user.has('fixed in lab', [String(id)]);
  },
};

/** The scenarios of the releases that were checked so far, without their comments. */
const scenarioTexts = new Set<string>();

/** Runs the folder `scenarios`. The sample of an older release has a few files that no newer release has. */
function runScenarios(user: Workspace, group: string, line: string): void {
  const files = globSync('scenarios/**/*.raft', { cwd: user.folder }).sort();
  const textOf = (file: string): string => user.read(file).replace(/^(#.*)?\n/gm, '');
  const own = files.filter((file) => !scenarioTexts.has(textOf(file)));
  for (const file of own) scenarioTexts.add(textOf(file));
  const taken = user.few(own.length > 0 ? own : files, OLDER_SAMPLE.scenarios);
  const hidden = files
    .filter((file) => !taken.includes(file) && user.leavesToNewest(file))
    .map((file) => user.path(file));
  for (const path of hidden) renameSync(path, `${path}.hidden`);
  verdicts(user, group, line);
  for (const path of hidden) renameSync(`${path}.hidden`, path);
  // The status depends on which scenarios a sample has.
  const status = `exit status of ${line}`;
  if (user.leavesToNewest(status)) Reflect.deleteProperty(user.observed.results, status);
}

/** The number of runs in the release's unfinished session. */
function storedRuns(user: Workspace): number {
  const progress = user.read(`campaign/${user.list('campaign', '.json')[0]}`);
  return (JSON.parse(progress) as { totals: { runs: number } }).totals.runs;
}

/** Takes the step that "Upgrading" gives for an adapter of protocol 1 or 2, whose default was `convention`. */
function declareFailOn(user: Workspace, file: string, field: string): void {
  const text = user.read(file);
  const declared = text.replace(/^\s*protocol: [12],$/im, `$& ${field}`);
  if (declared !== text) writeFileSync(user.path(file), declared);
}

function buildEtcd(user: Workspace): void {
  // The Go kits before 0.8.0 exit at the field `stacks`, so their users take the kit of a new `init`.
  if (!existsSync(user.path('adapters/go/protocol/stacks.go'))) {
    const { status, stderr } = user.node(user.command, 'init', 'go', 'new-project');
    if (status !== 0) throw new Error(`\`init\` fails: ${stderr}`);
    for (const name of ['protocol', 'folder']) {
      rmSync(user.path(`adapters/go/${name}`), { recursive: true, force: true });
      renameSync(user.path(`new-project/${name}`), user.path(`adapters/go/${name}`));
    }
  }
  declareFailOn(user, 'adapters/etcd/main.go', 'FailOn: "convention",');
  const words = ['build', '-trimpath', '-buildvcs=false', '-o', user.path('etcd')];
  const options = { cwd: user.path('adapters/etcd'), encoding: 'utf8' } as const;
  const { error, status, stderr } = spawnSync('go', words, options);
  if (error !== undefined)
    throw new Error("etcd's adapter needs Go: install 1.27 or newer from https://go.dev/dl");
  if (status !== 0) throw new Error(`Go cannot build the etcd adapter of this release: ${stderr}`);
}

/** Unlike `verdicts`, with hashes. That needs an adapter that is frozen with the release. */
function runs(user: Workspace, group: string, line: string, ...more: string[]): void {
  for (const test of user.whitewater(line, ...more).of('test')) {
    const accepted = test.accepted ? ', accepted' : '';
    user.gives(`${group} ${test.file}: ${test.test}`, runText(test) + accepted);
  }
}

/** A fuzz session in the edition that was the newest in the release. */
function session(user: Workspace, name: string, line: string, ...more: string[]): void {
  totals(user, name, user.whitewater(`${line} --edition ${user.read('edition.txt')}`, ...more));
}

function totals(user: Workspace, name: string, { of, stderr }: Printed): void {
  const summary = of('summary').at(0);
  if (summary === undefined) throw new Error(`${name}: ${firstLine(stderr)}`);
  const { runs, failed, accepted = 0, ticks, hash } = summary;
  user.gives(`${name}: verdicts`, `${runs} runs, ${failed} failed, ${accepted} accepted`);
  user.gives(`${name}: hash`, `${ticks} ticks, hash ${hash}`);
  for (const run of of('run'))
    user.gives(`${name}: run ${run.index}`, `${run.property}, ${runText(run)}`);
  for (const bug of of('bug')) user.has(`bug of ${name}`, [`${bug.signature}, ${bug.runs} runs`]);
  const stale = staleText(summary);
  if (stale !== undefined) user.gives(`${name}: list`, stale);
}

function staleText(summary: Record<string, unknown> | undefined): string | undefined {
  const list = summary?.knownFindings as KnownBugSummary | undefined;
  return list && `${list.stale.length} stale cases`;
}

function firstLine(text: string): string {
  return text.split('\n')[0];
}

function verdicts(user: Workspace, group: string, line: string, ...more: string[]): void {
  for (const { file, test, verdict, property } of user.whitewater(line, ...more).of('test')) {
    user.gives(`${group} ${file}: ${test}`, `${verdict} ${property ?? ''}`.trim());
  }
}

function runText(run: Line | undefined): string {
  return run === undefined ? 'no run' : `${run.verdict}, ${run.ticks} ticks, hash ${run.hash}`;
}
