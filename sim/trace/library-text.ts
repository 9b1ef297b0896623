// Sanitizes and rate-limits a library's log lines and state descriptions before they enter the trace. Each
// becomes one short line, and the number of log lines is bounded in proportion to the run's ticks and events.

import type { NodeId } from '../../core/index.ts';

/** The maximum length of a log line, and of a node's description of its state. */
const LENGTH_MAX = { log: 300, view: 600 };
/** The largest burst of log lines. Each tick and each other trace event refills the allowance by two lines. */
const LINES_MAX = 200;

/** The line that the trace shows when the allowance for log lines runs out. */
export const LINES_LEFT_OUT =
  '(lines are left out here: print less, or lower the library’s log level)';

/** Characters that control a terminal, change the direction of text, or end a line. */
const UNSAFE_CHARACTERS = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

export class LibraryTextLimiter {
  /** How many of the library's lines have been added to the trace. */
  private count = 0;
  private allowance = LINES_MAX;
  private refilledAt = 0;
  /** By node: the last description of its state, so that repetitions can be dropped. */
  private views: string[] = [];

  /**
   * The sanitized line for the trace, or undefined if it is dropped. `progress` is the sum of ticks and events
   * so far.
   */
  admit(
    node: NodeId,
    kind: 'log' | 'view' | 'own',
    text: string,
    progress: number,
  ): string | undefined {
    if (kind === 'own') {
      this.count += 1;
      return sanitizedLine(text);
    }
    const line = kind === 'log' ? this.logLine(text, progress - this.count) : this.view(node, text);
    if (line !== undefined) this.count += 1;
    return line;
  }

  private logLine(text: string, progress: number): string | undefined {
    this.allowance = Math.min(LINES_MAX, this.allowance + 2 * (progress - this.refilledAt));
    this.refilledAt = progress;
    if (this.allowance === 0) return undefined;
    this.allowance -= 1;
    if (this.allowance > 0) return sanitizedLine(text);
    return LINES_LEFT_OUT;
  }

  private view(node: NodeId, text: string): string | undefined {
    const line = sanitizedLine(text, LENGTH_MAX.view);
    if (this.views[node] === line) return undefined;
    this.views[node] = line;
    return line;
  }

  /** Forgets a crashed node's last view, so that its next view is traced even if it is the same. */
  forget(node: NodeId): void {
    this.views[node] = '';
  }

  copy(): LibraryTextLimiter {
    return Object.assign(new LibraryTextLimiter(), this, { views: this.views.slice() });
  }
}

/** Cuts untrusted text down to one short line, without terminal escapes or commands for a CI system. */
export function sanitizedLine(text: string, most = LENGTH_MAX.log): string {
  // Spreading and joining makes a real copy. In V8, a slice would keep the whole text in memory.
  const line = [...text.slice(0, most)]
    .join('')
    // eslint-disable-next-line no-control-regex -- colours begin with an escape
    .replace(/\u001b\[[\d;]*m/g, '')
    .replace(/\s+/g, ' ')
    .replace(UNSAFE_CHARACTERS, '·')
    // CI systems obey `##[…]` anywhere, and `::…` wherever a wrapped line happens to begin.
    .replace(/::/g, '∷')
    .replace(/##(?=\w*\[)/g, '#·')
    .trim();
  return text.length > most ? `${line}…` : line;
}
