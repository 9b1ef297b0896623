// The source of the prompt's lines: a terminal with history and completion, or a pipe.

import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { breathe, type Host, lineWidth } from '../../system/host.ts';
import { wrappedWithHangingIndent } from '../../../sim/view/index.ts';
import type { HistoryFile } from './history-file.ts';
import type { Prompt } from './prompt.ts';

/** Where the prompt reads, and where lines are edited. */
export interface Streams {
  readonly input: Readable;
  readonly output: Writable;
  /** Whether it is a terminal, not a pipe. */
  readonly isTerminal: boolean;
}

/** Lines that a terminal remembers. */
const HISTORY_SIZE = 1_000;

/** Takes lines until there are no more, the user quits, or the command is interrupted. */
export function converse(
  prompt: Prompt,
  streams: Streams,
  history: HistoryFile,
  host: Host,
): Promise<void> {
  return streams.isTerminal
    ? atTerminal(prompt, streams, history, host)
    : fromPipe(prompt, streams, host);
}

async function fromPipe(prompt: Prompt, { input }: Streams, host: Host): Promise<void> {
  const reader = createInterface({ input, crlfDelay: Infinity });
  const end = (): void => reader.close();
  host.interrupted.addEventListener('abort', end, { once: true });
  for await (const line of reader) {
    await prompt.take(line);
    await host.out.ready();
    // Lines that have already arrived would otherwise keep Ctrl-C waiting.
    await breathe();
    if (prompt.hasEnded || host.interrupted.aborted) break;
  }
  reader.close();
  input.destroy();
  if (!host.interrupted.aborted) prompt.end();
}

function atTerminal(
  prompt: Prompt,
  { input, output }: Streams,
  history: HistoryFile,
  host: Host,
): Promise<void> {
  const reader = createInterface({
    input,
    output,
    terminal: true,
    historySize: HISTORY_SIZE,
    removeHistoryDuplicates: true,
    history: [...history.lines].reverse(),
    completer: (line: string): [string[], string] => {
      const { word, candidates } = prompt.completionOf(line);
      // A path such as `0.` continues; everything else is a whole word.
      const whole = candidates.length === 1 && candidates[0]?.endsWith('.') !== true;
      return [whole ? [`${candidates[0] ?? ''} `] : [...candidates], word];
    },
  });
  const lines: string[] = [];
  let isTaking = false;
  let isClosed = false;
  const ask = (): void => {
    // Drawing a prompt now would resume the input, so the command would never end.
    if (isClosed) return;
    reader.setPrompt(prompt.text);
    reader.prompt();
  };
  /** Takes one line at a time. Lines typed or pasted meanwhile wait. */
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
    // Waiting lines were typed for a state that will not exist.
    lines.length = 0;
    const stopped = prompt.interrupt();
    // No method empties the line without drawing the prompt again.
    Object.assign(reader, { line: '', cursor: 0 });
    if (!stopped && !hadText) {
      const how = wrappedWithHangingIndent(
        '(to leave, type quit or press Ctrl-D)',
        lineWidth(host.out),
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
