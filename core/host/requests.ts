// The requests of clients, from their arrival to their one answer. Source: thesis chapter 6.

import { type Answer, type Ask, isDone, type MemberChange, membersAfter } from '../client/index.ts';
import {
  changeConfiguration,
  type Configuration,
  type Entry,
  isMember,
  type LogIndex,
  type Node,
  type Output,
  propose,
  readIndex,
  type ReadOutcome,
  recordRequest,
  type RequestId,
  type Snapshot,
  staleTicks,
  transferLeadership,
} from '../index.ts';
import type { Applier, Result } from './applier.ts';
import { type CompleteSettings, drawBelow, type Position } from './settings.ts';

/** Gets null if the outcome is unknown. */
export type Reply = (answer: Answer | null) => void;

/** What a request waits for. The `index` of a read is infinite until the core grants it. */
type Wait =
  | ({ readonly kind: 'command' } & Position)
  | ({ readonly kind: 'change'; readonly change: MemberChange } & Position)
  | ({ readonly kind: 'no-change'; readonly refusal: Answer } & Position)
  | {
      readonly kind: 'read';
      readonly query: string;
      readonly sequence: number;
      index: LogIndex;
    };

type Waiting = Wait & {
  readonly request: RequestId;
  readonly since: number;
  readonly reply: Reply;
};

export class Requests {
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly settings: CompleteSettings;
  private readonly waiting = new Set<Waiting>();
  /**
   * Each start of a host gives its reads new ids. A client may repeat an id, and a late grant for the
   * earlier read would then make the later one stale.
   */
  private readonly reader: number;
  private lastRead = 0;
  private ticks = 0;

  constructor(node: Node, applier: Applier, settings: CompleteSettings) {
    this.node = node;
    this.applier = applier;
    this.settings = settings;
    this.reader = drawBelow(settings, Number.MAX_SAFE_INTEGER);
  }

  serve(request: RequestId, ask: Ask, reply: Reply, out: Output): void {
    const begun = this.begin(request, ask, out);
    if ('ok' in begun) reply(begun);
    else this.waiting.add({ ...begun, request, since: this.ticks, reply });
  }

  /** Answers the requests that an applied entry decides. */
  applied(entry: Entry, result: Result): void {
    this.answer((waiting) => {
      if (waiting.kind === 'read') return undefined;
      // Another leader has filled its place, or an earlier place, after which its term cannot return.
      const isReplaced =
        entry.index === waiting.index
          ? entry.term !== waiting.term
          : entry.index < waiting.index && entry.term > waiting.term;
      if (isReplaced) return { ok: false, reason: 'superseded' };
      if (entry.index < waiting.index) return undefined;
      if (waiting.kind === 'command') return this.answerOf(result);
      if (waiting.kind === 'no-change') return waiting.refusal;
      return changed(waiting.change, entry.configuration, entry.index);
    });
  }

  /** Answers the requests whose places a snapshot covers. Only its sessions know their outcome. */
  installed({ index, configuration, configurationIndex }: Snapshot): void {
    this.answer((waiting) => {
      if (waiting.kind === 'read' || waiting.index > index) return undefined;
      if (waiting.kind === 'no-change') return null;
      if (waiting.kind === 'change')
        return changed(waiting.change, configuration, configurationIndex) ?? null;
      const result = this.applier.resultOf(waiting.request);
      return result === undefined ? null : this.answerOf(result);
    });
  }

  /** The core grants a read, or cannot confirm it. */
  noteRead(outcome: ReadOutcome): void {
    if (outcome.request.client !== this.reader) return;
    this.answer((waiting) => {
      if (waiting.kind !== 'read' || waiting.sequence !== outcome.request.sequence)
        return undefined;
      if (!outcome.ok) return this.redirect();
      waiting.index = Math.min(waiting.index, outcome.readIndex);
      return undefined;
    });
  }

  /** Answers the granted reads whose index is applied. */
  answerReads(): void {
    const { index } = this.applier.position;
    this.answer((waiting) =>
      waiting.kind === 'read' && waiting.index <= index ? this.read(waiting.query, -1) : undefined,
    );
  }

  tick(): void {
    this.ticks += 1;
  }

  /** Gives up on the requests that are at least `ticks` old. */
  expire(ticks: number): void {
    this.answer(({ since }) => (this.ticks - since >= ticks ? null : undefined));
  }

  /** Ends each request, unless `decide` returns undefined for it. */
  private answer(decide: (waiting: Waiting) => Answer | null | undefined): void {
    for (const waiting of this.waiting) {
      const answer = decide(waiting);
      if (answer === undefined) continue;
      this.waiting.delete(waiting);
      waiting.reply(answer);
    }
  }

