// Describes a violation: one sentence with the reason, and one line per operation.

import {
  type HistoryOperation,
  type HistoryValue,
  itemsOf,
  NO_VERSIONS,
  valueFound,
} from './operation.ts';
import type { ViolationWindow } from './window.ts';

/** The name of a process: `c1`, `process 0`. */
function processName({ process }: HistoryOperation): string {
  return typeof process === 'number' ? `process ${process}` : process;
}

function valueText(value: HistoryValue): string {
  return value ?? 'nil';
}

/** A call in words: `read`, `write 5`, `cas 4 to 5`, `delete if version 2`. */
function callText(operation: HistoryOperation): string {
  const { call, request } = operation;
  if (request !== undefined) return request;
  const value = 'value' in call ? ` ${valueText(call.value)}` : '';
  const values = call.kind === 'cas' ? ` ${valueText(call.from)} to ${valueText(call.to)}` : value;
  return `${call.kind}${values}${conditionText(operation)}`;
}

/** Formats an update's condition, such as ` if version 2`. Empty if it has none. */
function conditionText({ versions = NO_VERSIONS }: HistoryOperation): string {
  const parts = fieldTexts({ version: versions.ifVersion, mod_revision: versions.ifModRevision });
  return parts.length === 0 ? '' : ` if ${parts.join(' and ')}`;
}

