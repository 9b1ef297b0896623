// Collects the errors and the notes that arise while a history is read.

import type { ParseProblem } from './form.ts';

/** The number of occurrences and the offset of the first, by description. */
export type Occurrences = Map<string, { count: number; at: number }>;

/** What is wrong with a history, and what it contains that is not checked. */
export class ReadDiagnostics {
  /** The earliest error in the input. */
  problem: ParseProblem | undefined;
  /**
   * Features that make claims about the store, but are not checked. With any, the history is not called
   * linearizable.
   */
  readonly unchecked: Occurrences = new Map();
  /** Input whose meaning is not known. The operations are those of the history without it. */
  readonly ignored: Occurrences = new Map();
  /** Those of `ignored` that cannot change the verdict. */
  readonly harmless = new Set<string>();
  /** For those of `ignored` that are about a field which goes back: its name. */
  readonly orderFields = new Map<string, string>();
  /** The number of successful scans, such as range reads, which do not become operations. */
  scans = 0;

  refuse(at: number, message: string): undefined {
    if (this.problem === undefined || at < this.problem.at) this.problem = { at, message };
    return undefined;
  }

  skip(at: number, what: string): void {
    add(this.unchecked, at, what);
  }

  ignore(at: number, what: string): void {
    add(this.ignored, at, what);
  }

  ignoreOrder(at: number, field: string): void {
    const what = `${fieldPhrase(field)}, which goes back; the order in the file counts`;
    this.ignore(at, what);
    this.orderFields.set(what, field);
  }

  ignoreHarmless(at: number, what: string): void {
    this.ignore(at, what);
    this.harmless.add(what);
  }
}

/** How a remark names a field. */
export function fieldPhrase(name: string): string {
  return `the field \`${name.slice(0, 40)}\``;
}

function add(all: Occurrences, at: number, what: string): void {
  const { count, at: first } = all.get(what) ?? { count: 0, at };
  all.set(what, { count: count + 1, at: Math.min(first, at) });
}
