// `whitewater fuzz`: makes random runs by the thousand, and saves, shrinks and shows what fails.

import { basename, resolve } from 'node:path';
import { BUDGET_RUNS } from '../../fuzz/index.ts';
import { nameOf } from '../../sim/index.ts';
import { beginStderrFile } from '../../system/adapter/stderr-file.ts';
import { engineOf, type Modules } from '../../system/engine-loader.ts';
import { SILENCE } from '../../system/execute.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import type { Host } from '../../system/host.ts';
import { type KeepPage, pageKeeper } from '../../system/page/keep.ts';
import { createProgress, speedText } from '../../system/progress.ts';
import { packageVersion } from '../../system/version.ts';
import { counted, grouped, printable, quoted, testedIn } from '../../view/index.ts';
import { typedLine } from '../command-line.ts';
import { isFailure } from '../report/reporter.ts';
import { type Campaign, CampaignFolder, filesOf, ticketIn } from './campaign.ts';
import { isMissing, missingIn } from './coverage.ts';
import { markdownReporter } from './markdown.ts';
import { type FuzzOptions, readFuzzOptions, type TypedFuzzOptions } from './options.ts';
import { type BugReport, type CampaignReporter, jsonReporter, textReporter } from './report.ts';
import { checksumOf, type Progress } from './progress-file.ts';
import { makeRuns } from './runs.ts';
import { failingIn, runSaved, type SavedOutcome, type SavedRun } from './saved.ts';
import { signatureIn } from './signature.ts';
import { statementsIn } from './tasks.ts';
import { type Bug, sumOf, type Totals } from './totals.ts';
import { updateKnown } from './update-known.ts';
import { type Setup, THREADS, type Workers } from './workers.ts';

const REPORTERS = { text: textReporter, json: jsonReporter, markdown: markdownReporter };

/** Runs a campaign, or goes on with one that was interrupted. */
export async function fuzzCommand(
  typed: TypedFuzzOptions,
  host: Host,
  setup: Setup = THREADS,
): Promise<ExitStatus> {
  // The edition is only that of the runs. Saved failures keep their own.
  const { edition, ...options } = readFuzzOptions(typed);
  const { seed, profile, overrides, coverage = false, jobs } = options;
  const audit = options.checkDeterminism ?? false;
  const bug = options.bug === undefined ? null : resolve(host.folder, options.bug);
  const version = packageVersion();
  const stderrOut = beginStderrFile(options, host.folder);
  const given = { stderrOut, ...testedIn(options), bug: bug ?? undefined, cause: options.cause };
  if (bug !== null) host.err.write(`planting ${printable(basename(bug))} …\n`);
  const modules = await setup.loadModules(
    { ...given, updateKnown: options.updateKnown },
    host.folder,
  );
  const { patterns } = modules;
  const tested = { ...given, patterns };
  // It was only asked what it is: the workers have their own.
  modules.raft?.end();
  const implementation = modules.raft === undefined ? undefined : nameOf(modules.raft.about);
  const settings = {
    seed,
    profile,
    overrides,
    coverage,
    audit,
    bug,
    ...(implementation === undefined ? {} : { implementation }),
    ...(patterns && { known: checksumOf(patterns.map(({ path: _path, ...rest }) => rest)) }),
  };
  const folder = new CampaignFolder(options.out, host.folder, settings);
  const before = folder.load({ edition, fresh: options.fresh });
  const campaign: Campaign = { version, edition: before.edition, ...settings };
  const warnings = options.fresh ? [] : folder.warnings();
  for (const warning of warnings) host.err.write(`warning: ${printable(warning)}\n`);
  const command = typedLine('npx whitewater fuzz', {
    ...typed,
    seed,
    fresh: undefined,
    cause: typed.cause === false ? false : undefined,
    shrink: typed.shrink === false ? false : undefined,
  });
  refuseFewer(before, options);
  const { reporter: form = options.json ? 'json' : 'text' } = options;
  const reporter = REPORTERS[form](engineOf(modules), host);
  const keepPage = await pageKeeper(options, engineOf(modules), host);
  const workers = setup.openWorkers(jobs, tested, host.interrupted);
  const auditors = audit ? setup.openWorkers(jobs, tested, host.interrupted) : null;
  const tools = { campaign, options, host, modules, folder, reporter, workers, auditors, keepPage };
  try {
    reporter.begin({ campaign, ...options, resumed: before.totals.runs, warnings });
    return await new Fuzz(tools, before).go(command);
  } finally {
    modules.raft?.end();
    await workers.close();
    await auditors?.close();
  }
}

