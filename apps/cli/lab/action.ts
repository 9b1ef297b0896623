// `whitewater lab`: builds a student's Raft, reruns the saved failures, searches for new ones, and
// reports.

import { availableParallelism } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { bugKeyOfSymptom } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { adapterCommandForPath, openAdapter } from '../../system/adapter/command.ts';
import { loadEngine } from '../../engine/load.ts';
import { EXIT_STATUS, type ExitStatus } from '../../system/common/exit.ts';
import type { RecheckVerdict } from '../../bugs/failures/recheck.ts';
import { parseScenarioFooter, type FuzzSessionBugRate } from '../../bugs/failures/remarks.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { createProgressDisplay } from '../../system/common/progress.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import { openReportOutputs } from '../shared/report/outputs.ts';
import { loadFile } from '../shared/session/load.ts';
import { THREADED_SETUP } from '../shared/session/workers.ts';
import { ShrinkBudget } from './budget.ts';
import { buildLabAdapter, type BuiltLabAdapter, CompileError } from './build.ts';
import { type LabFinding, shrinkAndTraceFinding, isShrinkable } from './finding.ts';
import type { FindingExamples } from './found.ts';
import { listUncheckedRaftData } from './not-checked.ts';
import type { LabOptions } from './options.ts';
import { type FindingReportItem, MAX_LAB_SCENARIO_LINES_SHOWN } from './report.ts';
import { createLabReporter, type LabReporter } from './reporters.ts';
import { LabResultsFolder } from './results.ts';
import { LAB_FAIL_ON, LabSearch, searchLabelForFailureRate, type LabRunContext } from './search.ts';
import { topicOfProblemKey } from './observations.ts';
import { describeFinding, findingTitleOf } from './story.ts';
import { chooseGoToolchain } from './toolchain.ts';
import { findingsFromTrialRuns } from './trials.ts';

/**
 * The most events in a failure's timeline, without and with `--verbose`. The same limit applies to
 * the lines that the student's code printed.
 */
const MAX_TIMELINE_EVENTS = { usual: 5, verbose: 60 };

interface LabContext extends LabRunContext {
  readonly options: LabOptions;
  readonly built: BuiltLabAdapter;
  readonly results: LabResultsFolder;
  readonly report: LabReporter;
}

export async function labCommand(
  folder: string,
  options: LabOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  const started = host.now();
  const results = new LabResultsFolder(folder, options.out, host.folder);
  const built = await buildStudentRaft(resolve(host.folder, folder), results, options, host);
  if (typeof built === 'number') return built;
  const [engine, progress] = [await loadEngine(), await createProgressDisplay(host)];
  using outputs = openReportOutputs(options, host);
  const report = createLabReporter(outputs, options);
  const shown = results.shown(results.path);
  report.add({
    type: 'build',
    ...built,
    raftFolder: results.shown(built.raftFolder),
    results: shown,
  });
  using raft = openAdapter({ adapter: [built.adapter] });
  try {
    const totals = await testStudentRaft({
      engine,
      raft,
      host,
      progress,
      options,
      built,
      results,
      report,
    });
    const milliseconds = Math.round(host.now() - started);
    const { part, unread = [] } = built;
    const coverage = { part, notChecked: listUncheckedRaftData(built), unread };
    report.add({ type: 'summary', ...coverage, ...totals, milliseconds, results: shown });
    return totals.status;
  } finally {
    progress.hide();
  }
}

async function buildStudentRaft(
  folder: string,
  results: LabResultsFolder,
  options: LabOptions,
  host: CommandHost,
): Promise<BuiltLabAdapter | ExitStatus> {
  const slow = setTimeout(
    () => host.err.write('Building. The first time, this can take a minute.\n'),
    8_000,
  );
  try {
    const go = await chooseGoToolchain(options.downloadGo === true, host, () => clearTimeout(slow));
    return await buildLabAdapter(go, folder, results.path, options, host.interrupted);
  } catch (error) {
    if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
    if (!(error instanceof CompileError)) throw error;
    const lines = ['whitewater: your Raft does not compile:', ...error.message.trim().split('\n')];
    host.err.write(`${lines.map((line) => printable(line.replaceAll('\t', '  '))).join('\n')}\n`);
    return EXIT_STATUS.usage;
  } finally {
    clearTimeout(slow);
    results.hideFromGit();
  }
}

async function testStudentRaft(lab: LabContext) {
  const { host, progress, report, results } = lab;
  const search = new LabSearch(lab);
  const saved = await rerunSavedFailures(search, lab);
  await searchOnThreads(search, lab);
  progress.hide();
  const isInterrupted = (): boolean => host.interrupted.aborted;
  const { found } = search;
  const met = new Set(found.map(({ examples }) => examples[0].observation.key));
  const inTrials = findingsFromTrialRuns(lab.built, [...met].map(topicOfProblemKey));
  const isBack = (key: string): boolean =>
    met.has(key) || inTrials.some(({ id }) => id === topicOfProblemKey(key));
  const gone = [...saved].filter(([key]) => !isBack(key) && !isInterrupted());
  // A saved bug is marked as fixed only if the search did not hang: a search that stopped early may
  // have missed the same bug in another run.
  const fixed = gone.flatMap(([key, answer]) => (answer === 'fixed' && !search.isStuck ? key : []));
  for (const key of fixed) {
    results.markFixed(key);
    report.add({ type: 'fixed', id: key, title: findingTitleOf(key) });
  }
  // These saved scenarios still fail, but the student's changes moved the failure to another line
  // of code. Each is saved again under a key with the new line, so remove the old file.
  for (const [key, answer] of gone) if (answer === 'still-fails') results.remove(key);
  const levels = [...inTrials, ...found.map(({ examples }) => examples[0].observation)].map(
    ({ level }) => level,
  );
  for (const item of inTrials) report.add(item);
  const budget = new ShrinkBudget(search.searched, found.filter(isShrinkable));
  for await (const finding of shrunkFindings(found, budget, lab)) {
    progress.hide();
    const { tests, runs } = search.counts;
    const rate = {
      count: finding.runs,
      runs: tests + runs,
      options: searchLabelForFailureRate(lab.raft.about),
    };
    report.add(saveAndDescribeFinding(finding, saved.has(finding.key), rate, lab));
  }
  const warnings = levels.filter((level) => level === 'warning').length;
  const worst = levels.includes('bug')
    ? EXIT_STATUS.failed
    : levels.includes('error')
      ? EXIT_STATUS.internal
      : EXIT_STATUS.ok;
  return {
    ...search.counts,
    bugs: levels.length - warnings,
    warnings,
    fixed: fixed.length,
    stopped: isInterrupted()
      ? ('interrupted' as const)
      : search.isStuck
        ? ('stuck' as const)
        : undefined,
    status: isInterrupted() ? EXIT_STATUS.interrupted : worst,
  };
}

