// The licences of what a bundle contains.

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/**
 * Our licence and that of every package among `inputs`, which are paths from `root`. Packages with the same text share
 * it. Errors: throws if a package has none.
 */
export function licencesOf(root: string, inputs: readonly string[]): string {
  const folders = inputs.flatMap(
    (path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [],
  );
  const namesByText = new Map<string, string[]>();
  for (const folder of new Set(['.', ...folders.sort()])) {
    const manifest = readFileSync(resolve(root, folder, 'package.json'), 'utf8');
    const { name, version } = JSON.parse(manifest) as { name: string; version: string };
    const text = licenceIn(resolve(root, folder)).replaceAll('\r\n', '\n').trim();
    if (text === '') throw new Error(`${name} is bundled, but ${folder} contains no licence`);
    namesByText.getOrInsert(text, []).push(`${name} ${version}`);
  }
  return [...namesByText].map(([text, names]) => `== ${names.join(', ')}\n\n${text}\n`).join('\n');
}

function licenceIn(folder: string): string {
  const read = (pattern: RegExp): string =>
    readdirSync(folder)
      .filter((name) => pattern.test(name))
      .map((name) => readFileSync(join(folder, name), 'utf8'))
      .join('\n');
  // seedrandom has it at the end of its README.
  return read(/^(licen[cs]e|notice)/i) || (/^LICENSE\b[^]*/m.exec(read(/^readme/i))?.[0] ?? '');
}
