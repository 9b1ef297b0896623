import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import type { Program } from './row.ts';

/** By the names of their files. */
export const PROGRAMS = new Map<string, Program>();
for (const file of readdirSync('tools/behaviours/programs').sort()) {
  const name = basename(file, '.ts');
  const { PROGRAM } = (await import(`./programs/${name}.ts`)) as { PROGRAM: Program };
  PROGRAMS.set(name, PROGRAM);
}
