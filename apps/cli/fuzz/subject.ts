// What a fuzz session tests: the built-in Raft, a planted bug or an adapter, with a list of known bugs.

import { basename, resolve } from 'node:path';
import {
  type Capability,
  type Implementation,
  isNewerVersion,
  nameOf,
  ADAPTER_REPORTS,
} from '../../../sim/index.ts';
import { beginStderrFile } from '../../system/adapter/stderr-file.ts';
import { loadPlanting } from '../../system/clone.ts';
import { checksumOfLibraries, codeOf } from '../../system/code/code.ts';
import type { EngineOptions, Modules } from '../../system/engine-loader.ts';
import type { Host } from '../../system/host.ts';
import { packageVersion } from '../../system/version.ts';
import { printable, pickTargetOptions } from '../../../sim/view/index.ts';
import { checksumOf } from './progress/progress-file.ts';
import type { FuzzSession, Identity } from './schemas.ts';
import type { Setup } from './threads/workers.ts';

export interface Subject {
  readonly modules: Modules;
  /** For threads. */
  readonly tested: EngineOptions;
  /** Its part of a fuzz session. */
  readonly names: Pick<FuzzSession, 'bug' | 'implementation' | 'known'>;
  /** A checksum of the project's `sources`, for shards and workers. */
  readonly sources?: string | undefined;
  /** The same for the libraries outside its folder. */
  readonly libraries?: string | undefined;
}

/** One checksum for the sources and the libraries. */
export function codeChecksumOf({ sources, libraries }: Subject): string | undefined {
  return libraries === undefined ? sources : checksumOf([sources, libraries]);
}

/** What threads test, without the known bugs. It begins the file for standard error. */
export function givenIn(options: EngineOptions, { folder }: Host): EngineOptions {
  const bug = options.bug === undefined ? undefined : resolve(folder, options.bug);
  const stderrOut = beginStderrFile(options, folder);
  return { stderrOut, ...pickTargetOptions(options), bug, cause: options.cause };
}

/** Errors: a `UsageError` if the adapter, the bug or the list does not work. */
export async function loadSubject(
  options: EngineOptions,
  host: Host,
  setup: Pick<Setup, 'loadModules'>,
  given = givenIn(options, host),
): Promise<Subject> {
  const { bug = null, project } = given;
  const code = project && codeOf(given, host.folder);
  const sources = project?.sources && checksumOf(code?.files);
  const libraries = code?.libraries && checksumOfLibraries(code.libraries);
  if (bug !== null) host.err.write(`planting ${printable(basename(bug))} …\n`);
  const modules = await setup.loadModules(
    { ...given, updateKnown: options.updateKnown, verifiesLater: true },
    host.folder,
    undefined,
    host.interrupted,
  );
  const { known, patterns, raft } = modules;
  // Stored sessions with a list of version 1 are named after the cases that count. Others must not depend on which
  // cases have been verified.
  if (known?.version === 1) await known.verify(host.interrupted);
  const listed =
    patterns &&
    checksumOf(
      patterns.map(({ path: _path, alsoAt: _alsoAt, site: _site, line: _line, ...rest }) => rest),
    );
  if (options.verifiesLater !== true) await known?.verify(host.interrupted);
  // It was only asked what it is: the threads have their own.
  raft?.end();
  const names = {
    bug,
    ...(raft && { implementation: nameOf(raft.about) }),
    ...(listed !== undefined && { known: listed }),
  };
  return { modules, tested: { ...given, patterns }, names, sources, libraries };
}

/** The identity that a release of Whitewater gives a subject. */
export async function identityOf(
  { modules, names }: Subject,
  version = packageVersion(),
): Promise<Identity> {
  const { bug, implementation } = names;
  const about = modules.raft?.about;
  const edits = bug === null ? null : (await loadPlanting()).loadBug(bug).edits;
  const name = bug === null ? (implementation ?? 'the core') : `the bug ${basename(bug)}`;
  const checksum = checksumOf(
    [name, about === undefined ? null : declaredIn(about, version), edits],
    (_key, value) => (value instanceof Set ? [...(value as Set<string>)].sort() : value),
  );
  return { version, name, checksum };
}

/** Capabilities that Whitewater also derives for an unchanged adapter, each with the release that began to do so. */
const DERIVED_SINCE: Readonly<Partial<Record<Capability, string>>> = { 'first-election': '0.9.0' };

/** Without the later fields that say nothing new, so that the shards of each release have the same checksum. */
function declaredIn(
  { reports, failOn, waivers, model, ...older }: Implementation,
  version: string,
): object {
  return {
    ...older,
    can: new Set(
      [...older.can].filter((one) => !isNewerVersion(DERIVED_SINCE[one] ?? version, version)),
    ),
    warnsOfRejectedWrites: undefined,
    ...(reports !== undefined && reports.size < ADAPTER_REPORTS.length && { reports }),
    ...(failOn !== 'convention' && { failOn }),
    ...(waivers !== undefined && waivers.length > 0 && { waivers }),
    ...(Object.keys(model ?? {}).length > 0 && { model }),
  };
}

/** Such as `etcd raft 3.7.0 (5b2e01aa) with Whitewater 0.6.0`. */
export function identityText({ version, name, checksum }: Identity): string {
  return `${name} (${checksum}) with Whitewater ${version}`;
}

/** A fuzz session for other machines, on which the folder of a bug has another path. */
export function portable(session: FuzzSession): FuzzSession {
  return { ...session, bug: session.bug === null ? null : basename(session.bug) };
}
