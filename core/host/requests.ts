// The requests of clients, from their arrival to their one answer. Source: thesis chapter 6.

import type { Answer, Ask, SessionAsk } from '../client/index.ts';
import {
  type Entry,
  type Leader,
  NO_REQUEST,
  type Node,
  type Output,
  propose,
  type ProposalOutcome,
  type RequestId,
  type Snapshot,
  transferLeadership,
} from '../index.ts';
import { type Applier, digestOf, type Result } from './applier.ts';
import { changed, Changes, type ChangeWait, type UNDECIDED } from './changes.ts';
import type { Contacts } from './contacts.ts';
import { proposeNote } from './notes.ts';
import { OLDER_BASE } from './older-sessions.ts';
import { Reads } from './reads.ts';
import { SPAN } from './sessions.ts';
import { type CompleteSettings, drawBelow, type Position } from './settings.ts';
import { settled, typeOf } from './synchronous.ts';
import {
  failureOf,
  NOT_YET,
  type OnError,
  refused,
  rejected,
  type Reply,
  Waiting,
} from './waiting.ts';

/** A refusal's reason goes into the log, so the bus must carry it. */
const REASON_SIZE_MAX = 1000;

type Refusal = Exclude<Result, 'unknown'>;
type Wait =
  | Exclude<ChangeWait, Undecided>
  | ({ readonly kind: 'command'; readonly command: string } & Position);
type Logged = Wait & { readonly request: RequestId };
type Undecided = typeof UNDECIDED;

const SUPERSEDED: Answer = { ok: false, reason: 'superseded' };

export class Requests {
  readonly reads: Reads;
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly settings: CompleteSettings;
  private readonly onError: OnError;
  private readonly changes: Changes;
  private endedRulesIn = 0;
  /** Those that wait for an entry. */
  private readonly logged = new Waiting<Logged>();
  private readonly undecided = new Waiting<{
    readonly request: RequestId;
    readonly ask: Written;
  }>();
  /** By the nonce of its client, oldest first: the session that this node has opened, or the wait for it. */
  private readonly openings = new Map<number, number | Logged>();

  constructor(
    node: Node,
    applier: Applier,
    contacts: Contacts,
    settings: CompleteSettings,
    onError: OnError,
  ) {
    this.node = node;
    this.applier = applier;
    this.settings = settings;
    this.onError = onError;
    this.reads = new Reads(node, applier, settings, onError);
    this.changes = new Changes(node, applier, contacts, settings);
  }

  serve(request: RequestId, ask: Ask | SessionAsk, reply: Reply, out: Output): void {
    const count = this.logged.size + this.undecided.size + this.reads.size;
    if (ask.kind === 'transfer') {
      const outcome = transferLeadership(this.node, ask.target, out);
      reply(outcome.ok ? { ok: true, kind: 'transferring' } : outcome);
    } else if (count >= this.settings.requestsMax) reply(refused('too many requests'));
    else if (ask.kind === 'read') this.reads.serve(ask, reply, out);
    else if (ask.kind === 'session') this.open(ask, reply, out);
    else this.take(request, ask, reply, out);
  }

  /** Looks again at the requests that the leader could not decide. */
  reconsider(out: Output): void {
    if (!this.applier.sessions.isUpgraded) this.endOlderRules(out);
    for (const waiter of this.undecided) {
      const { wait, reply } = waiter;
      const begun = this.begin(wait.request, wait.ask, this.undecided.ageOf(waiter), out);
      if (!('ok' in begun) && begun.kind === 'undecided') continue;
      this.undecided.forget(wait);
      if ('ok' in begun) reply(begun);
      else this.logged.add({ ...begun, request: wait.request }, reply);
    }
  }

  /** Answers the requests that an applied entry decides. */
  applied(entry: Entry, result: Result): void {
    // The current term's requests wait in the order of the log, after those of earlier terms.
    const isPlain = entry.term === this.node.currentTerm && entry.configuration === null;
    for (const { wait } of this.logged) {
      if (isPlain && wait.term === entry.term && wait.index > entry.index) return;
      this.logged.end(wait, this.decide(wait, entry, result));
    }
  }

