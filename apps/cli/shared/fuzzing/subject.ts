// Loads and identifies the subject of a fuzz session: the built-in Raft, a planted bug or an
// adapter, together with its list of known bugs.

import { basename } from 'node:path';
import { declarationsForChecksum, possibleDeclarations } from '../../../../dsl/migrations/index.ts';
import { nameOf } from '../../../../sim/index.ts';
import { resetStderrFile } from '../../../system/adapter/stderr-file.ts';
import { loadBugPlantingTool } from '../../../system/common/clone.ts';
import { checksumOfLibraries, testedCodeIdentityOf } from '../../../system/code/code.ts';
import type { Engine } from '../../../engine/load.ts';
import { type EngineOptions, engineOptionsForThreads } from '../../../system/runs/engine.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { packageVersion } from '../../../system/common/version.ts';
import { printable } from '../../../../sim/view/index.ts';
import { jsonChecksumOf } from './progress/progress-file.ts';
import type { FuzzSession, RaftIdentity } from '../session/schemas.ts';
import type { SessionSetup } from '../session/workers.ts';

export interface FuzzTarget {
  readonly engine: Engine;
  /** The options from which worker threads load the same Raft and the same known bugs. */
  readonly tested: EngineOptions;
  /** The fields of `FuzzSession` that identify the Raft under test and its known bugs. */
  readonly names: Pick<FuzzSession, 'bug' | 'implementation' | 'service' | 'known'>;
  /** A checksum of the project's `sources`, with which shards and workers compare their code. */
  readonly sources?: string | undefined;
  /** A checksum of the libraries outside the project's folder. */
  readonly libraries?: string | undefined;
}

/** One checksum for the project's source files and the libraries outside its folder. */
export function codeChecksumOf({ sources, libraries }: FuzzTarget): string | undefined {
  return libraries === undefined ? sources : jsonChecksumOf([sources, libraries]);
}

/**
 * Returns the options from which threads load the Raft under test, without the known bugs. Also
 * empties the file of `--stderr-out`.
 */
export function prepareFuzzTargetOptions(
  options: EngineOptions,
  { folder }: CommandHost,
): EngineOptions {
  const stderrOut = resetStderrFile(options, folder);
  return { stderrOut, ...engineOptionsForThreads(options, folder), known: options.known };
}

/**
 * Loads the Raft under test and its list of known bugs. Errors: a `UsageError` if the adapter, the
 * planted bug or the list does not work.
 */
export async function loadFuzzTarget(
  options: EngineOptions,
  host: CommandHost,
  setup: Pick<SessionSetup, 'loadEngine'>,
  given = prepareFuzzTargetOptions(options, host),
): Promise<FuzzTarget> {
  const { bug = null, project } = given;
  const code = project && testedCodeIdentityOf(given, host.folder);
  const hasSources = (project?.sources ?? project?.service) !== undefined;
  const sources = hasSources ? jsonChecksumOf(code?.files) : undefined;
  const libraries = code?.libraries && checksumOfLibraries(code.libraries);
  if (bug !== null) host.err.write(`planting ${printable(basename(bug))} …\n`);
  const engine = await setup.loadEngine(
    { ...given, updateKnown: options.updateKnown, verifiesLater: true },
    host.folder,
    undefined,
    host.interrupted,
  );
  const { known, patterns, raft } = engine;
  // A checksum of the known bugs goes into the name of the session's progress file. For a list in
  // format 1, the checksum covers only bugs that are not fixed, so rerun their scenarios first. For
  // later formats, the checksum must not depend on which scenarios have been rerun.
  if (known?.version === 1) await known.verify(host.interrupted);
  const listed =
    patterns &&
    jsonChecksumOf(
      patterns.map(({ path: _path, alsoAt: _alsoAt, site: _site, line: _line, ...rest }) => rest),
    );
  if (options.verifiesLater !== true) await known?.verify(host.interrupted);
  // This adapter process was only needed for its declarations. The threads start their own.
  raft?.end();
  const names = {
    bug,
    ...(raft && { implementation: nameOf(raft.about) }),
    ...(engine.service !== undefined && { service: engine.service }),
    ...(listed !== undefined && { known: listed }),
  };
  return { engine, tested: { ...given, patterns }, names, sources, libraries };
}

/**
 * The name and checksum of the Raft under test, as Whitewater `version` computes them. Shards and
 * queue workers compare them, to make sure that they test the same thing.
 */
export async function raftIdentityOf(
  { engine, names }: FuzzTarget,
  version = packageVersion(),
  about = engine.raft?.about,
): Promise<RaftIdentity> {
  const { bug, implementation, service } = names;
  const edits = bug === null ? null : (await loadBugPlantingTool()).loadBug(bug).edits;
  const own = service === undefined ? implementation : `the service ${service}`;
  const name = bug === null ? (own ?? 'the core') : `the bug ${basename(bug)}`;
  const checksum = jsonChecksumOf(
    [name, about === undefined ? null : declarationsForChecksum(about, version), edits],
    (_key, value) => (value instanceof Set ? [...(value as Set<string>)].sort() : value),
  );
  return { version, name, checksum };
}

/** Whether a shard, which any release may have made, has tested this Raft. */
export async function isSameRaft(subject: FuzzTarget, theirs: RaftIdentity): Promise<boolean> {
  const { version } = theirs;
  const about = subject.engine.raft?.about;
  for (const declared of about ? possibleDeclarations(about, version) : [undefined]) {
    const ours = await raftIdentityOf(subject, version, declared);
    if (formatRaftIdentity(ours) === formatRaftIdentity(theirs)) return true;
  }
  return false;
}

/** Formats a Raft's identity, such as `etcd raft 3.7.0 (5b2e01aa) with Whitewater 0.6.0`. */
export function formatRaftIdentity({ version, name, checksum }: RaftIdentity): string {
  return `${name} (${checksum}) with Whitewater ${version}`;
}

/** Prepares a session for other machines, by reducing a planted bug's path to its name. */
export function portableSession(session: FuzzSession): FuzzSession {
  return { ...session, bug: session.bug === null ? null : basename(session.bug) };
}
