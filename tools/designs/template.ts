// The Raft of `whitewater init`, as a reader of the paper might have written it: with small batches, and
// with the log repair of Figure 2, "decrement nextIndex and retry".

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Answerer } from './raft/index.ts';

/** The batch size of each variant, by its name. */
export const TEMPLATES = new Map([
  ['template-1', 1],
  ['template-8', 8],
]);

/** Copies a project of `init` into `folder`, edits its Raft, and loads it. Errors: throws if an edit does not fit. */
export async function slowTemplate(
  project: string,
  folder: string,
  batch: number,
): Promise<() => Answerer> {
  const edits = [
    ['next + 64', `next + ${batch}`],
    ['known + 1 < this.nextIndex.get(from)', 'index > 0 && index + 1 === this.nextIndex.get(from)'],
    ['nextIndex.set(from, known + 1)', 'nextIndex.set(from, index)'],
  ];
  let text = readFileSync(resolve(project, 'raft.mjs'), 'utf8');
  for (const [find, replacement] of edits) {
    if (!text.includes(find)) throw new Error(`${project}/raft.mjs does not have \`${find}\``);
    text = text.replace(find, replacement);
  }
  cpSync(project, folder, { recursive: true });
  writeFileSync(resolve(folder, 'raft.mjs'), text);
  const { href } = pathToFileURL(resolve(folder, 'adapter.mjs'));
  return ((await import(href)) as { createAdapter: () => Answerer }).createAdapter;
}
