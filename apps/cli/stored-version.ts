// Which versions' replay ids and fuzz sessions this version can run.

import { isNewerVersion } from '../../sim/index.ts';
import { UsageError } from '../system/exit.ts';
import { packageVersion } from '../system/version.ts';
import { commandName } from '../../sim/view/index.ts';

/** Earlier versions drew their runs with another generator. */
const OLDEST = '0.5.0';

/**
 * The releases that have corrected the built-in Raft, its client or its host, so that some earlier
 * runs have another hash. docs/reference/upgrading.md says which.
 */
const CHANGED_IN = ['0.6.0', '0.7.0', '0.9.0', '1.1.0'];

/** The releases after `version` in which the built-in Raft's behaviour has changed. */
export function behaviourChangesSince(version: string): string[] {
  return CHANGED_IN.filter((release) => isNewerVersion(release, version));
}

/** Errors: a `UsageError` unless this version makes the same random runs as the one that made `what`. */
export function refuseOtherVersion(what: string, version: string, ...hints: string[]): void {
  const ours = packageVersion();
  if (isNewerVersion(version, ours)) {
    throw new UsageError(
      `${what} needs Whitewater ${version} or newer, and this is ${ours}`,
      'upgrade Whitewater',
      ...hints,
    );
  }
  if (!isNewerVersion(OLDEST, version)) return;
  throw new UsageError(
    `${what} is from version ${version}, whose random runs ${ours} cannot repeat`,
    version === '0.1.0'
      ? 'commit 0be6c9f runs it: in a clone, type git checkout 0be6c9f, then npm ci'
      : `run it with version ${version}`,
    `its recorded run still works: ${commandName()} run FILE.plan.raft${version === '0.1.0' ? ' --edition 0.1' : ''}`,
    ...hints,
  );
}
