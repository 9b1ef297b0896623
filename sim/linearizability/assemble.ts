// Turns the events of a file into operations, by pairing calls and returns of each process.

import { type ParsedValue, pairOf, keywordOrStringOf } from './form.ts';
import {
  type HistoryCall,
  type HistoryOperation,
  type HistoryValue,
  NO_VERSIONS,
  valueFound,
  valueWritten,
  type Versions,
} from './operation.ts';
import { type ParsedEvent, FUNCTION_BY_SPELLING } from './read-event.ts';
import type { ReadDiagnostics } from './remarks.ts';
import { unpackValues } from './unpack-values.ts';

/** How events become operations. */
export interface AssemblyOptions {
  readonly keyed: boolean;
  /** The value of every key at the start. */
  readonly initial: ParsedValue | undefined;
  /** Whether keys can have any value at the start. */
  readonly anyInitial: boolean;
}

/** The name of the pseudo-process that writes each key's initial value, before all other operations. */
export const INITIAL_VALUE_PROCESS = 'the start';

/**
 * Pairs calls with their returns, and sorts the operations by call. Discard the result if `remarks.problem` is
 * set.
 */
export function assembleOperations(
  events: readonly ParsedEvent[],
  { keyed, initial, anyInitial }: AssemblyOptions,
  remarks: ReadDiagnostics,
): readonly HistoryOperation[] {
  const hasLists = events.some(({ f }) => f === 'append' || f === 'txn');
  unpackValues(events, keyed, hasLists, remarks);
  // A read may return a list that was the initial value. But if a call writes a list in a history without
  // appends, the list is more likely a misplaced `[key value]` pair, so lists stay an error.
  const readsLists = anyInitial || initial?.kind === 'list';
  const assembly = new OperationAssembler(
    hasLists || (readsLists && !events.some(sendsList)),
    remarks,
  );
  for (const event of events) {
    if (remarks.problem !== undefined) break;
    if (event.type === 'invoke') assembly.invoke(event);
    else assembly.complete(event);
  }
  if (initial !== undefined) assembly.beginWith(initial);
  return assembly.end().toSorted((a, b) => a.invokedAt - b.invokedAt);
}

function sendsList({ type, f, value }: ParsedEvent): boolean {
  return (
    type === 'invoke' &&
    f !== 'cas' &&
    f !== 'scan' &&
    value?.kind === 'list' &&
    value.items.length > 0
  );
}

const MIXED_VALUE_TYPES_ERROR = 'a key with appends must hold only lists, or only texts';

type MutableOperation = { -readonly [Field in keyof HistoryOperation]: HistoryOperation[Field] };

/** A call that has not returned yet. */
interface PendingCall {
  /** The call's operations: one for each step of a transaction, otherwise at most one. */
  readonly operations: readonly MutableOperation[];
  /** The index of the call's first operation in the list of all operations. */
  readonly first: number;
  readonly line: number;
  readonly f: ParsedEvent['f'];
}

class OperationAssembler {
  private readonly hasLists: boolean;
  private readonly remarks: ReadDiagnostics;
  private readonly operations: MutableOperation[] = [];
  /**
   * By operation: the file offset for errors about its value. That is the return for a read, and otherwise the
   * call.
   */
  private readonly places: number[] = [];
  private readonly open = new Map<number | string, PendingCall>();

  constructor(hasLists: boolean, remarks: ReadDiagnostics) {
    this.hasLists = hasLists;
    this.remarks = remarks;
  }

  invoke(event: ParsedEvent): void {
    const { time, line, origin } = event.stamp;
    const { process, f, at } = event;
    const open = this.open.get(process);
    if (open !== undefined) {
      const started = `its ${open.f} of line ${open.line}`;
      return this.remarks.refuse(
        at,
        `${processLabel(process)} calls ${f} before ${started} has returned`,
      );
    }
    const operations: MutableOperation[] = [];
    const first = this.operations.length;
    for (const step of this.stepsOf(event)) {
      const call = this.callOf(step, step.versions);
      if (call === undefined) return;
      const operation: MutableOperation = {
        process,
        key: this.keyOf(step),
        call,
        invokedAt: time,
        returnedAt: Number.POSITIVE_INFINITY,
        outcome: 'unknown',
        result: null,
        stale: step.stale && call.kind === 'read',
        versions: step.versions,
      };
      if (origin !== undefined) operation.origin = origin;
      if (event.marks !== undefined) Object.assign(operation, event.marks);
      operations.push(operation);
      this.operations.push(operation);
      this.places.push(step.at);
    }
    if (operations.length > 1)
      this.remarks.skip(at, 'the atomicity of transactions with several steps');
    this.open.set(process, { operations, first, line, f });
  }

