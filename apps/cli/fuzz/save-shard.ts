// At the end of `fuzz --shard`, saves the shard's results in one file that `merge` reads.

import { BUDGET_RUNS } from '../../../fuzz/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { untrackedLibraryNote } from '../../system/code/code.ts';
import { SHARD_FILE_EXTENSION } from '../../system/shards/find.ts';
import type { SessionContext } from '../shared/fuzzing/run-session.ts';
import type { SessionResults } from '../shared/session/schemas.ts';
import { raftIdentityOf, portableSession, type FuzzTarget } from '../shared/fuzzing/subject.ts';
import { shardFileText } from '../shared/fuzzing/shard-file.ts';
import type { Shard } from '../shared/fuzzing/shard.ts';

/**
 * Returns the function that saves a shard. It first removes the shard's older file, which could
 * otherwise be mistaken for the result of this command.
 */
export async function prepareShardSaver(
  { index, count }: Shard,
  subject: FuzzTarget,
  {
    session,
    options,
    folder,
    bugChecker,
    host,
  }: Omit<SessionContext, 'progressStore' | 'executor'>,
): Promise<(ending: SessionResults) => string> {
  const { bail = false, runs, shrink, shrinkRuns = BUDGET_RUNS } = options;
  const whole = {
    ...{ campaign: portableSession(session), bail, identity: await raftIdentityOf(subject) },
    ...{ runs, shards: count, shrinkRuns: shrink === false ? 0 : shrinkRuns },
  };
  const name = `${folder.stem}${SHARD_FILE_EXTENSION}`;
  folder.remove(name);
  const note = untrackedLibraryNote('`merge`', options, host.folder);
  if (note !== undefined) host.err.write(`${printable(note)}\n`);
  return (ending) => {
    const shown = bugChecker.knownSummary(ending.summary.totals);
    const [unfixed, undecided] = [shown?.unfixed, shown?.undecided].map((entries) =>
      entries?.map(({ command: _namesProgram, ...entry }) => entry),
    );
    const known = shown && {
      ...shown,
      ...(unfixed && { unfixed }),
      ...(undecided && { undecided }),
    };
    const elapsedMs = Math.round(ending.elapsedMs);
    const [{ reach }, { sources, libraries }] = [bugChecker, subject];
    folder.write(
      name,
      shardFileText({ whole, index, sources, libraries, ...ending, elapsedMs, reach, known }),
    );
    return folder.shownFile(name);
  };
}
