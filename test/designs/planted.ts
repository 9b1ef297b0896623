// Builds the implementation in tools/designs with edits, in memory.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { runInThisContext } from 'node:vm';
import { build, type Plugin } from 'esbuild';
import type * as designs from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import type { DesignBug } from './bugs.ts';

export type Edit = DesignBug['edit'];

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
  const editing: Plugin = {
    name: 'edit',
    setup: (bundler) =>
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = texts.get(basename(path));
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      }),
  };
  const { outputFiles } = await build({
    entryPoints: ['tools/designs/designs.ts'],
    bundle: true,
    write: false,
    globalName: 'edited',
    plugins: [editing],
  });
  const built = runInThisContext(
    `(() => { ${outputFiles[0].text} return edited; })()`,
  ) as typeof designs;
  return () => built.createDesign(design);
}
