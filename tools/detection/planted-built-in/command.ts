// `npm run planted-built-in`: plants bugs one by one, searches for each with random runs that know nothing about it, and shrinks what they find.

import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { commandLineWithOptions } from '../../../apps/cli/shared/common/command-line.ts';
import {
  parsePositiveDecimal,
  createCommanderProgram,
  parseNonEmpty,
  runCommandCatchingErrors,
  wholeNumberParser,
} from '../../../apps/cli/shared/arguments/commander.ts';
import { resolveSeedOption } from '../../../apps/cli/shared/common/seed.ts';
import { isReplayIdSeed } from '../../../fuzz/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../apps/system/common/exit.ts';
import { saveOutput } from '../../../apps/system/files/save-output.ts';
import { checkedOutputPath } from '../../../apps/system/files/target.ts';
import type { CommandHost } from '../../../apps/system/common/host.ts';
import { createProgressDisplay } from '../../../apps/system/common/progress.ts';
import { grouped, printable } from '../../../sim/view/index.ts';
import { findSourceRoot, OWN_BUGS } from '../planting/index.ts';
import { collectBugs } from './bugs.ts';
import { checkPipeline } from './canary.ts';
import { searchAll } from './searches.ts';
import { readKnown } from './known.ts';
import { jsonReporter, textReporter } from './report.ts';
import { falseAlarmsIn } from './rows.ts';
import { pageOf } from './table.ts';
import { openWorkers, type Workers } from './workers.ts';

const HELP = `
Each bug is planted in the built-in Raft, and the fuzzer searches for it without
any hints. A sanity check comes first: the fuzzer must find an obvious bug, and
the unmodified Raft must pass. To add your own bugs, see
tools/detection/planting/README.md.

Examples:
  npm run planted-built-in -- --only quorum-too-small vote-not-persisted
  npm run planted-built-in -- --seeds 1 --budget 10 --no-shrink
  npm run planted-built-in -- --bugs my-bugs --json
  npm run planted-built-in -- --out table.md

Exit status: 0 most searches found their bug, 1 some bugs were missed, 2 an
invalid command or a bug that cannot be planted, 3 the sanity check failed, 130
interrupted.`;

/** The longest start of a seed: runs append the numbers of the search and of the run, and 64 characters are allowed. */
const SEED_LENGTH_MAX = 40;
/** Milliseconds that threads have for an answer after Ctrl-C. */
const GRACE_MS = 3_000;

/** How the benchmark starts and watches its threads. Tests pass fakes. */
export interface Threads {
  readonly openWorkers: (jobs: number) => Workers;
  /** See `TrialOptions`. */
  readonly patienceMs: number;
}

/** Runs the benchmark with the words of a command line. Never throws. Returns the exit status. */
export async function runPlantedBuiltIn(
  words: readonly string[],
  host: CommandHost,
  threads: Threads = { openWorkers, patienceMs: 120_000 },
): Promise<ExitStatus> {
  const program = createCommanderProgram('npm run planted-built-in --', host)
    .description('Mutation benchmark: measures how quickly the fuzzer finds planted bugs.')
    .option('--bugs <folder>', 'a folder of bugs (default: fixtures/bugs)', parseNonEmpty)
    .option('--only <id...>', 'search only for these bugs')
    .option('--seeds <count>', 'searches for each bug', wholeNumberParser(1, 1_000), 5)
    .option('-s, --seed <seed>', 'the prefix of all seeds', '1')
    .option(
      '--budget <seconds>',
      'time limit for each search, and for shrinking',
      parsePositiveDecimal,
      300,
    )
    .option(
      '-j, --jobs <count>',
      'parallel searches (default: one per core)',
      wholeNumberParser(1, 256),
    )
    .option('--json', 'print one JSON object per line')
    .option('--no-shrink', 'do not shrink what was found')
    .option('--out <file>', 'also write the table to this file, in Markdown', parseNonEmpty)
    .option(
      '--known <file...>',
      'reuse the results in earlier --json output, and search only for the other bugs',
    )
    .addHelpText('after', HELP);
  return runCommandCatchingErrors(program, words, host, () => {
    const typed = program.parse([...words], { from: 'user' }).opts();
    // Neither the number of threads nor the form of the output changes the results.
    const options = {
      ...typed,
      json: undefined,
      jobs: undefined,
      shrink: typed.shrink && undefined,
    };
    return runBenchmark(
      { ...typed, command: commandLineWithOptions('npm run planted-built-in --', options) },
      host,
      threads,
    );
  });
}

