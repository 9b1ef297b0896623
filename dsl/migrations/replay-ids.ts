// Replay ids of earlier releases.

import { EDITION_NAMES, type EditionName, isNewerVersion } from '../../sim/index.ts';
import { EDITION_OF_UNDATED_RUNS } from './changed-runs.ts';

/** The edition of a replay id that names none: the newest of its release. */
export function editionOfVersion(version: string): EditionName {
  return (
    EDITION_NAMES.findLast((name) => !isNewerVersion(name, version)) ?? EDITION_OF_UNDATED_RUNS
  );
}

/** Whether today's generator can repeat the random runs of a release. Earlier ones used another. */
export function isReplayable(version: string): boolean {
  return !isNewerVersion('0.5.0', version);
}

/** Whether the replay ids of a release name their planted bug. */
export function namesPlantedBug(version: string): boolean {
  return isNewerVersion(version, '0.5.0');
}

/** Whether the replay ids of a release carry a hash of their run. */
export function carriesRunHash(version: string): boolean {
  return !isNewerVersion('2.0.0', version);
}

/** How to repeat the random runs of a release that is not replayable. */
export function hintToRunRelease(version: string): string {
  return version === '0.1.0'
    ? 'commit 0be6c9f runs it: in a clone, type git checkout 0be6c9f, then npm ci'
    : `run it with version ${version}`;
}

/** The replay id that a recorded run names. Before 0.7.0, its comment called it a ticket. */
export function replayIdInComments(text: string): string | undefined {
  return /^# (?:replay id|ticket) (\d+\.\d+\.\d+\S*:\S+)/m.exec(text)?.[1];
}
