// Turns the requests and responses of etcd's robustness tests into operations on single keys. Anything that the
// model lacks is reported as not checked, and replaced by more permissive operations, so it raises no false
// alarm.
// Source: github.com/etcd-io/etcd, tests/robustness/model.

import {
  unknownFieldsIn,
  ETCD_RANGE_FIELDS,
  ETCD_REQUEST_FIELDS,
  ETCD_RESPONSE_FIELDS,
} from './etcd-fields.ts';
import { fieldOf, type ParsedValue, isNonZeroValue, nil, keywordOrStringOf } from './form.ts';
import { type ParsedEvent, readVersionField, type EventStamp } from './read-event.ts';
import { NO_VERSIONS } from './operation.ts';
import { type ReadDiagnostics, fieldPhrase } from './remarks.ts';

/** A request with its response. */
export interface EtcdExchange {
  readonly input: ParsedValue;
  readonly output: ParsedValue;
  /** Whether the client got no answer. */
  readonly isUnknown: boolean;
  /** The template for this request's events, with its process and the time of its call. */
  readonly blank: ParsedEvent;
  readonly end: EventStamp;
}

/** Requests that change no key. A revoked lease does, but `leaseExpiryEvents` covers that. */
const REQUESTS_CHANGING_NO_KEY = ['leaseGrant', 'leaseRevoke', 'compact', 'defragment'];

/** Whether an `Input` is an etcd request, which has an object in the field that its `Type` names. */
export function isEtcdRequest(input: ParsedValue): boolean {
  const type = keywordOrStringOf(fieldOf(input, 'type'));
  return type !== undefined && fieldOf(input, type.toLowerCase())?.kind === 'map';
}

/** Converts an etcd request and its response into events, with each call directly followed by its return. */
export function etcdEvents(
  exchange: EtcdExchange,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const { input, output } = exchange;
  const type = keywordOrStringOf(fieldOf(input, 'type')) ?? '';
  for (const { name, form } of unknownFieldsIn(input, ETCD_REQUEST_FIELDS))
    remarks.skip(form.at, fieldPhrase(name));
  for (const { name, form } of unknownFieldsIn(output, ETCD_RESPONSE_FIELDS))
    remarks.ignore(form.at, fieldPhrase(name));
  if (type === 'txn') return transactionEvents(exchange, remarks);
  if (type === 'range') {
    const step = { request: fieldOf(input, type), result: fieldOf(output, type), isAlone: true };
    return rangeEvents(exchange, step, remarks);
  }
  if (REQUESTS_CHANGING_NO_KEY.includes(type)) remarks.skip(input.at, `\`${type}\` operations`);
  else remarks.refuse(input.at, `cannot check \`${type.slice(0, 40)}\`, which may change keys`);
  return type === 'leaseRevoke'
    ? responseHeaderEvents(exchange, 'revocation of a lease', remarks)
    : [];
}

/** An operation on one key. */
interface EtcdKeyOperation {
  readonly request: ParsedValue | undefined;
  readonly result: ParsedValue | undefined;
  /** Whether the response's revision is the one right after this step, and no other step has created it. */
  readonly isAlone: boolean;
}

function transactionEvents(
  exchange: EtcdExchange,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const { input, output, isUnknown } = exchange;
  const [conditions, onSuccess, onFailure] = [
    'conditions',
    'operationsonsuccess',
    'operationsonfailure',
  ].map((name) => itemsIn(fieldOf(input, 'txn'), name));
  const hasFailed = isNonZeroValue(fieldOf(fieldOf(output, 'txn'), 'failure'));
  const results = itemsIn(fieldOf(output, 'txn'), 'results');
  const taken = hasFailed ? onFailure : onSuccess;
  if (!isUnknown && results.length !== taken.length)
    return remarks.refuse(output.at, 'this response needs one result for each step') ?? [];
  const stepsOf = (steps: readonly ParsedValue[]): ParsedEvent[] =>
    steps.flatMap((step, at) => {
      const request = bodyOf(step);
      const own = { request, result: results.at(at), isAlone: steps.length === 1 };
      const f = TXN_STEP_KINDS.get(keywordOrStringOf(fieldOf(step, 'type')));
      if (f === undefined) return remarks.refuse(step.at, 'cannot check this step') ?? [];
      return f === 'range'
        ? rangeEvents(exchange, own, remarks)
        : updateEvents(exchange, f, own, remarks);
    });
  const isRead = (step: ParsedValue): boolean =>
    TXN_STEP_KINDS.get(keywordOrStringOf(fieldOf(step, 'type'))) === 'range';
  const keyIn = (form: ParsedValue | undefined): string | undefined =>
    keywordOrStringOf(fieldOf(form, 'key'));
  // The form that Kubernetes uses: an update of a key if that has not changed, and otherwise a read.
  const isGuarded =
    conditions.length === 1 &&
    onSuccess.length === 1 &&
    !isRead(onSuccess[0]) &&
    onFailure.every(isRead) &&
    keyIn(conditions[0]) === keyIn(bodyOf(onSuccess[0]));
  if (taken.length > 1) remarks.skip(input.at, 'the atomicity of transactions with several steps');
  if (!isGuarded) {
    if (conditions.length > 0)
      remarks.skip(input.at, 'conditions, except on the one key that is updated');
    if (isUnknown) return stepsOf([...onSuccess, ...onFailure]);
    // Check the response's revision separately if no single step carries it. Skip that for a transaction with
    // serializable reads, whose revision may be old.
    const needsHeader = taken.length !== 1 && !taken.map(bodyOf).some(isSerializable);
    return [
      ...stepsOf(taken),
      ...(needsHeader ? responseHeaderEvents(exchange, 'transaction', remarks) : []),
    ];
  }
  const [call, end, ...expiry] = stepsOf(onSuccess);
  if (remarks.problem !== undefined) return [];
  addPrecondition(call, conditions[0], remarks);
  if (isUnknown || !hasFailed) return [call, end, ...expiry];
  const versions = { ...NO_VERSIONS, revision: end.versions?.revision };
  return [call, { ...end, succeeded: false, versions }, ...stepsOf(onFailure)];
}