/** Runs that were made are not taken back. */
function refuseFewer({ totals: { runs } }: Progress, { runs: limit, out }: FuzzOptions): void {
  if (runs <= limit) return;
  throw new UsageError(
    `${counted(runs, 'run')} of this campaign were made already, which is more than ${grouped(limit)}`,
    `to go on with it, type --runs ${runs} or more; to start again, add --fresh`,
    `or name another folder than ${out} with --out`,
  );
}

/** A known panic at every start tests as little as a refusal. */
function isEmpty({ runs, skipped, accepted, ticks }: Totals): boolean {
  return skipped === runs || (skipped + accepted === runs && ticks === 0);
}

function nothingTested({ adapter = '' }: FuzzOptions): UsageError {
  return new UsageError(
    'every run was skipped or ended at its start, so nothing was tested',
    `the report says why; to check the adapter, type npx whitewater check-adapter ${quoted(adapter)}`,
  );
}

/** What a campaign works with. */
interface Tools {
  readonly campaign: Campaign;
  readonly options: FuzzOptions;
  readonly host: Host;
  readonly modules: Modules;
  readonly folder: CampaignFolder;
  readonly reporter: CampaignReporter;
  readonly workers: Workers;
  readonly auditors: Workers | null;
  readonly keepPage: KeepPage | undefined;
}

class Fuzz {
  private readonly tools: Tools;
  private progress: Progress;
  /** A file that shows a bug, by the signature of its failure. */
  private readonly savedAs = new Map<string, string>();
  /** The scenario of each failure that is not known; null if it has none. */
  private readonly failures: (SavedOutcome | null)[] = [];
  private savedFailing = 0;
  private savedUnreadable = 0;

  constructor(tools: Tools, before: Progress) {
    this.tools = tools;
    this.progress = before;
  }

  /** Every step can be repeated: what was finished before an interruption is found done. */
  async go(command: string): Promise<ExitStatus> {
    const { folder, host, campaign, reporter, options } = this.tools;
    const { known } = this.tools.modules;
    const { runs: runsBefore } = this.progress.totals;
    folder.save(this.progress);
    await this.runEarlierScenarios();
    const started = host.now();
    await this.search();
    const milliseconds = Math.round(host.now() - started);
    const bugs = await this.shownBugs();
    const { totals, different } = this.progress;
    const uncovered = missingIn(campaign, totals, this.tools.modules.raft?.about);
    const isUncovered = campaign.coverage && uncovered.reason === null && isMissing(uncovered);
    if (campaign.coverage) reporter.coverage(totals, uncovered);
    const { savedFailing } = this;
    const interrupted = host.interrupted.aborted;
    const isListed =
      known !== undefined &&
      options.updateKnown &&
      !interrupted &&
      updateKnown(known, this.failures, host);
    const status = this.statusOf(isUncovered || (totals.failed + savedFailing > 0 && !isListed));
    reporter.end({
      campaign,
      command,
      totals,
      interrupted,
      status,
      bugs,
      savedFailing,
      milliseconds,
      different: different.length,
      runsHere: totals.runs - runsBefore,
      gaps: totals.gaps,
      knownFindings: known?.summary(totals.seen),
    });
    if (!interrupted) folder.forget();
    if (status === EXIT.usage && isEmpty(totals)) throw nothingTested(options);
    return status;
  }

