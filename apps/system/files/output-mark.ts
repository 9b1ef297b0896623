// The mark in a report, trace, diagram or page, which proves that Whitewater wrote the file and that
// nobody has edited it since. It is a comment with a checksum of all other bytes. JSON has no
// comments, and its readers reject unknown fields, so there the checksum is spelled in white space.

import { createHash, type Hash } from 'node:crypto';
import { fstatSync, readSync } from 'node:fs';
import { FILE_BYTES_MAX } from './read.ts';

/** The first line of the file of `--stderr-out`. Adapters append to it, so it has no checksum. */
export const STDERR_FILE_HEADING = '# Whitewater: the standard error of the adapter\n';

const MARK_TEXT = 'Whitewater may replace this output until you edit it; fingerprint';
/** Stands for the checksum until an output is complete. A killed command leaves it. */
const UNFINISHED = '00000000';
const JSON_MARK_START = ' \t\t \t  \t';
const COMMENT_MARK = `(?:<!--|%%|['#]) ${MARK_TEXT} (?<hex>[0-9a-f]{8})(?: -->)?\\r?\\n`;
const LAST_LINE_MARK_PATTERN = new RegExp(`${COMMENT_MARK}$`);
const FIRST_LINES_MARK_PATTERN = new RegExp(
  `^(?<before>(?:[^\\n]*\\n)?)${COMMENT_MARK}|^(?<json>\\{[^\\n]*\\})${JSON_MARK_START}(?<bits>[ \\t]{32})`,
);
const MARK_BYTES_MAX = 256;

/** How a checksum is written in the format that begins with `start`. */
function markIn(start: string, sum: string): string {
  if (start.startsWith('{')) {
    const bits = parseInt(sum, 16).toString(2).padStart(32, '0');
    return JSON_MARK_START + bits.replaceAll('0', ' ').replaceAll('1', '\t');
  }
  if (/^(<[!?a-z]|#+ )/.test(start)) return `<!-- ${MARK_TEXT} ${sum} -->\n`;
  if (start.startsWith('sequenceDiagram')) return `%% ${MARK_TEXT} ${sum}\n`;
  return `${start.startsWith('@startuml') ? "'" : '#'} ${MARK_TEXT} ${sum}\n`;
}

/** Adds or renews the mark of a whole output, as its last line. */
export function withOutputMark(output: string): string {
  const text = output.replace(LAST_LINE_MARK_PATTERN, '').replace(/(?<!\n)$/, '\n');
  return text + markIn(text, new OutputChecksum().add(Buffer.from(text)).sum());
}

/** Marks an output that is written piece by piece. The first piece must have its whole first line. */
export class StreamMarker {
  private readonly checksum = new OutputChecksum();
  private start: string | undefined;
  private position = 0;

  /** The bytes to write for the next piece. */
  marked(piece: Buffer): Buffer {
    this.checksum.add(piece);
    if (this.start !== undefined || piece.length === 0) return piece;
    this.start = piece.toString('latin1', 0, MARK_BYTES_MAX);
    this.position = markPositionIn(piece, this.start);
    const mark = Buffer.from(markIn(this.start, UNFINISHED));
    return Buffer.concat([piece.subarray(0, this.position), mark, piece.subarray(this.position)]);
  }

  /** The mark of the complete output, and where it goes. Undefined if the output is empty. */
  finish(): { readonly mark: string; readonly position: number } | undefined {
    if (this.start === undefined) return undefined;
    return { mark: markIn(this.start, this.checksum.sum()), position: this.position };
  }
}

function markPositionIn(first: Buffer, start: string): number {
  if (start.startsWith('{')) return first.indexOf('\n');
  if (/^(<\?xml|TAP version)/.test(start)) return first.indexOf('\n') + 1;
  // A report in Markdown is one piece, and scripts take its first line as the title.
  return start.startsWith('#') ? first.length : 0;
}

/** What the mark of an open file says. */
export function readOutputMark(descriptor: number): 'unedited' | 'edited' | 'unmarked' {
  const { size } = fstatSync(descriptor);
  const bytesAt = (from: number, to: number): Buffer => {
    const bytes = Buffer.allocUnsafe(Math.min(to, size) - from);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, from));
  };
  const head = bytesAt(0, FILE_BYTES_MAX).toString('latin1');
  if (head.startsWith(STDERR_FILE_HEADING)) return 'unedited';
  const tail = bytesAt(Math.max(0, size - MARK_BYTES_MAX), size).toString('latin1');
  const mark = findMark(head, tail, size);
  if (mark === undefined) return head.includes(MARK_TEXT) ? 'edited' : 'unmarked';
  if (mark.sum === UNFINISHED) return 'unedited';
  const checksum = new OutputChecksum();
  // A trace can have gigabytes.
  const add = (from: number, to: number): void => {
    for (let at = from; at < to; at += FILE_BYTES_MAX)
      checksum.add(bytesAt(at, Math.min(to, at + FILE_BYTES_MAX)));
  };
  add(0, mark.from);
  add(mark.to, size);
  return checksum.sum() === mark.sum ? 'unedited' : 'edited';
}

interface FoundMark {
  readonly sum: string;
  /** The offsets of its first byte, and of the byte after it. */
  readonly from: number;
  readonly to: number;
}

function findMark(head: string, tail: string, size: number): FoundMark | undefined {
  const last = LAST_LINE_MARK_PATTERN.exec(tail);
  if (last !== null) return { sum: last[1], from: size - last[0].length, to: size };
  const first = FIRST_LINES_MARK_PATTERN.exec(head);
  if (first === null) return undefined;
  const { before, json = '', hex, bits = '' }: Partial<Record<string, string>> = first.groups ?? {};
  const spelled = parseInt(bits.replaceAll(' ', '0').replaceAll('\t', '1'), 2);
  const sum = hex ?? spelled.toString(16).padStart(8, '0');
  return { sum, from: (before ?? json).length, to: first[0].length };
}

/** Ignores carriage returns, which Git may add. */
class OutputChecksum {
  private readonly hash: Hash = createHash('sha256');

  add(bytes: Buffer): this {
    if (!bytes.includes('\r')) this.hash.update(bytes);
    else this.hash.update(bytes.toString('latin1').replaceAll('\r', ''), 'latin1');
    return this;
  }

  sum(): string {
    return this.hash.digest('hex').slice(0, 8);
  }
}
