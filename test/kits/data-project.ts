// Writes a variant of an example server into a folder, beside a copy of today's kit.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Edit, Language } from './data-variants.ts';

const FILES: Record<Language, Partial<Record<Edit[0], string>>> = {
  go: { server: 'raft.go', adapter: 'adapter.go', disk: 'disk.go' },
  javascript: { server: 'server.mjs', adapter: 'adapter.mjs' },
  python: { server: 'server.py', adapter: 'adapter.py' },
};

const sourceOf = (language: Language, path: string): string =>
  fileURLToPath(new URL(`../../adapters/${language}/${path}`, import.meta.url));

/** Returns the command of the variant's adapter. */
export function writeVariant(folder: string, language: Language, edits: readonly Edit[]): string {
  const server = join(folder, 'server');
  cpSync(sourceOf(language, 'server'), server, { recursive: true });
  for (const [file, old, replacement] of edits) {
    const path = join(server, FILES[language][file] ?? file);
    const text = readFileSync(path, 'utf8');
    assert(text.includes(old), `${path} must have: ${old}`);
    writeFileSync(path, text.replace(old, replacement));
  }
  if (language === 'go') return buildGo(folder);
  cpSync(sourceOf(language, 'kit'), join(language === 'python' ? server : folder, 'kit'), {
    recursive: true,
  });
  return language === 'python'
    ? `python3 "${server}/adapter.py"`
    : `node --experimental-vm-modules "${server}/adapter.mjs"`;
}

/** The kit stays where it is, and the flags are those of our other builds, so that Go's cache has its packages. */
function buildGo(folder: string): string {
  const kit = sourceOf('go', '');
  const program = join(folder, 'adapter');
  writeFileSync(
    join(folder, 'go.mod'),
    `module variant\n\ngo 1.27\n\nrequire whitewater v0.0.0\n\nreplace whitewater => ${kit}\n`,
  );
  const simgo = ['run', '-trimpath', 'whitewater/goroutines/simgo'];
  execFileSync('go', [...simgo, 'build', '-trimpath', '-o', program, './server'], { cwd: folder });
  return `"${program}"`;
}
