// `whitewater check-adapter`: runs the conformance checks on an adapter, and shows how its answers
// differ from the protocol.

import {
  ObservedAbilities,
  checkConformance,
  type ConformanceResult,
  type Connection,
  transcript,
} from '../../../sim/protocol/index.ts';
import {
  adapterFailureHint,
  openAdapter,
  ADAPTER_TIMEOUT_SECONDS,
  splitCommandIntoWords,
} from '../../system/adapter/command.ts';
import { AdapterProcess } from '../../system/adapter/process.ts';
import { resetStderrFile } from '../../system/adapter/stderr-file.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import {
  yieldToEventLoop,
  type CommandHost,
  proseWrapWidth,
  writeJson,
} from '../../system/common/host.ts';
import { counted, printable, type Style, wrapped } from '../../../sim/view/index.ts';
import { checkAdapterLine, shellQuoted, type TestTargetOptions } from '../../command-line/index.ts';
import { nextCommandAdvice, conformanceSummaryOf } from './conformance-summary.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import {
  checkPlantedFault,
  type AdapterCheckResult,
  PLANTED_FAULT_CHECK,
} from './planted-fault.ts';
import {
  isTopicBeyondStage,
  isNotImplementedMessage,
  type Stage,
  withStageName,
} from '../../../sim/index.ts';
import { renderFailure, reportLayoutFor } from '../shared/report/failure.ts';
import { stageAdvice, stageAdviceLines } from '../shared/report/suggested-stage.ts';

/** The flags of `check-adapter`, before defaults are applied. */
export interface CheckAdapterFlags {
  readonly adapterTimeout?: number | undefined;
  readonly stderrOut?: string | undefined;
  readonly grep?: string | undefined;
  readonly trace?: true | undefined;
  readonly json?: true | undefined;
}

/** How many lines of the call transcript are shown for the first failed conformance check. */
const TRANSCRIPT_LINES_MAX = 6;
const ADAPTER_EXITED_HINT =
  'an adapter must never end by itself; it reports an error of the library as `panic`';

/** Runs the conformance checks, and prints the result of each. */
export async function checkAdapterCommand(
  tested: TestTargetOptions & { readonly adapter: string },
  typed: CheckAdapterFlags,
  host: CommandHost,
): Promise<ExitStatus> {
  const {
    adapterTimeout = ADAPTER_TIMEOUT_SECONDS,
    grep = '',
    trace = false,
    json = false,
  } = typed;
  const { out, interrupted } = host;
  const { stage } = tested;
  const stderrPath = resetStderrFile({ ...tested, stderrOut: typed.stderrOut }, host.folder);
  const adapter = openAdapter({ ...tested, adapterTimeout, stderrPath });
  const { name, version } = adapter.about;
  const hasView = adapter.about.server !== undefined;
  adapter.end();
  const words = splitCommandIntoWords(tested.adapter);
  const open = (): Connection =>
    new AdapterProcess(words, adapterTimeout * 1000, undefined, { stderrPath });
  const style = textStylesFor(out);
  const width = proseWrapWidth(out);
  if (json) writeJson(out, { type: 'adapter', name, version });
  else out.write(`${style.strong(printable(withStageName(`${name} ${version}`, stage)))}\n\n`);

  const counts = { passed: 0, failed: 0, skipped: 0 };
  const results: ConformanceResult[] = [];
  let firstFailure: ConformanceResult | undefined;
  const repeated: string[] = [];
  const furtherAdapterErrors: string[] = [];
  const abilities = new ObservedAbilities();
  for (const result of runAdapterChecks(open, grep, stage)) {
    abilities.see(result.exchanges);
    counts[result.outcome] += 1;
    const isRepeated = !trace && results.some((earlier) => haveSameFailedAnswer(earlier, result));
    // One mistake in the adapter fails many checks, with a text that may quote each check's data.
    const isFurtherAdapterError =
      !trace && result.isOfAdapterCode === true && results.some((one) => one.isOfAdapterCode);
    results.push({ ...result, exchanges: [] });
    const isFirstFailure = result.outcome === 'failed' && firstFailure === undefined;
    if (isFirstFailure) firstFailure = result;
    if (json) {
      writeJson(out, checkResultJson(result, hasView));
    } else if (isRepeated) {
      repeated.push(result.name);
    } else if (isFurtherAdapterError) {
      furtherAdapterErrors.push(result.name);
    } else if (result.outcome !== 'skipped') {
      // Show the protocol calls of the first failed check. For a server's adapter, show calls only
      // with `--trace`: the server kit answers them, so the adapter's author never sees them.
      const lines = trace || (isFirstFailure && !hasView) ? transcript(result.exchanges) : [];
      const shown = trace
        ? lines
        : lines.slice(-TRANSCRIPT_LINES_MAX).map((line) => truncateToWidth(line, width - 4));
      out.write(
        `${[...checkResultLines(result, hasView, style, width), ...formatCallTranscript(shown, style)].join('\n')}\n`,
      );
      const report =
        result.run &&
        renderFailure({ result: result.run, replay: null }, reportLayoutFor(out, style));
      if (report?.length) out.write(`\n${report.join('\n')}\n`);
    }
    await yieldToEventLoop();
    if (interrupted.aborted) return EXIT_STATUS.interrupted;
  }
  if (counts.passed + counts.failed + counts.skipped === 0) {
    throw new UsageError(
      `no conformance check has ${shellQuoted(grep)} in its name`,
      'leave out --grep',
    );
  }
  for (const [names, how] of [
    [repeated, 'with an answer that is shown above'],
    [furtherAdapterErrors, 'in the adapter’s own code'],
  ] as const) {
    if (names.length === 0) continue;
    out.write(`${style.bad(`✗ ${counted(names.length, 'more check')} failed ${how}`)}\n`);
    out.write(`    ${truncateToWidth(names.join('; '), width - 4)}\n`);
  }
  const status =
    counts.passed === 0 || firstFailure !== undefined ? EXIT_STATUS.failed : EXIT_STATUS.ok;
  // Suggest a lower `--stage` only if all conformance checks ran, because only all checks together
  // show which parts of Raft are not implemented. A check that the adapter's own code has ended
  // shows nothing.
  const { failure } = results.at(-1) ?? {};
  const isWhole =
    grep === '' &&
    results.every((one) => !one.isOfAdapterCode || isNotImplementedMessage(one.answered ?? '')) &&
    (!failure || isNotImplementedMessage(`${failure.message} ${failure.lastOutput}`));
  const suggested = isWhole
    ? firstFailure && abilities.suggestion(stage, adapter.hello)
    : undefined;
  const suggestedStage = stageAdvice(suggested, tested, checkAdapterLine);
  if (json) {
    writeJson(out, {
      type: 'summary',
      ...counts,
      status,
      stage,
      suggestedStage,
      codeChanged: host.codeChanged?.(),
    });
  } else {
    const next = nextCommandAdvice(tested, adapter.about, results, grep === '', style);
    const advice = stageAdviceLines(suggestedStage, style, width);
    out.write(
      `\n${[conformanceSummaryOf(results, adapter.about, style, stage), '', next, ...(advice.length > 0 ? ['', ...advice.slice(0, -1)] : [])].join('\n')}\n`,
    );
  }
  return status;
}

