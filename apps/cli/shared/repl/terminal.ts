// Feeds lines to the REPL, from a terminal with history and completion, or from a pipe.

import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { yieldToEventLoop, type CommandHost, maxLineWidth } from '../../../system/common/host.ts';
import { wrappedWithHangingIndent } from '../../../../sim/view/index.ts';
import type { HistoryFile } from './history-file.ts';
import type { ReplInterpreter } from './prompt.ts';

/** The streams from which the REPL reads lines, and on which it echoes them. */
export interface ReplStreams {
  readonly input: Readable;
  readonly output: Writable;
  /** Whether both streams are terminals. */
  readonly isTerminal: boolean;
}

/** The most lines that readline keeps in its history. */
const READLINE_HISTORY_LINES = 1_000;

/** Passes lines to the REPL until the input ends, the user quits, or the command is interrupted. */
export function feedLinesToRepl(
  prompt: ReplInterpreter,
  streams: ReplStreams,
  history: HistoryFile,
  host: CommandHost,
): Promise<void> {
  return streams.isTerminal
    ? feedLinesFromTerminal(prompt, streams, history, host)
    : feedLinesFromPipe(prompt, streams, host);
}

async function feedLinesFromPipe(
  prompt: ReplInterpreter,
  { input }: ReplStreams,
  host: CommandHost,
): Promise<void> {
  const reader = createInterface({ input, crlfDelay: Infinity });
  const end = (): void => reader.close();
  host.interrupted.addEventListener('abort', end, { once: true });
  for await (const line of reader) {
    await prompt.take(line);
    await host.out.ready();
    // Yield to the event loop, or buffered lines would delay Ctrl-C.
    await yieldToEventLoop();
    if (prompt.hasEnded || host.interrupted.aborted) break;
  }
  reader.close();
  input.destroy();
  if (!host.interrupted.aborted) prompt.end();
}

function feedLinesFromTerminal(
  prompt: ReplInterpreter,
  { input, output }: ReplStreams,
  history: HistoryFile,
  host: CommandHost,
): Promise<void> {
  const reader = createInterface({
    input,
    output,
    terminal: true,
    historySize: READLINE_HISTORY_LINES,
    removeHistoryDuplicates: true,
    history: [...history.lines].reverse(),
    completer: (line: string): [string[], string] => {
      const { word, candidates } = prompt.completionOf(line);
      // Add a space after a unique completion, unless it is a path that continues, such as `0.`.
      const whole = candidates.length === 1 && candidates[0]?.endsWith('.') !== true;
      return [whole ? [`${candidates[0] ?? ''} `] : [...candidates], word];
    },
  });
  const lines: string[] = [];
  let isTaking = false;
  let isClosed = false;
  const ask = (): void => {
    // Draw no prompt after the reader has closed: that would resume stdin, and keep the process
    // alive.
    if (isClosed) return;
    reader.setPrompt(prompt.text);
    reader.prompt();
  };
  /** Passes the queued lines to the REPL one at a time. Lines typed meanwhile join the queue. */
  const takeAll = async (): Promise<void> => {
    if (isTaking) return;
    isTaking = true;
    for (let line = lines.shift(); line !== undefined; line = lines.shift()) {
      const remark = history.add(line.trim());
      if (remark !== undefined) host.out.write(`${remark}\n`);
      await prompt.take(line);
      if (prompt.hasEnded || host.interrupted.aborted) reader.close();
      if (isClosed) return;
    }
    isTaking = false;
    ask();
  };
  reader.on('line', (line) => {
    lines.push(line);
    void takeAll();
  });
  reader.on('SIGINT', () => {
    const hadText = reader.line !== '';
    output.write('^C\n');
    // On Ctrl-C, drop the queued lines, because they assume that the running statement completes.
    lines.length = 0;
    const stopped = prompt.interrupt();
    // Readline has no method that clears the line without redrawing the prompt.
    Object.assign(reader, { line: '', cursor: 0 });
    if (!stopped && !hadText) {
      const how = wrappedWithHangingIndent(
        '(to leave, type quit or press Ctrl-D)',
        maxLineWidth(host.out),
      );
      output.write(`${how.join('\n')}\n`);
    }
    if (!isTaking) ask();
  });
  return new Promise((resolve) => {
    reader.once('close', () => {
      isClosed = true;
      lines.length = 0;
      if (!prompt.hasEnded && !host.interrupted.aborted) output.write('\n');
      // Stop a running statement.
      prompt.interrupt();
      resolve();
    });
    host.interrupted.addEventListener('abort', () => reader.close(), { once: true });
    ask();
  });
}
