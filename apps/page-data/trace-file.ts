// Reads what `--trace-out` writes, line by line, so that a file can be of any length.

import type { TestResult, Verdict } from '../../dsl/index.ts';
import { grouped, isNewerVersion, NODES_MAX } from '../../sim/index.ts';
import { TRACE_FORMAT } from '../../sim/view/index.ts';
import { shellQuoted } from '../command-line/index.ts';
import { type CarriedRun, type Recorded, recordedOf, scenarioOf } from './carried.ts';
import { decoderFor } from './decoding.ts';
import { EventWindow } from './event-window.ts';
import { eventOf, failureOf, fits, type Line } from './trace-lines.ts';

/** Characters in a line. The last one holds the scenario, which can have 10 million. */
const LINE_MAX = 50_000_000;
const TICK_MAX = 2 ** 31 - 1;
const HEADER = { version: '', file: '', test: '', seed: '', nodes: 0 };
const VERDICTS: readonly Verdict[] = [
  'passed',
  'failed',
  'violated',
  'stalled',
  'broken',
  'skipped',
  'interrupted',
];
const AGAIN = 'Copy it again, or record it again with --trace-out.';

type TracedRun = CarriedRun & { readonly recorded: Recorded };

/**
 * The first test of a trace that failed, or else its first test; with `grep`, only among those whose name contains it. A
 * damaged trace is read up to the damage, which a notice names. Errors: rejects with a sentence for the user if there is no
 * such test, or if the trace is newer than `version`, which is that of the reader.
 */
export async function readTrace(
  bytes: ReadableStream<Uint8Array>,
  grep = '',
  version = '',
): Promise<TracedRun> {
  let first: TracedRun | undefined;
  let test: TracedTest | undefined;
  let [number, tests] = [0, 0];
  let isUnwanted = false;
  let lost: string[] = [];
  for await (const text of linesOf(bytes)) {
    number += 1;
    if (text.trim() === '') continue;
    const line = parsed(text);
    if (test === undefined) {
      if (line.type === undefined && tests === 0) break;
      const isStray = line.type === undefined || (line.type === 'event' && !isUnwanted);
      if (isStray && lost.length === 0) lost = [damaged(number, 'a test may be missing')];
      if (line.type !== 'trace') continue;
      tests += 1;
      const header = headerOf(line, number, version);
      const name = `${header.file} ${header.test}`.toLowerCase();
      isUnwanted = !name.includes(grep.toLowerCase());
      if (!isUnwanted) test = new TracedTest(header);
    } else if (line.type === 'end' || line.type === 'test') {
      // `run --json --trace` ends the events of a test with its result.
      if (!isResult(line)) return test.finish(line, damaged(number, 'the result is incomplete'));
      if (line.verdict !== 'passed' && line.verdict !== 'skipped')
        return test.finish(line, ...lost);
      first ??= test.finish(line);
      test = undefined;
    } else if (!test.take(line)) {
      return test.finish({}, damaged(number, 'the run ends before it'));
    }
  }
  if (test !== undefined)
    return test.finish({}, `The trace is cut off, so the end of the run is missing. ${AGAIN}`);
  if (first !== undefined) {
    const choice = `The trace has ${grouped(tests)} tests. Choose another with --grep.`;
    return { ...first, notices: tests > 1 && grep === '' ? [...lost, choice] : lost };
  }
  if (tests > 0) throw new Error(`No test in this trace has ${JSON.stringify(grep)} in its name.`);
  throw new Error(
    'This is not a trace of Whitewater. `whitewater run FILE --trace-out trace.jsonl` records one.',
  );
}

function damaged(number: number, effect: string): string {
  return `Line ${grouped(number)} of the trace is damaged, so ${effect}. ${AGAIN}`;
}

function isResult(line: Line): boolean {
  const hasFailure = line.type === 'end' && (line.failure ?? null) !== null;
  if (hasFailure && failureOf(line.failure) === undefined) return false;
  return fits(line, { ticks: 0, hash: '' }) && VERDICTS.some((verdict) => verdict === line.verdict);
}

function headerOf(line: Line, number: number, ours: string): typeof HEADER {
  const made = /^[\w.+-]{1,30}$/.exec(fits(line, { version: '' }) ? line.version : '')?.[0];
  if (made !== undefined && isNewerVersion(made, ours)) {
    throw new Error(
      `This trace needs Whitewater ${made} or newer, and this is ${ours}. Upgrade to open it.`,
    );
  }
  if (typeof line.format === 'number' && line.format !== TRACE_FORMAT) {
    throw new Error(
      `This trace has format ${line.format}, but this version reads format ${TRACE_FORMAT}. ` +
        `Open it with the version that recorded it${made === undefined ? '' : `, ${made}`}.`,
    );
  }
  if (fits(line, HEADER) && line.nodes >= 1 && line.nodes <= NODES_MAX) return line;
  throw new Error(`Line ${grouped(number)} is not the start of a trace of Whitewater. ${AGAIN}`);
}

class TracedTest {
  private readonly header: typeof HEADER;
  private readonly window = new EventWindow();
  private tick = 0;

  constructor(header: typeof HEADER) {
    this.header = header;
  }

  /** Returns false if the line is not the next event. */
  take(line: Line): boolean {
    const event = eventOf(line);
    if (event?.i !== this.window.count || event.tick < this.tick || event.tick > TICK_MAX)
      return false;
    this.tick = event.tick;
    this.window.add([event]);
    return true;
  }

  finish(end: Line, ...notices: string[]): TracedRun {
    const { version, file, test, seed, nodes } = this.header;
    const field = <Value>(name: string, otherwise: Value): Value => {
      const value = end[name];
      return fits(value, otherwise) ? value : otherwise;
    };
    const failure = failureOf(end.failure);
    const result: TestResult = {
      file,
      test,
      seed,
      line: field('line', 1),
      verdict: VERDICTS.find((verdict) => verdict === end.verdict) ?? 'interrupted',
      ticks: Math.min(TICK_MAX, Math.max(this.tick, field('ticks', 0))),
      hash: field('hash', ''),
      ...(failure && { failure }),
      output: [],
      golden: [],
      unshown: [],
      notes: [],
    };
    const sources = new Map([[file, field('scenario', '')]]);
    return {
      version,
      implementation: end.implementation === null ? null : field('implementation', 'not recorded'),
      reproduce: field(
        'reproduce',
        `whitewater run ${shellQuoted(file)} --seed ${shellQuoted(seed)}`,
      ),
      scenario: scenarioOf({ file, sources, index: field('index', 0) }, seed),
      recorded: recordedOf(result, nodes, this.window),
      notices,
    };
  }
}

function parsed(text: string): Line {
  try {
    const value: unknown = JSON.parse(text);
    return fits(value, {}) ? value : {};
  } catch {
    return {};
  }
}

async function* linesOf(bytes: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const reader = bytes.getReader();
  let decoder: ReturnType<typeof decoderFor> | undefined;
  let rest = '';
  let isAfterReturn = false;
  try {
    while (rest.length <= LINE_MAX) {
      const { done, value } = await reader.read();
      if (done) break;
      decoder ??= decoderFor(value);
      const text = decoder.decode(value, { stream: true });
      // A piece may end between CR and LF.
      const lines = (isAfterReturn ? text.replace(/^\n/, '') : text).split(/\r\n?|\n/);
      isAfterReturn = text.endsWith('\r');
      lines[0] = rest + lines[0];
      rest = lines.pop() ?? '';
      yield* lines;
    }
    yield rest;
  } finally {
    await reader.cancel();
  }
}
