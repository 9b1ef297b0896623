// What a library logs, and how it describes its state. That is foreign text of any length, so a trace
// keeps only single, short lines of it, and no more of them than its own events pay for.

import type { NodeId } from '../../core/index.ts';

/** The most characters of a line. */
const LENGTH_MAX = { log: 300, view: 600 };
/** The most log lines in a row. Each tick and each other event then allows two more. */
const LINES_MAX = 200;

/** Takes the place of the first log line that is one too many. */
export const LINES_LEFT_OUT =
  '(lines are left out here: print less, or lower the library’s log level)';

/** Characters that control a terminal, change the direction of text, or end a line. */
const UNSAFE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

export class LibraryText {
  /** The lines that it has let into the trace. */
  private count = 0;
  private allowance = LINES_MAX;
  private paidUpTo = 0;
  /** By node. */
  private views: string[] = [];

  /**
   * The text for the trace; undefined if it is left out. `progress` is the number of ticks and of
   * events so far.
   */
  admit(
    node: NodeId,
    kind: 'log' | 'view' | 'own',
    text: string,
    progress: number,
  ): string | undefined {
    if (kind === 'own') {
      this.count += 1;
      return harmless(text);
    }
    const line = kind === 'log' ? this.logLine(text, progress - this.count) : this.view(node, text);
    if (line !== undefined) this.count += 1;
    return line;
  }

  private logLine(text: string, progress: number): string | undefined {
    this.allowance = Math.min(LINES_MAX, this.allowance + 2 * (progress - this.paidUpTo));
    this.paidUpTo = progress;
    if (this.allowance === 0) return undefined;
    this.allowance -= 1;
    if (this.allowance > 0) return harmless(text);
    return LINES_LEFT_OUT;
  }

  private view(node: NodeId, text: string): string | undefined {
    const line = harmless(text, LENGTH_MAX.view);
    if (this.views[node] === line) return undefined;
    this.views[node] = line;
    return line;
  }

  /** A node has stopped, so its next view is news. */
  forget(node: NodeId): void {
    this.views[node] = '';
  }

  copy(): LibraryText {
    return Object.assign(new LibraryText(), this, { views: this.views.slice() });
  }
}

/** One short line, which controls neither a terminal nor a CI system. */
export function harmless(text: string, most = LENGTH_MAX.log): string {
  // Joined anew, because a slice would keep the whole text in memory.
  const line = [...text.slice(0, most)]
    .join('')
    // eslint-disable-next-line no-control-regex -- colours begin with an escape
    .replace(/\u001b\[[\d;]*m/g, '')
    .replace(/\s+/g, ' ')
    .replace(UNSAFE, '·')
    // CI systems obey `##[…]` anywhere, and `::…` wherever a wrapped line happens to begin.
    .replace(/::/g, '∷')
    .replace(/##(?=\w*\[)/g, '#·')
    .trim();
  return text.length > most ? `${line}…` : line;
}
