// A goroutine can be paused between two fields of one update, if each field has its own lock:
//
//   1. The leader of term 1 gets a request of term 2, and clears its vote.
//   2. That goroutine is paused. The view shows a leader that has not voted for itself.
//   3. The goroutine goes on, and sets the term and the role.
//
// So what is new in a view when a goroutine is paused counts only once that goroutine goes on. It
// counts earlier if the node acts on it, because its peers, clients or disk then see it too.

import { NOBODY } from '../../../core/index.ts';
import type { KitOutput } from '../schema/server.ts';
import type { ServerMemoryTracker } from './memory.ts';
import type { RaftMessageFields } from './rpcs.ts';
import type { ServerView } from './views.ts';

/** The paused goroutines of one node. */
export class PausedUpdate {
  private readonly memory: ServerMemoryTracker;
  private waiting = 0;
  /** The places of the goroutines that were paused while the view had changes that do not count. */
  private readonly places = new Set<string>();
  /** Whether the last view was ignored, in whole or in part. */
  private isBehind = false;
  /** Whether the node has acted on its view since the last of those goroutines was paused. */
  private hasActed = false;

  constructor(memory: ServerMemoryTracker) {
    this.memory = memory;
  }

  get hasPaused(): boolean {
    return this.waiting > 0;
  }

  /**
   * The part of the view after an output that counts, or undefined if none does. `sent` has the
   * Raft fields of the output's messages.
   */
  countedPartOf(
    view: ServerView | undefined,
    output: KitOutput,
    sent: readonly (RaftMessageFields | undefined)[],
  ): ServerView | undefined {
    for (const { place, waits } of output.paused ?? []) {
      this.waiting += waits ? 1 : -1;
      if (!waits) this.places.delete(place);
      else if (this.isBehind || output.raft !== undefined) {
        this.places.add(place);
        this.hasActed = false;
      }
    }
    if (view === undefined || this.places.size === 0) return view;
    this.hasActed ||= this.actsOnView(output, sent);
    return this.hasActed ? this.withoutNextTerm(view) : undefined;
  }

  /** A node that enters a term may change its vote, or become a candidate, before it sets the term. */
  private withoutNextTerm(view: ServerView): ServerView {
    const { status } = this.memory;
    if (status?.term !== view.term) return view;
    const role = view.role === 'candidate' ? status.role : view.role;
    const isOpen = status.vote === NOBODY && view.vote !== this.memory.id;
    return { ...view, role, vote: isOpen ? view.vote : status.vote };
  }

  noteView(hasCounted: boolean): void {
    this.isBehind = !hasCounted;
  }

  private actsOnView(
    { write, answers = [] }: KitOutput,
    sent: readonly (RaftMessageFields | undefined)[],
  ): boolean {
    return (
      write !== undefined ||
      answers.some(({ error }) => error === undefined) ||
      sent.some((message) => message === undefined || !this.explains(message))
    );
  }

  /** Whether the node could have sent a message in the state that counts so far. */
  private explains(message: RaftMessageFields): boolean {
    const { status, log } = this.memory;
    const { kind, term, index = 0, entries = 0, commit = 0, refused } = message;
    if (status === undefined || term > status.term) return false;
    if (term < status.term || refused === true) return true;
    if (kind === 'vote-request') return status.vote === this.memory.id;
    if (kind === 'vote-response') return status.vote !== NOBODY && status.vote !== this.memory.id;
    if (kind === 'append-response') return status.role === 'follower' && index <= log.last.index;
    if (kind !== 'append-request' && kind !== 'snapshot-request' && kind !== 'timeout-now')
      return false;
    return status.role === 'leader' && index + entries <= log.last.index && commit <= status.commit;
  }
}
