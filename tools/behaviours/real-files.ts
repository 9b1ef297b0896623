// The real files beside which each row runs.

import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FILES = {
  'seed.txt': 'content',
  'term.txt': '42',
  'settings.env': 'PEERS=3\n',
  'data/log': 'real',
};

/** The folder itself stays, because a process may work in it. */
export function resetFolder(folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
  mkdirSync(join(folder, 'data'));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
}

export function imageOf(folder: string): string {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  const contentOf = (path: string) => statSync(path).isFile() && readFileSync(path, 'latin1');
  return JSON.stringify(names.map((name) => [name, contentOf(join(folder, name))]));
}
