// Reads one event of a history, and reports the fields that it does not understand.

import {
  fieldOf,
  fieldsOf,
  type ParsedValue,
  isNonZeroValue,
  normalizedName,
  keywordOrStringOf,
} from './form.ts';
import { isMissingKey } from './missing-key.ts';
import {
  type HistoryCall,
  type HistoryOperation,
  NO_VERSIONS,
  type Versions,
} from './operation.ts';
import { type ReadDiagnostics, fieldPhrase } from './remarks.ts';

/** An event's logical time, and its location in the input file. */
export interface EventStamp {
  readonly time: number;
  readonly line: number;
  /** The location as reports print it: see `HistoryOperation.origin`. */
  readonly origin?: string;
}

/** The call or the return of an operation. */
export interface ParsedEvent {
  readonly stamp: EventStamp;
  readonly at: number;
  readonly process: number | string;
  readonly type: string;
  /** `scan` stands for all functions that change no key, and are not checked. */
  f: HistoryCall['kind'] | 'txn' | 'scan';
  key: ParsedValue | undefined;
  value: ParsedValue | undefined;
  stale: boolean;
  /** False if a condition did not hold. */
  succeeded: boolean;
  versions: Versions | undefined;
  /** Whether the operation failed because its key does not exist. */
  foundNoKey?: true;
  /** The reason for a failure, if it suggests that the outcome is not known. */
  doubtfulReason?: string;
  /** Extra fields that are copied from a call to its operation. */
  marks?: Pick<HistoryOperation, 'request' | 'keysOnly' | 'implied'>;
}

const FUNCTION_SPELLINGS: readonly (readonly [ParsedEvent['f'], ...string[]])[] = [
  ['read', 'get', 'r'],
  ['write', 'put', 'set', 'w'],
  ['cas'],
  ['delete', 'del'],
  ['append'],
  ['txn'],
  ['scan', 'range', 'list', 'watch'],
];

/** Maps each accepted spelling of a function, such as `get` or `r`, to its canonical name. */
export const FUNCTION_BY_SPELLING: ReadonlyMap<string | undefined, ParsedEvent['f']> = new Map(
  FUNCTION_SPELLINGS.flatMap((names) => names.map((name) => [name, names[0]] as const)),
);

/** Jepsen's event types. */
export const JEPSEN_EVENT_TYPES = ['invoke', 'ok', 'fail', 'info'];
const COMMON_FIELDS = ['process', 'type', 'f', 'key', 'value'];

/**
 * Fields that restate the order of the events. They are reported only if they contradict the order in the file.
 */
export const ORDER_FIELDS = ['time', 'index', 'timestamp'];

/** Comments, and fields that say where or how fast an operation ran, which no verdict depends on. */
export const IRRELEVANT_FIELD = /^(?:node|latency|duration|comment)$/;

/** Matches the reasons for a failure after which a client cannot know whether its operation took effect. */
const OPEN_ENDED_REASON = /time[-_ ]?out|timed[-_ ]?out|deadline|unknown|indeterminate/i;

/**
 * Matches the fields that give the reason for a failure. The event's type, not this reason, decides the
 * outcome.
 */
const FAILURE_REASON_FIELD = /^(?:err|error|exception|reason|message)$/;

/** The accepted spellings of the field `key`. */
const KEY_NAMES = ['key', 'k', 'keyname', 'keyid', 'register'];

/** The name of Jepsen's fault-injecting process, whose events are skipped. */
const NEMESIS = 'nemesis';

/**
 * Reads an event. Undefined if it is not a client's event, or if it is invalid, which `remarks` then records.
 */
export function readEvent(
  form: ParsedValue,
  stamp: EventStamp,
  remarks: ReadDiagnostics,
): ParsedEvent | undefined {
  const { at } = form;
  const refuse = (field: string, message: string): undefined =>
    remarks.refuse(fieldOf(form, field)?.at ?? at, message);
  if (form.kind !== 'map') return remarks.refuse(at, 'an event must be an object or a map');
  const name =
    keywordOrStringOf(fieldOf(form, 'f')) ??
    (isListOfLists(fieldOf(form, 'value')) ? 'txn' : undefined);
  const f = FUNCTION_BY_SPELLING.get(normalizedName(name ?? ''));
  const type = normalizedName(keywordOrStringOf(fieldOf(form, 'type')) ?? '');
  const who = fieldOf(form, 'process');
  const process = processOf(who);
  if (process === NEMESIS) return undefined;
  // Other non-client processes also have keywords as names, and functions that we do not know. Skip their
  // events.
  if (who?.kind === 'keyword' && f === undefined) {
    if (type !== 'info') remarks.ignore(at, `the events of \`:${who.text.slice(0, 40)}\``);
    return undefined;
  }
  if (process === undefined)
    return refuse('process', 'an event needs a process, a whole number or a name');
  if (!JEPSEN_EVENT_TYPES.includes(type))
    return refuse('type', 'the type must be invoke, ok, fail or info');
  if (f === undefined) {
    const cause = name === undefined ? '' : `cannot check \`${name.slice(0, 40)}\`: `;
    return refuse('f', `${cause}f must be read, write, cas, delete, append or txn`);
  }
  const key = fieldOf(form, 'key');
  const value = fieldOf(form, 'value');
  const event: ParsedEvent = {
    stamp,
    at,
    process,
    type,
    f: f !== 'scan' && f !== 'cas' && isListOfTxnSteps(value) ? 'txn' : f,
    key,
    value,
    stale: false,
    succeeded: true,
    versions: undefined,
  };
  if (f === 'scan' && type === 'invoke') remarks.skip(at, `\`${name ?? f}\` operations`);
  if (f !== 'scan') readFields(form, COMMON_FIELDS, event, remarks);
  return event;
}

