// The user's state machine, and what the host replicates beside it: the client sessions (thesis
// section 6.3), the cluster's id, and every id that has been a member. A snapshot has those as JSON in
// its first line, and then the text of the state machine.

import type { Applied } from '../client/index.ts';
import {
  dataChecksumOf,
  type DurableState,
  type Entry,
  Log,
  type LogIndex,
  membersOf,
  type NodeId,
  type RequestId,
  type Snapshot,
  type Term,
} from '../index.ts';
import { type AnswerSum, AnswerSums } from './answer-sums.ts';
import { noteIn, valueIn } from './notes.ts';
import type { Facts } from './records.ts';
import { CHANGE, LOST, REFUSED } from './session-rows.ts';
import { Sessions, type StoredSessions, TAKEN } from './sessions.ts';
import type { CompleteSettings, Position, StateMachine } from './settings.ts';
import { settled } from './synchronous.ts';
import { Versions } from './versions.ts';

/** `unknown`: the sessions no longer have the result of this request. */
export type Result = Applied | 'unknown' | { readonly outcome: 'refused'; readonly value: string };

/** What tells a command from another one with the same request id. */
export function digestOf(command: string): number {
  return dataChecksumOf(command) >>> 0;
}

/** The first line of a snapshot. Earlier releases wrote fewer fields. */
interface Header extends StoredSessions {
  readonly usedIds?: readonly NodeId[];
  readonly cluster?: string;
  readonly answers?: AnswerSum;
  readonly version?: number;
  readonly switchedAt?: number;
}

/** The most characters of a command in a warning. */
const SHOWN_MAX = 200;

const DONE: Applied = { outcome: 'done', value: '' };

export class Applier {
  /** The last entry that the state contains. */
  position: Position = { index: 0, term: 0 };
  sessions: Sessions;
  /** Null until an entry or a snapshot has named it. */
  cluster: string | null = null;
  readonly versions: Versions;
  /** The index of the entry that switched to the current version. 0 if the log began with it. */
  switchedAt = 0;
  /** The last switch that this node has proposed. */
  proposedSwitch: Position = { index: 0, term: 0 };
  answers = new AnswerSums([0, 0, 0]);
  /** By version: the state with which it begins. Undefined if the machine is durable, or begins with a snapshot. */
  readonly initial: Facts['initial'];
  /** Until a write has stored `initial`, a later start could not undo what the machine has applied. */
  awaitsFirstWrite = false;
  private readonly isDurable: boolean;
  /** What is committed but not applied, in order, each with the tick in which it arrived. */
  private queue: { readonly item: Entry | Snapshot; readonly since: number }[] = [];
  private ticks = 0;
  private readonly responsesSizeMax: number;
  private readonly usedIds: Set<NodeId>;
  private readonly onWarning: (text: string) => void;

  /**
   * `initial` is the machine's state at the node's first start, if the store has it.
   * Errors: throws if the state machine is asynchronous, cannot return to that state, or is durable and
   * does not fit the log.
   */
  constructor(
    settings: CompleteSettings,
    founders: readonly NodeId[],
    state: DurableState,
    initial: Facts['initial'] = {},
  ) {
    const { responsesSizeMax } = settings;
    this.versions = new Versions(settings);
    const { applied } = this.versions;
    const { snapshot, entries } = state;
    this.onWarning = settings.onWarning;
    this.responsesSizeMax = responsesSizeMax;
    this.sessions = new Sessions(responsesSizeMax);
    this.usedIds = new Set(founders);
    this.isDurable = applied !== undefined;
    if (applied !== undefined) checkApplied(applied, state);
    const kept = applied?.index ?? 0;
    if (snapshot !== null && kept < snapshot.index) this.install(snapshot);
    else if (snapshot !== null) this.readHeader(snapshot);
    else if (!this.isDurable) this.initial = this.versions.returnTo(initial);
    this.awaitsFirstWrite = this.initial !== undefined && Object.keys(initial).length === 0;
    // A durable state machine has these entries already. The log shows which requests they were, so
    // none is applied again, but their results are gone.
    for (const entry of entries) {
      if (entry.index > this.position.index && entry.index <= kept) this.advance(entry, null);
    }
    if (this.position.index > this.answers.last[1]) this.answers = new AnswerSums([kept, kept, 0]);
  }