/** Formats a response's metadata, such as ` (version 2, revision 7)`. Empty if it has none. */
function responseText({ versions = NO_VERSIONS }: HistoryOperation): string {
  const { version, modRevision, revision, deleted } = versions;
  const parts = fieldTexts({ version, mod_revision: modRevision, revision });
  if (deleted !== undefined) parts.unshift(deleted ? 'it existed' : 'it was missing');
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

function fieldTexts(fields: Readonly<Record<string, number | undefined>>): string[] {
  return Object.entries(fields).flatMap(([name, number]) =>
    number === undefined ? [] : [`${name} ${number}`],
  );
}

function outcomeText(operation: HistoryOperation): string {
  const { call, outcome, result } = operation;
  if (outcome === 'mismatch')
    return conditionText(operation) === '' ? 'found another value' : 'did not match';
  return outcome === 'ok' && call.kind === 'read' && valueFound(operation) !== undefined
    ? valueText(result)
    : outcome;
}

/** How many items of a long list are shown on each side of the first difference. */
const ITEMS_AROUND = 4;

/** Cuts long lists that were read down to the place where they first differ, or else to their end. */
function withLongListsAbridged(window: ViolationWindow): ViolationWindow {
  const lists = window.operations.map(({ result }) => itemsOf(result));
  const own = itemsOf(window.culprit.result);
  const difference = own.findIndex((item, at) =>
    lists.some((list) => list.length > 0 && list[at] !== item),
  );
  const from = Math.max(0, (difference < 0 ? own.length : difference) - ITEMS_AROUND);
  const operations = window.operations.map((operation, offset) => {
    const items = lists[offset];
    if (items.length <= 4 * ITEMS_AROUND) return operation;
    const isKept = (at: number): boolean =>
      (at >= from && at < from + 2 * ITEMS_AROUND) || at >= items.length - ITEMS_AROUND;
    const kept = items.flatMap((item, at) => (isKept(at) ? [item] : isKept(at + 1) ? ['…'] : []));
    return { ...operation, result: `[${kept.join(' ')}]` };
  });
  return { ...window, operations, culprit: operations[window.operations.indexOf(window.culprit)] };
}

/** Lets a caller describe operations and their times in its own terms, such as request ids and ticks. */
export interface OperationWords {
  /** The name that begins an operation's line, such as `c1.2`. */
  readonly name: (operation: HistoryOperation) => string;
  /** When the operation ran, such as `sent in tick 3, answered by n1 in tick 6`. */
  readonly time: (operation: HistoryOperation) => string;
}

/**
 * The default names: the process, and `events 3-6`, or `events 3-` if the operation has not
 * returned.
 */
function operationFormatters(unit: string | OperationWords): OperationWords {
  if (typeof unit !== 'string') return unit;
  const time = ({ invokedAt, returnedAt, origin }: HistoryOperation): string =>
    origin ?? `${unit} ${invokedAt}-${Number.isFinite(returnedAt) ? returnedAt : ''}`;
  return { name: processName, time };
}

/** What an operation shows about its register: `c2 read x = 4`. */
function observationText(operation: HistoryOperation): string {
  const { request, versions } = operation;
  if (request !== undefined)
    return `${processName(operation)} got revision ${versions?.revision ?? 0} for its ${request}`;
  const condition = conditionText(operation);
  const did =
    operation.outcome === 'mismatch' && condition !== ''
      ? `${processName(operation)}'s \`${callText(operation)}\` did not match ${registerName(operation)}`
      : `${valueObservationText(operation)}${condition.replace(' if ', ' on top of ')}`;
  return `${did}${responseText(operation)}`;
}

function valueObservationText(operation: HistoryOperation): string {
  const name = registerName(operation);
  const client = processName(operation);
  const { call, outcome, result } = operation;
  if (operation.keysOnly) return `${client} found the key ${name}`;
  if (call.kind === 'read') return `${client} read ${name} = ${valueText(result)}`;
  if (call.kind === 'write') return `${client} wrote ${name} = ${valueText(call.value)}`;
  if (call.kind === 'delete') return `${client} deleted ${name}`;
  if (call.kind === 'append') return `${client} appended ${call.value} to ${name}`;
  const found =
    outcome === 'mismatch' ? `another value than ${valueText(call.from)}` : valueText(call.from);
  return `${client}'s cas of ${name} to ${valueText(call.to)} found ${found}`;
}

function registerName({ key }: HistoryOperation): string {
  return key ?? 'the register';
}

/**
 * One sentence on why no order explains the operations. `unit` is the unit of their times, or custom
 * formatters.
 */
export function windowSentence(
  window: ViolationWindow,
  unit: string | OperationWords = 'events',
): string {
  const words = operationFormatters(unit);
  const { operations, culprit, rule } = withLongListsAbridged(window);
  const [other] = operations.filter((operation) => operation !== culprit);
  if (rule !== undefined) {
    if (operations.length !== 2 || other.outcome === 'unknown')
      return `${observationText(culprit)}, but ${rule}`;
    const when = other.returnedAt < culprit.invokedAt ? 'after' : 'while';
    return `${observationText(culprit)} ${when} ${observationText(other)}, but ${rule}`;
  }
  const found = valueFound(culprit);
  if (found !== undefined && operations.length === 1) {
    return `${observationText(culprit)}, but ${neverWrittenText(window, valueText(found), words)}`;
  }
  if (found !== undefined && operations.length === 2 && other.outcome !== 'unknown') {
    const relation = relationText(other, culprit);
    if (relation !== '') {
      return `${observationText(culprit)} ${relation}, and nothing could have written ${valueText(found)} in between`;
    }
  }
  const start = window.start === 'nil' ? ', starting from nil,' : '';
  return `${observationText(culprit)}, but no order of these ${operations.length} operations${start} leads to that${possibleWritersText(window, words)}`;
}

function neverWrittenText(
  { sources, culprit }: ViolationWindow,
  value: string,
  { time }: OperationWords,
): string {
  const possible = sources.filter(({ outcome }) => outcome !== 'fail');
  if (possible.length > 0) {
    const [first] = possible;
    return `${value} was not yet written: ${possessiveCallText(first)} (${time(first)}) was called later`;
  }
  const [failed] = sources;
  if (failed !== undefined) {
    return `${value} was never written: ${possessiveCallText(failed)} (${time(failed)}) failed`;
  }
  return `no operation wrote ${value}${culprit.key === null ? '' : ' there'}`;
}

/** Names a call with its process: `c1's write of 5`, `c1's cas from 4 to 5`. */
function possessiveCallText(operation: HistoryOperation): string {
  const client = `${processName(operation)}'s`;
  const { call } = operation;
  if (call.kind === 'read') return `${client} read of ${valueText(operation.result)}`;
  if (call.kind === 'delete') return `${client} delete`;
  if (call.kind !== 'cas') return `${client} ${call.kind} of ${valueText(call.value)}`;
  return `${client} cas from ${valueText(call.from)} to ${valueText(call.to)}`;
}

/** When another operation took place, compared with the culprit. */
function relationText(other: HistoryOperation, culprit: HistoryOperation): string {
  if (other.returnedAt < culprit.invokedAt) {
    const ended = other.outcome === 'mismatch' ? 'found another value' : 'returned';
    return `after ${possessiveCallText(other)} had ${ended}`;
  }
  return other.call.kind === 'read' ? `while ${observationText(other)}` : '';
}

/**
 * The operations that could have written the value that the culprit found, if there are at most
 * two.
 */
function possibleWritersText(window: ViolationWindow, { time }: OperationWords): string {
  const { sources, operations } = window;
  const shown = sources.filter((source) => operations.includes(source));
  if (shown.length === 0 || shown.length > 2) return '';
  const names = shown.map((source) => `${possessiveCallText(source)} (${time(source)})`);
  const rest = window.start === 'any' ? 'of these only' : 'only';
  return `; ${rest} ${names.join(' and ')} could have written it`;
}

/**
 * The operations of a violation in the order of their calls, one line each, after a line for the
 * start.
 */
export function windowLines(
  window: ViolationWindow,
  unit: string | OperationWords = 'events',
): string[] {
  const { name, time } = operationFormatters(unit);
  const { operations, culprit, start, free, minimal } = withLongListsAbridged(window);
  const isOneKey = operations.every(
    ({ key, request }) => key === culprit.key && request === undefined,
  );
  const rows = operations.map((operation) => [
    `${operation === culprit ? '>' : ' '} ${name(operation)}`,
    `${isOneKey || operation.request !== undefined ? '' : `${registerName(operation)}: `}${callText(operation)}`,
    `${outcomeText(operation)}${responseText(operation)}`,
    time(operation),
  ]);
  const widths = [0, 1, 2, 3].map((column) =>
    rows.reduce((most, row) => Math.max(most, row[column].length), 0),
  );
  const first =
    start === 'nil'
      ? `from nil, the start of the history:`
      : `from whatever ${isOneKey ? registerName(culprit) : 'the store'} held before:`;
  const lines = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]))
      .join('  ')
      .trimEnd(),
  );
  const readFreely = free.filter((value) =>
    operations.some(
      (operation) => operation.outcome === 'mismatch' || valueFound(operation) === value,
    ),
  );
  const remark =
    readFreely.length === 0
      ? []
      : [`even if ${readFreely.map(valueText).join(' and ')} could have been written at any time`];
  const last = minimal ? [] : ['the steps ran out, so some of these operations may not be needed'];
  return [first, ...lines, ...remark, ...last];
}
