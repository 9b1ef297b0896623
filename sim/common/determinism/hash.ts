// Hashes over whole numbers and texts, in two lanes of 32 bits: fast, platform-independent, not
// cryptographic.

/** Folds one integer into a running 32-bit value. */
export function foldNumber(sum: number, value: number): number {
  let h = Math.imul(sum ^ value, 0x2c1b3c6d);
  h = Math.imul(h ^ (h >>> 12), 0x297a2d39);
  return h ^ (h >>> 15);
}

/** Folds a text: its length, then its UTF-16 code units. */
export function foldText(sum: number, text: string): number {
  let h = foldNumber(sum, text.length);
  for (let offset = 0; offset < text.length; offset++) {
    h = Math.imul(h, 31) + text.charCodeAt(offset);
    h ^= h >>> 11;
  }
  return foldNumber(h, 1);
}

function rotateLeft13(bits: number): number {
  return (bits << 13) | (bits >>> 19);
}

/**
 * The rolling hash of a run. It covers the run's events, but not the scenario's line numbers, names or layout,
 * and nothing that depends on whether a trace is recorded.
 */
export class RollingHash {
  private a = 0x243f6a88;
  private b = 0x13198a2e;

  add(value: number): void {
    this.a = rotateLeft13(Math.imul(this.a ^ value, 0x85ebca6b));
    this.b = Math.imul(this.b + value, 0xc2b2ae35) ^ this.a;
  }

  /** Equals four calls of `add`, but writes the fields only once. Every message takes this path. */
  addFour(first: number, second: number, third: number, fourth: number): void {
    let { a, b } = this;
    a = rotateLeft13(Math.imul(a ^ first, 0x85ebca6b));
    b = Math.imul(b + first, 0xc2b2ae35) ^ a;
    a = rotateLeft13(Math.imul(a ^ second, 0x85ebca6b));
    b = Math.imul(b + second, 0xc2b2ae35) ^ a;
    a = rotateLeft13(Math.imul(a ^ third, 0x85ebca6b));
    b = Math.imul(b + third, 0xc2b2ae35) ^ a;
    a = rotateLeft13(Math.imul(a ^ fourth, 0x85ebca6b));
    b = Math.imul(b + fourth, 0xc2b2ae35) ^ a;
    this.a = a;
    this.b = b;
  }

  addText(text: string): void {
    this.add(foldText(0, text));
  }

  /** Hashes plain data recursively: the values in their order, but not the object keys. */
  addData(data: unknown): void {
    if (typeof data === 'number') this.add(data);
    else if (typeof data === 'string') this.addText(data);
    else if (Array.isArray(data)) {
      this.add(data.length);
      for (const item of data) this.addData(item);
    } else if (typeof data === 'object' && data !== null) {
      for (const value of Object.values(data)) this.addData(value);
    } else this.add(data === true ? 1 : 0);
  }

  /** The hash so far, as 16 hexadecimal digits. */
  toString(): string {
    return hex(this.a) + hex(this.b);
  }

  copy(): RollingHash {
    const copy = new RollingHash();
    copy.a = this.a;
    copy.b = this.b;
    return copy;
  }
}

function hex(value: number): string {
  return (value >>> 0).toString(16).padStart(8, '0');
}
