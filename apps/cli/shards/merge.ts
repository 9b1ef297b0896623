// `whitewater merge`: runs a fuzz session whose runs and shrinking the shards have done already.

import { mergeStrictness } from '../../../dsl/index.ts';
import { unnoticedNote } from '../../system/code/code.ts';
import { engineOf, type EngineOptions } from '../../system/engine-loader.ts';
import { type ExitStatus, UsageError } from '../../system/exit.ts';
import { joinedInexact } from '../../system/known/inexact.ts';
import { jointStanding } from '../../system/known/standing.ts';
import type { Host } from '../../system/host.ts';
import {
  commandName,
  printable,
  shellQuoted,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../../sim/view/index.ts';
import { typedLine } from '../command-line.ts';
import type { Small } from '../fuzz/schemas.ts';
import { FuzzSessionFolder, filesOf } from '../fuzz/session.ts';
import { runSession } from '../fuzz/run-session.ts';
import { type Examiner, localExaminer } from '../fuzz/examiner.ts';
import { fuzzLine, readFuzzOptions, type TypedFuzzOptions } from '../fuzz/options.ts';
import { fuzzReporter } from '../fuzz/reports/reporters.ts';
import type { Runner } from '../fuzz/runs.ts';
import { identityOf, identityText, loadSubject, type Subject } from '../fuzz/subject.ts';
import { type Setup, spareWorker, THREADS } from '../fuzz/threads/workers.ts';
import type { ShardFile, Whole } from './format.ts';
import { type Gathered, gatherShards, OTHER_CODE, optionsOf, placeholdersOf } from './gather.ts';
import { rangeOf } from '../fuzz/shard.ts';

export type TypedMergeOptions = EngineOptions &
  Pick<TypedFuzzOptions, 'out' | 'html' | 'json' | 'reporter' | 'verbose'>;

const NOTHING_KEPT = { saveProgress: () => undefined, forgetProgress: () => undefined };

export async function mergeCommand(
  paths: readonly string[],
  typed: TypedMergeOptions,
  host: Host,
  setup: Setup = THREADS,
): Promise<ExitStatus> {
  const gathered = await gatherShards(paths, host, typed);
  const { whole, shards, all, warnings } = gathered;
  refuseOtherStrictness(whole, typed);
  const subject = await loadSubject({ ...typed, stage: whole.campaign.stage }, host, setup);
  refuseOtherCode(all, subject, 'sources');
  refuseOtherCode(all, subject, 'libraries');
  const note =
    subject.libraries !== undefined && all.some(({ libraries }) => libraries === undefined)
      ? 'note: some shards have no checksum of the libraries outside this folder, so `merge` cannot notice a change there'
      : typed.project && unnoticedNote('`merge`', typed, host.folder);
  if (note !== undefined) host.err.write(`${printable(note)}\n`);
  const lacking = await lackingFor(whole, subject, typed);
  const { edition, ...options } = readFuzzOptions({
    ...typed,
    ...optionsOf(whole),
    ...(lacking !== null && placeholdersOf(whole)),
  });
  const session = { ...whole.campaign, bug: subject.names.bug ?? whole.campaign.bug };
  const folder = new FuzzSessionFolder(options.out, host.folder, session);
  const start = await folder.load({ edition, fresh: true });
  // Shards, or an earlier merge of them, may have written to the same folder.
  const own = all
    .flatMap(({ summary }) => summary.totals.bugs)
    .flatMap(({ smallest }) => {
      const { plan, shrunk } = filesOf(smallest, session);
      return [plan, shrunk];
    });
  const before = { ...start, earlier: start.earlier.filter((name) => !own.includes(name)) };
  const reporter = fuzzReporter(options, engineOf(subject.modules), host);
  const workers = spareWorker(setup, subject.tested, host.interrupted);
  try {
    const mergeLine = (given: TypedMergeOptions): string =>
      typedLine(`${commandName()} merge ${paths.map(shellQuoted).join(' ')}`, {
        ...given,
        cause: typed.cause === false ? false : undefined,
      });
    const command = mergeLine(typed);
    // `--built-in` may be what has left out the project's adapter.
    const withoutChoice = mergeLine({ ...typed, builtIn: undefined });
    const examiner =
      lacking === null
        ? await localExaminer(subject, { session, options, workers, host })
        : recordedExaminer(shards, { lacking, fullMerge: `${withoutChoice} ${lacking}` }, host);
    const commandWith = (tested: TestTargetOptions): string =>
      fuzzLine({ ...optionsOf(whole), ...tested, edition });
    const commandForAll =
      session.tests &&
      fuzzLine({ ...optionsOf(whole), ...pickTargetOptions(options), runs: session.tests.runs });
    const tools = { session, options, host, folder, reporter, examiner, command, commandWith };
    reporter.begin({ session, ...options, resumed: 0, warnings, merged: whole.shards });
    return await runSession(
      { ...tools, commandForAll, runner: shardRunner(gathered), journal: NOTHING_KEPT },
      before,
    );
  } finally {
    subject.modules.raft?.end();
    await workers.close();
  }
}

/**
 * The options that it would take to run the scenarios of the fuzz session; null if they were given. Errors: a `UsageError`
 * if others were given.
 */
async function lackingFor(
  whole: Whole,
  subject: Subject,
  { adapter, bug, known, project }: TypedMergeOptions,
): Promise<string | null> {
  const own = await identityOf(subject);
  const [ours, theirs] = [own, whole.identity].map(identityText);
  // Shards of an earlier version name their edition, so their scenarios run the same here.
  const isSame = identityText(await identityOf(subject, whole.identity.version)) === theirs;
  if (isSame && subject.names.known === whole.campaign.known) return null;
  const needed = typedLine('', { ...placeholdersOf(whole), builtIn: project !== undefined }).trim();
  if ((adapter ?? bug ?? known) === undefined) return needed;
  const hint = `give it what the shards had: ${needed || 'no --adapter, --bug or --known'}`;
  if (!isSame)
    throw new UsageError(`the shards tested ${theirs}, but this command tests ${ours}`, hint);
  throw new UsageError('the shards had other known bugs than this command', hint);
}

function refuseOtherCode(
  shards: readonly ShardFile[],
  subject: Subject,
  part: keyof typeof OTHER_CODE,
): void {
  const own = subject[part];
  if (own === undefined || shards.every((shard) => (shard[part] ?? own) === own)) return;
  throw new UsageError(
    `the shards were made from ${OTHER_CODE[part]} than this project has now`,
    'repeat them, or add --built-in to see what they recorded',
  );
}

/** The runs are made, so `--fail-on` and `--waive` can only repeat what the shards had. */
function refuseOtherStrictness({ campaign: session }: Whole, typed: TypedMergeOptions): void {
  const { failOn = 'convention', waive } = session;
  const given = mergeStrictness({ failOn: typed.failOn ?? failOn, waive: typed.waive ?? waive });
  const [ours, theirs] = [given, { failOn, waive }].map((one) => typedLine('', one).trim());
  if (ours === theirs) return;
  throw new UsageError(
    `the shards had ${theirs}, but this command has ${ours}`,
    'leave out --fail-on and --waive, or repeat the shards with them',
  );
}

function smallOf(shards: readonly ShardFile[], run: number): Small | undefined {
  return shards.flatMap(({ smalls }) => smalls).find(({ index }) => index === run);
}

/** Each range is a shard. The run with the shortest plan of all is also that of its shard, which has shrunk it. */
function shardRunner({ whole, shards }: Gathered): Runner {
  const ranges = shards.map(({ index }) => rangeOf({ index, count: whole.shards }, whole.runs));
  const places = new Map(ranges.map(({ from }, place) => [from, place]));
  const placeOf = (from: number): number => places.get(from) ?? -1;
  return {
    width: 1,
    milliseconds: Math.max(...shards.map(({ elapsedMs }) => elapsedMs)),
    sizeOf: ({ from }) => ranges[placeOf(from)].to - from,
    make: ({ from }) => Promise.resolve(shards[placeOf(from)].summary),
    shrink: (_order, run) => Promise.resolve({ text: smallOf(shards, run)?.text ?? null }),
    stop: () => undefined,
  };
}

/**
 * An examiner for a merge that lacks the implementation. It answers with what the shards have seen.
 * Shard files store no commands, so for an entry that they leave undecided it suggests `fullMerge`.
 * That command adds the options that are `lacking`, and judges the entry by the runs of all shards.
 */
function recordedExaminer(
  shards: readonly ShardFile[],
  { lacking, fullMerge }: Readonly<Record<'lacking' | 'fullMerge', string>>,
  { err }: Host,
): Examiner {
  const [{ reach, known }] = shards;
  const seen = shards.flatMap((shard) => shard.known?.seen ?? []);
  const reasons = new Map(seen.map(({ entry, reason }) => [entry, reason]));
  const inexact = joinedInexact(shards.flatMap((shard) => shard.known?.inexact ?? []));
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
      const small = smallOf(shards, smallest.index);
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
        ...jointStanding(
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
