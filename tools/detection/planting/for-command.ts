// What the command loads in a clone, from the bundle that tools/build/planting.ts makes of this
// file. Whatever only some commands need is imported on demand.

import { fileURLToPath } from 'node:url';
import type { Bug } from './bug.ts';
import { CodeCache } from './code-cache.ts';
import { findSourceRoot, plantBug as plant, type PlantedEngine } from './engine.ts';

export { loadBug } from './bug.ts';

/** Each build deletes this file, so it never has the output of another compiler. */
const CACHE = fileURLToPath(new URL('compiled.json', import.meta.url));

/** Like `plantBug` of index.ts, but the bundle compiles only what no earlier command has. */
export async function plantBug(bug: Bug): Promise<PlantedEngine> {
  if (import.meta.url.endsWith('.ts')) return plant(bug);
  const cache = new CodeCache(CACHE);
  const engine = await plant(bug, findSourceRoot(), cache);
  cache.save();
  return engine;
}

/** What to type instead of a folder in which there is no bug. */
export async function bugHint(folder: string): Promise<string> {
  return (await import('./folder.ts')).bugHint(folder);
}
