// Decides from the `Output` of a Porcupine operation how the operation ended. Each model has its own struct there,
// and Go writes every field of a struct, also those that mean nothing for an operation.
// Source: github.com/anishathalye/porcupine, porcupine_test.go.

import {
  fieldOf,
  type ParsedValue,
  fieldsOf,
  isNonZeroValue,
  nil,
  normalizedName,
  keywordOrStringOf,
} from './form.ts';
import { isMissingKey } from './missing-key.ts';
import type { ParsedEvent } from './read-event.ts';
import { type ReadDiagnostics, fieldPhrase } from './remarks.ts';

/** Matches the names of error fields. Such a field can also hold a word for "no error", such as `OK`. */
const ERROR_FIELD = /^(?:client)?err(?:or)?(?:s|msg|message|code)?$|^exception$/;
const NO_ERROR = /^(?:ok|success|none|nil|<nil>|null|noerror)$/;
/** Flags that say that the client does not know the result. */
const UNKNOWN_RESULT_FIELD = /^(?:unknown|timeout|timedout|persisted|partialresponse)$/;
/** Flags that say whether the condition of an update held, and in some models whether any operation succeeded. */
const SUCCESS_FIELD = /^(?:ok|success|swapped)$/;
const KEY_EXISTS_FIELD = /^(?:exists|found)$/;

/** The outcome of an operation, as read from the `Output` of its Porcupine record. */
export interface PorcupineOutcome {
  readonly type: 'ok' | 'info';
  readonly succeeded: boolean;
  /** What a read returned. */
  readonly value: ParsedValue | undefined;
  /** The names and values of the fields that are left to read. */
  readonly fields: readonly ParsedValue[];
}

/** Whether an `Output` has an error, or says in another way that the result is not known. */
export function isUnanswered(output: ParsedValue | undefined): boolean {
  return fieldsOf(output).some(({ field, form }) => isFailure(field, form));
}

/**
 * Whether an `Output` has a success flag that is true. A flag that is never true may be just Go's zero value.
 */
export function hasSuccess(output: ParsedValue | undefined): boolean {
  return fieldsOf(output).some(
    ({ field, form }) => SUCCESS_FIELD.test(field) && isFlag(form, true),
  );
}

/** Whether an `Output` tells a missing key from an empty value: by a flag, by an error, or with null. */
export function saysWhetherKeyExists(output: ParsedValue | undefined): boolean {
  return fieldsOf(output).some(
    ({ field, form }) =>
      KEY_EXISTS_FIELD.test(field) ||
      (ERROR_FIELD.test(field) && isMissingKey(form)) ||
      (field === 'value' && form.kind === 'nil'),
  );
}

/**
 * Reads an operation's outcome. `usesSuccess`: whether any operation with the same function has a true success
 * flag.
 */
export function readOutput(
  output: ParsedValue,
  call: ParsedEvent,
  usesSuccess: boolean,
  remarks: ReadDiagnostics,
): PorcupineOutcome {
  if (output.kind !== 'map') return readScalarOutput(output, call, remarks);
  const isRead = call.f === 'read';
  const fields: ParsedValue[] = [];
  let isUnknown = false;
  let isMissing = false;
  let hasGoodStatus = false;
  let succeeded = true;
  let unsuccessful: { readonly name: string; readonly form: ParsedValue } | undefined;
  for (const { name, field, label, form } of fieldsOf(output)) {
    if (isRead && ERROR_FIELD.test(field) && isMissingKey(form)) isMissing = true;
    else if (field === 'status' && NO_ERROR.test(plainWord(form))) hasGoodStatus = true;
    else if (isFailure(field, form)) isUnknown = true;
    else if (ERROR_FIELD.test(field) || (UNKNOWN_RESULT_FIELD.test(field) && !isNonZeroValue(form)))
      continue;
    else if (SUCCESS_FIELD.test(field) && isFlag(form, false)) unsuccessful = { name, form };
    else if (SUCCESS_FIELD.test(field) && isFlag(form, true)) continue;
    else if (KEY_EXISTS_FIELD.test(field) && isFlag(form, false) && call.f !== 'delete')
      isMissing = isRead;
    else if (KEY_EXISTS_FIELD.test(field) && isFlag(form, true) && isRead) continue;
    else if (field === 'value' && !isRead) noteIgnoredReturnValue(form, call, remarks);
    else fields.push(label, form);
  }
  if (unsuccessful !== undefined && !isUnknown && !isMissing) {
    const { name, form } = unsuccessful;
    const isUpdate = call.f === 'write' || call.f === 'append';
    if (isConditional(call)) succeeded = false;
    else if (!usesSuccess && fieldOf(output, 'unknown') !== undefined) {
      // As in Porcupine's model of etcd: `Unknown` reports failures, and the flag is only for a cas.
    } else if (!usesSuccess && !isUpdate) remarks.ignoreHarmless(form.at, fieldPhrase(name));
    else {
      isUnknown = true;
      // The false flag is ambiguous: for a read it may mean a missing key, and a flag that is never true may be
      // unused.
      if (isRead || !usesSuccess)
        remarks.skip(form.at, `the result of a ${call.f} whose \`${name}\` is false`);
    }
  }
  // Go's `omitempty` leaves out an empty value, so a read that reports nothing but its success has found none.
  isMissing ||= isRead && hasGoodStatus && fields.length === 0;
  const value = isMissing ? nil(output.at) : isRead ? fieldOf(output, 'value') : undefined;
  return { type: isUnknown ? 'info' : 'ok', succeeded, value, fields };
}

/** An `Output` that is no struct is the value of a read, or says whether an update succeeded. */
function readScalarOutput(
  output: ParsedValue,
  call: ParsedEvent,
  remarks: ReadDiagnostics,
): PorcupineOutcome {
  const answered = { type: 'ok', succeeded: true, value: undefined, fields: [] } as const;
  if (call.f === 'read') return { ...answered, value: output };
  if (isFlag(output, false) && isConditional(call)) return { ...answered, succeeded: false };
  if (isFlag(output, false)) {
    remarks.skip(output.at, `the result of a ${call.f} whose \`Output\` is false`);
    return { ...answered, type: 'info' };
  }
  if (!isFlag(output, true) && !NO_ERROR.test(plainWord(output)))
    noteIgnoredReturnValue(output, call, remarks);
  return answered;
}

/** Reports that the value which an update returned is ignored, unless it echoes the written value. */
function noteIgnoredReturnValue(
  form: ParsedValue,
  { f, value }: ParsedEvent,
  remarks: ReadDiagnostics,
): void {
  const isEcho =
    value !== undefined && 'text' in value && 'text' in form && value.text === form.text;
  if (f !== 'scan' && isNonZeroValue(form) && !isEcho)
    remarks.ignore(form.at, 'the value that an update returns in its `Output`');
}

function isFailure(field: string, form: ParsedValue): boolean {
  if (!ERROR_FIELD.test(field)) return UNKNOWN_RESULT_FIELD.test(field) && isNonZeroValue(form);
  if (form.kind === 'list') return form.items.length > 0;
  return isNonZeroValue(form) && !NO_ERROR.test(plainWord(form));
}

function isConditional({ f, versions }: ParsedEvent): boolean {
  return f === 'cas' || versions !== undefined;
}

function isFlag(form: ParsedValue, value: boolean): boolean {
  return form.kind === 'plain' && form.text === String(value);
}

function plainWord(form: ParsedValue): string {
  return normalizedName(keywordOrStringOf(form) ?? '');
}
