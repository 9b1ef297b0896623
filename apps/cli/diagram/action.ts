// `whitewater diagram`: runs a test twice, once to find its nodes, clients and last tick, and once
// to draw it. Both runs are identical, so no trace has to be kept in memory.

import { clusterSetup, type TestResult } from '../../../dsl/index.ts';
import { isClient, type TraceEvent } from '../../../sim/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { saveOutput } from '../../system/files/save-output.ts';
import { checkedOutputPath } from '../../system/files/target.ts';
import type { CommandHost, CommandOutput } from '../../system/common/host.ts';
import {
  hardWrapped,
  type Diagram,
  DiagramCollector,
  DiagramReader,
  DiagramSurvey,
  type DiagramWindow,
  grouped,
  leftOutText,
  MERMAID_TEXT_MAX,
  printable,
  type ReaderOptions,
  renderMermaid,
  renderPlantuml,
  renderSvg,
  ShivizLog,
  TextDiagram,
  testTitle,
  textLegend,
} from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import { type DiagramFormat, type DiagramOptions, chooseDiagramFormat } from './options.ts';
import { findTestToDraw, type TestToDraw } from './subject.ts';

/** The default of `--margin`: the ticks drawn before and after `--around`. */
const DEFAULT_MARGIN_TICKS = 30;

/** The most rows that a diagram can have, for each format that is built in memory. */
const MAX_ROWS_BY_FORMAT: Readonly<Record<Exclude<DiagramFormat, 'text' | 'shiviz'>, number>> = {
  svg: 3000,
  mermaid: 1000,
  plantuml: 1000,
};

/** The most columns, one per node or client, of an SVG, Mermaid or PlantUML diagram. */
const MAX_DIAGRAM_COLUMNS = 40;

/** The width of a text diagram, in characters, if the output is not a terminal. */
const DEFAULT_TEXT_DIAGRAM_WIDTH = 100;

/** Draws the sequence diagram of one test, to standard output or to `--out`. */
export async function diagramCommand(
  file: string,
  options: DiagramOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  const { from = 0, to = Infinity, around, margin, out } = options;
  if (from > to) {
    throw new UsageError(`--from ${from} is after --to ${to}`, `--from ${to} --to ${from}`);
  }
  if (margin !== undefined && around === undefined) {
    throw new UsageError('--margin needs --around', '--around failure --margin 60');
  }
  const format = chooseDiagramFormat(options);
  const target =
    out === undefined
      ? undefined
      : checkedOutputPath(out, { option: '--out', folder: host.folder, writes: 'report' });
  const subject = await findTestToDraw(file, options, host);
  const survey = new DiagramSurvey();
  const result = await subject.run((events) => {
    for (const event of events) survey.add(event);
    return Promise.resolve();
  });
  if (result.verdict === 'interrupted') return EXIT_STATUS.interrupted;
  const window = tickRangeOf(options, result);
  const drawing = { subject, options, format, host, survey, window, result, file };
  const canvas = new DiagramBuffer(target === undefined ? host.out : null);
  if (!(await drawInChosenFormat(drawing, canvas))) return EXIT_STATUS.interrupted;
  const rest = canvas.take();
  if (target === undefined) host.out.write(rest);
  else {
    saveOutput(out ?? target, 'report', rest, host.folder);
    host.err.write(`wrote ${out ?? ''}\n`);
  }
  printTestFailureToStderr(result, host);
  return EXIT_STATUS.ok;
}

/** How many characters of a diagram are buffered before they are written to the output. */
const OUTPUT_CHUNK_CHARACTERS = 1 << 16;

/**
 * Buffers the text of a diagram. With an `CommandOutput`, the text is written in large chunks.
 * Without one, `take` returns the whole text.
 */
class DiagramBuffer {
  private readonly out: CommandOutput | null;
  private pieces: string[] = [];
  private length = 0;

  constructor(out: CommandOutput | null) {
    this.out = out;
  }

  writeLines(lines: readonly string[]): void {
    for (const line of lines) this.write(`${line}\n`);
  }

  write(text: string): void {
    this.pieces.push(text);
    this.length += text.length;
    if (this.length >= OUTPUT_CHUNK_CHARACTERS) this.out?.write(this.take());
  }

  /** Resolves when the output can accept more text. */
  async ready(): Promise<void> {
    await this.out?.ready();
  }

