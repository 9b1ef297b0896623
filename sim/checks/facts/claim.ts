// A status that says "I lead" or "this is committed" is only a claim. The rules judge it at once, but what
// they find is a convention. Unless conventions fail the run, the ledger takes only a claim that breaks no
// rule. Any other is judged again when the node acts on it: when it sends as a leader, or applies the entry.

import type { LogIndex, Message, Output } from '../../../core/index.ts';
import { isReported } from '../../common/declared/model.ts';
import type { Server } from '../../server/server.ts';
import { isInBlockedCall } from '../design.ts';
import type { Exemption } from '../waivers.ts';
import type { CheckedWorld } from './ledger.ts';

/** For the rules about elections that call `Claim.putOff`. */
export const DEPOSED_DURING_WRITE: Exemption = {
  when: 'a leader’s status shows a newer term during a blocking write, before it steps down',
  still: 'the rule applies once the node acts as the leader of that term',
};

/** The claim that the rules are judging. It lasts only within one call, so copies need nothing of it. */
export class Claim {
  /** Whether the ledger takes every claim, because a rule that it breaks ends the run. */
  readonly isTrusted: boolean;
  private readonly world: CheckedWorld;
  private server: Server | null = null;
  /** The highest index that is said to be committed; 0 if the claim is to lead. */
  private index: LogIndex = 0;
  private mayBeUnfinished = false;
  private isBroken = false;

  constructor(world: CheckedWorld) {
    this.world = world;
    this.isTrusted = (world.failOn ?? 'convention') === 'convention';
  }

  /** `mayBeUnfinished`: in the middle of a blocked call, a rule may put off its judgement. */
  begin(server: Server, index: LogIndex, mayBeUnfinished = !this.isTrusted): void {
    this.server = server;
    this.index = index;
    this.mayBeUnfinished = mayBeUnfinished;
    this.isBroken = false;
  }

  /** Returns whether no rule broke. */
  end(): boolean {
    this.server = null;
    return !this.isBroken;
  }

  /**
   * Whether the status may be from the middle of a blocked call. If so, the ledger does not take the claim,
   * and the rules judge it when the node acts on it.
   */
  putOff(): boolean {
    const { server, world } = this;
    if (server === null || !this.mayBeUnfinished || !isInBlockedCall(world, server)) return false;
    // Only a node that led before can have that role left over.
    if (this.index === 0 && world.before.role !== 'leader') return false;
    this.isBroken = true;
    return true;
  }

  /** A rule breaks. Returns what shows that. */
  noteBreach(): 'act' | 'status' {
    const { server } = this;
    if (server === null) return 'act';
    this.isBroken = true;
    // No message will ever show that the node acts as a leader.
    if (this.index === 0 && !isReported(this.world.raft.about, 'messages')) return 'act';
    return this.isTrusted && this.isActedOn(server) ? 'act' : 'status';
  }

  /** Whether the output of the same call acts on it. */
  private isActedOn({ core, disk }: Server): boolean {
    const { out } = this.world;
    const shows = (message: Message): boolean =>
      message.kind === 'append-request' &&
      message.term === core?.currentTerm &&
      message.leaderCommit >= this.index;
    const sends = (messages: Output['messages']): boolean => [...messages].some(shows);
    return (
      [...out.committed].some(({ index }) => index === this.index) ||
      sends(out.messages) ||
      (disk.pending.length === 0 && this.index === 0 && sends(out.messagesAfterWrite))
    );
  }
}
