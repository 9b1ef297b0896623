// A text that is being edited line by line.

/** A line without its line break, and whether an edit wrote it. */
interface Line {
  readonly text: string;
  readonly isNew: boolean;
}

/** Immutable. Line numbers count from 1. */
export class Draft {
  private readonly lines: readonly Line[];
  private readonly lineBreak: string;

  private constructor(lines: readonly Line[], lineBreak: string) {
    this.lines = lines;
    this.lineBreak = lineBreak;
  }

  static of(source: string): Draft {
    const lines = source.split(/\r?\n/).map((text) => ({ text, isNew: false }));
    return new Draft(lines, source.includes('\r\n') ? '\r\n' : '\n');
  }

  get text(): string {
    return this.lines.map(({ text }) => text).join(this.lineBreak);
  }

  /** The numbers of the lines that edits wrote. */
  get written(): number[] {
    return this.lines.flatMap(({ isNew }, offset) => (isNew ? [offset + 1] : []));
  }

  /** The lines `first` to `last`, both included. */
  slice(first: number, last = this.lines.length): string[] {
    return this.lines.slice(first - 1, last).map(({ text }) => text);
  }

  /** Replaces `count` lines, from `first` on. */
  replace(first: number, count: number, texts: readonly string[]): Draft {
    const written = texts.map((text) => ({ text, isNew: true }));
    return new Draft(this.lines.toSpliced(first - 1, count, ...written), this.lineBreak);
  }

  /** The last line of the statement that begins in `line`: its `end`, or its expected output. */
  endOf(line: number): number {
    let depth = 0;
    let last = line;
    for (const [offset, text] of this.slice(line).entries()) {
      if (/^\s*(#|$)/.test(text)) continue;
      if (offset > 0 && depth === 0 && !/^\s*>/.test(text)) break;
      if (/^\s*repeat\s/i.test(text)) depth += 1;
      if (/^\s*end\s*(#|$)/i.test(text)) depth -= 1;
      last = line + offset;
    }
    return last;
  }
}
