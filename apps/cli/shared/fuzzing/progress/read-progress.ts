// Reads a progress file of any released version, and notices damage.

import { progressOfFirstFormat } from '../../../../../dsl/migrations/index.ts';
import { Coverage } from '../../../../../sim/index.ts';
import { compileSchemaValidator } from '../../common/schema.ts';
import { jsonChecksumOf, PROGRESS_FORMAT_VERSION, sortedKeysReplacer } from './progress-file.ts';
import { type SessionProgress, SessionProgressSchema } from '../../session/schemas.ts';
import { EMPTY_TOTALS } from '../../session/totals.ts';

/** The fields of `Totals` that every version has stored. */
const REQUIRED_TOTALS_FIELDS = ['runs', 'ticks', 'failed', 'digest', 'bugs', 'coverage', 'faults'];

const progressSchemaProblem = compileSchemaValidator(SessionProgressSchema);

/**
 * Parses a progress file. `version` is the Whitewater version that wrote the file, if the file
 * names one. `progress` is absent if the file is damaged.
 */
export function parseProgressFile(text: string): { version?: string; progress?: SessionProgress } {
  try {
    const file = JSON.parse(text.trim()) as Record<string, unknown>;
    const { format, version, checksum, ...stored } = file;
    const migrated = progressOfFirstFormat(file);
    const isWhole =
      migrated !== undefined ||
      (format === PROGRESS_FORMAT_VERSION &&
        checksum === jsonChecksumOf([version, stored], sortedKeysReplacer));
    const totals = { ...(stored.totals as object) };
    const progress = {
      ...(migrated ?? stored),
      totals: { ...EMPTY_TOTALS, ...totals },
    } as SessionProgress;
    const isSound =
      isWhole &&
      REQUIRED_TOTALS_FIELDS.every((name) => name in totals) &&
      progressSchemaProblem(progress) === undefined &&
      isPlausibleProgress(progress);
    return { ...(typeof version === 'string' && { version }), ...(isSound && { progress }) };
  } catch {
    return {};
  }
}

/** Whether the saved totals are consistent. Throws if their coverage data is damaged. */
function isPlausibleProgress({
  totals: { runs, failed, bugs, coverage },
}: SessionProgress): boolean {
  if (coverage !== null) Coverage.fromJSON(coverage);
  // The end of a replay id becomes part of a file name, so it must be a plain word.
  return failed <= runs && bugs.every(({ smallest }) => /:\w+$/.test(smallest.ticket));
}
