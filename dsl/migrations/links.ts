// Links of earlier releases.

import { EDITION_NAMES, isNewerVersion } from '../../sim/index.ts';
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
  const [header] = written.split(/^[ \t]*cluster\b/im, 1);
  const isDated = editionsNamedIn(header).length > 0;
  const text = isDated ? written : `edition ${EDITION_OF_UNDATED_RUNS}\n${written}`;
  // The tests of a file can have different editions, and the link may show any of them.
  const named = editionsNamedIn(text);
  const edition = EDITION_NAMES.find((name) => named.includes(name)) ?? EDITION_OF_UNDATED_RUNS;
  return { text, why: whyRunMayDiffer({ edition, release, text }, true) };
}

function editionsNamedIn(text: string): string[] {
  return [...text.matchAll(/^[ \t]*edition[ \t]+([\d.]+)/gim)].map(([, name]) => name);
}

/** Whether the links of a release have a checksum of their seed, test and bug. */
export function hasLinkChecksum(release: string): boolean {
  return isNewerVersion(release, '0.5.0');
}