  /** A bug that an earlier campaign has saved needs no search. */
  private async runEarlierScenarios(): Promise<void> {
    const { folder, host, reporter } = this.tools;
    for (const name of this.progress.earlier) {
      if (host.interrupted.aborted) return;
      if (!folder.has(name)) continue;
      const file = folder.shownFile(name);
      const run = await this.run(file);
      const outcomes: SavedOutcome[] = [];
      for (const each of run.kind === 'ran' ? run.outcomes : [])
        outcomes.push(await this.withPage(each));
      reporter.saved(file, run.kind === 'ran' ? { ...run, outcomes } : run);
      if (run.kind === 'unreadable') this.savedUnreadable += 1;
      const failing = failingIn(run);
      if (failing.length > 0) this.savedFailing += 1;
      this.failures.push(...failing);
      for (const signature of signaturesOf(run, this.tools.campaign)) {
        if (!this.savedAs.has(signature)) this.savedAs.set(signature, file);
      }
    }
  }

  private async withPage(outcome: SavedOutcome): Promise<SavedOutcome> {
    if (!isFailure(outcome)) return outcome;
    return { ...outcome, replay: (await this.tools.keepPage?.(outcome)) ?? outcome.replay };
  }

  private run(file: string): ReturnType<typeof runSaved> {
    return runSaved(file, { ...this.tools, tested: this.tools.options });
  }

  private async search(): Promise<void> {
    const { campaign, options, host, folder, reporter, workers, auditors } = this.tools;
    const { jobs, bail = false, runs: limit, timeMs } = options;
    const bar = await createProgress(host);
    const before = this.progress;
    const started = host.now();
    const elapsed = (): number => before.elapsedMs + host.now() - started;
    const signal = host.interrupted;
    const isOver = (): boolean => elapsed() >= timeMs;
    const ticketOf = (index: number): string => ticketIn(campaign, index);
    const isDone = bail && before.totals.failed > 0;
    const order = { campaign, workers, auditors, jobs, bail, isOver, signal, ticketOf };
    const done = before.totals;
    const ending = await makeRuns(
      { ...order, done, limit: isDone ? 0 : limit },
      (batch, different) => {
        const { totals: old, ...rest } = this.progress;
        const totals = sumOf(old, batch);
        const found = totals.bugs.filter(({ signature }) => !has(old, signature));
        if (found.length + different.length > 0) bar.hide();
        for (const { first } of found) reporter.failed(first);
        for (const run of different) reporter.differed(ticketOf(run.index), run);
        this.progress = {
          ...rest,
          totals,
          different: [...rest.different, ...different],
          elapsedMs: elapsed(),
        };
        folder.save(this.progress);
        const speed = speedText(totals.runs - done.runs, host.now() - started);
        bar.update(Math.max(totals.runs / limit, elapsed() / timeMs), () =>
          [
            limit === Infinity
              ? counted(totals.runs, 'run')
              : `${grouped(totals.runs)} of ${counted(limit, 'run')}`,
            speed,
            ...(totals.bugs.length === 0 ? [] : [counted(totals.bugs.length, 'bug')]),
          ].join(', '),
        );
      },
    );
    bar.hide();
    if (ending === 'silent') host.err.write(`${SILENCE}\n`);
  }

  /** Saves, shrinks and shows every bug. Returns how many there are. */
  private async shownBugs(): Promise<number> {
    const { folder, reporter } = this.tools;
    const { totals, earlier } = this.progress;
    await this.saveAll(totals.bugs.filter(({ signature }) => !this.savedAs.has(signature)));
    const reports: BugReport[] = [];
    for (const bug of totals.bugs) reports.push(await this.reportOf(bug));
    const kept = distinct(reports);
    const needed = new Set(kept.flatMap(filesIn));
    for (const file of reports.flatMap(filesIn)) {
      const name = basename(file);
      if (!needed.has(file) && !earlier.includes(name)) folder.remove(name);
    }
    for (const report of kept) {
      const { outcome, known } = report;
      if (known === null) this.failures.push(outcome);
      const isNew = outcome !== null && known === null;
      reporter.bug(isNew ? { ...report, outcome: await this.withPage(outcome) } : report);
    }
    return kept.length;
  }

