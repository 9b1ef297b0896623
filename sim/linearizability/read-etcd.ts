// Turns the requests and responses of etcd's robustness tests into operations on single keys. Anything that the
// model lacks is reported as not checked, and replaced by more permissive operations, so it raises no false
// alarm.
// Source: github.com/etcd-io/etcd, tests/robustness/model.

import { otherFields, RANGE, REQUEST, RESPONSE } from './etcd-fields.ts';
import { fieldOf, type Form, isSet, nil, wordOf } from './form.ts';
import { type Event, readNumber, type Stamp } from './read-event.ts';
import { NO_VERSIONS } from './operation.ts';
import { type Remarks, theField } from './remarks.ts';

/** A request with its response. */
export interface Exchange {
  readonly input: Form;
  readonly output: Form;
  /** Whether the client got no answer. */
  readonly isUnknown: boolean;
  /** The template for this request's events, with its process and the time of its call. */
  readonly blank: Event;
  readonly end: Stamp;
}

/** Requests that change no key. A revoked lease does, but `expiryOf` covers that. */
const HARMLESS = ['leaseGrant', 'leaseRevoke', 'compact', 'defragment'];

/** Whether an `Input` is an etcd request, which has an object in the field that its `Type` names. */
export function isEtcdRequest(input: Form): boolean {
  const type = wordOf(fieldOf(input, 'type'));
  return type !== undefined && fieldOf(input, type.toLowerCase())?.kind === 'map';
}

/** Converts an etcd request and its response into events, with each call directly followed by its return. */
export function etcdEvents(exchange: Exchange, remarks: Remarks): readonly Event[] {
  const { input, output } = exchange;
  const type = wordOf(fieldOf(input, 'type')) ?? '';
  for (const { name, form } of otherFields(input, REQUEST)) remarks.skip(form.at, theField(name));
  for (const { name, form } of otherFields(output, RESPONSE))
    remarks.ignore(form.at, theField(name));
  if (type === 'txn') return transaction(exchange, remarks);
  if (type === 'range') {
    const step = { request: fieldOf(input, type), result: fieldOf(output, type), isAlone: true };
    return range(exchange, step, remarks);
  }
  if (HARMLESS.includes(type)) remarks.skip(input.at, `\`${type}\` operations`);
  else remarks.refuse(input.at, `cannot check \`${type.slice(0, 40)}\`, which may change keys`);
  return type === 'leaseRevoke' ? header(exchange, 'revocation of a lease', remarks) : [];
}

/** An operation on one key. */
interface Step {
  readonly request: Form | undefined;
  readonly result: Form | undefined;
  /** Whether the response's revision is the one right after this step, and no other step has created it. */
  readonly isAlone: boolean;
}

function transaction(exchange: Exchange, remarks: Remarks): readonly Event[] {
  const { input, output, isUnknown } = exchange;
  const [conditions, onSuccess, onFailure] = [
    'conditions',
    'operationsonsuccess',
    'operationsonfailure',
  ].map((name) => itemsIn(fieldOf(input, 'txn'), name));
  const hasFailed = isSet(fieldOf(fieldOf(output, 'txn'), 'failure'));
  const results = itemsIn(fieldOf(output, 'txn'), 'results');
  const taken = hasFailed ? onFailure : onSuccess;
  if (!isUnknown && results.length !== taken.length)
    return remarks.refuse(output.at, 'this response needs one result for each step') ?? [];
  const stepsOf = (steps: readonly Form[]): Event[] =>
    steps.flatMap((step, at) => {
      const request = bodyOf(step);
      const own = { request, result: results.at(at), isAlone: steps.length === 1 };
      const f = STEPS.get(wordOf(fieldOf(step, 'type')));
      if (f === undefined) return remarks.refuse(step.at, 'cannot check this step') ?? [];
      return f === 'range' ? range(exchange, own, remarks) : update(exchange, f, own, remarks);
    });
  const isRead = (step: Form): boolean => STEPS.get(wordOf(fieldOf(step, 'type'))) === 'range';
  const keyIn = (form: Form | undefined): string | undefined => wordOf(fieldOf(form, 'key'));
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
    return [...stepsOf(taken), ...(needsHeader ? header(exchange, 'transaction', remarks) : [])];
  }
  const [call, end, ...expiry] = stepsOf(onSuccess);
  if (remarks.problem !== undefined) return [];
  guard(call, conditions[0], remarks);
  if (isUnknown || !hasFailed) return [call, end, ...expiry];
  const versions = { ...NO_VERSIONS, revision: end.versions?.revision };
  return [call, { ...end, succeeded: false, versions }, ...stepsOf(onFailure)];
}

