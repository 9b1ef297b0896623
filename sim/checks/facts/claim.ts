// A status that says "I lead" or "this is committed" is only a claim, which harms nobody until the node acts
// on it. So the rules check a claim at once, but a violation has only the evidence `convention`.
//
// If conventions fail the run, the ledger records every claim. Otherwise it records only claims that break no
// rule. The others are checked again when the node acts on them, by sending as a leader or applying the
// entry.

import type { LogIndex, Message, Output } from '../../../core/index.ts';
import { isReported } from '../../common/declared/model.ts';
import { isInBlockedCall } from '../design.ts';
import type { Exemption } from '../waivers.ts';
import type { CheckedWorld } from '../checked-world.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

/**
 * The exemption of the election rules that call `StatusClaim.putOff`. A deposed leader can seem to lead the next
 * term:
 *
 * 1. n0 leads term 1 and is cut off. n1 wins term 2.
 * 2. A response tells n0 of term 2. n0 sets its term, and blocks on the write.
 * 3. During that write, n0's status says "leader of term 2".
 * 4. The write ends, and n0 becomes a follower. It has sent nothing as the leader of term 2.
 */
export const DEPOSED_DURING_WRITE: Exemption = {
  when: 'a leader’s status shows a newer term during a blocking write, before it steps down',
  still: 'the rule applies once the node acts as the leader of that term',
};

/**
 * The claim to lead or to have committed that the rules are checking now. `host` is set only between
 * `begin` and `end`, within one call of a node, so a copy of the world needs none of this state.
 */
export class StatusClaim {
  /**
   * Whether the ledger records every claim. True if conventions fail the run, because a false claim then ends
   * it.
   */
  readonly isTrusted: boolean;
  private readonly world: CheckedWorld;
  private host: HostView | null = null;
  /** The commit index that the node claims; 0 if it claims to lead. */
  private index: LogIndex = 0;
  private mayBeUnfinished = false;
  private isBroken = false;

  constructor(world: CheckedWorld) {
    this.world = world;
    this.isTrusted = (world.failOn ?? 'convention') === 'convention';
  }

  /**
   * Starts checking a claim. With `mayBeUnfinished`, rules may call `putOff` if the node is in a blocked
   * call.
   */
  begin(host: HostView, index: LogIndex, mayBeUnfinished = !this.isTrusted): void {
    this.host = host;
    this.index = index;
    this.mayBeUnfinished = mayBeUnfinished;
    this.isBroken = false;
  }

  /** Ends the check. Returns true if no rule failed or put the claim off. */
  end(): boolean {
    this.host = null;
    return !this.isBroken;
  }

  /**
   * Whether the status may be from the middle of a blocked call. If so, the ledger does not take the claim,
   * and the rules judge it when the node acts on it.
   */
  putOff(): boolean {
    const { host, world } = this;
    if (host === null || !this.mayBeUnfinished || !isInBlockedCall(world, host)) return false;
    // A stale leader role is possible only on a node that led before this call.
    if (this.index === 0 && world.before.role !== 'leader') return false;
    this.isBroken = true;
    return true;
  }

  /**
   * Records that a rule has failed. Returns whether the node's actions show the violation, or only its
   * status.
   */
  noteBreach(): 'act' | 'status' {
    const { host } = this;
    if (host === null) return 'act';
    this.isBroken = true;
    // If messages are not reported, no act of a leader will ever be seen, so its status must count as one.
    if (this.index === 0 && !isReported(this.world.raft.about, 'messages')) return 'act';
    return this.isTrusted && this.isActedOn(host) ? 'act' : 'status';
  }

  /** Whether the node acts on its claim in the same call, by sending an AppendEntries or applying the entry. */
  private isActedOn({ core, disk }: HostView): boolean {
    const { out } = this.world;
    const shows = (message: Message): boolean =>
      message.kind === 'append-request' &&
      message.term === core?.currentTerm &&
      message.leaderCommit >= this.index;
    const sends = (messages: ReadOnly<Output>['messages']): boolean => [...messages].some(shows);
    return (
      [...out.committed].some(({ index }) => index === this.index) ||
      sends(out.messages) ||
      (disk.pending.length === 0 && this.index === 0 && sends(out.messagesAfterWrite))
    );
  }
}
