// Lets the judges search for the bugs of one library, and measures nothing twice.

import { join } from 'node:path';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { counted, printable } from '../../../sim/view/index.ts';
import { inLanes } from '../shared/lanes.ts';
import { Cache, hashOfFiles } from './cache.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { type Baseline, search, type JudgeName, surveyOf, type Verdict } from './search.ts';
import type { Mutant } from './mutant.ts';
import { ownTestsJudge } from '../planting-go/own-tests.ts';
import { simulatedJudge } from './simulated.ts';
import type { FuzzSession } from '../shared/trials.ts';

/** What decides a simulated run, besides the adapter and its list. */
const SOURCES = [
  '{core,sim,dsl,fuzz,apps/{system,bugs,engine}}/**/*.ts',
  '{scenarios,adapters/*/findings}/**/*.raft',
  'adapters/go/**/*.go',
];

const TRIALS_PER_PART = 50;

const TITLES = { suite: 'the suite', runs: 'the random runs', tests: 'its own tests' };

export interface Measurement {
  readonly copy: LibraryCopy;
  readonly session: FuzzSession;
  readonly root: string;
  readonly host: CommandHost;
}

/** Calls `onVerdict` for each bug, as soon as its verdict is there. */
export async function measure(
  name: JudgeName,
  mutants: readonly Mutant[],
  { copy, session, root, host }: Measurement,
  onVerdict: (mutant: Mutant, verdict: Verdict) => void,
): Promise<void> {
  const { library, version, planted } = copy;
  const cache = new Cache(join(root, '.whitewater/planted-libraries/results'));
  const files = [...SOURCES, `${library.adapter}/*.go`, library.known];
  const runs = name === 'runs' ? session : undefined;
  const sources = name !== 'tests' && hashOfFiles(files, root);
  const inputs = [name, library.module, version, runs?.seed, sources];
  const inputsOf = ({ edits }: Mutant): unknown => [inputs, runs?.runs, edits];

  const open = mutants.filter((mutant) => {
    const stored = cache.stored(inputsOf(mutant)) as Verdict | undefined;
    if (stored !== undefined) onVerdict(mutant, stored);
    return stored === undefined;
  });
  if (open.length === 0) return;

  const subject = `${library.name} ${version}, ${TITLES[name]}`;
  host.err.write(`${subject}: first without a bug …\n`);
  using judge = await (name === 'tests'
    ? ownTestsJudge(copy, host.interrupted)
    : simulatedJudge(copy, runs, root, host.interrupted));
  const bugs = planted.map(({ id, edits }) => [id, edits]);
  let baseline: Baseline = [];
  // In parts, so that an interruption loses little, and more runs need only the rest.
  while (baseline.length < judge.trials.length) {
    const part = judge.trials.slice(baseline.length, baseline.length + TRIALS_PER_PART);
    const surveyed = await cache.result([inputs, bugs, part], () => surveyOf(judge, part));
    baseline = [...baseline, ...surveyed];
  }
  host.err.write(ownFailuresText(baseline));
  host.err.write(`${subject}: ${counted(open.length, 'bug')} …\n`);
  await inLanes(open, judge.width, async (mutant) => {
    onVerdict(
      mutant,
      await cache.result(inputsOf(mutant), () => search(judge, baseline, mutant.id)),
    );
  });
}

/** One line for each kind of failure that is not a known bug. */
function ownFailuresText(baseline: Baseline): string {
  const lines = new Map<string, string>();
  for (const { trial, failure } of baseline) {
    if (failure?.isKnown !== false || lines.has(failure.signature)) continue;
    const line = `${trial} fails without a bug, so this never counts: ${failure.message}`;
    lines.set(failure.signature, `warning: ${printable(line)}\n`);
  }
  return [...lines.values()].join('');
}
