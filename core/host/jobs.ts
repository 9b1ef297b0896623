// Runs a host's calls and callbacks one after the other, so that a callback may call the host.

import type { OnError } from './waiting.ts';

export class Jobs {
  private readonly onError: OnError;
  /** Those that have begun in this call, and those that wait. */
  private jobs: (() => void)[] = [];

  constructor(onError: OnError) {
    this.onError = onError;
  }

  /**
   * Runs a job, now or after the others. An error waits for the rest, so that no reply is lost.
   * Errors: throws the first one. `onError` gets each.
   */
  add(job: () => void): void {
    if (this.jobs.push(job) > 1) return;
    const errors: unknown[] = [];
    // The loop also takes the jobs that are added while it runs.
    for (const next of this.jobs) {
      try {
        next();
      } catch (error) {
        errors.push(error);
        this.report(error, errors);
      }
    }
    this.jobs = [];
    if (errors.length > 0) throw errors[0];
  }

  private report(error: unknown, errors: unknown[]): void {
    try {
      this.onError(error);
    } catch (own) {
      errors.push(own);
    }
  }
}