const STEPS = new Map<string | undefined, 'range' | 'put' | 'delete'>([
  ['range-operation', 'range'],
  ['put-operation', 'put'],
  ['delete-operation', 'delete'],
]);

/** The body of a transaction's step: its field `range`, `put` or `delete`, as its type says. */
function bodyOf(step: Form): Form | undefined {
  return fieldOf(step, STEPS.get(wordOf(fieldOf(step, 'type'))) ?? '');
}

/**
 * Adds a transaction's condition to a call. Without a version, it compares the revision, which is 0 for a
 * missing key.
 */
function guard(call: Event, condition: Form, remarks: Remarks): void {
  const version = fieldOf(condition, 'expectedversion');
  const revision = fieldOf(condition, 'expectedrevision') ?? zero(condition.at);
  if (version !== undefined && isSet(version)) readNumber('ifVersion', version, call, remarks);
  else readNumber('ifModRevision', revision, call, remarks);
}

function isSerializable(request: Form | undefined): boolean {
  return isSet(fieldOf(request, 'serializable'));
}

/**
 * Unless a range is serializable, its response has the store's current revision, whichever keys and revision it asks
 * for. So that revision is checked even where the keys and values are not.
 */
function range(exchange: Exchange, step: Step, remarks: Remarks): readonly Event[] {
  const { request } = step;
  const [start, until, past] = ['start', 'end', 'revision'].map((name) => fieldOf(request, name));
  const isStale = isSerializable(request);
  const isUnderstood = otherFields(request, RANGE).length === 0;
  if (!isStale && isUnderstood && !isSet(past) && !isSet(until))
    return get(exchange, step, remarks);
  if (!exchange.isUnknown && !isStale && isUnderstood) {
    const what = isSet(past) ? 'reads of a past revision' : 'reads of several keys';
    remarks.skip(exchange.input.at, `the keys and values in ${what}`);
  }
  const keys = isSet(until)
    ? `range from ${shown(start)} to ${shown(until)}`
    : `read of ${shown(start)}`;
  const name = isSet(past) ? `${keys} at revision ${textOf(past)}` : keys;
  // Other stores with etcd's API answer a read of a past revision with that revision.
  const isEchoed = isSet(past) && textOf(past) === textOf(fieldOf(exchange.output, 'revision'));
  const isCurrent = step.isAlone && !isStale && isUnderstood && !isEchoed;
  return revisionOnly(exchange, { request: name }, isCurrent, remarks);
}

/** Events that check only a response's revision, for a request that is not a single read or update. */
function header(exchange: Exchange, request: string, remarks: Remarks): readonly Event[] {
  return exchange.isUnknown
    ? []
    : revisionOnly(exchange, { request, implied: true }, true, remarks);
}

function revisionOnly(
  exchange: Exchange,
  marks: NonNullable<Event['marks']>,
  isCurrent: boolean,
  remarks: Remarks,
): readonly Event[] {
  const none = nil(exchange.input.at);
  const [call, end] = pair(exchange, 'read', none, isCurrent, remarks);
  return [
    { ...call, stale: true, marks },
    { ...end, value: none },
  ];
}

