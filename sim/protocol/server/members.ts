// Puts the configuration of a server's view into the status that Whitewater derives from that view.

import { adapterFault } from '../connection.ts';
import { type EntrySemantics, membersText } from './history.ts';
import type { ServerMemoryTracker } from './memory.ts';
import type { DerivedOutput } from './output.ts';
import type { ServerView } from './views.ts';

interface Declarations {
  readonly semantics: EntrySemantics;
  readonly reportsMembers: boolean;
}

/**
 * A view can show a step that is half done:
 *
 * 1. A follower truncates a configuration entry.
 * 2. It awaits the file that it opens, or its goroutine is paused. Its view still has that configuration.
 * 3. It saves its log, and goes back to the earlier configuration.
 *
 * So the status lacks a configuration that differs from the log's, until the node has had time for step 3.
 */
export class ViewedMembers {
  private readonly memory: ServerMemoryTracker;
  private readonly declared: Declarations;
  /** For how many ticks the server may await I/O without a pending write. */
  private readonly ioTicks: number;
  private differsSince: number | undefined;
  /** The configuration in the last status, as a text. */
  private reported: string | undefined;
  /** The entry whose configuration the node has started with, or 0. Undefined before its first view. */
  private storedIndex: number | undefined;

  constructor(memory: ServerMemoryTracker, declared: Declarations, ioTicks: number) {
    this.memory = memory;
    this.declared = declared;
    this.ioTicks = ioTicks;
  }

  /**
   * Must follow each update of `memory`.
   * Errors: throws an `AdapterFailure` if the view contradicts `can`.
   */
  report({ members }: ServerView, isMidUpdate: boolean, ticks: number, out: DerivedOutput): void {
    const { semantics, reportsMembers } = this.declared;
    if (reportsMembers !== (members !== undefined))
      throw adapterFault(
        reportsMembers
          ? 'the adapter’s view has no `members`: add the voters that the node uses, or remove `reported-configuration` from `can`'
          : 'the adapter’s view has `members`, but `can` lacks `reported-configuration`: add it there',
      );
    const { status, log, applied } = this.memory;
    if (members === undefined || status === undefined) return;
    const text = membersText(members);
    this.storedIndex ??= semantics.membersCountOnAppend ? 0 : this.reportStored(text, out);
    const inEffect = semantics.membersCountOnAppend
      ? log.last
      : log.last.upTo(Math.max(applied, this.storedIndex));
    const agrees = inEffect !== undefined && text === membersText(inEffect.members);
    this.differsSince = agrees || isMidUpdate ? undefined : (this.differsSince ?? ticks);
    const counts = agrees || ticks - (this.differsSince ?? Infinity) >= this.ioTicks;
    const reported = counts ? text : undefined;
    if (out.status !== undefined || reported !== this.reported)
      out.status = counts ? { ...status, members } : status;
    this.reported = reported;
  }

  /**
   * A durable state machine can keep a configuration that is ahead of the stored commit index. Returns the
   * index of the unapplied entry that the node has started with, or 0. `other-entry-applied` checks that this
   * entry is committed.
   */
  private reportStored(text: string, out: DerivedOutput): number {
    const { log, applied } = this.memory;
    const stored = log.last.after(applied - 1).find(({ members }) => membersText(members) === text);
    if (stored === undefined || stored.index <= applied) return 0;
    out.storedMembers = { index: stored.index, members: stored.members };
    return stored.index;
  }
}
