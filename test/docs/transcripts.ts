// The `console` blocks of the manual: their commands, and how their output is compared. `…` stands
// for any text within a line, or on a line of its own for any lines.

import assert from 'node:assert/strict';

export interface Typed {
  readonly command: string;
  readonly shown: string;
  readonly status: number;
}

/** The commands of a `console` block. One that shows a line beginning with `✗` must exit with 1. */
export function commandsOf(text: string): readonly Typed[] {
  const [, ...parts] = text.split(/^\$ /m);
  return parts.map((part) => {
    const [command = '', ...rest] = part.split('\n');
    const shown = rest.join('\n');
    return { command, shown, status: /^✗/m.test(shown) ? 1 : 0 };
  });
}

/** That the shown lines are the actual ones, in order and without a gap that no `…` admits. */
export function assertShown(shown: string, actual: string): void {
  const lines = steady(actual);
  let at = 0;
  let maySkip = false;
  for (const line of steady(shown)) {
    if (line.trim() === '…') {
      maySkip = true;
      continue;
    }
    const fits = patternOf(line);
    const skipped: number = maySkip ? lines.slice(at).findIndex((each) => fits.test(each)) : 0;
    const found = at + Math.max(0, skipped);
    assert(fits.test(lines[found] ?? ''), `the page has\n${line}\nbut the output is\n${actual}`);
    at = found + 1;
    maySkip = false;
  }
  assert(maySkip || at === lines.length, `the page lacks\n${lines.slice(at).join('\n')}`);
}

/** What a command prints while it works, if the machine is slow. */
const PROGRESS = /^([0-9,]+ of [0-9,]+ runs, |shrinking failures: |searching for the cause: )/;

/** Without what differs from run to run and from place to place. */
function steady(text: string): readonly string[] {
  const lines = text.replace(/[0-9]+(\.[0-9]+)? s\)/g, 'S s)').split('\n');
  return lines.map((line) => line.trimEnd()).filter((line) => line !== '' && !PROGRESS.test(line));
}

function patternOf(line: string): RegExp {
  const parts = line.split('…').map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`);
}
