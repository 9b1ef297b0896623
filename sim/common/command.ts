// The commands of the simulator's key-value state machine, and their encoding as the strings that Raft
// replicates.

import type { Ask } from '../../core/client/index.ts';

/** What a client asks of the state machine. */
export type Command =
  | { readonly kind: 'value'; readonly value: string }
  | { readonly kind: 'write' | 'append'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'cas'; readonly key: string; readonly from: string; readonly to: string };

/** Separates the fields of an encoded command. No scenario can contain this character. */
const SEPARATOR = '\u0001';

/** Encodes a command as the string that goes into the log. A plain value is its own encoding. */
export function encodeCommand(command: Command): string {
  switch (command.kind) {
    case 'value':
      return command.value;
    case 'write':
    case 'append':
      return [SEPARATOR, command.kind, command.key, command.value].join(SEPARATOR);
    case 'delete':
      return [SEPARATOR, 'delete', command.key].join(SEPARATOR);
    case 'cas':
      return [SEPARATOR, 'cas', command.key, command.from, command.to].join(SEPARATOR);
  }
}

/** Wraps a command as the body of a client request. */
export function commandAsk(command: Command): Ask {
  return { kind: 'command', command: encodeCommand(command) };
}

const READ_PREFIX = [SEPARATOR, 'read', ''].join(SEPARATOR);

/** Encodes a read that goes through the log. The read changes no state, and is answered when it is applied. */
export function readCommand(key: string): string {
  return `${READ_PREFIX}${key}`;
}

export function isReadCommand(text: string): boolean {
  return !isPlainValue(text) && text.startsWith(READ_PREFIX);
}

/** Whether an encoded command is a bare value, as in `client foo`, and not an operation on a key. */
export function isPlainValue(text: string): boolean {
  return text === '' || text[0] !== SEPARATOR;
}

/**
 * Caches the last decoded command. One entry is enough, since all nodes apply a command at about the same time.
 */
let lastDecoded: { readonly text: string; readonly command: Command } | undefined;

/** The inverse of `encodeCommand`. */
export function decodeCommand(text: string): Command {
  if (isPlainValue(text)) return { kind: 'value', value: text };
  if (lastDecoded?.text !== text) lastDecoded = { text, command: splitCommand(text) };
  return lastDecoded.command;
}

function splitCommand(text: string): Command {
  const [, , kind, key, first, second] = text.split(SEPARATOR);
  if (kind === 'delete') return { kind, key };
  return kind === 'cas'
    ? { kind, key, from: first, to: second }
    : { kind: kind === 'append' ? kind : 'write', key, value: first };
}

/** A command in words: `foo`, `x = 5`, `x from 5 to 6`. */
export function commandText(text: string): string {
  if (isReadCommand(text)) return `read ${text.slice(READ_PREFIX.length)}`;
  const command = decodeCommand(text);
  switch (command.kind) {
    case 'value':
      return command.value;
    case 'write':
      return `${command.key} = ${command.value}`;
    case 'append':
      return `append ${command.value} to ${command.key}`;
    case 'delete':
      return `delete ${command.key}`;
    case 'cas':
      return `${command.key} from ${command.from} to ${command.to}`;
  }
}

/** Formats a value as a list item: quoted, unless it is a single word. */
export function listItemText(value: string): string {
  return /^[^\s"]+$/.test(value) ? value : JSON.stringify(value);
}

/**
 * The value of a key after an `append`: `[a b]` and `c` give `[a b c]`. A missing key counts as an empty list,
 * and an old value that is not a list becomes the first item.
 */
export function appendToList(list: string | undefined, value: string): string {
  if (list === undefined || list === '' || list === '[]') return `[${listItemText(value)}]`;
  const isList = list.startsWith('[') && list.endsWith(']');
  return `[${isList ? list.slice(1, -1) : listItemText(list)} ${listItemText(value)}]`;
}