  /** Answers the requests whose places a snapshot covers. Only its sessions know their outcome. */
  installed({ index, term, configuration, configurationIndex }: Snapshot): void {
    this.logged.answer((wait) => {
      if (wait.index > index) return term > wait.term ? SUPERSEDED : undefined;
      if (wait.kind === 'no-change') return null;
      if (wait.kind === 'change')
        return changed(wait.change, configuration, configurationIndex) ?? null;
      const result = this.applier.resultOf(wait.request, digestOf(wait.command));
      return result === undefined ? null : this.answerOf(result);
    });
  }

  tick(): void {
    for (const part of [this.logged, this.undecided, this.reads]) part.tick();
  }

  /** Gives up on the requests that are at least `ticks` old. */
  expire(ticks: number): void {
    for (const part of [this.logged, this.undecided, this.reads]) part.expire(ticks);
  }

  /** Once a leader has applied an old log, it knows which sessions of 1.2 can stay. */
  private endOlderRules(out: Output): void {
    const { node, applier } = this;
    if (this.endedRulesIn === node.currentTerm || !applier.hasReached(node.currentTerm)) return;
    const rules = {
      chosenMax: this.settings.chosenSessionsMax,
      open: applier.sessions.older.openOnAll(),
    };
    if (proposeNote(node, NO_REQUEST, { rules }, out).ok) this.endedRulesIn = node.currentTerm;
  }

  private decide(wait: Wait, entry: Entry, result: Result): Answer | undefined {
    // Another leader has filled its place, or an earlier place, after which its term cannot return.
    const isReplaced =
      entry.index === wait.index
        ? entry.term !== wait.term
        : entry.index < wait.index && entry.term > wait.term;
    if (isReplaced) return SUPERSEDED;
    if (entry.index < wait.index) return undefined;
    if (wait.kind === 'command') return this.answerOf(result);
    if (wait.kind === 'no-change') return wait.refusal;
    return changed(wait.change, entry.configuration, entry.index);
  }

  /** Returns the wait, if the request has got an entry. */
  private take(request: RequestId, ask: Written, reply: Reply, out: Output): Logged | undefined {
    if (ask.kind === 'command' && this.joins(request, ask.command, reply)) return undefined;
    const begun = this.begin(request, ask, 0, out);
    if ('ok' in begun) reply(begun);
    else if (begun.kind === 'undecided') this.undecided.add({ request, ask }, reply);
    else {
      const wait = { ...begun, request };
      this.logged.add(wait, reply);
      return wait;
    }
    return undefined;
  }

  /**
   * All clients ask for a session under the same id, so only the nonce shows a retry. A session for each would
   * slow a busy cluster down, and push out those of other clients.
   */
  private open(ask: SessionAsk, reply: Reply, out: Output): void {
    const { openings, logged, node } = this;
    const { nonce } = ask;
    if (nonce === undefined) return void this.take(NO_REQUEST, ask, reply, out);
    const earlier = openings.get(nonce);
    if (typeof earlier === 'object' && earlier.term === node.currentTerm && logged.has(earlier))
      return logged.join(earlier, reply);
    const isOpen = typeof earlier === 'number' && this.applier.sessions.isGood(earlier);
    const remember: Reply = (answer) => {
      if (answer?.ok === true && answer.kind === 'applied' && openings.has(nonce))
        openings.set(nonce, Number(answer.result.value));
      reply(answer);
    };
    const wait = this.take(NO_REQUEST, isOpen ? { ...ask, previous: earlier } : ask, remember, out);
    if (wait === undefined) return;
    openings.set(nonce, wait);
    if (openings.size > this.settings.sessionsMax)
      openings.delete(openings.keys().next().value ?? 0);
  }

  /**
   * Lets a retry wait for the entry of the first attempt. Copies would slow a busy cluster down.
   */
  private joins({ client, sequence }: RequestId, command: string, reply: Reply): boolean {
    if (sequence === 0 || this.node.role.kind !== 'leader') return false;
    for (const { wait } of this.logged) {
      const isSame = wait.request.client === client && wait.request.sequence === sequence;
      if (
        isSame &&
        wait.kind === 'command' &&
        wait.command === command &&
        wait.term === this.node.currentTerm
      ) {
        this.logged.join(wait, reply);
        return true;
      }
    }
    return false;
  }

