// Fuzz sessions of earlier releases.

import { EDITION_OF_UNDATED_RUNS } from './changed-runs.ts';

/** The only release that wrote format 1, and that put its version into the name of the progress file. */
export const FIRST_PROGRESS_RELEASE = '0.5.0';

/** Where 0.1.0 kept its progress. */
export const JOURNAL_FILE = 'campaign.jsonl';

/** The progress in a file of format 1, which has no number, release, checksum or edition. Otherwise undefined. */
export function progressOfFirstFormat(file: Record<string, unknown>): object | undefined {
  const isFirst = (file.format ?? file.version ?? file.checksum ?? file.edition) === undefined;
  return isFirst ? { ...file, edition: EDITION_OF_UNDATED_RUNS } : undefined;
}

/** The release that wrote a journal, if its session is unfinished. */
export function releaseOfOpenJournal(text: string): string | undefined {
  if (/^\{"type":"end"/m.test(text)) return undefined;
  return /^\{"type":"head".*?"version":"([\d.]+)"/.exec(text)?.[1];
}