/** A linearizable read of one key. */
function get(
  exchange: Exchange,
  { request, result, isAlone }: Step,
  remarks: Remarks,
): readonly Event[] {
  const { at } = exchange.input;
  const key = fieldOf(request, 'start');
  const [call, end] = pair(exchange, 'read', key, isAlone, remarks);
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
  if (found !== undefined && isSet(fieldOf(request, 'keysonly'))) {
    call.marks = { keysOnly: true };
    // Setting `versions` selects `StoreModel`, which, unlike the register model, allows a read without a value.
    end.versions ??= NO_VERSIONS;
  }
  const revision = found === undefined ? zero(at) : fieldOf(found, 'modrevision');
  if (revision !== undefined) readNumber('modRevision', revision, end, remarks);
  // Older reports have no versions.
  const version = fieldOf(found, 'version');
  if (version !== undefined && isSet(version)) readNumber('version', version, end, remarks);
  return [call, end];
}

function update(
  exchange: Exchange,
  kind: 'put' | 'delete',
  step: Step,
  remarks: Remarks,
): readonly Event[] {
  const { request, result, isAlone } = step;
  const f = kind === 'put' ? 'write' : kind;
  const [call, end] = pair(exchange, f, fieldOf(request, 'key'), isAlone, remarks);
  if (kind === 'delete') {
    const deleted = isSet(fieldOf(result, 'deleted'));
    end.versions = { ...(end.versions ?? NO_VERSIONS), deleted };
    return [call, end];
  }
  call.value = valueOf(fieldOf(request, 'value'), call.at);
  if (!isSet(fieldOf(request, 'leaseid'))) return [call, end];
  remarks.skip(call.at, 'when a lease deletes its keys');
  return [call, end, ...expiryOf(call)];
}

/**
 * Models the expiry of a key's lease as a delete with an unknown outcome, which can take effect at any later
 * time.
 */
function expiryOf(put: Event): readonly Event[] {
  const stamp = { ...put.stamp, origin: `the lease of ${put.stamp.origin ?? ''}` };
  const call: Event = { ...put, stamp, f: 'delete', value: undefined, marks: { implied: true } };
  return [call, { ...call, type: 'info' }];
}

function pair(
  { blank, end: stamp, isUnknown, output }: Exchange,
  f: Event['f'],
  key: Form | undefined,
  isAlone: boolean,
  remarks: Remarks,
): readonly [Event, Event] {
  if (key === undefined) remarks.refuse(blank.at, 'the key of this request is missing');
  const call: Event = { ...blank, type: 'invoke', f, key };
  const end: Event = { ...call, stamp, type: isUnknown ? 'info' : 'ok' };
  const revision = fieldOf(output, 'revision');
  // A report has -1 for a revision that says nothing about the order.
  if (
    isAlone &&
    !isUnknown &&
    revision !== undefined &&
    isSet(revision) &&
    textOf(revision) !== '-1'
  )
    readNumber('revision', revision, end, remarks);
  return [call, end];
}

/**
 * etcd's reports replace a value of at least this many bytes by its hash. A put in a transaction keeps the
 * whole value, so the reader must hash it to compare the two.
 */
const HASHED_BYTES = 20;

function valueOf(form: Form | undefined, at: number): Form {
  const hash = fieldOf(form, 'hash');
  const text = wordOf(fieldOf(form, 'value')) ?? '';
  if (hash?.kind === 'plain' && isSet(hash)) return { kind: 'plain', text: `#${hash.text}`, at };
  const bytes = new TextEncoder().encode(text);
  if (bytes.length < HASHED_BYTES) return { kind: 'text', text, at };
  // FNV-1a, with 32 bits.
  const sum = bytes.reduce((all, byte) => Math.imul(all ^ byte, 0x01000193), 0x811c9dc5);
  return { kind: 'plain', text: `#${sum >>> 0}`, at };
}

function textOf(form: Form | undefined): string {
  return form !== undefined && 'text' in form ? form.text : '';
}

function shown(key: Form | undefined): string {
  return JSON.stringify(textOf(key));
}

function itemsIn(form: Form | undefined, name: string): readonly Form[] {
  const list = fieldOf(form, name);
  return list?.kind === 'list' ? list.items : [];
}

function zero(at: number): Form {
  return { kind: 'plain', text: '0', at };
}