/**
 * Yields the result of each conformance check. If none failed, a last check makes restarting nodes
 * lose their logs, and expects Whitewater to detect that loss.
 */
function* runAdapterChecks(
  open: () => Connection,
  grep: string,
  stage: Stage | undefined,
): Generator<AdapterCheckResult> {
  const connection = open();
  let isSound = PLANTED_FAULT_CHECK.name.includes(grep);
  for (const result of checkConformance(connection, grep, sleepSync, open, stage)) {
    const { outcome, failure } = result;
    if (outcome === 'failed') isSound = false;
    if (failure !== undefined) failure.lastOutput = connection.end();
    yield result;
    if (failure !== undefined) return;
  }
  connection.end();
  if (!isSound) return;
  if (stage === undefined || !isTopicBeyondStage({ stage }, 'restarts'))
    yield checkPlantedFault(open);
  else yield { ...PLANTED_FAULT_CHECK, outcome: 'skipped', beyond: stage, exchanges: [] };
}

function haveSameFailedAnswer(one: ConformanceResult, other: ConformanceResult): boolean {
  const haveFailed = one.outcome === 'failed' && other.outcome === 'failed';
  return haveFailed && one.answered === other.answered && one.advice === other.advice;
}

function sleepSync(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}

function docsPageForCheck({ section }: ConformanceResult, hasView: boolean): string {
  return hasView ? 'docs/connecting.md#when-a-test-fails' : `docs/reference/protocol.md#${section}`;
}

function checkResultJson(result: AdapterCheckResult, hasView: boolean): object {
  const {
    failure,
    exchanges,
    section: _,
    correction: __,
    run: ___,
    isOfAdapterCode: ____,
    ...rest
  } = result;
  const line = { type: 'conversation', ...rest, page: docsPageForCheck(result, hasView) };
  if (result.outcome !== 'failed') return line;
  return { ...line, lastOutput: failure?.lastOutput ?? '', exchanges };
}

function checkResultLines(
  result: ConformanceResult,
  hasView: boolean,
  style: Style,
  width: number,
): string[] {
  const { name, outcome, required, answered = '', advice = '', noteReason = '', failure } = result;
  if (outcome === 'passed' && answered === '') return [`${style.good('✓')} ${name}`];
  const facts = {
    required,
    answered,
    output: '',
    hint: advice,
    read: docsPageForCheck(result, hasView),
  };
  if (failure !== undefined) {
    facts.output = failure.lastOutput;
    // An error from the adapter's own code already says what to change, so it gets no hint.
    if (!failure.isOfAdapter)
      facts.hint = failure.kind === 'exited' ? ADAPTER_EXITED_HINT : adapterFailureHint(failure);
  }
  const lines = Object.entries(facts).flatMap(([title, text]) =>
    text
      .split('\n')
      .flatMap((line, at) => wrapWithLabel(at === 0 ? title : '', line, style, width)),
  );
  if (outcome === 'passed')
    return [style.remark(`! ${name} (only a note ${noteReason})`), ...lines];
  return [`${style.bad('✗')} ${style.bad(name)}`, ...lines];
}

/** Wraps a text into indented lines, with its title on the first. An empty text has no lines. */
function wrapWithLabel(title: string, text: string, style: Style, width: number): string[] {
  if (text === '') return [];
  return wrapped(printable(text), width - 14).map(
    (line, at) => `    ${style.faint((at === 0 ? title : '').padEnd(8))}  ${line}`,
  );
}

function formatCallTranscript(lines: readonly string[], style: Style): string[] {
  if (lines.length === 0) return [];
  return ['', ...lines.map((line) => `    ${style.faint(printable(line))}`)];
}

function truncateToWidth(line: string, width: number): string {
  return line.length <= width ? line : `${line.slice(0, width - 1)}…`;
}