  take(): string {
    if (this.out === null) return this.pieces.join('');
    const text = this.pieces.join('');
    this.pieces = [];
    this.length = 0;
    return text;
  }
}

/** The inputs that the drawing functions of all formats share. */
interface DrawingInputs {
  readonly subject: TestToDraw;
  readonly options: DiagramOptions;
  readonly format: DiagramFormat;
  readonly host: CommandHost;
  readonly survey: DiagramSurvey;
  readonly window: DiagramWindow;
  /** The test's result, from the run that precedes drawing and finds the nodes and clients. */
  readonly result: TestResult;
  /** The file argument, as the user typed it. */
  readonly file: string;
}

/** The range of ticks to draw. Throws a `UsageError` if the run ends before that range. */
function tickRangeOf(options: DiagramOptions, result: TestResult): DiagramWindow {
  const { from = 0, to = Infinity, around, margin = DEFAULT_MARGIN_TICKS } = options;
  const last = result.ticks;
  if (around === undefined) {
    if (from > last) throw tickPastEndError(`--from ${from}`, last);
    return { from, to };
  }
  if (around !== 'failure') {
    if (around - margin > last) throw tickPastEndError(`--around ${around}`, last);
    return { from: Math.max(0, around - margin), to: around + margin };
  }
  if (result.verdict === 'passed') {
    throw new UsageError(
      `${result.test} passes, so there is no failure to draw`,
      'try another --seed, or leave out --around to draw the whole test',
    );
  }
  return { from: Math.max(0, last - margin), to: Infinity };
}

function tickPastEndError(option: string, last: number): UsageError {
  return new UsageError(
    `${option} is after the end: the run has ${grouped(last)} ticks`,
    `type a tick from 0 to ${last}`,
  );
}

function drawInChosenFormat(drawing: DrawingInputs, canvas: DiagramBuffer): Promise<boolean> {
  switch (drawing.format) {
    case 'text':
      return drawTextDiagram(drawing, canvas);
    case 'shiviz':
      return drawShiviz(drawing, canvas);
    case 'svg':
      return drawBufferedFormat(drawing, canvas, 'svg', renderSvg);
    case 'mermaid':
      return drawBufferedFormat(drawing, canvas, 'mermaid', (diagram) =>
        renderMermaidWithinLimit(diagram, drawing),
      );
    case 'plantuml':
      return drawBufferedFormat(drawing, canvas, 'plantuml', renderPlantuml);
  }
}

function traceReaderOptions({ window, options, survey, subject }: DrawingInputs): ReaderOptions {
  const { nodes: voters, learners = 0 } = clusterSetup(subject.test);
  const { latecomers } = survey;
  return {
    window,
    heartbeats: options.heartbeats ?? false,
    latecomers,
    first: { voters, learners },
  };
}

/** Reruns the test, and calls `take` with each event. Resolves to false if it was interrupted. */
async function rerunWithEvents(
  { subject }: DrawingInputs,
  canvas: DiagramBuffer,
  take: (event: TraceEvent) => void,
): Promise<boolean> {
  const { verdict } = await subject.run((events) => {
    for (const event of events) take(event);
    return canvas.ready();
  });
  return verdict !== 'interrupted';
}

async function drawTextDiagram(drawing: DrawingInputs, canvas: DiagramBuffer): Promise<boolean> {
  const { host, options, survey, window, result } = drawing;
  const isForFile = options.out !== undefined;
  const width =
    options.width ??
    (host.out.terminal && !isForFile ? host.out.columns : DEFAULT_TEXT_DIAGRAM_WIDTH);
  const style = isForFile ? {} : { style: textStylesFor(host.out) };
  let text: TextDiagram | undefined;
  const open = (): TextDiagram => {
    if (text !== undefined) return text;
    text = new TextDiagram(survey.lanes(window), reader.start, { width, ...style });
    const standing = window.from === 0 ? [] : text.standing(width);
    const title = hardWrapped(printable(diagramTitleOf(drawing)), width);
    const head = [...title, ...textLegend(width), ...standing];
    canvas.writeLines([...head, '', ...text.head()]);
    return text;
  };
  const reader = new DiagramReader(traceReaderOptions(drawing), (item) =>
    canvas.writeLines(open().row(item)),
  );
  const isComplete = await rerunWithEvents(drawing, canvas, (event) => reader.add(event));
  if (!isComplete) return false;
  const leftOut = leftOutText(reader.finish(result.ticks), window);
  open();
  if (leftOut !== '') canvas.writeLines(['', ...hardWrapped(leftOut, width)]);
  return true;
}

