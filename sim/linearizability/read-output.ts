// Decides from the `Output` of a Porcupine operation how the operation ended. Each model has its own struct there,
// and Go writes every field of a struct, also those that mean nothing for an operation.
// Source: github.com/anishathalye/porcupine, porcupine_test.go.

import { fieldOf, type Form, fieldsOf, isSet, nil, plainName, wordOf } from './form.ts';
import { isMissingKey } from './missing-key.ts';
import type { Event } from './read-event.ts';
import { type Remarks, theField } from './remarks.ts';

/** Matches the names of error fields. Such a field can also hold a word for "no error", such as `OK`. */
const ERRORS = /^(?:client)?err(?:or)?(?:s|msg|message|code)?$|^exception$/;
const NO_ERROR = /^(?:ok|success|none|nil|<nil>|null|noerror)$/;
/** Flags that say that the client does not know the result. */
const UNANSWERED = /^(?:unknown|timeout|timedout|persisted|partialresponse)$/;
/** Flags that say whether the condition of an update held, and in some models whether any operation succeeded. */
const SUCCESS = /^(?:ok|success|swapped)$/;
const PRESENCE = /^(?:exists|found)$/;

/** The outcome of an operation, as read from the `Output` of its Porcupine record. */
export interface Output {
  readonly type: 'ok' | 'info';
  readonly succeeded: boolean;
  /** What a read returned. */
  readonly value: Form | undefined;
  /** The names and values of the fields that are left to read. */
  readonly fields: readonly Form[];
}

/** Whether an `Output` has an error, or says in another way that the result is not known. */
export function isUnanswered(output: Form | undefined): boolean {
  return fieldsOf(output).some(({ field, form }) => isFailure(field, form));
}

/**
 * Whether an `Output` has a success flag that is true. A flag that is never true may be just Go's zero value.
 */
export function hasSuccess(output: Form | undefined): boolean {
  return fieldsOf(output).some(({ field, form }) => SUCCESS.test(field) && isFlag(form, true));
}

/**
 * Reads an operation's outcome. `usesSuccess`: whether any operation with the same function has a true success
 * flag.
 */
export function readOutput(
  output: Form,
  call: Event,
  usesSuccess: boolean,
  remarks: Remarks,
): Output {
  if (output.kind !== 'map') return plainOutput(output, call, remarks);
  const isRead = call.f === 'read';
  const fields: Form[] = [];
  let isUnknown = false;
  let isMissing = false;
  let succeeded = true;
  let unsuccessful: { readonly name: string; readonly form: Form } | undefined;
  for (const { name, field, label, form } of fieldsOf(output)) {
    if (isRead && ERRORS.test(field) && isMissingKey(form)) isMissing = true;
    else if (isFailure(field, form)) isUnknown = true;
    else if (ERRORS.test(field) || (UNANSWERED.test(field) && !isSet(form))) continue;
    else if (SUCCESS.test(field) && isFlag(form, false)) unsuccessful = { name, form };
    else if (SUCCESS.test(field) && isFlag(form, true)) continue;
    else if (PRESENCE.test(field) && isFlag(form, false) && call.f !== 'delete') isMissing = isRead;
    else if (PRESENCE.test(field) && isFlag(form, true) && isRead) continue;
    else if (field === 'value' && !isRead) noteReturned(form, call, remarks);
    else fields.push(label, form);
  }
  if (unsuccessful !== undefined && !isUnknown && !isMissing) {
    const { name, form } = unsuccessful;
    const isUpdate = call.f === 'write' || call.f === 'append';
    if (isConditional(call)) succeeded = false;
    else if (!usesSuccess && fieldOf(output, 'unknown') !== undefined) {
      // As in Porcupine's model of etcd: `Unknown` reports failures, and the flag is only for a cas.
    } else if (!usesSuccess && !isUpdate) remarks.ignore(form.at, theField(name));
    else {
      isUnknown = true;
      // The false flag is ambiguous: for a read it may mean a missing key, and a flag that is never true may be
      // unused.
      if (isRead || !usesSuccess)
        remarks.skip(form.at, `the result of a ${call.f} whose \`${name}\` is false`);
    }
  }
  const value = isMissing ? nil(output.at) : isRead ? fieldOf(output, 'value') : undefined;
  return { type: isUnknown ? 'info' : 'ok', succeeded, value, fields };
}

/** An `Output` that is no struct is the value of a read, or says whether an update succeeded. */
function plainOutput(output: Form, call: Event, remarks: Remarks): Output {
  const answered = { type: 'ok', succeeded: true, value: undefined, fields: [] } as const;
  if (call.f === 'read') return { ...answered, value: output };
  if (isFlag(output, false) && isConditional(call)) return { ...answered, succeeded: false };
  if (isFlag(output, false)) {
    remarks.skip(output.at, `the result of a ${call.f} whose \`Output\` is false`);
    return { ...answered, type: 'info' };
  }
  if (!isFlag(output, true) && !NO_ERROR.test(plainWord(output)))
    noteReturned(output, call, remarks);
  return answered;
}

/** Reports that the value which an update returned is ignored, unless it echoes the written value. */
function noteReturned(form: Form, { f, value }: Event, remarks: Remarks): void {
  const isEcho =
    value !== undefined && 'text' in value && 'text' in form && value.text === form.text;
  if (f !== 'scan' && isSet(form) && !isEcho)
    remarks.ignore(form.at, 'the value that an update returns');
}

function isFailure(field: string, form: Form): boolean {
  if (!ERRORS.test(field)) return UNANSWERED.test(field) && isSet(form);
  if (form.kind === 'list') return form.items.length > 0;
  return isSet(form) && !NO_ERROR.test(plainWord(form));
}

function isConditional({ f, versions }: Event): boolean {
  return f === 'cas' || versions !== undefined;
}

function isFlag(form: Form, value: boolean): boolean {
  return form.kind === 'plain' && form.text === String(value);
}

function plainWord(form: Form): string {
  return plainName(wordOf(form) ?? '');
}
