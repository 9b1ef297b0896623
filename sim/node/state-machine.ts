// The replicated state machine of the simulator: the last command's value, a map of keys, and the client
// sessions. Its state goes into snapshots as text, and has a digest that costs the same whatever its size. A
// user-defined state machine replaces only the map of keys.

import type { Applied } from '../../core/client/index.ts';
import { type Entry, type RequestId, SessionTable } from '../../core/index.ts';
import {
  appendToList,
  commandText,
  decodeCommand,
  isPlainValue,
  isReadCommand,
} from '../common/command.ts';
import { isProbe } from '../common/endpoint.ts';
import { foldNumber, foldText } from '../common/determinism/hash.ts';
import { Replica } from '../service/replica.ts';
import type { Service } from '../service/service.ts';
import { plainStateOf } from '../service/custom-state-machine.ts';
import { switchEntry } from '../service/versions.ts';
import type { Sealed } from './sealed.ts';

/** The result of applying an entry. `expired`: the client's session has expired, so the entry had no effect. */
export type ApplyResult = Applied | { readonly outcome: 'expired'; readonly value: string };

const DONE: Applied = { outcome: 'done', value: '' };
const EXPIRED: ApplyResult = { outcome: 'expired', value: '' };

/** How many client sessions a state machine keeps by default. */
export const SESSIONS_DEFAULT = 1000;

/**
 * The state that a node builds by applying its committed entries in order. `digest` is the XOR of one hash
 * for each key, each session, the last value and any user-defined state. Every change must XOR the old hash
 * out and the new one in, so that a machine restored from a snapshot has the same digest as one that applied
 * the log.
 */
class WritableStateMachine {
  /**
   * Value of the last command that took effect, or a user-defined machine's answer to it; undefined before
   * the first.
   */
  data: string | undefined = undefined;
  /** Index of the last entry applied. */
  lastApplied = 0;
  /** Number of commands that took effect. */
  effects = 0;
  /** A hash of the whole state: equal states have equal digests. */
  digest = 0;
  private keys = new Map<string, string>();
  private sessions: SessionTable;
  /** What each session, and the value of the last command, add to the digest. */
  private sessionDigests = new Map<number, number>();
  private dataDigest = 0;
  private hostDigest = 0;
  /**
   * A cache for the client of the last command: its session's digest is `lastDigest`, and stale in
   * `sessionDigests`.
   */
  private lastClient = -1;
  private lastDigest = 0;
  /** @internal The user's state machine, which replaces `keys`; null for the built-in one. */
  replica: Replica | null = null;

  constructor(sessionsMax = SESSIONS_DEFAULT, service?: Service) {
    this.sessions = new SessionTable(sessionsMax);
    if (service !== undefined) this.takeReplica(new Replica(service));
  }

  /** The value of a key, or undefined if it has none. A user-defined machine gets the key as a query. */
  valueOf(key: string): string | undefined {
    return this.replica === null ? this.keys.get(key) : this.replica.read(key);
  }

  /** The state of a user-defined machine; undefined with the built-in one. */
  get ownState(): unknown {
    if (this.replica === null) return undefined;
    const { machine } = this.replica;
    const state = plainStateOf(machine);
    return state === undefined ? machine : state;
  }

  /** Applies one entry. A duplicate request has no effect, and returns its original result. */
  apply(entry: Entry): ApplyResult {
    this.lastApplied = entry.index;
    if (entry.kind !== 'command') return DONE;
    if (isReadCommand(entry.command)) return DONE;
    const { request } = entry;
    const check = this.sessions.check(request);
    if (check.kind === 'duplicate') return resultOf(check.response);
    if (check.kind === 'expired') return EXPIRED;
    const result = this.applyCommand(entry);
    this.noteSession(request, result === DONE ? '' : responseOf(result));
    return result;
  }

  /** @internal Carries out a command without asking the sessions. A `Host` has its own. */
  applyCommand(entry: Entry): Applied {
    return this.replica === null
      ? this.execute(entry.command)
      : this.executeOnReplica(this.replica, entry);
  }

  /** @internal Takes the user's state machine to another version; see `switchEntry`. */
  switchTo(version: number, position: Pick<Entry, 'index' | 'term'>): void {
    if (this.replica !== null) this.step(this.replica, switchEntry(version, position));
  }

  /** @internal Notes how far a `Host` has applied, and the hash of its sessions. */
  followHost(lastApplied: number, digest: number): void {
    this.lastApplied = lastApplied;
    this.digest ^= this.hostDigest ^ digest;
    this.hostDigest = digest;
  }

  /** Sets `lastApplied` alone, for a machine whose entries something else applies. */
  moveTo(lastApplied: number): void {
    this.lastApplied = lastApplied;
  }

  /** What the sessions remember of a request; undefined if it has not been applied. */
  resultFor(request: RequestId): ApplyResult | undefined {
    const known = this.sessions.check(request);
    if (known.kind === 'duplicate') return resultOf(known.response);
    return known.kind === 'expired' ? EXPIRED : undefined;
  }

  /** The whole state as text; equal states have equal texts. */
  toText(): string {
    const { data = null, lastApplied, effects } = this;
    const { capacity } = this.sessions;
    const sessions = this.sessions.entries();
    const keys = [...this.keys];
    const own = this.replica?.toText();
    return JSON.stringify({ data, lastApplied, effects, keys, capacity, sessions, own });
  }

