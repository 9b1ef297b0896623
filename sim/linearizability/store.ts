// One key of a store like etcd: a register that can also be appended to, and has a version and a
// revision. Its states are too many to list, so they are numbered when the search reaches them.
// Source: etcd.io/docs/v3.6/learning/data_model and api_guarantees.

import { type PreparedModel, REJECTED, OPERATION_ROLE } from './model.ts';
import {
  type HistoryOperation,
  isUpdate,
  NO_VERSIONS,
  revisionCreated,
  valueFound,
  valueWritten,
  valuesObserved,
  versionFound,
  type Versions,
} from './operation.ts';
import { ValuePrefixIds, NIL_VALUE_ID, UNOBSERVED_VALUE_ID } from './prefixes.ts';

/** Marks a value, version or upper bound as unknown, until a response reveals it. */
const NOT_YET_KNOWN = -1;

interface KeyState {
  /** The id of the key's value: see `ValuePrefixIds`. */
  value: number;
  version: number;
  /** The bounds of the key's `mod_revision`. They become equal when a response reveals it. */
  modMin: number;
  modMax: number;
  /** The store's revision is at least this. */
  revision: number;
}

/** Removes unknown appends that no operation can have noticed. */
export function withoutUnseenAppends(
  all: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  if (all.some(({ versions, outcome }) => versions !== undefined || outcome === 'mismatch'))
    return all;
  const prefixes = new ValuePrefixIds(valuesObserved(all));
  return all.filter(
    ({ call, outcome }) =>
      outcome !== 'unknown' || call.kind !== 'append' || prefixes.mayShow(call),
  );
}

/**
 * The sequential model of one key with appends, versions or revisions. States are interned, so equal states
 * have the same number, which the search relies on. A state must therefore never change once it is in `states`.
 */
export class StoreModel implements PreparedModel {
  readonly initial: number;
  readonly learns = true;
  readonly roles: Uint8Array;
  readonly effects: Int32Array;
  private readonly operations: readonly HistoryOperation[];
  private readonly prefixes: ValuePrefixIds;
  /** By operation: the value that it compares with, the one it writes, and the version it found. */
  private readonly compared: number[] = [];
  private readonly written: number[] = [];
  private readonly versionsFound: number[] = [];
  /** By operation, the highest revision of the store that it can follow. */
  private readonly latestRevisions: number[] = [];
  /** The cap on versions in the model. No operation distinguishes higher ones, so the cap saves states. */
  private versionMax = 0;
  private hasRevisions = false;
  private readonly states: KeyState[] = [];
  private readonly byHash = new Map<number, number>();

  constructor(operations: readonly HistoryOperation[]) {
    this.operations = operations;
    this.prefixes = new ValuePrefixIds(valuesObserved(operations));
    this.roles = new Uint8Array(operations.length);
    this.effects = new Int32Array(operations.length);
    const effects = new Map<string, number>();
    operations.forEach((operation, position) => {
      this.add(operation);
      this.roles[position] = roleOf(operation);
      if (operation.outcome !== 'unknown') return;
      this.effects[position] = effects.getOrInsert(this.effectOf(position), position);
    });
    this.initial = this.numberOf({
      value: NIL_VALUE_ID,
      version: 0,
      modMin: 0,
      modMax: 0,
      revision: 0,
    });
  }

  anyStart(): readonly number[] {
    return [this.startWith(NOT_YET_KNOWN)];
  }

  /**
   * The possible initial values. Only operations that start before the first successful read or overwrite
   * returns can see the initial value. Appends may come first, so every prefix of what those operations saw is
   * a candidate.
   */
  everyStart(): readonly number[] {
    let settledAt = Number.POSITIVE_INFINITY;
    for (const operation of this.operations) {
      const settles = valueFound(operation) !== undefined || valueWritten(operation) !== undefined;
      if (settles && operation.outcome === 'ok')
        settledAt = Math.min(settledAt, operation.returnedAt);
    }
    const early = this.operations.filter(({ invokedAt }) => invokedAt <= settledAt);
    const values = [...valuesObserved(early)].flatMap((value) => this.prefixes.leadingTo(value));
    return [...new Set([...values, UNOBSERVED_VALUE_ID])].map((value) => this.startWith(value));
  }