/** Whether a value is a list of lists. That marks a transaction in Elle's histories, which may omit `f`. */
function isListOfLists(value: ParsedValue | undefined): boolean {
  return value?.kind === 'list' && value.items.every(({ kind }) => kind === 'list');
}

/**
 * Whether a value is a list of `[function key value]` steps. Some tests label such a transaction `read` or
 * `write`, as in `:f :write, :value [[:w 5 7]]`.
 */
function isListOfTxnSteps(value: ParsedValue | undefined): boolean {
  const isStep = (step: ParsedValue): boolean =>
    step.kind === 'list' &&
    step.items.length === 3 &&
    FUNCTION_BY_SPELLING.has(keywordOrStringOf(step.items[0]));
  return value?.kind === 'list' && value.items.length > 0 && value.items.every(isStep);
}

/** Adds the optional fields of a map to an event. The caller has read one field of each name in `taken`. */
export function readFields(
  map: ParsedValue,
  taken: readonly string[],
  event: ParsedEvent,
  remarks: ReadDiagnostics,
): void {
  const isAnswered = event.type === 'invoke' || event.type === 'ok';
  // Porcupine records are ordered by their own timestamps, so a field such as `time` is an unknown field there.
  const isOrdered = taken === COMMON_FIELDS && event.stamp.origin === undefined;
  let seen = 0;
  for (const { name, field, form } of fieldsOf(map)) {
    const offset = taken.indexOf(field);
    if (offset >= 0) {
      if (seen & (1 << offset)) remarks.ignore(form.at, `one of two fields \`${field}\``);
      seen |= 1 << offset;
    } else if (form.kind === 'nil' || IRRELEVANT_FIELD.test(field)) continue;
    else if (isOrdered && ORDER_FIELDS.includes(field)) continue;
    else if (isAnswered) readField(name, form, event, remarks);
    else if (FAILURE_REASON_FIELD.test(field) && isMissingKey(form)) event.foundNoKey = true;
    else if (FAILURE_REASON_FIELD.test(field)) {
      const reason = keywordOrStringOf(form.kind === 'list' ? form.items.at(0) : form) ?? '';
      if (OPEN_ENDED_REASON.test(reason)) event.doubtfulReason = reason;
    } else if (!KEY_NAMES.includes(field) && isNonZeroValue(form)) {
      // An unknown outcome allows everything, whatever else the event says.
      if (event.type === 'info')
        remarks.ignoreHarmless(form.at, `${fieldPhrase(name)} of an unknown result`);
      else remarks.ignore(form.at, fieldPhrase(name));
    }
  }
}

function readField(
  name: string,
  form: ParsedValue,
  event: ParsedEvent,
  remarks: ReadDiagnostics,
): void {
  const isGiven = isNonZeroValue(form);
  const isCall = event.type === 'invoke';
  const field = normalizedName(name);
  const numbered = VERSION_FIELD_BY_NAME.get(field);
  if (
    numbered === 'ifVersion' ||
    numbered === 'ifModRevision' ||
    (numbered !== undefined && !isCall)
  ) {
    readVersionField(numbered, form, event, remarks);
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
  } else if (KEY_NAMES.includes(field) && event.key === undefined) {
    // Ignoring this spelling of `key` would merge all keys into one register.
    event.key = form;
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
    remarks.skip(form.at, fieldPhrase(name));
  } else if (keywordOrStringOf(form) !== '') {
    remarks.ignore(form.at, fieldPhrase(name));
  }
}

type VersionField = Exclude<keyof Versions, 'deleted'>;

const VERSION_FIELD_BY_NAME = new Map(
  (['version', 'revision', 'modRevision', 'ifVersion', 'ifModRevision'] as const).map((field) => [
    field.toLowerCase(),
    field,
  ]),
);

/** Adds a version or revision to an event. It may be in quotes, as in the JSON that etcd sends. */
export function readVersionField(
  field: VersionField,
  form: ParsedValue,
  event: ParsedEvent,
  remarks: ReadDiagnostics,
): void {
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

function processOf(form: ParsedValue | undefined): number | string | undefined {
  if (form?.kind === 'plain' && /^-?\d{1,15}$/.test(form.text)) return Number(form.text);
  if (form?.kind === 'text' && form.text !== '')
    return /^:?nemesis$/i.test(form.text) ? NEMESIS : form.text;
  if (form?.kind !== 'keyword') return undefined;
  return /nemesis/i.test(form.text) ? NEMESIS : form.text;
}