interface Options {
  readonly bugs?: string | undefined;
  readonly only?: readonly string[] | true | undefined;
  readonly seeds: number;
  readonly seed: string;
  /** Seconds. */
  readonly budget: number;
  readonly jobs?: number | undefined;
  readonly json?: true | undefined;
  readonly shrink: boolean;
  readonly out?: string | undefined;
  readonly known?: readonly string[] | true | undefined;
  /** The command that gives the same results. */
  readonly command: string;
}

async function runBenchmark(
  options: Options,
  host: CommandHost,
  threads: Threads,
): Promise<ExitStatus> {
  const { bugs, only, out, known: knownFiles, seeds, jobs = availableParallelism() } = options;
  const { seed } = resolveSeedOption(options.seed);
  if (!isReplayIdSeed(seed) || seed.length > SEED_LENGTH_MAX) {
    throw new UsageError(
      `${JSON.stringify(seed)} cannot be the start of a seed`,
      `use at most ${SEED_LENGTH_MAX} letters, digits, ".", "_" and "-", as in --seed river`,
    );
  }
  const folder = bugs === undefined ? join(findSourceRoot(), OWN_BUGS) : resolve(host.folder, bugs);
  const collection = collectBugs(folder, bugs ?? OWN_BUGS, listOf(only));
  // Hours of work must not end with a page that cannot be written.
  const page =
    out === undefined
      ? undefined
      : checkedOutputPath(out, { option: '--out', folder: host.folder, writes: 'report' });
  const reporter = options.json ? jsonReporter(host, collection) : textReporter(host, collection);
  for (const unusableBug of collection.unusableBugs) reporter.unusableBug(unusableBug);
  const known = readKnown(listOf(knownFiles), host.folder, collection.targets, seeds);
  for (const row of known) reporter.row(row);

  const { interrupted } = host;
  await using workers = threads.openWorkers(jobs);
  const stop = (): void => {
    workers.stop();
    setTimeout(() => void workers[Symbol.asyncDispose](), GRACE_MS).unref();
  };
  interrupted.addEventListener('abort', stop, { once: true });
  const bar = await createProgressDisplay(host);
  try {
    host.err.write('first a bug that cannot be missed, and the engine without any …\n');
    const problems = await checkPipeline(workers, seed, options.shrink, interrupted);
    if (problems === undefined) return EXIT_STATUS.interrupted;
    if (problems.length > 0) {
      reportBroken(problems, host);
      return EXIT_STATUS.internal;
    }
    const isKnown = new Set(known.map(({ id }) => id));
    const { rows: found, unusableBugs } = await searchAll(
      { ...collection, targets: collection.targets.filter(({ bug }) => !isKnown.has(bug.id)) },
      workers,
      { ...options, seed, jobs, shrinks: options.shrink, patienceMs: threads.patienceMs },
      {
        progress: (done, total, current) =>
          bar.update(done / total, () => {
            const more = current.length > 2 ? ', …' : '';
            const names = `${current.slice(0, 2).join(', ')}${more}`;
            return `searches done: ${grouped(done)} of ${grouped(total)}; now ${names}`;
          }),
        row: (row) => {
          bar.hide();
          reporter.row(row);
        },
        unusableBug: (unusableBug) => {
          bar.hide();
          reporter.unusableBug(unusableBug);
        },
      },
      interrupted,
    );
    bar.hide();
    const rows = [...known, ...found].sort((a, b) => (a.id < b.id ? -1 : 1));
    const falseAlarms = falseAlarmsIn(rows);
    let status: ExitStatus = rows.every((row) => row.found) ? EXIT_STATUS.ok : EXIT_STATUS.failed;
    if (unusableBugs.length > 0) status = EXIT_STATUS.usage;
    if (falseAlarms.length > 0) status = EXIT_STATUS.internal;
    if (interrupted.aborted) status = EXIT_STATUS.interrupted;
    reporter.end(rows, status);
    if (falseAlarms.length > 0) reportBroken(falseAlarms, host);
    if (page !== undefined && interrupted.aborted) {
      host.err.write(`${out ?? ''} was not written, because some bugs were not searched for\n`);
    } else if (page !== undefined) {
      saveOutput(
        out ?? page,
        'report',
        await pageOf(rows, unusableBugs, options.command),
        host.folder,
      );
    }
    return status;
  } finally {
    bar.hide();
    interrupted.removeEventListener('abort', stop);
  }
}

/** The values of an option that takes several. */
function listOf(typed: readonly string[] | true | undefined): readonly string[] {
  return typed === undefined || typed === true ? [] : typed;
}

function reportBroken(problems: readonly string[], host: CommandHost): void {
  const lines = problems.map((problem) => `  ${printable(problem)}\n`);
  host.err.write(`whitewater: the results of the benchmark prove nothing:\n${lines.join('')}`);
}
