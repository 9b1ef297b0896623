// Shards and their merge, without threads.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { printErrorForUser } from '../../../apps/cli/shared/common/mistakes.ts';
import { mergeCommand, type MergeCommandOptions } from '../../../apps/cli/merge/action.ts';
import { fuzzSession, type Done, localSetup, objectsIn } from '../fuzz/local-workers.ts';
import { hostIn } from '../surroundings.ts';

export type Options = Parameters<typeof fuzzSession>[1];

/** Makes all shards, each in a folder `s1`, `s2` and so on, and returns the names of those. */
export async function shards(
  folder: string,
  count: number,
  options: Options,
  setup = localSetup(),
): Promise<string[]> {
  const names = Array.from({ length: count }, (_, at) => `s${at + 1}`);
  for (const [at, out] of names.entries())
    await fuzzSession(hostIn(folder), { out, ...options, shard: `${at + 1}/${count}` }, setup);
  return names;
}

/** Explains errors as the command does. */
export async function merge(
  folder: string,
  paths: readonly string[],
  options: Partial<MergeCommandOptions> = {},
  setup = localSetup(),
): Promise<Done> {
  const host = hostIn(folder);
  const status = await mergeCommand(paths, { out: 'found', ...options }, host, setup).catch(
    (error: unknown) => printErrorForUser(error, (text) => host.err.write(text)),
  );
  return { status, out: host.out.text(), err: host.err.text() };
}

/** All that `--json` says, except how the session began, who worked on it, and how long it took. */
export function resultOf(done: Pick<Done, 'out'>): Record<string, unknown>[] {
  return objectsIn({ status: 0, err: '', ...done })
    .filter(({ type }) => type !== 'campaign' && type !== 'worker')
    .map(({ command: _command, runsHere: _here, ...rest }) => rest)
    .map(({ milliseconds: _time, searchMilliseconds: _search, ...rest }) => rest);
}

/** The files of a session with their contents. */
export function filesIn(...path: string[]): Record<string, string> {
  const folder = join(...path);
  const names = readdirSync(folder).sort();
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}