const TXN_STEP_KINDS = new Map<string | undefined, 'range' | 'put' | 'delete'>([
  ['range-operation', 'range'],
  ['put-operation', 'put'],
  ['delete-operation', 'delete'],
]);

/** The body of a transaction's step: its field `range`, `put` or `delete`, as its type says. */
function bodyOf(step: ParsedValue): ParsedValue | undefined {
  return fieldOf(step, TXN_STEP_KINDS.get(keywordOrStringOf(fieldOf(step, 'type'))) ?? '');
}

/**
 * Adds a transaction's condition to a call. Without a version, it compares the revision, which is 0 for a
 * missing key.
 */
function addPrecondition(
  call: ParsedEvent,
  condition: ParsedValue,
  remarks: ReadDiagnostics,
): void {
  const version = fieldOf(condition, 'expectedversion');
  const revision = fieldOf(condition, 'expectedrevision') ?? zero(condition.at);
  if (version !== undefined && isNonZeroValue(version))
    readVersionField('ifVersion', version, call, remarks);
  else readVersionField('ifModRevision', revision, call, remarks);
}

function isSerializable(request: ParsedValue | undefined): boolean {
  return isNonZeroValue(fieldOf(request, 'serializable'));
}

/**
 * Unless a range is serializable, its response has the store's current revision, whichever keys and revision it asks
 * for. So that revision is checked even where the keys and values are not.
 */
function rangeEvents(
  exchange: EtcdExchange,
  step: EtcdKeyOperation,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const { request } = step;
  const [start, until, past] = ['start', 'end', 'revision'].map((name) => fieldOf(request, name));
  const isStale = isSerializable(request);
  const isUnderstood = unknownFieldsIn(request, ETCD_RANGE_FIELDS).length === 0;
  if (!isStale && isUnderstood && !isNonZeroValue(past) && !isNonZeroValue(until))
    return singleKeyReadEvents(exchange, step, remarks);
  if (!exchange.isUnknown && !isStale && isUnderstood) {
    const what = isNonZeroValue(past) ? 'reads of a past revision' : 'reads of several keys';
    remarks.skip(exchange.input.at, `the keys and values in ${what}`);
  }
  const keys = isNonZeroValue(until)
    ? `range from ${quotedKey(start)} to ${quotedKey(until)}`
    : `read of ${quotedKey(start)}`;
  const name = isNonZeroValue(past) ? `${keys} at revision ${textOf(past)}` : keys;
  // Other stores with etcd's API answer a read of a past revision with that revision.
  const isEchoed =
    isNonZeroValue(past) && textOf(past) === textOf(fieldOf(exchange.output, 'revision'));
  const isCurrent = step.isAlone && !isStale && isUnderstood && !isEchoed;
  return revisionOnlyEvents(exchange, { request: name }, isCurrent, remarks);
}

/** Events that check only a response's revision, for a request that is not a single read or update. */
function responseHeaderEvents(
  exchange: EtcdExchange,
  request: string,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  return exchange.isUnknown
    ? []
    : revisionOnlyEvents(exchange, { request, implied: true }, true, remarks);
}

function revisionOnlyEvents(
  exchange: EtcdExchange,
  marks: NonNullable<ParsedEvent['marks']>,
  isCurrent: boolean,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const none = nil(exchange.input.at);
  const [call, end] = callAndReturnEvents(exchange, 'read', none, isCurrent, remarks);
  return [
    { ...call, stale: true, marks },
    { ...end, value: none },
  ];
}

