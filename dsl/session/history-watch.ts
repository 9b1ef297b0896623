// A file's history is checked after its last line. A session has no last line, so its history is checked
// after each statement during which a client got an answer that may be wrong.

import { decodeCommand, isReadCommand, type World } from '../../sim/index.ts';
import type { TestRun } from '../run/test-run.ts';

/**
 * A check reads the whole history. Each answer pays for this many requests of a check, so that a long
 * session with many concurrent requests is checked less often, and not in quadratic time.
 */
const CHECKED_PER_ANSWER = 200;

export class HistoryWatch {
  private seen = 0;
  private spent = 0;
  private isInDoubt = false;
  /** By key: the value of the last acknowledged write, or undefined after a change of another kind. */
  private readonly values = new Map<string, string | undefined>();

  /** Returns false if the history has just turned out not to be linearizable, which ends the run. */
  check(run: TestRun): boolean {
    const { world } = run.scope;
    const { records } = world.history;
    // The check has no model of a `stateMachine`.
    if (run.hasEnded) return true;
    for (; this.seen < records.length; this.seen += 1)
      if (this.mayBeWrong(records[this.seen].ended, world)) this.isInDoubt = true;
    if (!this.isInDoubt || this.spent + records.length > CHECKED_PER_ANSWER * records.length)
      return true;
    this.isInDoubt = false;
    const { length } = world.notes.lines;
    run.checkHistorySoFar();
    // A history that is too long to check gets a note, and only grows.
    this.spent += world.notes.lines.length > length ? Infinity : records.length;
    return !run.hasEnded;
  }

  private mayBeWrong(
    { operation: { ask }, outcome }: World['history']['records'][number]['ended'],
    { setup }: World,
  ): boolean {
    if (ask.kind === 'change' || ask.kind === 'transfer') return false;
    if (setup.service !== undefined) return outcome.status !== 'unknown';
    if (ask.kind === 'read') {
      const expected = this.values.has(ask.query) ? this.values.get(ask.query) : '';
      return ask.manner !== 'stale' && outcome.status === 'ok' && outcome.value !== expected;
    }
    if (isReadCommand(ask.command)) return true;
    const command = decodeCommand(ask.command);
    const isKnown = outcome.status === 'ok' && 'value' in command && command.kind !== 'append';
    this.values.set('key' in command ? command.key : 'data', isKnown ? command.value : undefined);
    return command.kind === 'cas';
  }
}