  complete(event: ParsedEvent): void {
    const { process, type, f, at } = event;
    const open = this.open.get(process);
    if (open === undefined) {
      return this.remarks.refuse(
        at,
        `${processLabel(process)} returns from a ${f} that it did not call`,
      );
    }
    this.open.delete(process);
    if (open.f === 'scan' && type === 'ok') this.remarks.scans += 1;
    if (open.f === 'scan' && f === 'read') return;
    const { operations, first, line } = open;
    // A transaction may be recognizable only by its steps, which a failed return need not repeat.
    if (open.f !== f && (open.f !== 'txn' || type === 'ok')) {
      return this.remarks.refuse(
        at,
        `${processLabel(process)} returns from a ${f}, but line ${line} calls ${open.f}`,
      );
    }
    for (const operation of operations) {
      operation.returnedAt = event.stamp.time;
      if (type !== 'fail') continue;
      operation.outcome = 'fail';
      if (event.doubtfulReason !== undefined)
        operation.doubtfulFailure = { reason: event.doubtfulReason, line: event.stamp.line };
    }
    if (type === 'fail' && event.foundNoKey && operations.length === 1)
      convertToNilRead(operations[0]);
    if (type !== 'ok') return;
    const steps = this.stepsOf(event);
    if (this.remarks.problem !== undefined) return;
    const differs = (step: ParsedEvent, offset: number): boolean =>
      step.f !== operations[offset].call.kind;
    if (f === 'txn' && (steps.length !== operations.length || steps.some(differs))) {
      return this.remarks.refuse(at, `the steps are not those of the call in line ${line}`);
    }
    steps.forEach((step, offset) => {
      if (step.f === 'read') this.places[first + offset] = step.at;
      this.answer(operations[offset], step, line);
    });
  }

  /** Adds a write of the initial value, at time 0, for each key in the history. */
  beginWith(initial: ParsedValue): void {
    const call = { kind: 'write', value: this.valueOf(initial, 'the initial value') } as const;
    if (call.value === null) return;
    const onKeys = this.operations.filter(({ request }) => request === undefined);
    for (const key of new Set(onKeys.map((operation) => operation.key))) {
      this.places.push(0);
      this.operations.push({
        process: INITIAL_VALUE_PROCESS,
        key,
        call,
        invokedAt: 0,
        returnedAt: 0,
        outcome: 'ok',
        result: null,
        stale: false,
        versions: undefined,
        origin: 'the initial value',
      });
    }
  }

  /** Returns the operations, after deciding for each key with appends whether it holds a list or a string. */
  end(): readonly HistoryOperation[] {
    const { operations } = this;
    const appended = new Set(
      operations.filter(({ call }) => call.kind === 'append').map(({ key }) => key),
    );
    if (appended.size === 0 || this.remarks.problem !== undefined) return operations;
    const textKeys = this.textKeysAmong(appended);
    operations.forEach((operation, offset) => {
      const convert = (value: HistoryValue): HistoryValue => {
        // Stores with appends return the empty text for any missing key.
        if (value === null || value === '""') return null;
        if (!textKeys.has(operation.key) || value.startsWith('"')) return value;
        if (needsNoQuotes(value)) return `"${value}"`;
        return this.remarks.refuse(this.places[offset], MIXED_VALUE_TYPES_ERROR) ?? null;
      };
      const { call } = operation;
      operation.result = convert(operation.result);
      if (call.kind === 'write') operation.call = { kind: 'write', value: convert(call.value) };
      if (call.kind === 'cas')
        operation.call = { kind: 'cas', from: convert(call.from), to: convert(call.to) };
      if (call.kind === 'append' && textKeys.has(operation.key)) {
        operation.call = { kind: 'append', value: convert(call.value) ?? '""', to: 'text' };
      }
    });
    return operations;
  }

