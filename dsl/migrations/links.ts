// Links of earlier releases.

import { isEdition, isNewerVersion } from '../../sim/index.ts';
import { EDITION_OF_UNDATED_RUNS, whyRunMayDiffer } from './changed-runs.ts';

/**
 * The scenario of a link that `release` made, and why its run may differ today. Until 2.0.0, a scenario without
 * an `edition` line ran in edition 0.5.
 */
export function migratedLink(
  written: string,
  release: string,
): { readonly text: string; readonly why: string | undefined } {
  if (!isNewerVersion('2.0.0', release)) return { text: written, why: undefined };
  const [header] = written.split(/^\s*cluster\b/im, 1);
  const named = /^\s*edition\s+([\d.]+)/im.exec(header)?.[1];
  const edition = isEdition(named) ? named : EDITION_OF_UNDATED_RUNS;
  const text = named === undefined ? `edition ${edition}\n${written}` : written;
  return { text, why: whyRunMayDiffer({ edition, release, text }, true) };
}

/** Whether the links of a release have a checksum of their seed, test and bug. */
export function hasLinkChecksum(release: string): boolean {
  return isNewerVersion(release, '0.5.0');
}
