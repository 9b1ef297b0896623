// Runs a command on an edited copy of the example server for JavaScript.

import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { folderWith, hostIn } from './surroundings.ts';

const EXAMPLE = new URL('../../adapters/javascript/server/', import.meta.url);

/** A text of the server or its adapter, and its replacement. */
export type Edit = readonly [old: string | RegExp, text: string];

export async function onEditedExample(edits: readonly Edit[], ...words: string[]) {
  let sources = ['server.mjs', 'adapter.mjs'].map((name) =>
    readFileSync(new URL(name, EXAMPLE), 'utf8').replace(
      '../kit/',
      new URL('../kit/', EXAMPLE).href,
    ),
  );
  for (const [old, text] of edits) {
    expect(sources.join('')).toMatch(old);
    sources = sources.map((source) => source.replace(old, text));
  }
  const folder = folderWith({ 'server.mjs': sources[0], 'adapter.mjs': sources[1] });
  const command = `node --experimental-vm-modules "${folder}/adapter.mjs"`;
  const host = hostIn(folder);
  const status = await runCommandLine(
    words[0] === 'check-adapter'
      ? [...words, command]
      : [...words, '--adapter', command, '--jobs', '1'],
    host,
  );
  const out = host.out.text();
  return { status, out, err: host.err.text(), sentences: out.replaceAll(/\s+/g, ' ') };
}