  private begin(
    request: RequestId,
    ask: Written,
    waited: number,
    out: Output,
  ): Answer | Wait | Undecided {
    const { role, leaderId, log, commitIndex } = this.node;
    if (role.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: leaderId };
    // Under the rules of 1.2, the members could disagree on whether this session is open.
    const mayBeOlder = request.client > OLDER_BASE && request.client <= OLDER_BASE + log.lastIndex;
    if (mayBeOlder && !this.applier.sessions.isUpgraded) return NOT_YET;
    if (ask.kind === 'change') return this.changes.begin(role, request, ask, waited, out);
    if (log.lastIndex - commitIndex >= this.settings.requestsMax)
      return refused('too many uncommitted entries');
    if (ask.kind === 'session') return this.beginSession(role, ask, out);
    // `apply` may rely on the `rejects` of its own version.
    if (!this.applier.isVersionSettledIn(this.node.currentTerm)) return NOT_YET;
    const refusal = this.refusalOf(ask.command);
    if (refusal !== undefined) return this.refuse(request, ask.command, refusal, out);
    if (this.isBacklogFull(ask.command)) return refused('too much uncommitted data');
    return waitFor(propose(this.node, ask.command, request, out), ask.command);
  }

  private beginSession(leader: Leader, { previous }: SessionAsk, out: Output): Answer | Wait {
    const { node } = this;
    const { sessions } = this.applier;
    // If this leader is out of date, the next command ends as unknown, which is safe.
    if (previous !== undefined && sessions.isGood(previous))
      return this.answerOf({ outcome: 'done', value: `${previous}` });
    if (leader.transfer !== null)
      return { ok: false, reason: 'transfer-in-progress', target: leader.transfer.target };
    const session = { capacity: this.settings.sessionsMax, drawn: drawBelow(this.settings, SPAN) };
    return waitFor(proposeNote(node, NO_REQUEST, { session }, out), '');
  }

  private isBacklogFull(command: string): boolean {
    const { requestsMax, backlogSizeMax } = this.settings;
    // The limit on their number is enough for small commands.
    if (command.length * requestsMax <= backlogSizeMax) return false;
    const { log, commitIndex, stableIndex } = this.node;
    const backlog = log.entriesFrom(
      Math.max(log.baseIndex, Math.min(commitIndex, stableIndex)) + 1,
    );
    // The host's own notes do not count. A new leader may have appended one for this very request.
    const commands = backlog.filter(({ kind }) => kind === 'command');
    return commands.reduce((size, entry) => size + entry.command.length, 0) > backlogSizeMax;
  }

  /** The result of a command that must stay out of the log. */
  private refusalOf(command: string): Refusal | undefined {
    const { commandSizeMax: most } = this.settings;
    if (command.length > most) {
      const problem = `the command has ${command.length} characters, and commandSizeMax is ${most}`;
      return { outcome: 'refused', value: `${problem}: send the data in parts` };
    }
    try {
      const value: unknown = settled('rejects', this.applier.versions.machine.rejects?.(command));
      // As in `return isTaken && 'taken'`.
      if (value === undefined || value === null || value === false) return undefined;
      if (typeof value === 'string') return { outcome: 'mismatch', value };
      throw new TypeError(`it has returned ${typeOf(value)} instead of a string`);
    } catch (error) {
      this.onError(error);
      return { outcome: 'refused', value: failureOf('rejects', error).slice(0, REASON_SIZE_MAX) };
    }
  }

  private refuse(
    request: RequestId,
    command: string,
    refusal: Refusal,
    out: Output,
  ): Answer | Wait {
    const { node, applier } = this;
    if (request.sequence === 0) return this.answerOf(refusal);
    const digest = digestOf(command);
    // An earlier copy of the request may have been applied.
    const earlier = applier.resultOf(request, digest);
    if (earlier === 'unknown' && !applier.hasReached(node.currentTerm)) return NOT_YET;
    if (earlier !== undefined || refusal.outcome === 'mismatch')
      return this.answerOf(earlier ?? refusal);
    // Another leader may take a copy that this one refuses. Only the log can tell which came first.
    return waitFor(proposeNote(node, request, { refused: refusal.value, digest }, out), command);
  }

  private answerOf(result: Result): Answer {
    if (result === 'unknown') return { ok: false, reason: 'session-expired' };
    if (result.outcome === 'refused') return rejected(result.value);
    return { ok: true, kind: 'applied', result, ...this.applier.position };
  }
}

/** What goes through the log. */
type Written = Extract<Ask, { kind: 'command' | 'change' }> | SessionAsk;

function waitFor(outcome: ProposalOutcome, command: string): Answer | Wait {
  if (!outcome.ok) return outcome;
  return { kind: 'command', command, index: outcome.index, term: outcome.term };
}
