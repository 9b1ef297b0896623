// Integer mixing for checksums: two rounds of multiplying and shifting per value, on 32 bits. Not
// cryptographic.

/** Folds one integer into a running 32-bit sum. Every bit of `value` below 2^32 counts. */
export function mix(sum: number, value: number): number {
  let h = Math.imul(sum ^ value, 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 15), 0xc2b2ae35);
  return h ^ (h >>> 13);
}

/** Folds a string into a running sum: its length, then its UTF-16 code units. */
export function mixText(sum: number, text: string): number {
  return mix(mixUnits(mix(sum, text.length), text, 0, text.length), 0);
}

function mixUnits(sum: number, text: string, start: number, end: number): number {
  let h = sum;
  for (let offset = start; offset < end; offset++) {
    h = Math.imul(h ^ text.charCodeAt(offset), 0x01000193);
    h ^= h >>> 15;
  }
  return h;
}

/** Computes `mixText(0, text)` a part at a time. */
export class TextSum {
  private readonly text: string;
  private sum: number;
  private offset = 0;

  constructor(text: string) {
    this.text = text;
    this.sum = mix(0, text.length);
  }

  /** Folds in `count` more code units. Returns the result once there are no more. */
  advance(count: number): number | undefined {
    const end = Math.min(this.offset + count, this.text.length);
    this.sum = mixUnits(this.sum, this.text, this.offset, end);
    this.offset = end;
    return end === this.text.length ? mix(this.sum, 0) : undefined;
  }
}
