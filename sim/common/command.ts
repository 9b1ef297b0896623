// The commands of the simulator's state machine, and how they travel through the core, which sees
// only text.

import type { Ask } from '../../core/client/index.ts';

/** What a client asks of the state machine. */
export type Command =
  | { readonly kind: 'value'; readonly value: string }
  | { readonly kind: 'write' | 'append'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'cas'; readonly key: string; readonly from: string; readonly to: string };

/** Between the parts of a command that is not a plain value; no scenario can write this character. */
const SEPARATOR = '\u0001';

/** A command as the core carries it. A plain value is carried as it is. */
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

/** A command as a client asks for it. */
export function commandAsk(command: Command): Ask {
  return { kind: 'command', command: encodeCommand(command) };
}

const READ = [SEPARATOR, 'read', ''].join(SEPARATOR);

/** A read that goes through the log. It changes nothing, and is answered where it is applied. */
export function readCommand(key: string): string {
  return `${READ}${key}`;
}

export function isReadCommand(text: string): boolean {
  return !isPlainValue(text) && text.startsWith(READ);
}

/** Whether an encoded command is a plain value, which is carried as it is. */
export function isPlainValue(text: string): boolean {
  return text === '' || text[0] !== SEPARATOR;
}

/** The last command that was split. All nodes apply a command at about the same time. */
let last: { readonly text: string; readonly command: Command } | undefined;

/** The inverse of `encodeCommand`. */
export function decodeCommand(text: string): Command {
  if (isPlainValue(text)) return { kind: 'value', value: text };
  if (last?.text !== text) last = { text, command: splitCommand(text) };
  return last.command;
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
  if (isReadCommand(text)) return `read ${text.slice(READ.length)}`;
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

/** A value as an item of a list: in quotes unless it is one word. */
export function itemText(value: string): string {
  return /^[^\s"]+$/.test(value) ? value : JSON.stringify(value);
}

/** A list with one more item. A missing key is an empty list, and any other value becomes the first item. */
export function appended(list: string | undefined, value: string): string {
  if (list === undefined || list === '' || list === '[]') return `[${itemText(value)}]`;
  const isList = list.startsWith('[') && list.endsWith(']');
  return `[${isList ? list.slice(1, -1) : itemText(list)} ${itemText(value)}]`;
}