  private begin(request: RequestId, ask: Ask, out: Output): Answer | Wait {
    if (ask.kind === 'transfer') {
      const outcome = transferLeadership(this.node, ask.target, out);
      return outcome.ok ? { ok: true, kind: 'transferring' } : outcome;
    }
    if (this.waiting.size >= this.settings.requestsMax) return refused('too many requests');
    if (ask.kind === 'read') return this.beginRead(ask, out);
    if (this.node.role.kind !== 'leader') return this.redirect();
    if (ask.kind === 'change') return this.beginChange(request, ask.change, out);
    return this.beginCommand(request, ask.command, out);
  }

  private beginCommand(request: RequestId, command: string, out: Output): Answer | Wait {
    const { log, commitIndex } = this.node;
    if (log.lastIndex - commitIndex >= this.settings.requestsMax)
      return refused('too many uncommitted entries');
    const value = this.settings.machine.rejects?.(command);
    if (value !== undefined)
      return this.answerOf(this.applier.resultOf(request) ?? { outcome: 'mismatch', value });
    const outcome = propose(this.node, command, request, out);
    return outcome.ok ? { kind: 'command', index: outcome.index, term: outcome.term } : outcome;
  }

  private beginRead({ query, manner }: Ask & { kind: 'read' }, out: Output): Answer | Wait {
    if (manner === 'stale') return this.read(query, staleTicks(this.node) + this.applier.lagTicks);
    const sequence = ++this.lastRead;
    const start = readIndex(this.node, { client: this.reader, sequence }, manner, out);
    return start.ok ? { kind: 'read', query, sequence, index: Infinity } : start;
  }

  private beginChange(request: RequestId, change: MemberChange, out: Output): Answer | Wait {
    const { node, applier } = this;
    const { configuration, configurationIndex: index } = node;
    // The sessions and the used ids know only the configurations that are applied.
    if (index > applier.position.index) {
      // A new leader cannot tell yet whether its last change is long complete.
      const isInherited = node.log.termAt(index) !== node.currentTerm;
      return isInherited
        ? { ok: false, reason: 'no-commit-in-term' }
        : { ok: false, reason: 'change-in-progress', index };
    }
    if (change.kind === 'add-then-promote' && configuration.staged.includes(change.node))
      return { kind: 'change', change, ...applier.position };
    // A late copy of a request must not undo the changes that followed it.
    const earlier = applier.resultOf(request);
    if (earlier === 'unknown') return this.answerOf(earlier);
    if (earlier?.outcome === 'mismatch') return { ok: false, reason: 'no-change', configuration };
    if (earlier !== undefined)
      return changed(change, configuration, index) ?? this.answerOf('unknown');
    const members = membersAfter(configuration, change);
    const reused = [...members.voters, ...members.learners].find(
      (id) => applier.hasBeenMember(id) && !isMember(configuration, id),
    );
    if (reused !== undefined) {
      const why = `n${reused} was a member before, and ids are never reused: choose a new id`;
      return { ok: false, reason: 'refused', why, isFinal: true };
    }
    const outcome = changeConfiguration(node, members, request, out);
    if (outcome.ok) return { kind: 'change', change, index: outcome.index, term: outcome.term };
    if (outcome.reason !== 'no-change') return outcome;
    // This answer goes through the log. A deposed leader may never have seen the node to remove, and a
    // late copy of the request must not remove that node once it has been added.
    const recorded = recordRequest(node, request, out);
    if (!recorded.ok) return recorded;
    return { kind: 'no-change', refusal: outcome, index: recorded.index, term: recorded.term };
  }

  private read(query: string, age: number): Answer {
    const value = this.settings.machine.read(query);
    return { ok: true, kind: 'read', value, index: this.applier.position.index, staleTicks: age };
  }

  private answerOf(result: Result): Answer {
    if (result === 'unknown') return { ok: false, reason: 'session-expired' };
    return { ok: true, kind: 'applied', result, ...this.applier.position };
  }

  private redirect(): Answer {
    return { ok: false, reason: 'not-leader', leader: this.node.leaderId };
  }
}

function changed(
  change: MemberChange,
  committed: Configuration | null,
  index: LogIndex,
): Answer | undefined {
  if (committed === null || !isDone(committed, change)) return undefined;
  return { ok: true, kind: 'changed', index };
}

function refused(why: string): Answer {
  return { ok: false, reason: 'refused', why };
}
