// A checksum of a snapshot that no order changes, because equal maps and sets may be written in any.
//
// The words, numbers and signs of a text are added up. In JSON, each item of a list or an object is first summed by
// itself, so `{"a":1,"b":2}` equals `{"b":2,"a":1}`, and differs from `{"a":2,"b":1}`. Base64, hex and binary data
// may hide an order, so they do not count.

import { mix } from '../index.ts';

const [DIGIT, A_TO_F, LOWER, UPPER, JOINER] = [1, 2, 4, 8, 16];
const KINDS = Uint8Array.from({ length: 128 }, (_, code) => {
  const kinds = [/\d/, /[a-f]/, /[g-z]/, /[A-Z]/, /[-+/=_]/];
  const at = kinds.findIndex((kind) => kind.test(String.fromCharCode(code)));
  return at < 0 ? 0 : 1 << at;
});

/** A shorter run of letters, digits and joiners is never taken for base64 or hex. */
const ENCODED_MIN = 16;
/** Also in JSON that a string of JSON holds. */
const ESCAPE = /(?:\\\\)*\\"|\\+(?:u[\da-f]{4}|[bfnrt])?/y;
const [TAB, SPACE, QUOTE, COMMA, BACKSLASH] = [9, 32, 34, 44, 92];
const [OPEN_LIST, CLOSE_LIST, OPEN_OBJECT, CLOSE_OBJECT] = [91, 93, 123, 125];

export function stateDigestOf(text: string): number {
  return new StateDigest(text).advance(Infinity) ?? 0;
}

/** Computes the digest a part at a time. */
export class StateDigest {
  private readonly text: string;
  private offset = 0;
  /** Of the whole text, for the case that it is no JSON. */
  private flat = 0;
  /** Of the current item, and of those before it in its list or object. */
  private item = 0;
  private items = 0;
  /** Those two for each enclosing list or object. */
  private readonly outer: number[] = [];
  private isInString = false;
  private isJson: boolean;
  private isBinary = false;

  constructor(text: string) {
    this.text = text;
    this.isJson = /^\s*[[{]/.test(text);
  }

  /** Takes about `count` more characters. Returns the result once there are no more. */
  advance(count: number): number | undefined {
    const { text } = this;
    const end = Math.min(this.offset + count, text.length);
    let at = this.offset;
    while (at < end) {
      const code = text.charCodeAt(at);
      at = kindOf(code) === 0 ? this.takeSign(code, at) : this.takeRun(at);
    }
    this.offset = at;
    if (at < text.length) return undefined;
    if (this.isBinary) return 0;
    const isJson = this.isJson && !this.isInString && this.outer.length === 0;
    return isJson ? (this.items + this.item) | 0 : this.flat;
  }

  private takeRun(start: number): number {
    const { text } = this;
    let sum = 0;
    let word = 0;
    let kinds = 0;
    let at = start;
    for (const { length } = text; at < length; at++) {
      const code = text.charCodeAt(at);
      const kind = kindOf(code);
      if (kind === 0) break;
      kinds |= kind;
      if (kind !== JOINER) word = Math.imul(word ^ (word >>> 15) ^ code, 0x01000193);
      else {
        sum = (sum + mix(0, word) + mix(1, code)) | 0;
        word = 0;
      }
    }
    const isBase64 = (kinds & UPPER) !== 0 && (kinds & (A_TO_F | LOWER)) !== 0;
    const isEncoded = at - start >= ENCODED_MIN && (isBase64 || kinds === (DIGIT | A_TO_F));
    if (!isEncoded) this.add((sum + mix(0, word)) | 0);
    return at;
  }

  private takeSign(code: number, at: number): number {
    if (code === BACKSLASH) {
      ESCAPE.lastIndex = at;
      ESCAPE.test(this.text);
      return ESCAPE.lastIndex;
    }
    if (code === QUOTE) this.isInString = !this.isInString;
    else if (code <= SPACE) this.isBinary ||= code < TAB;
    else if (!isStructure(code)) this.add(mix(1, code));
    else if (this.isInString) this.item = (this.item + mix(1, code)) | 0;
    else if (code === COMMA) this.endItem();
    else if (code === OPEN_LIST || code === OPEN_OBJECT) this.open();
    else this.close();
    return at + 1;
  }

  private add(part: number): void {
    this.item = (this.item + part) | 0;
    this.flat = (this.flat + part) | 0;
  }

  private endItem(): void {
    this.items = (this.items + mix(2, this.item)) | 0;
    this.item = 0;
  }

  private open(): void {
    this.outer.push(this.items, this.item);
    this.items = this.item = 0;
  }

  private close(): void {
    this.endItem();
    this.isJson &&= this.outer.length > 0;
    this.item = ((this.outer.pop() ?? 0) + mix(3, this.items)) | 0;
    this.items = this.outer.pop() ?? 0;
  }
}

function isStructure(code: number): boolean {
  const isList = code === OPEN_LIST || code === CLOSE_LIST;
  return code === COMMA || isList || code === OPEN_OBJECT || code === CLOSE_OBJECT;
}

function kindOf(code: number): number {
  return code < 128 ? KINDS[code] : 0;
}
