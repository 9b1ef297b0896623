// Formats the calls and answers of a conformance check for its report.

import type { Call, TickAnswer } from '../messages.ts';

/** A call and its answer, which is undefined if there was none. */
export interface Exchange {
  readonly call: Call;
  readonly answer: unknown;
}

/** One line for each call and each answer. Consecutive ticks without output are summed up in one line. */
export function transcript(exchanges: readonly Exchange[]): string[] {
  const lines: string[] = [];
  let quiet = 0;
  const endQuiet = (): void => {
    if (quiet > 0) lines.push(`… ${quiet === 1 ? 'a tick' : `${quiet} ticks`} without output`);
    quiet = 0;
  };
  for (const { call, answer } of exchanges) {
    const { ticks = 0, outputs = [] } = (answer ?? {}) as Partial<TickAnswer>;
    if (call.call === 'tick' && ticks === call.count && outputs.length === 0) {
      quiet += ticks;
      continue;
    }
    endQuiet();
    lines.push(`→ ${JSON.stringify(call)}`);
    lines.push(`← ${answer === undefined ? 'no answer' : JSON.stringify(answer)}`);
  }
  endQuiet();
  return lines;
}
