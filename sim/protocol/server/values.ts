// Translates Whitewater's commands into the keys and values of a server, and back.
//
// A value names its own key and request, so any log entry or answer identifies its write, however the server
// encodes commands. `client 3 writes x = foo`, as that client's request 17, stores `_foo_x_c3r17_` under `x`.
// All characters but letters and digits are escaped, because servers put values into URLs, and split commands
// at spaces, colons and commas.
//
// A value with more than letters, digits and `-` ends with its own text. A put of such a value names no
// request: `x = "a b"` stores `_a-20-b_x_c-1r0_a b`, whoever writes it.

import { NO_REQUEST } from '../../../core/index.ts';
import {
  decodeCommand,
  encodeCommand,
  isReadCommand,
  isSentAsWritten,
  readCommand,
} from '../../index.ts';
import type { ServerOperation } from '../schema/server.ts';
import { commandData, parseRequestId } from '../translate.ts';

/**
 * The key prefix for commands without a key, such as `client foo`. No escaped key has this prefix. A number
 * follows it: with a single key, each command would overwrite the evidence that the previous one was lost.
 */
export const KEYLESS_COMMAND_PREFIX = 'no-key';
const KEYS_FOR_KEYLESS_COMMANDS = 16;

const ENCODED_VALUE_PATTERN = /_([A-Za-z\d-]*)_([A-Za-z\d-]*)_c(-?\d+)r(\d+)_/;

const NO_REQUEST_MARK = `_c${NO_REQUEST.client}r${NO_REQUEST.sequence}_`;

export type ClientOperation = Extract<ServerOperation, { op: 'put' | 'get' | 'delete' }>;

/** Translates the `data` of a proposal or a log entry into a put, a get or a delete. */
export function keyValueOperationOf(data: string, anyValues = false): ClientOperation {
  const { client, sequence } = parseRequestId(data);
  const text = data.slice(data.indexOf(' ') + 1);
  if (isReadCommand(text))
    return { op: 'get', key: escapeForServer(text.slice(readCommand('').length)) };
  const command = decodeCommand(text);
  if (command.kind === 'delete')
    return { op: 'delete', key: escapeForServer(command.key), client, sequence };
  if (command.kind === 'write' && isSentAsWritten(command.value, anyValues)) {
    const key = escapeForServer(command.key);
    return { op: 'put', key, value: valueAsWritten(command.value, key), client, sequence };
  }
  const key =
    command.kind === 'write'
      ? escapeForServer(command.key)
      : `${KEYLESS_COMMAND_PREFIX}${Math.abs(5 * client + sequence) % KEYS_FOR_KEYLESS_COMMANDS}`;
  const value = escapeForServer(command.kind === 'write' ? command.value : text);
  const own = command.kind === 'value' && isSentAsWritten(command.value, anyValues) ? text : '';
  const stored = `_${value}_${key}_c${client}r${sequence}_${own}`;
  return { op: 'put', key, value: stored, client, sequence };
}

/** Whether the value of a put tells which request it is from. */
export function namesItsRequest(value: string): boolean {
  return !value.includes(NO_REQUEST_MARK);
}

function valueAsWritten(value: string, key: string): string {
  return `_${escapeForServer(value)}_${key}${NO_REQUEST_MARK}${value}`;
}

/** Finds an encoded value anywhere in `text`, and returns the entry `data` of the put that wrote it. */
export function findPutData(text: string): string | undefined {
  const found = ENCODED_VALUE_PATTERN.exec(text);
  if (found === null) return undefined;
  const [, value, key, client, sequence] = found;
  const command = key.startsWith(KEYLESS_COMMAND_PREFIX)
    ? unescapeFromServer(value)
    : encodeCommand({
        kind: 'write',
        key: unescapeFromServer(key),
        value: unescapeFromServer(value),
      });
  return commandData({ client: Number(client), sequence: Number(sequence) }, command);
}

/** The entry `data` for deleting a key. It has no request id, because only values carry one. */
export function deleteEntryData(key: string): string {
  const command = encodeCommand({ kind: 'delete', key: unescapeFromServer(key) });
  return commandData(NO_REQUEST, command);
}

/**
 * Decodes a stored value into the value that the scenario wrote. A malformed value, or one of another key,
 * gets a remark in parentheses, so that it equals no value of the scenario.
 */
export function decodeStoredValue(key: string, stored: string): string {
  if (stored === '') return '';
  const found = ENCODED_VALUE_PATTERN.exec(stored);
  if (found === null) return `${stored.slice(0, 200)} (never written)`;
  const value = unescapeFromServer(found[1]);
  if (!namesItsRequest(found[0]) && found.index === 0) {
    const text = stored.slice(found[0].length);
    if (text !== value) return `${text.slice(0, 200)} (changed by the server)`;
  } else if (found[0] !== stored) return `${stored.slice(0, 200)} (never written)`;
  return found[2] === key ? value : `${value} (a value of ${unescapeFromServer(found[2])})`;
}

function escapeForServer(text: string): string {
  return text.replaceAll(/[^A-Za-z\d]/g, (one) => `-${one.charCodeAt(0).toString(16)}-`);
}

export function unescapeFromServer(text: string): string {
  return text.replaceAll(/-([\da-f]+)-/g, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
}
