// Reads a progress file of any released version, and notices damage.

import { Coverage } from '../../../../sim/index.ts';
import { checker } from '../../schema.ts';
import { checksumOf, FORMAT, sorted } from './progress-file.ts';
import { type Progress, ProgressSchema } from '../schemas.ts';
import { NOTHING } from '../totals.ts';

/** The totals that every version has stored. */
const FIRST_TOTALS = ['runs', 'ticks', 'failed', 'digest', 'bugs', 'coverage', 'faults'];

const problemIn = checker(ProgressSchema);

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
    const totals = { ...(stored.totals as object) };
    const progress = { edition: '0.5', ...stored, totals: { ...NOTHING, ...totals } } as Progress;
    const isSound =
      isWhole &&
      FIRST_TOTALS.every((name) => name in totals) &&
      problemIn(progress) === undefined &&
      isPossible(progress);
    return { ...(typeof version === 'string' && { version }), ...(isSound && { progress }) };
  } catch {
    return {};
  }
}

/** Errors: throws if the coverage is damaged. */
function isPossible({ totals: { runs, failed, bugs, coverage } }: Progress): boolean {
  if (coverage !== null) Coverage.fromJSON(coverage);
  // The end of a replay id becomes a part of a file's name.
  return failed <= runs && bugs.every(({ smallest }) => /:\w+$/.test(smallest.ticket));
}
