// `whitewater merge`: combines the results of a fuzz session's shards into one report. The shards
// have already made the runs and shrunk the failures.

import { mergeStrictness } from '../../../dsl/index.ts';
import { untrackedLibraryNote } from '../../system/code/code.ts';
import type { EngineOptions } from '../../system/runs/engine.ts';
import { type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { distinctInexactPanics } from '../../bugs/known/inexact.ts';
import { knownBugVerdictsOfShards } from '../../bugs/known/standing.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { printable } from '../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../command-line/index.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import type { ShrunkRun } from '../shared/session/schemas.ts';
import { FuzzSessionFolder, fileNamesOfFailedRun } from '../shared/fuzzing/session.ts';
import { runSession } from '../shared/fuzzing/run-session.ts';
import {
  type SavedAndKnownBugChecker,
  createLocalBugChecker,
} from '../shared/fuzzing/bug-checker.ts';
import {
  fuzzCommandLine,
  readFuzzOptions,
  type RawFuzzOptions,
} from '../shared/fuzzing/options.ts';
import { createFuzzReporter } from '../shared/fuzzing/reports/reporters.ts';
import type { RangeExecutor } from '../shared/fuzzing/runs.ts';
import {
  isSameRaft,
  raftIdentityOf,
  formatRaftIdentity,
  loadFuzzTarget,
  type FuzzTarget,
} from '../shared/fuzzing/subject.ts';
import { type SessionSetup, createLazyWorker, THREADED_SETUP } from '../shared/session/workers.ts';
import { openReportOutputs } from '../shared/report/outputs.ts';
import type { ShardFile, ShardedSession } from '../shared/fuzzing/shard-file.ts';
import {
  type GatheredShards,
  gatherShards,
  CODE_MISMATCH_TEXTS,
  fuzzOptionsOfShards,
  placeholderOptionsOf,
} from './gather.ts';
import { runRangeOfShard } from '../shared/fuzzing/shard.ts';

export type MergeCommandOptions = EngineOptions &
  Pick<RawFuzzOptions, 'out' | 'html' | 'json' | 'reporter' | 'output' | 'verbose'>;

const NO_PROGRESS_STORE = { saveProgress: () => undefined, forgetProgress: () => undefined };

export async function mergeCommand(
  paths: readonly string[],
  typed: MergeCommandOptions,
  host: CommandHost,
  setup: SessionSetup = THREADED_SETUP,
): Promise<ExitStatus> {
  const gathered = await gatherShards(paths, host, typed);
  const { whole, shards, all, warnings } = gathered;
  refuseOtherFailOnOrWaive(whole, typed);
  const subject = await loadFuzzTarget({ ...typed, stage: whole.campaign.stage }, host, setup);
  refuseShardsOfChangedCode(all, subject, 'sources');
  refuseShardsOfChangedCode(all, subject, 'libraries');
  const note =
    subject.libraries !== undefined && all.some(({ libraries }) => libraries === undefined)
      ? 'note: some shards have no checksum of the libraries outside this folder, so `merge` cannot notice a change there'
      : typed.project && untrackedLibraryNote('`merge`', typed, host.folder);
  if (note !== undefined) host.err.write(`${printable(note)}\n`);
  const lacking = await missingOptionsFor(whole, subject, typed);
  const { edition, ...options } = readFuzzOptions({
    ...typed,
    ...fuzzOptionsOfShards(whole),
    ...(lacking !== null && placeholderOptionsOf(whole)),
  });
  const session = { ...whole.campaign, bug: subject.names.bug ?? whole.campaign.bug };
  const folder = new FuzzSessionFolder(options.out, host.folder, session);
  const start = await folder.load({ edition, fresh: true });
  // The shards, or an earlier merge, may have saved this session's bugs in the output folder. Those
  // files must not count as failures of an earlier fuzz session.
  const own = all
    .flatMap(({ summary }) => summary.totals.bugs)
    .flatMap(({ smallest }) => {
      const { plan, shrunk } = fileNamesOfFailedRun(smallest, session);
      return [plan, shrunk];
    });
  const before = { ...start, earlier: start.earlier.filter((name) => !own.includes(name)) };
  using outputs = openReportOutputs(options, host);
  using engine = subject.engine;
  const reporter = createFuzzReporter(outputs, engine, host);
  await using workers = createLazyWorker(setup, subject.tested, host.interrupted);
  const mergeLine = (given: MergeCommandOptions): string =>
    commandLineWithOptions(`${commandName()} merge ${paths.map(shellQuoted).join(' ')}`, {
      ...given,
      cause: typed.cause === false ? false : undefined,
    });
  const command = mergeLine(typed);
  // The suggested `merge` command omits `--built-in`, because that flag may be why the project's
  // adapter was not loaded.
  const withoutChoice = mergeLine({ ...typed, builtIn: undefined });
  const bugChecker =
    lacking === null
      ? await createLocalBugChecker(subject, { session, options, workers, host })
      : bugCheckerFromShardResults(
          shards,
          { lacking, fullMerge: `${withoutChoice} ${lacking}` },
          host,
        );
  const commandWith = (tested: TestTargetOptions): string =>
    fuzzCommandLine({ ...fuzzOptionsOfShards(whole), ...tested, edition });
  const commandForAll =
    session.tests &&
    fuzzCommandLine({
      ...fuzzOptionsOfShards(whole),
      ...pickTargetOptions(options),
      runs: session.tests.runs,
    });
  const context = { session, options, host, folder, reporter, bugChecker, command, commandWith };
  reporter.begin({ session, ...options, resumed: 0, warnings, merged: whole.shards });
  return await runSession(
    {
      ...context,
      commandForAll,
      isMerged: true,
      executor: executorOfShardResults(gathered),
      progressStore: NO_PROGRESS_STORE,
    },
    before,
  );
}

/**
 * The options that are missing to run the session's scenarios, or null if none is missing. Errors:
 * a `UsageError` if the given options differ from those of the shards.
 */
async function missingOptionsFor(
  whole: ShardedSession,
  subject: FuzzTarget,
  { adapter, bug, known, project }: MergeCommandOptions,
): Promise<string | null> {
  const own = await raftIdentityOf(subject);
  const [ours, theirs] = [own, whole.identity].map(formatRaftIdentity);
  // Ignore a difference in the Whitewater version: shards record their edition, so their scenarios
  // run the same in this version.
  const isSame = await isSameRaft(subject, whole.identity);
  if (isSame && subject.names.known === whole.campaign.known) return null;
  const { service } = whole.campaign;
  if (service !== undefined && !isSame) return `a project file that names the service ${service}`;
  const needed = commandLineWithOptions('', {
    ...placeholderOptionsOf(whole),
    builtIn: project !== undefined,
  }).trim();
  if ((adapter ?? bug ?? known) === undefined) return needed;
  const hint = `give it what the shards had: ${needed || 'no --adapter, --bug or --known'}`;
  if (!isSame)
    throw new UsageError(`the shards tested ${theirs}, but this command tests ${ours}`, hint);
  throw new UsageError('the shards had other known bugs than this command', hint);
}

function refuseShardsOfChangedCode(
  shards: readonly ShardFile[],
  subject: FuzzTarget,
  part: keyof typeof CODE_MISMATCH_TEXTS,
): void {
  const own = subject[part];
  if (own === undefined || shards.every((shard) => (shard[part] ?? own) === own)) return;
  throw new UsageError(
    `the shards were made from ${CODE_MISMATCH_TEXTS[part]} than this project has now`,
    'repeat them, or add --built-in to see what they recorded',
  );
}

/** The runs are already made, so `--fail-on` and `--waive` must agree with the shards. */
function refuseOtherFailOnOrWaive(
  { campaign: session }: ShardedSession,
  typed: MergeCommandOptions,
): void {
  const { failOn = 'convention', waive } = session;
  const given = mergeStrictness({ failOn: typed.failOn ?? failOn, waive: typed.waive ?? waive });
  const [ours, theirs] = [given, { failOn, waive }].map((one) =>
    commandLineWithOptions('', one).trim(),
  );
  if (ours === theirs) return;
  throw new UsageError(
    `the shards had ${theirs}, but this command has ${ours}`,
    'leave out --fail-on and --waive, or repeat the shards with them',
  );
}

function shrunkRunOf(shards: readonly ShardFile[], run: number): ShrunkRun | undefined {
  return shards.flatMap(({ smalls }) => smalls).find(({ index }) => index === run);
}

/**
 * A `RangeExecutor` that runs nothing, and returns each shard's stored results as one range of runs.
 * A bug's shortest run overall is also the shortest in its own shard, so that shard has already
 * shrunk the run.
 */
function executorOfShardResults({ whole, shards }: GatheredShards): RangeExecutor {
  const ranges = shards.map(({ index }) =>
    runRangeOfShard({ index, count: whole.shards }, whole.runs),
  );
  const places = new Map(ranges.map(({ from }, place) => [from, place]));
  const placeOf = (from: number): number => places.get(from) ?? -1;
  return {
    width: 1,
    milliseconds: Math.max(...shards.map(({ elapsedMs }) => elapsedMs)),
    sizeOf: ({ from }) => ranges[placeOf(from)].to - from,
    make: ({ from }) => Promise.resolve(shards[placeOf(from)].summary),
    shrink: (_order, run) => Promise.resolve({ text: shrunkRunOf(shards, run)?.text ?? null }),
    stop: () => undefined,
  };
}

/**
 * Describes bugs from what the shards have recorded, for a `merge` that lacks the Raft under test
 * and so cannot run scenarios. `lacking` is the text of the missing options. `fullMerge` is the
 * `merge` command with those options, which is suggested if the shards cannot tell whether a known
 * bug is fixed.
 */
function bugCheckerFromShardResults(
  shards: readonly ShardFile[],
  { lacking, fullMerge }: Readonly<Record<'lacking' | 'fullMerge', string>>,
  { err }: CommandHost,
): SavedAndKnownBugChecker {
  const [{ reach, known }] = shards;
  const seen = shards.flatMap((shard) => shard.known?.seen ?? []);
  const reasons = new Map(seen.map(({ entry, reason }) => [entry, reason]));
  const inexact = distinctInexactPanics(shards.flatMap((shard) => shard.known?.inexact ?? []));
  let isNoted = false;
  return {
    reach,
    run(file) {
      throw new UsageError(
        `${file} was saved before, and this command cannot run it`,
        `add what the shards had, ${lacking}, or name another folder with --out`,
      );
    },
    examine(_file, smallest) {
      if (!isNoted)
        err.write(`note: to see what happened in each bug, add ${printable(lacking)}\n`);
      isNoted = true;
      const small = shrunkRunOf(shards, smallest.index);
      return Promise.resolve({ outcome: null, signature: small?.signature ?? smallest.signature });
    },
    withPage: (outcome) => Promise.resolve(outcome),
    listed: () => Promise.resolve([]),
    list: () => false,
    rates: known?.rates,
    knownSummary: (totals) =>
      known && {
        ...known,
        ...(inexact.length > 0 && { inexact }),
        ...knownBugVerdictsOfShards(
          shards.flatMap((shard) => shard.known ?? []),
          totals.seen,
          fullMerge,
        ),
        seen: Object.entries(totals.seen).map(([place, runs]) => {
          return { entry: Number(place), reason: reasons.get(Number(place)) ?? '', runs };
        }),
      },
  };
}
