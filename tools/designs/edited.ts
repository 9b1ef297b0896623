// Builds the implementation in raft/ with edits, in memory.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type * as designs from './designs.ts';
import type { Answerer } from './raft/index.ts';
import { type CompiledModule, compileModule } from '../detection/planting/compile.ts';
import { linkModules } from '../detection/planting/loader.ts';

/** A file of raft/, a text in it, and what replaces that. */
export type Edit = readonly [file: string, old: string, replacement: string];

/** By path and edited text. Hundreds of builds share most of their files, and V8's code for them. */
const compiled = new Map<string, Promise<CompiledModule>>();

/** Errors: throws unless each text to replace is in its file exactly once. */
export async function edited(design: string, edits: readonly Edit[]): Promise<() => Answerer> {
  const texts = new Map<string, string>();
  for (const [file, find, replacement] of edits) {
    const parts = (texts.get(file) ?? readFileSync(`tools/designs/raft/${file}`, 'utf8')).split(
      find,
    );
    if (parts.length !== 2) throw new Error(`${file} has \`${find}\` ${parts.length - 1} times`);
    texts.set(file, parts.join(replacement));
  }
  const { namespace } = await linkModules(['designs.ts'], (file) => {
    const text = texts.get(basename(file));
    const key = `${file}\n${text ?? ''}`;
    const module =
      compiled.get(key) ??
      compileModule(file, text ?? readFileSync(`tools/designs/${file}`, 'utf8'));
    compiled.set(key, module);
    return module;
  });
  return () => (namespace as typeof designs).createDesign(design);
}
