// Builds the implementation in tools/designs with an edit, in memory.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { runInThisContext } from 'node:vm';
import { build, type Plugin } from 'esbuild';
import type * as designs from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import type { DesignBug } from './bugs.ts';

/** Errors: throws unless the text to replace is in its file exactly once. */
export async function planted({
  design,
  edit: [file, find, replacement],
}: Pick<DesignBug, 'design' | 'edit'>): Promise<() => Answerer> {
  const parts = readFileSync(`tools/designs/raft/${file}`, 'utf8').split(find);
  if (parts.length !== 2) throw new Error(`${file} has \`${find}\` ${parts.length - 1} times`);
  const editing: Plugin = {
    name: 'edit',
    setup: (bundler) =>
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) =>
        basename(path) === file ? { contents: parts.join(replacement), loader: 'ts' } : undefined,
      ),
  };
  const { outputFiles } = await build({
    entryPoints: ['tools/designs/designs.ts'],
    bundle: true,
    write: false,
    globalName: 'edited',
    plugins: [editing],
  });
  const edited = runInThisContext(
    `(() => { ${outputFiles[0].text} return edited; })()`,
  ) as typeof designs;
  return () => edited.createDesign(design);
}
