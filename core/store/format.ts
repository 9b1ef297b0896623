// What a node's two files contain.
//
// FOLDER/nID/state.log has one line for each write: a checksum, and a list of the host's records.
// FOLDER/synced/nID has one such line with a mark: the length and the checksum of the log at its last
// sync. The log alone could not tell a torn write, on which no node relies, from a last line that was
// acknowledged and then damaged. The mark is outside of the log's folder, so that it also shows when
// that folder is gone, or is an older copy.

import type { StoredRecord } from '../host/index.ts';
import type { NodeId } from '../index.ts';
import { crc32 } from './crc32.ts';

export interface Paths {
  readonly logFolder: string;
  readonly log: string;
  readonly markFolder: string;
  readonly mark: string;
}

export interface Mark {
  readonly length: number;
  readonly crc: number;
}

export const NEWLINE = 10;
/** Eight hexadecimal digits and a space. */
export const PREFIX_BYTES = 9;
/** The mark is overwritten in place. It fits into a sector, which a disk writes whole or not at all. */
const MARK_BYTES = 128;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function pathsOf(folder: string, id: NodeId): Paths {
  const [logFolder, markFolder] = [`${folder}/n${id}`, `${folder}/synced`];
  return { logFolder, log: `${logFolder}/state.log`, markFolder, mark: `${markFolder}/n${id}` };
}

/** The mark of a log that has `bytes` after those of `before`. */
export function markOf(bytes: Uint8Array, before: Mark = { length: 0, crc: 0 }): Mark {
  return { length: before.length + bytes.length, crc: crc32(bytes, 0, bytes.length, before.crc) };
}

export function logLineOf(record: StoredRecord): Uint8Array {
  return lineOf(JSON.stringify([record]), 0);
}

export function markLineOf(marks: readonly Mark[]): Uint8Array {
  const text = JSON.stringify(marks);
  return lineOf(text, MARK_BYTES - PREFIX_BYTES - text.length - 1);
}

function lineOf(text: string, padding: number): Uint8Array {
  const bytes = encoder.encode(`00000000 ${text}\n${' '.repeat(padding)}`);
  const prefix = prefixOf(bytes, bytes.length - padding - 1);
  for (let at = 0; at < PREFIX_BYTES; at++) bytes[at] = prefix.charCodeAt(at);
  return bytes;
}

function prefixOf(line: Uint8Array, end: number): string {
  return `${crc32(line, PREFIX_BYTES, end).toString(16).padStart(8, '0')} `;
}

export function textOf(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** The list in a line without its line break. Null if the line is damaged. */
export function listIn(line: Uint8Array): unknown[] | null {
  if (textOf(line.subarray(0, PREFIX_BYTES + 1)) !== `${prefixOf(line, line.length)}[`) return null;
  return JSON.parse(textOf(line.subarray(PREFIX_BYTES))) as unknown[];
}

/** The complete lines, without their line breaks. */
export function* linesIn(bytes: Uint8Array): Generator<Uint8Array> {
  let start = 0;
  for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
    yield bytes.subarray(start, end);
    start = end + 1;
  }
}