  /** For how long the state has lacked something that the node knows to be committed. */
  get lagTicks(): number {
    return this.ticks - (this.queue.at(0)?.since ?? this.ticks);
  }

  /** Whether the state has all entries of the terms before this one. */
  hasReached(term: Term): boolean {
    return this.position.term >= term;
  }

  /** Whether the current version is the one that will apply the next entry of this term's leader. */
  isVersionSettledIn(term: Term): boolean {
    const { versions, position, proposedSwitch } = this;
    if (versions.current >= versions.newest) return true;
    const isSwitching = proposedSwitch.term === term && position.index < proposedSwitch.index;
    return this.hasReached(term) && !isSwitching;
  }

  tick(): void {
    this.ticks += 1;
  }

  /** Queues a committed entry, or a snapshot, which replaces all that waits. */
  add(item: Entry | Snapshot): void {
    if ('data' in item) this.queue = [{ item, since: this.ticks - this.lagTicks }];
    else this.queue.push({ item, since: this.ticks });
  }

  /**
   * Removes what can be applied now. A durable state machine waits for this node's own disk.
   * Otherwise, it could apply 5@2 and restart with a log that still has 5@1, or ends at index 4.
   */
  takeDue(stableIndex: LogIndex): (Entry | Snapshot)[] {
    if (this.awaitsFirstWrite) return [];
    const count = this.queue.findIndex(({ item }) => this.isDurable && item.index > stableIndex);
    return this.queue.splice(0, count < 0 ? Infinity : count).map(({ item }) => item);
  }

  apply(entry: Entry): Result {
    let response: string | undefined;
    const result = this.advance(entry, (machine) => {
      try {
        const applied = checked(settled('apply', machine.apply(entry)), entry.index);
        response = responseOf(applied);
        return applied;
      } catch (error) {
        this.onWarning(poisonText(entry));
        throw error;
      }
    });
    this.answers.add(response);
    return result;
  }

  install(snapshot: Snapshot): void {
    this.versions.restore(this.readHeader(snapshot), this.position);
  }

  snapshot(): string {
    const { cluster, sessions, usedIds, answers, versions, switchedAt } = this;
    const header = {
      ...sessions.stored(),
      usedIds: [...usedIds],
      ...(cluster !== null && { cluster }),
      answers: answers.last,
      ...(versions.current > 1 && { version: versions.current, switchedAt }),
    };
    return `${JSON.stringify(header)}\n${versions.snapshot()}`;
  }

  /** The result of a request. Undefined if it has not been applied, or has no session. */
  resultOf(request: RequestId, digest: number): Result | undefined {
    const response = this.sessions.responseTo(request, digest);
    if (response === undefined) return undefined;
    if (response === LOST) return 'unknown';
    if (response === TAKEN) return { outcome: 'refused', value: takenText(request) };
    if (response.startsWith(REFUSED))
      return { outcome: 'refused', value: response.slice(REFUSED.length) };
    return { outcome: response.startsWith('!') ? 'mismatch' : 'done', value: response.slice(1) };
  }

  hasBeenMember(id: NodeId): boolean {
    return this.usedIds.has(id);
  }

  /** `execute` is null for an entry that a durable state machine has applied already. */
  private advance(entry: Entry, execute: ((machine: StateMachine) => Result) | null): Result {
    const { index, term, kind, configuration, request } = entry;
    this.position = { index, term };
    if (configuration !== null) for (const id of membersOf(configuration)) this.usedIds.add(id);
    const { rules, session, sessionsMax, refused = '', ...note } = noteIn(entry);
    this.cluster ??= note.cluster ?? null;
    if (rules !== undefined) this.sessions.adopt(rules);
    if (note.endsSessions === true) this.sessions.endAll();
    if (index === 1) this.versions.current = note.firstVersion ?? 1;
    if (note.version !== undefined) this.switchTo(note.version, execute === null);
    if (session !== undefined)
      return { outcome: 'done', value: `${this.sessions.open(index, session)}` };
    if (sessionsMax !== undefined)
      return { outcome: 'done', value: `${this.sessions.older.open(index, sessionsMax)}` };
    // A change enters its session with its first entry, because C-new may not name the request.
    const digest = kind === 'command' ? digestOf(entry.command) : (note.digest ?? CHANGE);
    const known = this.resultOf(request, digest);
    if (known !== undefined) return known;
    const unchanged: Result = {
      outcome: digest === CHANGE ? 'mismatch' : 'refused',
      value: refused,
    };
    const other = kind === 'no-op' ? unchanged : DONE;
    const result = kind === 'command' ? (execute?.(this.versions.machine) ?? 'unknown') : other;
    this.sessions.record(request, digest, responseOf(result));
    return result;
  }

