// Stored input for the tests of this folder.

import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { globSync } from 'tinyglobby';
import { printErrorForUser } from '../../apps/cli/shared/common/mistakes.ts';
import { resolveReplayId } from '../../apps/cli/shared/common/resolve-replay-id.ts';
import { type Engine, loadEngine } from '../../apps/engine/load.ts';
import { packageVersion } from '../../apps/system/common/version.ts';
import { readTrace } from '../../apps/page-data/index.ts';
import { shellQuoted } from '../../apps/command-line/index.ts';
import { isNewerVersion } from '../../sim/index.ts';
import { CORPORA, releases } from '../../tools/released/corpus.ts';
import { fuzzSession, type Done, localSetup } from '../cli/fuzz/local-workers.ts';
import { folderWith, hostIn } from '../cli/surroundings.ts';

export const VERSION = packageVersion();
export const OLD_PROGRESS = 'everything-1-680a0612.progress.json';

/** A file that a release wrote. */
export const released = (name: string, release = '0.5.0'): string =>
  readFileSync(`fixtures/released/${release}/${name}`, 'utf8');

/** The releases whose corpus has a file or folder, oldest first. */
export const releasesWith = (name: string): string[] =>
  releases().filter((release) => existsSync(join(CORPORA, release, name)));

/** Whether a release made its runs with the corrections of 2.0, in whatever edition. */
export const isCorrected = (release: string): boolean => !isNewerVersion('2.0.0', release);

/** A folder with copies of files and folders that a release wrote. */
export function folderOf(release: string, ...names: string[]): string {
  const folder = folderWith({});
  for (const name of names)
    cpSync(join(CORPORA, release, name), join(folder, name), { recursive: true });
  return folder;
}

/** The text of each file in a folder and below it. */
export function textsIn(folder: string): Record<string, string> {
  const names = globSync('**', { cwd: folder }).sort();
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/** The options for the library on which the corpora's failures were found, with or without its bug. */
export function adapterOptions(kind: 'forgetful' | 'main'): string[] {
  return ['--adapter', `node ${shellQuoted(join(CORPORA, '1.2.0/adapter', `${kind}.mjs`))}`];
}

export function traceOf(text: string): ReturnType<typeof readTrace> {
  const bytes = Readable.toWeb(Readable.from([Buffer.from(text)]));
  return readTrace(bytes as ReadableStream<Uint8Array>, '', VERSION);
}

/** Runs the session of `OLD_PROGRESS` in a folder, and explains errors as the command does. */
export async function fuzz(
  folder: string,
  options: Parameters<typeof fuzzSession>[1] = {},
): Promise<Done> {
  const host = hostIn(folder);
  try {
    return await fuzzSession(host, { ticks: '100', runs: 1, out: '.', cause: false, ...options });
  } catch (error) {
    return {
      status: await printErrorForUser(error, (text) => host.err.write(text)),
      out: '',
      err: host.err.text(),
    };
  }
}

/** The progress file that this version leaves when that campaign is interrupted. */
export async function newProgress(edition?: '1.2'): Promise<{ name: string; text: string }> {
  const host = hostIn(folderWith({}));
  await fuzzSession(host, { ticks: '100', out: '.', edition }, localSetup(host.interrupt));
  const [name] = readdirSync(host.folder);
  return { name, text: readFileSync(join(host.folder, name), 'utf8') };
}

/** What the command warns of before it makes the run of a replay id. A library's id is taken to run on that library. */
export async function warningsOf(id: string): Promise<readonly string[]> {
  const engine = await loadEngine();
  const on = /:on=([^:]+)-([^:-]+):/.exec(id);
  const raft = on && ({ about: { name: on[1], version: on[2] } } as Engine['raft']);
  return resolveReplayId(id, {}, { ...engine, ...(raft && { raft }) }, hostIn('.')).warnings;
}