async function drawShiviz(drawing: DrawingInputs, canvas: DiagramBuffer): Promise<boolean> {
  const { window, options, host } = drawing;
  const log = new ShivizLog({ window, heartbeats: options.heartbeats ?? false });
  canvas.writeLines(log.head());
  const isComplete = await rerunWithEvents(drawing, canvas, (event) =>
    canvas.writeLines(log.lines(event)),
  );
  // The ShiViz format has no comments, so this note goes to stderr.
  if (isComplete && log.leftOut > 0) {
    host.err.write(`left out: ${grouped(log.leftOut)} events outside of the window\n`);
  }
  return isComplete;
}

async function drawBufferedFormat(
  drawing: DrawingInputs,
  canvas: DiagramBuffer,
  format: keyof typeof MAX_ROWS_BY_FORMAT,
  render: (diagram: Diagram) => string,
): Promise<boolean> {
  const { survey, window, result } = drawing;
  const lanes = survey.lanes(window);
  if (lanes.length > MAX_DIAGRAM_COLUMNS) {
    const nodes = lanes.filter((lane) => !isClient(lane)).length;
    throw new UsageError(
      `the diagram has ${grouped(lanes.length)} columns; ${format} can show ${MAX_DIAGRAM_COLUMNS}`,
      nodes > MAX_DIAGRAM_COLUMNS
        ? 'text shows any number: --format text'
        : `the ${nodes} nodes fit: a window, such as --around failure, leaves out clients that do nothing in it; ` +
            'text shows any number: --format text',
    );
  }
  const collector = new DiagramCollector(traceReaderOptions(drawing), MAX_ROWS_BY_FORMAT[format]);
  const isComplete = await rerunWithEvents(drawing, canvas, (event) => collector.add(event));
  if (!isComplete) return false;
  const diagram = collector.finish(diagramTitleOf(drawing), lanes, result.ticks);
  if ('rows' in diagram) {
    const { rows, fitsTo } = diagram;
    const most = `${format} can show ${grouped(MAX_ROWS_BY_FORMAT[format])}`;
    throw diagramTooLongError(`${grouped(rows)} rows; ${most}`, window.from, fitsTo, drawing);
  }
  canvas.write(render(diagram));
  return true;
}

/** Renders a diagram as Mermaid. Throws a `UsageError` if the text exceeds Mermaid's limit. */
function renderMermaidWithinLimit(diagram: Diagram, drawing: DrawingInputs): string {
  const text = renderMermaid(diagram);
  if (text.length <= MERMAID_TEXT_MAX) return text;
  const letters = `${grouped(text.length)} letters; Mermaid draws ${grouped(MERMAID_TEXT_MAX)}`;
  const { items, window } = diagram;
  const share = Math.trunc((items.length * MERMAID_TEXT_MAX * 9) / (text.length * 10));
  throw diagramTooLongError(letters, window.from, items[share]?.tick ?? window.from, drawing);
}

function diagramTooLongError(
  what: string,
  from: number,
  to: number,
  { file, options, format }: DrawingInputs,
): UsageError {
  const { seed, around: _around, margin: _margin, ...others } = options;
  const window = { from, to: Math.max(from, to), format, ...(seed === '1' ? {} : { seed }) };
  return new UsageError(
    `the diagram has ${what}`,
    'a part of it fits, and --format text shows all:',
    `  ${commandLineWithOptions(`${commandName()} diagram ${shellQuoted(file)}`, { ...others, ...window })}`,
  );
}

function diagramTitleOf({ options, result }: DrawingInputs): string {
  return options.title ?? testTitle(result);
}

/** Prints the test's failure message to stderr, if it failed. The diagram shows only events. */
function printTestFailureToStderr({ verdict, failure, test }: TestResult, host: CommandHost): void {
  if (verdict === 'passed' || failure === undefined) return;
  const { file, span, message } = failure;
  host.err.write(`${printable(test)} fails at ${file}:${span.line}: ${printable(message)}\n`);
}