  hides(state: number, position: number): boolean {
    if (this.roles[position] !== OPERATION_ROLE.blind) return false;
    const isCounting = this.versionMax > 1 && this.states[state].version !== NOT_YET_KNOWN;
    return !isCounting || this.operations[position].call.kind === 'delete';
  }

  isPast(state: number, position: number): boolean {
    const found = this.versionsFound[position];
    return found !== NOT_YET_KNOWN && this.states[state].version > found;
  }

  /** Responses reveal the order of updates, by their revisions and by the order of appended items. */
  spoils(before: number, after: number, pending: number): boolean {
    const from = this.states[before];
    const to = this.states[after];
    const latest = this.latestRevisions[pending];
    if (from.revision <= latest && latest < to.revision) return true;
    const { call } = this.operations[pending];
    if (call.kind !== 'append' || to.value > UNOBSERVED_VALUE_ID || to.value === from.value)
      return false;
    return (
      from.value > UNOBSERVED_VALUE_ID &&
      this.prefixes.canGrow(from.value) &&
      this.prefixes.after(from.value, call) !== UNOBSERVED_VALUE_ID
    );
  }

  strays(after: number, position: number): boolean {
    const { call } = this.operations[position];
    if (call.kind !== 'append' || this.states[after].value !== UNOBSERVED_VALUE_ID) return false;
    return this.prefixes.mayShow(call);
  }

  step(state: number, position: number): number {
    const before = this.states[state];
    const { outcome, versions = NO_VERSIONS } = this.operations[position];
    let { value, version } = before;
    if (outcome !== 'mismatch' && this.compared[position] !== NOT_YET_KNOWN) {
      if (value !== NOT_YET_KNOWN && value !== this.compared[position]) return REJECTED;
      value = this.compared[position];
    }
    if (this.versionsFound[position] !== NOT_YET_KNOWN) {
      if (version !== NOT_YET_KNOWN && version !== this.versionsFound[position]) return REJECTED;
      version = this.versionsFound[position];
    }
    const { modMin, modMax, revision } = before;
    const next = { value, version, modMin, modMax, revision };
    if (this.roles[position] !== OPERATION_ROLE.observer && !this.update(next, position))
      return REJECTED;
    if (!narrowByResponse(next, versions)) return REJECTED;
    if (outcome === 'mismatch' && conditionsCertainlyHold(next, this.compared[position], versions))
      return REJECTED;
    return isSame(next, before) ? state : this.numberOf(next);
  }

  private startWith(value: number): number {
    const version = this.versionMax === 0 ? 0 : NOT_YET_KNOWN;
    const modMax = this.hasRevisions ? NOT_YET_KNOWN : 0;
    return this.numberOf({ value, version, modMin: 0, modMax, revision: 0 });
  }

  /** Applies an update to a state. Returns whether it is possible there. */
  private update(state: KeyState, position: number): boolean {
    const { call, versions = NO_VERSIONS } = this.operations[position];
    if (!pinModRevision(state, versions.ifModRevision)) return false;
    state.value =
      call.kind === 'append' && state.value !== NOT_YET_KNOWN
        ? this.prefixes.after(state.value, call)
        : this.written[position];
    if (call.kind === 'delete') {
      const existed = state.version > 0;
      if (state.version !== NOT_YET_KNOWN && versions.deleted === !existed) return false;
      if (existed && this.hasRevisions) state.revision += 1;
      state.version = state.modMin = state.modMax = 0;
      return true;
    }
    if (state.version !== NOT_YET_KNOWN)
      state.version = Math.min(state.version + 1, this.versionMax);
    if (!this.hasRevisions) return true;
    state.revision += 1;
    state.modMin = state.revision;
    state.modMax = NOT_YET_KNOWN;
    return pinModRevision(state, versions.revision);
  }

