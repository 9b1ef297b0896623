// `whitewater check-adapter`: asks an adapter for one thing at a time, and says what it did instead.

import {
  type Connection,
  type ConformanceResult,
  checkConformance,
  transcript,
} from '../../sim/protocol/index.ts';
import { HINTS, openAdapter, TIMEOUT_SECONDS, wordsOf } from '../system/adapter/command.ts';
import { AdapterProcess } from '../system/adapter/process.ts';
import { EXIT, type ExitStatus, UsageError } from '../system/exit.ts';
import { breathe, type Host, sentenceWidth, writeJson } from '../system/host.ts';
import {
  commandName,
  grouped,
  printable,
  quoted,
  type Style,
  wrapped,
} from '../../sim/view/index.ts';
import { paintFor } from './paint.ts';
import { checkPlantedFault, PLANTED_FAULT } from './planted-fault.ts';

/** Options as they were typed. */
export interface TypedCheckOptions {
  readonly adapterTimeout?: number | undefined;
  readonly grep?: string | undefined;
  readonly trace?: true | undefined;
  readonly json?: true | undefined;
}

/** Lines of the first conformance check that fails. */
const SHOWN_LINES = 6;
const EXIT_HINT =
  'an adapter must never end by itself; it reports an error of the library as `panic`';

/** Runs all conformance checks, and prints how each went. */
export async function checkAdapterCommand(
  command: string,
  typed: TypedCheckOptions,
  host: Host,
): Promise<ExitStatus> {
  const { adapterTimeout = TIMEOUT_SECONDS, grep = '', trace = false, json = false } = typed;
  const { out, interrupted } = host;
  const adapter = openAdapter({ adapter: command, adapterTimeout });
  const { name, version } = adapter.about;
  adapter.end();
  const words = wordsOf(command);
  const open = (): Connection => new AdapterProcess(words, adapterTimeout * 1000);
  const style = paintFor(out);
  const width = sentenceWidth(out);
  if (json) writeJson(out, { type: 'adapter', name, version });
  else out.write(`${style.strong(printable(`${name} ${version}`))}\n\n`);

  const counts = { passed: 0, failed: 0, skipped: 0 };
  const lacks = new Set<string>();
  let firstFailure: ConformanceResult | undefined;
  for (const result of allResults(open, grep)) {
    counts[result.outcome] += 1;
    if (result.lacks !== undefined) lacks.add(`\`${result.lacks}\``);
    const isFirstFailure = result.outcome === 'failed' && firstFailure === undefined;
    if (isFirstFailure) firstFailure = result;
    if (json) {
      writeJson(out, objectOf(result));
    } else if (result.outcome !== 'skipped') {
      const lines = trace || isFirstFailure ? transcript(result.exchanges) : [];
      const shown = trace ? lines : lines.slice(-SHOWN_LINES).map((line) => cut(line, width - 4));
      out.write(`${[...linesOf(result, style, width), ...callLines(shown, style)].join('\n')}\n`);
    }
    await breathe();
    if (interrupted.aborted) return EXIT.interrupted;
  }
  if (counts.passed + counts.failed + counts.skipped === 0) {
    throw new UsageError(`no conversation has ${quoted(grep)} in its name`, 'leave out --grep');
  }
  const status = counts.passed === 0 || firstFailure !== undefined ? EXIT.failed : EXIT.ok;
  if (json) {
    writeJson(out, { type: 'summary', ...counts, status });
  } else {
    const next = nextStep(command, firstFailure, grep === '', style);
    out.write(`\n${summaryOf(counts, [...lacks], style)}\n\n${next}\n`);
  }
  return status;
}

/** The conformance checks and, if none of them failed, the planted fault. */
function* allResults(open: () => Connection, grep: string): Generator<ConformanceResult> {
  const connection = open();
  let isSound = PLANTED_FAULT.name.includes(grep);
  for (const result of checkConformance(connection, grep, pause)) {
    const { outcome, failure } = result;
    if (outcome === 'failed') isSound = false;
    if (failure !== undefined) failure.lastOutput = connection.end();
    yield result;
    if (failure !== undefined) return;
  }
  connection.end();
  if (isSound) yield checkPlantedFault(open);
}

function pause(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}

function pageOf({ section }: ConformanceResult): string {
  return `docs/protocol.md#${section}`;
}

function objectOf(result: ConformanceResult): object {
  const { failure, exchanges, section: _, ...rest } = result;
  const line = { type: 'conversation', ...rest, page: pageOf(result) };
  if (result.outcome !== 'failed') return line;
  return { ...line, lastOutput: failure?.lastOutput ?? '', exchanges };
}

function linesOf(result: ConformanceResult, style: Style, width: number): string[] {
  const { name, outcome, required, answered = '', advice = '', failure } = result;
  if (outcome === 'passed') return [`${style.good('✓')} ${name}`];
  const facts = { required, answered, output: '', hint: advice, read: pageOf(result) };
  if (failure !== undefined) {
    facts.output = failure.lastOutput;
    facts.hint = failure.kind === 'exited' ? EXIT_HINT : HINTS[failure.kind];
  }
  const lines = Object.entries(facts).flatMap(([title, text]) =>
    text.split('\n').flatMap((line, at) => fieldOf(at === 0 ? title : '', line, style, width)),
  );
  return [`${style.bad('✗')} ${style.bad(name)}`, ...lines];
}

/** A fact, with its title on the first line. Nothing for an empty one. */
function fieldOf(title: string, text: string, style: Style, width: number): string[] {
  if (text === '') return [];
  return wrapped(printable(text), width - 14).map(
    (line, at) => `    ${style.faint((at === 0 ? title : '').padEnd(8))}  ${line}`,
  );
}

function callLines(lines: readonly string[], style: Style): string[] {
  if (lines.length === 0) return [];
  return ['', ...lines.map((line) => `    ${style.faint(printable(line))}`)];
}

function cut(line: string, width: number): string {
  return line.length <= width ? line : `${line.slice(0, width - 1)}…`;
}

function summaryOf(
  { passed, failed, skipped }: Record<ConformanceResult['outcome'], number>,
  lacks: readonly string[],
  style: Style,
): string {
  const parts = [style.good(`${grouped(passed)} passed`)];
  if (failed > 0) parts.push(style.bad(`${grouped(failed)} failed`));
  if (skipped > 0) parts.push(style.remark(`${grouped(skipped)} skipped`));
  const why = skipped > 0 ? `, because \`can\` does not have ${lacks.join(', ')}` : '';
  return `${parts.join(', ')}${why}`;
}

/** The command to type next, below a sentence that says why. */
function nextStep(
  command: string,
  failed: ConformanceResult | undefined,
  isComplete: boolean,
  style: Style,
): string {
  const check = `check-adapter ${quoted(command)}`;
  let why = 'Now the adapter can run scenarios:';
  let next = `suite --adapter ${quoted(command)}`;
  if (failed !== undefined) {
    why =
      failed.failure === undefined
        ? 'Start with the first failure, because it often causes the others. To see all its calls:'
        : 'The other conversations have to wait until this works. To see all its calls:';
    next = `${check} --grep ${quoted(failed.name)} --trace`;
  } else if (!isComplete) {
    why = 'To hold all conversations:';
    next = check;
  }
  return `${why}\n  ${style.strong(`${commandName()} ${next}`)}`;
}