  private async saveAll(bugs: readonly Bug[]): Promise<void> {
    const { campaign, folder, host, options, reporter, workers } = this.tools;
    const plans = bugs.flatMap(({ smallest }) => {
      const { plan: text, property } = smallest;
      return text === null ? [] : [{ text, property, names: filesOf(smallest, campaign) }];
    });
    for (const { text, names } of plans) folder.keep(names.plan, text);
    // Without a property, the implementation did not answer, and each candidate would wait as long.
    const open = plans.filter(
      ({ names, property }) => !folder.has(names.shrunk) && property !== 'stalled',
    );
    if (options.shrink === false || open.length === 0 || host.interrupted.aborted) return;
    reporter.shrinking(open.length);
    const shrink = async ({ text, names }: (typeof plans)[number]): Promise<void> => {
      if (host.interrupted.aborted) return;
      const answered = await workers.ask('shrink', {
        text,
        runs: options.shrinkRuns ?? BUDGET_RUNS,
      });
      const shrunk = answered.kind === 'answer' ? answered.answer : null;
      if (shrunk !== null) folder.keep(names.shrunk, shrunk);
    };
    await Promise.all(open.map(shrink));
  }

  /** How a bug looks once it is small. */
  private async reportOf(bug: Bug): Promise<BugReport> {
    const { campaign, folder, host } = this.tools;
    const { signature, runs, smallest } = bug;
    const names = filesOf(smallest, campaign);
    const [plan, shrunk] = [names.plan, names.shrunk].map((name) =>
      folder.has(name) ? folder.shownFile(name) : null,
    ) as [string | null, string | null];
    const report = { signature, runs, smallest, plan, shrunk, known: null, outcome: null };
    const known = this.savedAs.get(signature);
    if (known !== undefined) return { ...report, plan: null, shrunk: null, known };
    const file = shrunk ?? plan;
    if (file === null || host.interrupted.aborted) return report;
    const run = await this.run(file);
    const outcome = run.kind === 'ran' ? (run.outcomes[0] ?? null) : null;
    const [small = signature] = signaturesOf(run, campaign);
    return { ...report, signature: small, known: this.savedAs.get(small) ?? null, outcome };
  }

  private statusOf(hasFailed: boolean): ExitStatus {
    const { totals, different } = this.progress;
    if (this.tools.host.interrupted.aborted) return EXIT.interrupted;
    if (different.length > 0) return EXIT.internal;
    if (hasFailed) return EXIT.failed;
    return this.savedUnreadable > 0 || isEmpty(totals) ? EXIT.usage : EXIT.ok;
  }
}

/**
 * Bugs that looked like several may fail in the same way once they are small. Of those the smallest is kept, with the
 * runs of all.
 */
function distinct(reports: readonly BugReport[]): BugReport[] {
  const sizeOf = ({ outcome }: BugReport): number =>
    statementsIn(outcome?.sources.get(outcome.result.file) ?? '') || Infinity;
  const kept = new Map<string, BugReport>();
  for (const report of [...reports].sort((a, b) => (sizeOf(a) < sizeOf(b) ? -1 : 1))) {
    const { signature, runs } = report;
    const same = kept.get(signature);
    kept.set(signature, same === undefined ? report : { ...same, runs: same.runs + runs });
  }
  return [...kept.values()].sort((a, b) => a.smallest.index - b.smallest.index);
}

/** The files that a bug needs: none if an earlier one shows it. */
function filesIn({ plan, shrunk, known }: BugReport): string[] {
  return known === null ? [plan, shrunk].flatMap((file) => file ?? []) : [];
}

function has({ bugs }: Totals, signature: string): boolean {
  return bugs.some((bug) => bug.signature === signature);
}

/** The ways in which the tests of a file fail. */
function signaturesOf(run: SavedRun, campaign: Campaign): string[] {
  return failingIn(run).map(({ result }) => signatureIn(campaign, result));
}