async function searchOnThreads(search: LabSearch, lab: LabContext): Promise<void> {
  const { built, host, options } = lab;
  const jobs = availableParallelism();
  const adapter = adapterCommandForPath(built.adapter.replaceAll(sep, '/'));
  const tested = { adapter, failOn: LAB_FAIL_ON } as const;
  await using workers = THREADED_SETUP.openWorkers(jobs, tested, host.interrupted, 'brief');
  await search.run(options.seed, options.runs, workers, jobs);
}

/** No thread starts after the search, so this one may now share a core with its adapter, which is faster. */
async function* shrunkFindings(
  found: readonly FindingExamples[],
  budget: ShrinkBudget,
  lab: LabContext,
): AsyncGenerator<LabFinding> {
  if (found.length === 0) return;
  using raft = openAdapter({ adapter: [lab.built.adapter], sharesCore: true });
  for (const one of found) yield await shrinkAndTraceFinding(one, { ...lab, raft, budget });
}

/**
 * Reruns each failure that an earlier `lab` command saved, and returns whether it still fails, by
 * the failure's key.
 */
async function rerunSavedFailures(
  search: LabSearch,
  { engine, host, options, report, results }: LabContext,
) {
  const states = new Map<string, RecheckVerdict<unknown>['answer']>();
  const undecided: { id: string; file: string; reason: string }[] = [];
  for (const key of results.keys()) {
    const path = results.fileOf(key);
    const read = loadFile(engine, { path, shown: results.shown(path) }, host.folder);
    const { tests = [], diagnostics = [], text = '' } = read.ok ? read.loaded.parsed : {};
    // Rerun only an intact scenario file: a truncated or edited one could pass although the bug is
    // still there.
    const isWhole =
      tests.length === 1 &&
      diagnostics.every(({ severity, code }) => severity !== 'error' && code !== 'changed');
    const recheck = isWhole
      ? await search.repeat(tests[0], text, topicOfProblemKey(key), options.runs)
      : ({ answer: 'cannot-tell', reason: 'it was changed or damaged' } as const);
    states.set(key, recheck.answer);
    if (recheck.answer === 'cannot-tell')
      undecided.push({ id: key, file: results.shown(path), reason: recheck.reason });
  }
  const [fails, passes] = ['still-fails', 'fixed'].map(
    (answer) => [...states.values()].filter((one) => one === answer).length,
  );
  if (states.size > 0)
    report.add({ type: 'saved', fails, passes, unknown: undecided.length, undecided });
  return states;
}

function saveAndDescribeFinding(
  finding: LabFinding,
  wasSaved: boolean,
  rate: FuzzSessionBugRate,
  { built, host, options, results }: LabContext,
): FindingReportItem {
  const { key, level, place, rule, runs, scenario, symptom, inSuite } = finding;
  const story = describeFinding(
    finding,
    built,
    options.verbose ? MAX_TIMELINE_EVENTS.verbose : MAX_TIMELINE_EVENTS.usual,
  );
  const bug = symptom.finding && bugKeyOfSymptom(symptom);
  const remarks = { ...parseScenarioFooter(scenario?.text ?? ''), key: bug, rate };
  const problem = scenario && results.save(key, story.title, scenario.text, remarks);
  if (problem !== undefined) host.err.write(`warning: ${printable(problem)}\n`);
  const file =
    problem === undefined ? scenario && results.shown(results.savedFileOf(key)) : undefined;
  const adapter = adapterCommandForPath(results.shown(built.adapter));
  const line = (command: string, what: string, more = {}): string =>
    commandLineWithOptions(`${commandName()} ${command} ${shellQuoted(what)}`, {
      ...more,
      adapter,
    });
  const seed = options.seed === '1' ? undefined : options.seed;
  const commands: FindingReportItem['commands'] =
    file !== undefined
      ? {
          view: line('view', file),
          trace: line('run', file, { trace: true }),
          ...((story.scenario.length > MAX_LAB_SCENARIO_LINES_SHOWN ||
            remarks.unfinished === 'interrupted') && {
            shrink: line('shrink', file, { out: results.shown(join(results.path, 'shrunk.raft')) }),
          }),
        }
      : inSuite !== undefined && level !== 'warning'
        ? { run: line('suite', inSuite, { seed }) }
        : finding.unrepeated === undefined
          ? {}
          : {
              check: commandLineWithOptions(`${commandName()} fuzz`, {
                checkDeterminism: true,
                adapter,
              }),
            };
  return {
    type: 'finding',
    id: key,
    level,
    code: rule,
    place,
    runs,
    wasSaved,
    ...story,
    file,
    commands,
  };
}
