// The file in which a fuzz session keeps its progress. Format 1, of version 0.5.0, is a bare `Progress`. Format 2 adds the
// format, the version, the edition and a checksum.

import { createHash } from 'node:crypto';
import { Coverage, type EditionName, isEdition } from '../../../sim/index.ts';
import { packageVersion } from '../../system/version.ts';
import { fits } from '../../web/data/index.ts';
import type { Difference } from '../report/reporter.ts';
import { type FailedRun, NOTHING, type Totals } from './totals.ts';

/** A run that came to something else when it was repeated. */
export interface DifferentRun {
  readonly index: number;
  readonly difference: Difference;
}

/** How far a fuzz session is. */
export interface Progress {
  /** The edition in which it began. */
  readonly edition: EditionName;
  /** What runs 0 up to `totals.runs` came to. */
  readonly totals: Totals;
  readonly different: readonly DifferentRun[];
  /** Milliseconds that were spent on them. */
  readonly elapsedMs: number;
  /** Scenarios that were in the folder before the fuzz session began. */
  readonly earlier: readonly string[];
  /** Drawn when it first uses a queue, so that it finds its own jobs again, and never those of another start. */
  readonly instance?: string;
}

const FORMAT = 2;

/** The fields of format 1. The checksum covers what was added later. */
const RUN = {
  ...{ index: 0, ticket: '', verdict: '', property: '', message: '' },
  ...{ signature: '', ticks: 0, hash: '', statements: 0 },
};
const BUG = { signature: '', runs: 0, first: RUN, smallest: RUN };
const PROGRESS = {
  totals: { runs: 0, ticks: 0, failed: 0, digest: [0], bugs: [BUG], faults: {} },
  different: [{ index: 0, difference: { message: '', first: '', second: '' } }],
  earlier: [''],
};

export function progressText(progress: Progress): string {
  const version = packageVersion();
  const head = { format: FORMAT, version, checksum: checksumOf([version, progress], sorted) };
  return JSON.stringify({ ...head, ...progress });
}

/** The version that wrote a text, if it says so, and its progress, unless it is damaged. */
export function readProgress(text: string): { version?: string; progress?: Progress } {
  try {
    const { format, version, checksum, ...stored } = JSON.parse(text.trim()) as Record<
      string,
      unknown
    >;
    const isFirstFormat = (format ?? version ?? checksum ?? stored.edition) === undefined;
    const isWhole =
      isFirstFormat || (format === FORMAT && checksum === checksumOf([version, stored], sorted));
    const progress = { edition: '0.5', ...stored } as Progress;
    return {
      ...(typeof version === 'string' && { version }),
      ...(isWhole &&
        fits(stored, PROGRESS) &&
        isPossible(progress) && {
          progress: { ...progress, totals: { ...NOTHING, ...progress.totals } },
        }),
    };
  } catch {
    return {};
  }
}

/** Eight digits that change with the value. */
export function checksumOf(value: unknown, replacer?: typeof sorted): string {
  return createHash('sha256').update(JSON.stringify(value, replacer)).digest('hex').slice(0, 8);
}

/** A tool that rewrites JSON may change the order of keys. */
export function sorted(_key: string, value: unknown): unknown {
  if (!fits(value, {}) || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Errors: throws if the coverage is damaged. */
function isPossible({ edition, elapsedMs, totals }: Progress): boolean {
  const { runs, ticks, failed, digest, bugs, faults, coverage } = totals;
  if (coverage !== null) Coverage.fromJSON(coverage);
  const amounts = [elapsedMs, ticks, failed, runs - failed, ...Object.values(faults)];
  return (
    isEdition(edition) &&
    amounts.every((amount) => Number.isFinite(amount) && amount >= 0) &&
    [...digest].length === 2 &&
    bugs.every(({ smallest }) => canBeSaved(smallest))
  );
}

/** The property and the end of the ticket become the name of a file. */
function canBeSaved({ property, ticket, plan }: FailedRun): boolean {
  return (
    /^[\w -]+$/.test(property) &&
    /:\w+$/.test(ticket) &&
    (plan === null || typeof plan === 'string')
  );
}
