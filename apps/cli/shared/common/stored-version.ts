// Decides whether this release can repeat a replay id or fuzz session from another release.

import { hintToRunRelease, isReplayable } from '../../../../dsl/migrations/index.ts';
import { isNewerVersion } from '../../../../sim/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { packageVersion } from '../../../system/common/version.ts';
import { commandName } from '../../../command-line/index.ts';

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
  if (isReplayable(version)) return;
  throw new UsageError(
    `${what} is from version ${version}, whose random runs ${ours} cannot repeat`,
    hintToRunRelease(version),
    `its recorded run still works: ${commandName()} run FILE.plan.raft`,
    ...hints,
  );
}
