// Stored input for the tests of this folder.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { printErrorForUser } from '../../apps/cli/mistakes.ts';
import { packageVersion } from '../../apps/system/version.ts';
import { readTrace } from '../../apps/web/data/index.ts';
import { campaign, type Done, localSetup } from '../cli/fuzz/local-workers.ts';
import { folderWith, hostIn } from '../cli/surroundings.ts';

export const VERSION = packageVersion();
export const OLD_PROGRESS = 'everything-1-680a0612.progress.json';

/** A file that version 0.5.0 wrote. */
export const released = (name: string): string =>
  readFileSync(`fixtures/released/0.5.0/${name}`, 'utf8');

export function traceOf(text: string): ReturnType<typeof readTrace> {
  const bytes = Readable.toWeb(Readable.from([Buffer.from(text)]));
  return readTrace(bytes as ReadableStream<Uint8Array>, '', VERSION);
}

/** Runs the campaign of `OLD_PROGRESS` in a folder, and explains errors as the command does. */
export async function fuzz(
  folder: string,
  options: Parameters<typeof campaign>[1] = {},
): Promise<Done> {
  const host = hostIn(folder);
  try {
    return await campaign(host, { ticks: '100', runs: 1, out: '.', cause: false, ...options });
  } catch (error) {
    return {
      status: await printErrorForUser(error, (text) => host.err.write(text)),
      out: '',
      err: host.err.text(),
    };
  }
}

/** The progress file that this version leaves when that campaign is interrupted. */
export async function newProgress(): Promise<{ name: string; text: string }> {
  const host = hostIn(folderWith({}));
  await campaign(host, { ticks: '100', out: '.' }, localSetup(host.interrupt));
  const [name] = readdirSync(host.folder);
  return { name, text: readFileSync(join(host.folder, name), 'utf8') };
}
