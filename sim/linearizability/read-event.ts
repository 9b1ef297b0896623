// Reads the fields of one event, and notes those that would change its meaning but are not checked.

import { fieldOf, type Form, type FormProblem, isSet, plainName, wordOf } from './form.ts';
import { type HistoryCall, NO_VERSIONS, type Versions } from './operation.ts';

/** When an event happened, and where it stands. */
export interface Stamp {
  readonly time: number;
  readonly line: number;
  /** As in `HistoryOperation`. */
  readonly origin?: string;
}

/** The call or the return of an operation. */
export interface Event {
  readonly stamp: Stamp;
  readonly at: number;
  readonly process: number | string;
  readonly type: string;
  /** `scan` stands for all functions that change no key, and are not checked. */
  f: HistoryCall['kind'] | 'txn' | 'scan';
  key: Form | undefined;
  value: Form | undefined;
  stale: boolean;
  /** False if a condition did not hold. */
  succeeded: boolean;
  versions: Versions | undefined;
}

/** What is wrong with a history, and what it contains that cannot be checked. */
export class Remarks {
  /** The first mistake. */
  problem: FormProblem | undefined;
  /** The number of occurrences and the offset of the first, by description. */
  readonly unchecked = new Map<string, { count: number; at: number }>();

  refuse(at: number, message: string): undefined {
    if (this.problem === undefined || at < this.problem.at) this.problem = { at, message };
    return undefined;
  }

  skip(at: number, what: string): void {
    const { count, at: first } = this.unchecked.get(what) ?? { count: 0, at };
    this.unchecked.set(what, { count: count + 1, at: first });
  }
}

const SPELLINGS: readonly (readonly [Event['f'], ...string[]])[] = [
  ['read', 'get', 'r'],
  ['write', 'put', 'set', 'w'],
  ['cas'],
  ['delete', 'del'],
  ['append'],
  ['txn'],
  ['scan', 'range', 'list', 'watch'],
];

/** The functions, by each of their names. */
export const FUNCTIONS: ReadonlyMap<string | undefined, Event['f']> = new Map(
  SPELLINGS.flatMap((names) => names.map((name) => [name, names[0]] as const)),
);

/** What an event can be. */
export const TYPES = ['invoke', 'ok', 'fail', 'info'];
const COMMON_FIELDS = new Set(['process', 'type', 'f', 'key', 'value', 'index', 'time']);

/** Other names of the field `key`. */
const KEY_NAMES = ['k', 'keyname', 'keyid', 'register'];

/** The process of every event that does not come from a client. */
const NEMESIS = 'nemesis';

/** Reads an event. Undefined for other processes than clients, and after a mistake. */
export function readEvent(form: Form, stamp: Stamp, remarks: Remarks): Event | undefined {
  const { at } = form;
  const refuse = (field: string, message: string): undefined =>
    remarks.refuse(fieldOf(form, field)?.at ?? at, message);
  if (form.kind !== 'map') return remarks.refuse(at, 'an event must be an object or a map');
  const process = processOf(fieldOf(form, 'process'));
  if (process === NEMESIS) return undefined;
  if (process === undefined)
    return refuse('process', 'an event needs a process, a whole number or a name');
  const type = plainName(wordOf(fieldOf(form, 'type')) ?? '');
  if (!TYPES.includes(type)) return refuse('type', 'the type must be invoke, ok, fail or info');
  const name = wordOf(fieldOf(form, 'f'));
  const f = FUNCTIONS.get(plainName(name ?? ''));
  if (f === undefined) {
    const cause = name === undefined ? '' : `cannot check \`${name.slice(0, 40)}\`: `;
    return refuse('f', `${cause}f must be read, write, cas, delete, append or txn`);
  }
  const key = fieldOf(form, 'key');
  const value = fieldOf(form, 'value');
  const event: Event = {
    stamp,
    at,
    process,
    type,
    f,
    key,
    value,
    stale: false,
    succeeded: true,
    versions: undefined,
  };
  if (f === 'scan' && type === 'invoke') remarks.skip(at, `\`${name ?? f}\` operations`);
  if (f !== 'scan' && (type === 'invoke' || type === 'ok')) readFields(form.items, event, remarks);
  return event;
}