  private switchTo(version: number, isDone: boolean): void {
    const { versions, position } = this;
    if (version <= versions.current) return;
    this.switchedAt = position.index;
    if (isDone) versions.current = version;
    else versions.switchTo(version, position);
  }

  /**
   * Takes the host's part of a snapshot, and returns the state machine's. Before 1.1, the example
   * server wrote one line with both `sessions` and its own fields, so that line is both parts.
   */
  private readHeader({ index, term, data, configuration }: Snapshot): string {
    const end = data.indexOf('\n');
    try {
      const {
        usedIds = membersOf(configuration),
        cluster,
        answers,
        version,
        switchedAt,
        ...sessions
      } = valueIn(end < 0 ? data : data.slice(0, end)) as Header;
      this.cluster ??= cluster ?? null;
      this.answers = new AnswerSums(answers ?? [index, index, 0]);
      this.versions.current = version ?? 1;
      this.switchedAt = switchedAt ?? 0;
      this.sessions = new Sessions(this.responsesSizeMax, sessions);
      for (const id of usedIds) this.usedIds.add(id);
    } catch (cause) {
      const problem = `the snapshot at index ${index} was not taken by a Host`;
      throw new Error(`${problem}. Run this node with the program that took it`, { cause });
    }
    this.position = { index, term };
    return data.slice(end + 1);
  }
}

function poisonText({ index, command }: Entry): string {
  const shown =
    JSON.stringify(command.slice(0, SHOWN_MAX)) + (command.length > SHOWN_MAX ? '…' : '');
  return `stops, because machine.apply fails on entry ${index}, the command ${shown}. That entry is committed, so every node stops at it, also after a restart. Make apply return a mismatch for such a command, and start the nodes again`;
}

function responseOf(result: Result): string {
  if (result === 'unknown') return LOST;
  if (result.outcome === 'refused') return `${REFUSED}${result.value}`;
  return `${result.outcome === 'done' ? '=' : '!'}${result.value}`;
}

function takenText({ client, sequence }: RequestId): string {
  return `client ${client} has used the sequence number ${sequence} for another request: give each start of a client a new number, or use SessionClient`;
}

function checked(result: Partial<Applied> | undefined, index: LogIndex): Applied {
  const { outcome, value } = result ?? {};
  if ((outcome === 'done' || outcome === 'mismatch') && typeof value === 'string')
    return { outcome, value };
  throw new TypeError(
    `machine.apply must return { outcome: 'done' or 'mismatch', value: a string }, but did not for entry ${index}`,
  );
}

/** A durable state machine gets only durable entries, so no crash can leave it ahead of the log. */
function checkApplied(applied: Position | null, { base, entries }: DurableState): void {
  const isWhole = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;
  if (applied === null || !isWhole(applied.index) || !isWhole(applied.term)) {
    throw new RangeError(
      `machine.applied must be { index, term }, with whole numbers from 0 (got ${JSON.stringify(applied)})`,
    );
  }
  const { index, term } = applied;
  const log = new Log(entries, base);
  if (index < base.index ? term <= base.term : log.holds(index, term)) return;
  const nearest = Math.max(base.index, Math.min(index, log.lastIndex));
  const found = `${index > log.lastIndex ? 'ends at' : 'has'} ${nearest}@${log.termAt(nearest) ?? 0}`;
  throw new Error(
    `machine.applied is ${index}@${term}, but the stored log ${found}. If the state machine is another node's, start with an empty one. Otherwise the store has lost writes: remove this node from the cluster, and add one with a new id`,
  );
}