  private add(operation: HistoryOperation): void {
    const { call, versions } = operation;
    const compared = call.kind === 'cas' ? call.from : valueFound(operation);
    const written = call.kind === 'cas' ? call.to : valueWritten(operation);
    this.compared.push(compared === undefined ? NOT_YET_KNOWN : this.prefixes.of(compared));
    this.written.push(written === undefined ? NOT_YET_KNOWN : this.prefixes.of(written));
    this.versionsFound.push(versionFound(operation) ?? NOT_YET_KNOWN);
    const created = revisionCreated(operation);
    this.latestRevisions.push(
      created === undefined ? (versions?.revision ?? NOT_YET_KNOWN) : created - 1,
    );
    if (versions === undefined) return;
    const { version = 0, ifVersion = 0, revision, modRevision, ifModRevision } = versions;
    this.versionMax = Math.max(this.versionMax, version + 1, ifVersion + 1);
    this.hasRevisions ||= (revision ?? modRevision ?? ifModRevision) !== undefined;
  }

  private effectOf(position: number): string {
    const { call, versions } = this.operations[position];
    const isShown = call.kind === 'append' && this.prefixes.mayShow(call);
    const values = [
      this.compared[position],
      this.written[position],
      isShown ? call.value : UNOBSERVED_VALUE_ID,
    ];
    return JSON.stringify([call.kind, values, versions]);
  }

  /** Interns a state, by open addressing. */
  private numberOf(state: KeyState): number {
    const { value, version, modMin, modMax, revision } = state;
    let hash = 0;
    for (const part of [value, version, modMin, modMax, revision]) {
      hash = Math.imul(hash ^ (hash >>> 15) ^ part, 0x2c1b3c6d);
    }
    for (hash >>>= 3; ; hash++) {
      const known = this.byHash.get(hash);
      if (known === undefined) break;
      if (isSame(this.states[known], state)) return known;
    }
    this.byHash.set(hash, this.states.length);
    return this.states.push(state) - 1;
  }
}

function roleOf(operation: HistoryOperation): number {
  if (!isUpdate(operation)) return OPERATION_ROLE.observer;
  const { call, versions = NO_VERSIONS } = operation;
  const hasCondition =
    (versions.ifVersion ?? versions.ifModRevision ?? versions.deleted) !== undefined;
  return hasCondition || call.kind === 'cas' || call.kind === 'append'
    ? OPERATION_ROLE.conditional
    : OPERATION_ROLE.blind;
}

/** Whether all conditions of an update certainly hold. */
function conditionsCertainlyHold(
  state: KeyState,
  value: number,
  { ifVersion, ifModRevision }: Versions,
): boolean {
  return (
    (value === NOT_YET_KNOWN || value === state.value) &&
    (ifVersion === undefined || ifVersion === state.version) &&
    (ifModRevision === undefined ||
      (ifModRevision === state.modMin && ifModRevision === state.modMax))
  );
}

/** Narrows a state to what a response says about it. Returns whether they agree. */
function narrowByResponse(state: KeyState, { version, modRevision, revision }: Versions): boolean {
  if (version !== undefined && version !== state.version) return false;
  if (!pinModRevision(state, modRevision)) return false;
  if (revision === undefined) return true;
  if (revision < state.revision) return false;
  state.revision = revision;
  if (state.modMax === NOT_YET_KNOWN) state.modMax = revision;
  return true;
}

/** Fixes the key's revision, if one is given. Returns whether it is within the bounds. */
function pinModRevision(state: KeyState, given: number | undefined): boolean {
  if (given === undefined) return true;
  if (given < state.modMin || (state.modMax !== NOT_YET_KNOWN && given > state.modMax))
    return false;
  state.modMin = state.modMax = given;
  state.revision = Math.max(state.revision, given);
  return true;
}

function isSame(a: KeyState, b: KeyState): boolean {
  return (
    a.value === b.value &&
    a.version === b.version &&
    a.modMin === b.modMin &&
    a.modMax === b.modMax &&
    a.revision === b.revision
  );
}
