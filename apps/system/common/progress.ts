// Shows the progress of long work on standard error: a bar on a terminal, and elsewhere a line
// every half minute.

import type { SingleBar } from 'cli-progress';
import { counted, shortened } from '../../../sim/view/index.ts';
import type { CommandHost } from './host.ts';

/** Milliseconds before progress is first shown, and between two updates. */
const PROGRESS_BAR_DELAYS_MS = { first: 500, next: 200 };
const PROGRESS_LINE_DELAYS_MS = { first: 30_000, next: 30_000 };
const PROGRESS_BAR_STEPS = 1_000;

/** Shows the progress of long work on standard error, as a bar or as occasional lines. */
export interface ProgressDisplay {
  /**
   * `share` is the fraction of the work that is done, from 0 to 1. `facts` returns the status text,
   * and is called only when the display is redrawn.
   */
  update(share: number, facts: () => string): void;
  /** Removes the bar, because something else is about to be written. */
  hide(): void;
}

/** Creates a progress display that appears only after a delay, so that short work shows nothing. */
export async function createProgressDisplay({
  err,
  now,
}: Pick<CommandHost, 'err' | 'now'>): Promise<ProgressDisplay> {
  const bar = err.terminal ? await createProgressBar() : null;
  const { first, next } = bar === null ? PROGRESS_LINE_DELAYS_MS : PROGRESS_BAR_DELAYS_MS;
  let due = now() + first;
  let isShown = false;
  return {
    update(share, facts) {
      if (now() < due) return;
      due = now() + next;
      if (bar === null) return err.write(`${facts()}\n`);
      const payload = { facts: shortened(facts(), Math.max(20, err.columns - 24)) };
      const value = Math.min(PROGRESS_BAR_STEPS, Math.round(share * PROGRESS_BAR_STEPS));
      if (isShown) bar.update(value, payload);
      else bar.start(PROGRESS_BAR_STEPS, value, payload);
      isShown = true;
    },
    hide() {
      if (isShown) bar?.stop();
      isShown = false;
    },
  };
}

async function createProgressBar(): Promise<SingleBar> {
  const { SingleBar: Bar, Presets } = await import('cli-progress');
  const look = { format: ' {bar} {facts}', barsize: 20, clearOnComplete: true, hideCursor: true };
  return new Bar(look, Presets.shades_classic);
}

/**
 * Refreshes the progress display on a timer while `work` runs, for work that reports no progress
 * itself, such as a thread's. Hides the display afterwards.
 */
export async function whileShowingProgress<Result>(
  progress: ProgressDisplay,
  state: () => { readonly share: number; readonly facts: string },
  work: () => Promise<Result>,
): Promise<Result> {
  const show = (): void => progress.update(state().share, () => state().facts);
  const timer = setInterval(show, PROGRESS_BAR_DELAYS_MS.next);
  try {
    show();
    return await work();
  } finally {
    clearInterval(timer);
    progress.hide();
  }
}

/** Formats a duration, such as `7.1 s` or `52 s`. */
export function secondsText(milliseconds: number): string {
  return `${(milliseconds / 1_000).toFixed(milliseconds < 10_000 ? 1 : 0)} s`;
}

/** What remains of a time limit, rounded up: `42 s left`, `9 min 5 s left`, `2 h 10 min left`. */
export function timeLeftText(milliseconds: number): string {
  const seconds = Math.max(0, Math.ceil(milliseconds / 1_000));
  if (seconds < 60) return `${seconds} s left`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s left`;
  const minutes = Math.ceil(seconds / 60);
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min left`;
}

/** A speed in words, rounded down: `1,204 runs/min`. */
export function speedText(runs: number, milliseconds: number): string {
  const rate = milliseconds <= 0 ? 0 : Math.trunc((runs * 60_000) / milliseconds);
  return `${counted(rate, 'run')}/min`;
}
