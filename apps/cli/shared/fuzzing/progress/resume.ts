// An interrupted fuzz session may continue only with the code that made its runs. File checksums
// reveal most changes. Repeating a few runs also reveals a change in a dependency, or in a file
// that nobody has listed.

import { counted, printable } from '../../../../../sim/view/index.ts';
import {
  type TestedCodeIdentity,
  describeCodeChange,
  untrackedLibraryNote,
} from '../../../../system/code/code.ts';
import type { CommandHost } from '../../../../system/common/host.ts';
import { createProgressDisplay } from '../../../../system/common/progress.ts';
import { PROJECT_FILE_NAME } from '../../../../system/files/users-work.ts';
import { packageVersion } from '../../../../system/common/version.ts';
import type { FuzzOptions } from '../options.ts';
import { makeRuns } from '../runs.ts';
import type {
  FuzzSession,
  SessionProgress,
  HashedRunRange,
  RunRangeSummary,
} from '../../session/schemas.ts';
import type { FuzzSessionFolder } from '../session.ts';
import { runSpecAt } from '../../session/run-ids.ts';
import type { FaultedTestSource } from '../summary.ts';
import { ThreadExecutor } from '../thread-executor.ts';
import { digestOfRun, EMPTY_TOTALS, sumTotals } from '../../session/totals.ts';
import type { Workers } from '../../session/workers.ts';

/** How many finished runs a resumed session repeats to check that the code has not changed. */
const RUNS_REPEATED_ON_RESUME = 5;

export interface ResumeContext {
  readonly progress: SessionProgress;
  /** The fuzz session, in the edition in which `progress` was saved. */
  readonly session: FuzzSession;
  readonly code: TestedCodeIdentity;
  readonly options: FuzzOptions;
  readonly workers: Workers;
  readonly host: CommandHost;
  readonly variants?: FaultedTestSource | undefined;
  /** The Whitewater version that saved `progress`, if it differs from the running version. */
  readonly upgradedFrom?: string | undefined;
}

/**
 * Adds the hash of the runs in `made` to `samples`, unless `samples` covers enough runs already. A
 * resumed fuzz session repeats the sampled runs, to check that the code has not changed.
 */
export function withSampledRuns(
  samples: readonly HashedRunRange[],
  from: number,
  made: RunRangeSummary,
): HashedRunRange[] {
  const { runs, digest } = made.totals;
  return sampledRunCount(samples) >= RUNS_REPEATED_ON_RESUME
    ? [...samples]
    : [...samples, { from, to: from + runs, digest }];
}

/**
 * Says why the saved progress cannot be resumed, such as a change to the code under test. Undefined
 * if the progress is still valid, or if the command is interrupted.
 */
export async function whyProgressIsStale(resumption: ResumeContext): Promise<string | undefined> {
  const { progress, session, code, options, host, upgradedFrom } = resumption;
  const upgrade =
    upgradedFrom && `since the upgrade from Whitewater ${upgradedFrom} to ${packageVersion()}`;
  const changed = progress.code && describeCodeChange(progress.code, code);
  if (changed !== undefined || progress.totals.runs === 0) return changed;
  if (progress.tests !== session.tests?.checksum)
    return `its tests have changed, or run differently${upgrade ? `, ${upgrade}` : ''}`;
  const samples = runsToRepeatOnResume(resumption);
  for (const sample of samples) {
    const digest = await repeatSampleRuns(sample, resumption);
    if (host.interrupted.aborted) return undefined;
    if (String(digest) === String(sample.digest)) continue;
    const [first, last] = [sample.from, sample.to - 1].map(
      (index) => runSpecAt(session, index).seed,
    );
    const runs = first === last ? `run ${first}` : `one of runs ${first} to ${last}`;
    return `${runs} has another hash ${upgrade ?? 'now (other code, or a nondeterministic adapter)'}`;
  }
  if (options.adapter !== undefined && options.project?.sources === undefined) {
    const files = progress.code === undefined ? [] : Object.keys(code.files);
    const runs = counted(Math.min(sampledRunCount(samples), progress.totals.runs), 'repeated run');
    const compared = [files.join(', '), runs].filter((part) => part !== '').join(' and ');
    const hint = `to compare all of the code, list it as "sources" in ${PROJECT_FILE_NAME}`;
    host.err.write(`note: ${printable(compared)} showed no change; ${hint}\n`);
  }
  const note =
    code.libraries !== undefined && progress.code?.libraries === undefined
      ? 'note: the finished runs have no checksum of the libraries outside this folder, so a continued session cannot notice every change there; to start again, add --fresh'
      : options.project && untrackedLibraryNote('a continued session', options, host.folder);
  if (note !== undefined) host.err.write(`${printable(note)}\n`);
  return undefined;
}

export function sessionRestartMessage(
  why: string,
  { totals }: SessionProgress,
  folder: FuzzSessionFolder,
): string {
  const kept = folder.scenarios().length === 0 ? '' : `; the failures in ${folder.shown} are kept`;
  return `this fuzz session starts again, without its ${counted(totals.runs, 'finished run')}, because ${why}${kept}`;
}

/**
 * Chooses the finished runs to repeat before resuming. Failed runs come first, because a bug fix
 * changes their hashes. Progress from before 0.9.0 has only one hash for all runs together.
 */
function runsToRepeatOnResume({
  progress: { totals, samples = [] },
  options,
}: ResumeContext): HashedRunRange[] {
  const failed = totals.bugs
    .map(({ first }) => first)
    // Leave out runs that hung, killed their thread, or waited for a timeout.
    .filter(({ finding, verdict }) => finding !== undefined || verdict === 'failed')
    .slice(0, RUNS_REPEATED_ON_RESUME)
    .map(({ index, hash }) => ({ from: index, to: index + 1, digest: digestOfRun(index, hash) }));
  const isCovered = ({ from }: HashedRunRange): boolean =>
    samples.some((one) => one.from <= from && from < one.to);
  const known = [...failed.filter((one) => !isCovered(one)), ...samples];
  if (samples.length > 0 || known.length === RUNS_REPEATED_ON_RESUME) return known;
  const { from } = options.range;
  return [...known, { from, to: from + totals.runs, digest: totals.digest }];
}

async function repeatSampleRuns(
  range: HashedRunRange,
  { session, options, workers, host, variants }: ResumeContext,
): Promise<HashedRunRange['digest']> {
  const [bar, signal] = [await createProgressDisplay(host), host.interrupted];
  const threads = { workers, auditors: null, jobs: options.jobs, signal, variants };
  const executor = new ThreadExecutor({ campaign: session, bail: false }, threads);
  const wanted = sampledRunCount([range]);
  let totals = EMPTY_TOTALS;
  const order = { executor, range, bail: false, totals: () => totals, isOver: () => false, signal };
  await makeRuns(order, (made) => {
    totals = sumTotals(totals, made.totals);
    const facts = `repeating finished runs, to compare: ${totals.runs} of ${wanted} done`;
    bar.update(totals.runs / wanted, () => facts);
  }).finally(() => bar.hide());
  return totals.digest;
}

function sampledRunCount(samples: readonly HashedRunRange[]): number {
  return samples.reduce((sum, { from, to }) => sum + to - from, 0);
}