  /**
   * The keys whose values are strings at least as often as not. Reports an error for a non-list value of any
   * other key.
   */
  private textKeysAmong(keys: ReadonlySet<HistoryValue>): ReadonlySet<HistoryValue> {
    const values = this.operations.map((each) =>
      keys.has(each.key) ? (valueFound(each) ?? valueWritten(each) ?? null) : null,
    );
    const isText = (value: string): boolean => value.startsWith('"') || needsNoQuotes(value);
    const leads = new Map<HistoryValue, number>();
    this.operations.forEach(({ key }, offset) => {
      const value = values[offset];
      if (value !== null) leads.set(key, (leads.get(key) ?? 0) + (isText(value) ? 1 : -1));
    });
    const textKeys = new Set([...leads].filter(([, lead]) => lead >= 0).map(([key]) => key));
    this.operations.forEach(({ key }, offset) => {
      if (!textKeys.has(key) && values[offset]?.startsWith('[') === false)
        this.remarks.refuse(this.places[offset], MIXED_VALUE_TYPES_ERROR);
    });
    return textKeys;
  }

  /**
   * The steps of a transaction, as Elle writes them. If the transaction is linearizable, so is each
   * step, so checking them separately raises no false alarm.
   */
  private stepsOf(event: ParsedEvent): readonly ParsedEvent[] {
    if (event.f !== 'txn') return event.f === 'scan' ? [] : [event];
    const refuse = (at: number): ParsedEvent[] =>
      this.remarks.refuse(
        at,
        'cannot check this transaction: its value must be a list of steps, each with a function (r, w, append or delete), a key and a value',
      ) ?? [];
    if (event.value?.kind !== 'list') return refuse(event.value?.at ?? event.at);
    const { items } = event.value;
    const versions = items.length === 1 ? event.versions : undefined;
    return items.flatMap((step) => {
      if (step.kind !== 'list' || step.items.length < 2 || step.items.length > 3)
        return refuse(step.at);
      const f = FUNCTION_BY_SPELLING.get(keywordOrStringOf(step.items[0]));
      if (f === undefined || f === 'txn' || f === 'scan' || f === 'cas') return refuse(step.at);
      return [{ ...event, at: step.at, f, key: step.items[1], value: step.items.at(2), versions }];
    });
  }

  /** Adds a successful return to its operation, unless it contradicts the call. */
  private answer(operation: MutableOperation, event: ParsedEvent, line: number): void {
    const { remarks } = this;
    const { call, versions: conditions } = operation;
    const { value, versions, at } = event;
    const key = this.keyOf(event);
    if (key !== null && key !== operation.key) {
      return remarks.refuse(at, `the key is not that of the call in line ${line}`);
    }
    operation.outcome = event.succeeded ? 'ok' : 'mismatch';
    if (!event.succeeded && call.kind !== 'cas' && conditions === undefined) {
      return remarks.refuse(
        at,
        `\`succeeded\` is false, but the call in line ${line} has no condition; use the type fail`,
      );
    }
    if (versions !== undefined) {
      const { ifVersion, ifModRevision } = conditions ?? NO_VERSIONS;
      if (
        (versions.ifVersion ?? ifVersion) !== ifVersion ||
        (versions.ifModRevision ?? ifModRevision) !== ifModRevision
      ) {
        return remarks.refuse(at, `the condition is not that of the call in line ${line}`);
      }
      if (
        call.kind === 'delete' &&
        event.succeeded &&
        (versions.version ?? 0) + (versions.modRevision ?? 0) > 0
      ) {
        return remarks.refuse(
          at,
          "a deleted key has version 0 and mod_revision 0; for the store's revision, write `revision`",
        );
      }
      operation.versions = { ...versions, ifVersion, ifModRevision };
    }
    if (call.kind === 'read') {
      // A read of nil must say so explicitly, because a missing value can mean that the file is damaged.
      if (value === undefined)
        return remarks.refuse(
          at,
          'the value of this read is missing; if its key had none, write the value null',
        );
      operation.result = this.valueOf(value, 'the value of a read');
      operation.stale ||= event.stale;
    } else if (value !== undefined && value.kind !== 'nil') {
      if (call.kind === 'delete') return remarks.skip(value.at, 'the value that a delete returns');
      const returned = this.callOf(event, conditions);
      if (returned === undefined || isSameCall(returned, call)) return;
      remarks.refuse(value.at, `the value is not that of the call in line ${line}`);
    }
  }