  /**
   * The inverse of `toText`, for the same service. The result takes over the user's object from
   * `replaced`, which must not be used again.
   */
  static ofText(text: string, service?: Service, replaced?: StateMachine): StateMachine {
    const read = JSON.parse(text) as {
      data: string | null;
      lastApplied: number;
      effects: number;
      keys: [string, string][];
      capacity: number;
      sessions: [number, number, string][];
      own?: string;
    };
    const machine = new WritableStateMachine(read.capacity);
    machine.data = read.data ?? undefined;
    machine.lastApplied = read.lastApplied;
    machine.effects = read.effects;
    machine.keys = new Map(read.keys);
    machine.sessions = SessionTable.of(read.capacity, read.sessions);
    machine.dataDigest = read.data === null ? 0 : foldText(1, read.data);
    for (const session of read.sessions) {
      machine.sessionDigests.set(session[0], sessionDigest(...session));
    }
    machine.digest = machine.wholeDigest();
    // A `Host` also restores a state only to compare it, and its sessions then stay.
    machine.followHost(
      read.lastApplied,
      (replaced as WritableStateMachine | undefined)?.hostDigest ?? 0,
    );
    if (service !== undefined) {
      const replica = replaced?.replica ?? new Replica(service);
      replica.restore(read.own ?? '');
      machine.takeReplica(replica);
    }
    return machine;
  }

  copy(): StateMachine {
    const copy = Object.assign(new WritableStateMachine(this.sessions.capacity), this);
    copy.keys = new Map(this.keys);
    copy.sessions = this.sessions.copy();
    copy.sessionDigests = new Map(this.sessionDigests);
    copy.replica = this.replica?.copy() ?? null;
    return copy;
  }

  /**
   * The digest has the step, not the state: `Replica` compares states, and can say why they differ.
   */
  private takeReplica(replica: Replica): void {
    this.replica = replica;
    this.digest ^= foldText(4, replica.step.id);
  }

  private executeOnReplica(replica: Replica, entry: Entry): Applied {
    // A write of the checks' own client only tests for progress, so the user's machine never sees it.
    if (isProbe(entry.request.client)) return DONE;
    const result = this.step(replica, { ...entry, command: commandText(entry.command) });
    this.noteData(result.value);
    return result;
  }

  private step(replica: Replica, entry: Entry): Applied {
    const before = replica.step;
    const result = replica.apply(entry);
    this.digest ^= foldText(4, before.id) ^ foldText(4, replica.step.id);
    return result;
  }

  private wholeDigest(): number {
    let digest = this.dataDigest;
    for (const [key, value] of this.keys) digest ^= keyDigest(key, value);
    for (const session of this.sessionDigests.values()) digest ^= session;
    return digest;
  }

  private noteSession(request: RequestId, response: string): void {
    const { client, sequence } = request;
    if (sequence === 0) return;
    const forgotten = this.sessions.record(request, response);
    this.updateDigest(client, sequence, response);
    if (forgotten >= 0) this.updateDigest(forgotten, 0, '');
  }

  private updateDigest(client: number, sequence: number, response: string): void {
    const digest = sessionDigest(client, sequence, response);
    if (client !== this.lastClient) {
      if (this.lastClient >= 0) this.sessionDigests.set(this.lastClient, this.lastDigest);
      this.lastClient = client;
      this.lastDigest = this.sessionDigests.get(client) ?? 0;
    }
    this.digest ^= this.lastDigest ^ digest;
    this.lastDigest = digest;
  }

  private execute(text: string): Applied {
    if (isPlainValue(text)) return this.store(undefined, text);
    const command = decodeCommand(text);
    switch (command.kind) {
      case 'value':
        return this.store(undefined, command.value);
      case 'write':
        return this.store(command.key, command.value);
      case 'append':
        return this.store(command.key, appendToList(this.keys.get(command.key), command.value));
      case 'delete': {
        const before = this.keys.get(command.key);
        if (before !== undefined) this.digest ^= keyDigest(command.key, before);
        this.keys.delete(command.key);
        return this.store(undefined, '');
      }
      case 'cas': {
        const found = this.keys.get(command.key) ?? '';
        if (found !== command.from) return { outcome: 'mismatch', value: found };
        return this.store(command.key, command.to);
      }
    }
  }

  private store(key: string | undefined, value: string): Applied {
    if (key !== undefined) {
      const before = this.keys.get(key);
      if (before !== undefined) this.digest ^= keyDigest(key, before);
      this.keys.set(key, value);
      this.digest ^= keyDigest(key, value);
    }
    this.noteData(value);
    return DONE;
  }

  private noteData(value: string): void {
    this.data = value;
    const digest = valueDigest(value);
    this.digest ^= this.dataDigest ^ digest;
    this.dataDigest = digest;
    this.effects += 1;
  }
}

export type StateMachine = Sealed<WritableStateMachine>;
export const StateMachine: {
  new (sessionsMax?: number, service?: Service): StateMachine;
  readonly ofText: (typeof WritableStateMachine)['ofText'];
} = WritableStateMachine;

function keyDigest(key: string, value: string): number {
  return foldText(foldText(2, key), value);
}

function sessionDigest(client: number, sequence: number, response: string): number {
  return foldText(foldNumber(foldNumber(3, client), sequence), response);
}

/** Encodes a result as the string that the session table stores. */
function responseOf({ outcome, value }: Applied): string {
  if (outcome === 'mismatch') return `!${value}`;
  return value === '' ? '' : `=${value}`;
}

function resultOf(response: string): Applied {
  if (response === '') return DONE;
  return { outcome: response.startsWith('!') ? 'mismatch' : 'done', value: response.slice(1) };
}

/** Caches the digest of the last value, because all nodes apply the same value one after the other. */
const valueDigestCache = { value: '', digest: foldText(1, '') };

function valueDigest(value: string): number {
  if (value !== valueDigestCache.value) {
    valueDigestCache.value = value;
    valueDigestCache.digest = foldText(1, value);
  }
  return valueDigestCache.digest;
}
