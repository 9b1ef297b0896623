// Decides whether this release can repeat a replay id or fuzz session from another release.

import { isNewerVersion } from '../../sim/index.ts';
import { UsageError } from '../system/exit.ts';
import { packageVersion } from '../system/version.ts';
import { commandName } from '../../sim/view/index.ts';

/** The oldest version whose random runs can be repeated. Earlier ones used another generator. */
const OLDEST_REPLAYABLE_VERSION = '0.5.0';

/**
 * The releases that fixed bugs in the built-in Raft, its client or its host, and so changed the
 * hash of some earlier runs. docs/reference/upgrading.md lists the changes.
 */
const RELEASES_CHANGING_BUILT_IN_RAFT = ['0.6.0', '0.7.0', '0.9.0', '1.1.0'];

/** The releases after `version` in which the built-in Raft's behaviour has changed. */
export function behaviourChangesSince(version: string): string[] {
  return RELEASES_CHANGING_BUILT_IN_RAFT.filter((release) => isNewerVersion(release, version));
}

/**
 * Throws a `UsageError` unless this version generates the same random runs as `version`. `what`
 * names the stored item in the message.
 */
export function rejectUnreplayableVersion(what: string, version: string, ...hints: string[]): void {
  const ours = packageVersion();
  if (isNewerVersion(version, ours)) {
    throw new UsageError(
      `${what} needs Whitewater ${version} or newer, and this is ${ours}`,
      'upgrade Whitewater',
      ...hints,
    );
  }
  if (!isNewerVersion(OLDEST_REPLAYABLE_VERSION, version)) return;
  throw new UsageError(
    `${what} is from version ${version}, whose random runs ${ours} cannot repeat`,
    version === '0.1.0'
      ? 'commit 0be6c9f runs it: in a clone, type git checkout 0be6c9f, then npm ci'
      : `run it with version ${version}`,
    `its recorded run still works: ${commandName()} run FILE.plan.raft${version === '0.1.0' ? ' --edition 0.1' : ''}`,
    ...hints,
  );
}