  private callOf(
    { f, value, at }: ParsedEvent,
    conditions: Versions | undefined,
  ): HistoryCall | undefined {
    const { remarks } = this;
    if (f === 'read') {
      return conditions === undefined
        ? { kind: 'read' }
        : remarks.refuse(at, 'a read cannot have a condition');
    }
    if (f === 'delete') {
      if (value === undefined || value.kind === 'nil') return { kind: 'delete' };
      return remarks.refuse(value.at, 'a delete has no value; name its key in the field `key`');
    }
    if (value === undefined)
      return remarks.refuse(at, `${f === 'append' ? 'an' : 'a'} ${f} needs a value`);
    if (f === 'append') {
      return {
        kind: 'append',
        value: this.scalar(value, 'the value of an append') ?? 'nil',
        to: 'list',
      };
    }
    if (f === 'write' || (conditions !== undefined && value.kind !== 'list')) {
      return { kind: 'write', value: this.valueOf(value, 'the value of a write') };
    }
    const pair = pairOf(value);
    if (pair === undefined)
      return remarks.refuse(value.at, 'the value of a cas must be a list of two: from and to');
    const [from, to] = pair.map((item) => this.valueOf(item, 'the value of a cas'));
    return { kind: 'cas', from, to };
  }

  private keyOf({ key }: ParsedEvent): HistoryValue {
    return key === undefined ? null : this.scalar(key, 'a key');
  }

  /**
   * Converts a parsed value. A history without lists rejects a list, which is probably a misplaced
   * `[key value]` pair.
   */
  private valueOf(form: ParsedValue, what: string): HistoryValue {
    if (form.kind !== 'list') return this.scalar(form, what);
    if (form.items.length === 0) return null;
    if (!this.hasLists) return this.scalar(form, what);
    return `[${form.items.map((item) => this.scalar(item, 'an item of a list') ?? 'nil').join(' ')}]`;
  }

  private scalar(form: ParsedValue, what: string): HistoryValue {
    switch (form.kind) {
      case 'nil':
        return null;
      case 'plain':
        return form.text;
      case 'keyword':
        return `:${form.text}`;
      case 'text':
        return needsNoQuotes(form.text) ? form.text : JSON.stringify(form.text);
      case 'list':
      case 'map': {
        const advice =
          pairOf(form) === undefined
            ? ''
            : '; if values are pairs of a key and a value, all must be';
        return (
          this.remarks.refuse(
            form.at,
            `${what} must be a number, a text, a keyword or nil${advice}`,
          ) ?? null
        );
      }
    }
  }
}

/** Turns a read or a cas that failed with "no such key" into a successful read of nil. */
function convertToNilRead(operation: MutableOperation): void {
  if (operation.call.kind !== 'read' && operation.call.kind !== 'cas') return;
  operation.call = { kind: 'read' };
  operation.outcome = 'ok';
  operation.versions = undefined;
}

function isSameCall(a: HistoryCall, b: HistoryCall): boolean {
  if ('value' in a && 'value' in b) return a.value === b.value;
  return a.kind === 'cas' && b.kind === 'cas' && a.from === b.from && a.to === b.to;
}

/** Whether a text needs no quotes, because it cannot be mistaken for something else. */
function needsNoQuotes(text: string): boolean {
  return /^(?!(?:nil|null|true|false)$)[A-Za-z_][\w-]*$/.test(text);
}

function processLabel(process: number | string): string {
  return typeof process === 'number' ? `process ${process}` : process;
}