/** A linearizable read of one key. */
function singleKeyReadEvents(
  exchange: EtcdExchange,
  { request, result, isAlone }: EtcdKeyOperation,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const { at } = exchange.input;
  const key = fieldOf(request, 'start');
  const [call, end] = callAndReturnEvents(exchange, 'read', key, isAlone, remarks);
  if (exchange.isUnknown) return [call, end];
  if (result?.kind !== 'map') return remarks.refuse(at, 'the result of this read is missing') ?? [];
  const pairs = itemsIn(result, 'kvs');
  const found = pairs.at(0);
  const count = fieldOf(result, 'count');
  if (pairs.length > 1 || textOf(fieldOf(found, 'key') ?? key) !== textOf(key))
    remarks.skip(result.at, 'other keys in the response to a read of one key');
  else if (count !== undefined && textOf(count) !== String(pairs.length))
    remarks.skip(count.at, 'a `Count` that is not the number of keys in its response');
  end.value = found === undefined ? nil(at) : valueOf(fieldOf(found, 'value'), at);
  if (found !== undefined && isNonZeroValue(fieldOf(request, 'keysonly'))) {
    call.marks = { keysOnly: true };
    // Setting `versions` selects `StoreModel`, which, unlike the register model, allows a read without a value.
    end.versions ??= NO_VERSIONS;
  }
  const revision = found === undefined ? zero(at) : fieldOf(found, 'modrevision');
  if (revision !== undefined) readVersionField('modRevision', revision, end, remarks);
  // Older reports have no versions.
  const version = fieldOf(found, 'version');
  if (version !== undefined && isNonZeroValue(version))
    readVersionField('version', version, end, remarks);
  return [call, end];
}

function updateEvents(
  exchange: EtcdExchange,
  kind: 'put' | 'delete',
  step: EtcdKeyOperation,
  remarks: ReadDiagnostics,
): readonly ParsedEvent[] {
  const { request, result, isAlone } = step;
  const f = kind === 'put' ? 'write' : kind;
  const [call, end] = callAndReturnEvents(exchange, f, fieldOf(request, 'key'), isAlone, remarks);
  if (kind === 'delete') {
    const deleted = isNonZeroValue(fieldOf(result, 'deleted'));
    end.versions = { ...(end.versions ?? NO_VERSIONS), deleted };
    return [call, end];
  }
  call.value = valueOf(fieldOf(request, 'value'), call.at);
  if (!isNonZeroValue(fieldOf(request, 'leaseid'))) return [call, end];
  remarks.skip(call.at, 'when a lease deletes its keys');
  return [call, end, ...leaseExpiryEvents(call)];
}

/**
 * Models the expiry of a key's lease as a delete with an unknown outcome, which can take effect at any later
 * time.
 */
function leaseExpiryEvents(put: ParsedEvent): readonly ParsedEvent[] {
  const stamp = { ...put.stamp, origin: `the lease of ${put.stamp.origin ?? ''}` };
  const call: ParsedEvent = {
    ...put,
    stamp,
    f: 'delete',
    value: undefined,
    marks: { implied: true },
  };
  return [call, { ...call, type: 'info' }];
}

function callAndReturnEvents(
  { blank, end: stamp, isUnknown, output }: EtcdExchange,
  f: ParsedEvent['f'],
  key: ParsedValue | undefined,
  isAlone: boolean,
  remarks: ReadDiagnostics,
): readonly [ParsedEvent, ParsedEvent] {
  if (key === undefined) remarks.refuse(blank.at, 'the key of this request is missing');
  const call: ParsedEvent = { ...blank, type: 'invoke', f, key };
  const end: ParsedEvent = { ...call, stamp, type: isUnknown ? 'info' : 'ok' };
  const revision = fieldOf(output, 'revision');
  // A report has -1 for a revision that says nothing about the order.
  if (
    isAlone &&
    !isUnknown &&
    revision !== undefined &&
    isNonZeroValue(revision) &&
    textOf(revision) !== '-1'
  )
    readVersionField('revision', revision, end, remarks);
  return [call, end];
}

/**
 * etcd's reports replace a value of at least this many bytes by its hash. A put in a transaction keeps the
 * whole value, so the reader must hash it to compare the two.
 */
const HASHED_BYTES = 20;

function valueOf(form: ParsedValue | undefined, at: number): ParsedValue {
  const hash = fieldOf(form, 'hash');
  const text = keywordOrStringOf(fieldOf(form, 'value')) ?? '';
  if (hash?.kind === 'plain' && isNonZeroValue(hash))
    return { kind: 'plain', text: `#${hash.text}`, at };
  const bytes = new TextEncoder().encode(text);
  if (bytes.length < HASHED_BYTES) return { kind: 'text', text, at };
  // FNV-1a, with 32 bits.
  const sum = bytes.reduce((all, byte) => Math.imul(all ^ byte, 0x01000193), 0x811c9dc5);
  return { kind: 'plain', text: `#${sum >>> 0}`, at };
}

function textOf(form: ParsedValue | undefined): string {
  return form !== undefined && 'text' in form ? form.text : '';
}

function quotedKey(key: ParsedValue | undefined): string {
  return JSON.stringify(textOf(key));
}

function itemsIn(form: ParsedValue | undefined, name: string): readonly ParsedValue[] {
  const list = fieldOf(form, name);
  return list?.kind === 'list' ? list.items : [];
}

function zero(at: number): ParsedValue {
  return { kind: 'plain', text: '0', at };
}