/** Adds the optional fields among the items of a map to a call or a successful return. */
export function readFields(items: readonly Form[], event: Event, remarks: Remarks): void {
  for (let offset = 0; offset < items.length; offset += 2) {
    const name = wordOf(items[offset]) ?? '';
    const form = items[offset + 1];
    if (!COMMON_FIELDS.has(name) && form.kind !== 'nil') readField(name, form, event, remarks);
  }
}

function readField(name: string, form: Form, event: Event, remarks: Remarks): void {
  const isGiven = isSet(form);
  const isCall = event.type === 'invoke';
  const field = plainName(name);
  const numbered = NUMBERED.get(field);
  if (
    numbered === 'ifVersion' ||
    numbered === 'ifModRevision' ||
    (numbered !== undefined && !isCall)
  ) {
    readNumber(numbered, form, event, remarks);
  } else if (numbered !== undefined && event.f !== 'read') {
    const condition = numbered === 'version' ? 'if_version' : 'if_mod_revision';
    remarks.refuse(
      form.at,
      `\`${name}\` belongs to a response; for a condition, write \`${condition}\``,
    );
  } else if (numbered !== undefined) {
    if (isGiven) remarks.skip(form.at, 'reads of a past version or revision');
    event.stale ||= isGiven;
  } else if (field === 'stale' || field === 'serializable') {
    event.stale ||= isGiven;
  } else if (KEY_NAMES.includes(field)) {
    // Left out, it would merge all keys into one.
    event.key ??= form;
  } else if (field === 'succeeded') {
    event.succeeded = isGiven;
  } else if (field === 'deleted' && event.f === 'delete') {
    if (!isCall) event.versions = { ...(event.versions ?? NO_VERSIONS), deleted: isGiven };
  } else if (['rangeend', 'endkey', 'prefix', 'keys'].includes(field)) {
    if (!isGiven) return;
    if (event.f !== 'read')
      return remarks.refuse(form.at, 'cannot check an update of several keys');
    if (isCall) remarks.skip(form.at, 'reads of several keys');
    event.f = 'scan';
  } else if ((field === 'lease' || field === 'ttl') && event.f !== 'read') {
    if (isGiven)
      remarks.refuse(
        form.at,
        `cannot check a key with a ${field}, because it can expire at any time`,
      );
  } else if (/version|revision|^(mod)?rev$|^ver$|^prev|^expect|^if|^compare|^header$/.test(field)) {
    remarks.skip(form.at, `the field \`${name.slice(0, 40)}\``);
  }
}

type Numbered = Exclude<keyof Versions, 'deleted'>;

const NUMBERED = new Map(
  (['version', 'revision', 'modRevision', 'ifVersion', 'ifModRevision'] as const).map((field) => [
    field.toLowerCase(),
    field,
  ]),
);

/** Adds a version or revision to an event. It may be in quotes, as in the JSON that etcd sends. */
export function readNumber(field: Numbered, form: Form, event: Event, remarks: Remarks): void {
  if (form.kind === 'nil') return;
  if (!('text' in form && /^\d{1,15}$/.test(form.text))) {
    return remarks.refuse(
      form.at,
      'a version or revision must be a whole number from 0, with at most 15 digits',
    );
  }
  const versions = { ...(event.versions ?? NO_VERSIONS) };
  versions[field] = Number(form.text);
  event.versions = versions;
}

function processOf(form: Form | undefined): number | string | undefined {
  if (form?.kind === 'plain' && /^-?\d{1,15}$/.test(form.text)) return Number(form.text);
  if (form?.kind === 'text' && form.text !== '')
    return /^:?nemesis$/i.test(form.text) ? NEMESIS : form.text;
  // Keywords other than the nemesis also name helpers of a test.
  return form?.kind === 'keyword' ? NEMESIS : undefined;
}
