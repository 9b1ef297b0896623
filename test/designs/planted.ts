// Builds the implementation in tools/designs with edits, in memory.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type * as designs from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { type CompiledModule, compileModule } from '../../tools/detection/planting/compile.ts';
import { linkModules } from '../../tools/detection/planting/loader.ts';
import type { DesignBug } from './bugs.ts';

export type Edit = DesignBug['edit'];

/** By path and edited text. Hundreds of builds share most of their files, and V8's code for them. */
const compiled = new Map<string, Promise<CompiledModule>>();

export function planted({
  design,
  edit,
}: Pick<DesignBug, 'design' | 'edit'>): Promise<() => Answerer> {
  return edited(design, [edit]);
}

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
    if (!compiled.has(key))
      compiled.set(key, compileModule(file, text ?? readFileSync(`tools/designs/${file}`, 'utf8')));
    return compiled.get(key)!;
  });
  return () => (namespace as typeof designs).createDesign(design);
}
