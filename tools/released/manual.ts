// The manual of a release, frozen in its corpus. The parts that check it derive their cases from its pages.

import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { type Block, blocksOf, codeIn, read } from '../docs/pages.ts';
import type { Workspace } from './workspace.ts';

export const MANUAL = 'manual';
/** The page that stands for `--help`. */
export const HELP_PAGE = `${MANUAL}/help.md`;

/** "Upgrading" is left out, because it names what earlier releases had. */
const FILES = ['README.md', 'docs/**/*.md', 'examples/**', '!docs/reference/upgrading.md'];

export interface Page {
  /** Its path in the repository. */
  readonly name: string;
  readonly text: string;
  readonly blocks: readonly Block[];
  /** Each paragraph, and each row of a table, without the blocks. */
  readonly passages: readonly string[];
}

export function packManual(user: Workspace, help: string): void {
  rmSync(user.path(MANUAL), { recursive: true, force: true });
  for (const file of globSync(FILES, { cwd: user.project }))
    cpSync(join(user.project, file), user.path(`${MANUAL}/${file}`));
  write(user, HELP_PAGE, help);
  writeFileSync(user.path(`${MANUAL}/package.json`), '{ "type": "module" }\n');
  user.pack(MANUAL);
}

export function pagesOf(user: Workspace): Page[] {
  return globSync('**/*.md', { cwd: user.path(MANUAL) })
    .sort()
    .map((name) => {
      const file = user.path(`${MANUAL}/${name}`);
      const text = read(file);
      const passages = text.replace(/^ *```[^]*?^ *```$/gm, '').split(/\n\n|\n(?=\|)/);
      return { name, text, blocks: blocksOf(file), passages };
    });
}

/** The identifiers in the code of some passages. Paths, flags and statements have none. */
export function namesIn(passages: readonly string[]): Set<string> {
  const codes = passages
    .flatMap(codeIn)
    .filter((code) => !/^[^(]*\/|^-|^[a-z]+ [\w ]+$/.test(code));
  return new Set(codes.flatMap((code) => code.match(/\w+/g) ?? []));
}

/** Whether the reader is to save a block under the name that follows its fence. */
export function isFile({ language, word }: Block): boolean {
  return language !== 'diff' && /\.\w+$/.test(word);
}

export function write(user: Workspace, file: string, text: string): void {
  mkdirSync(dirname(user.path(file)), { recursive: true });
  writeFileSync(user.path(file), text);
}

/** Fills a folder with the files that a page shows, and with those of the release that its blocks use. */
export function layOut(user: Workspace, { blocks }: Page, folder: string): void {
  mkdirSync(user.path(folder), { recursive: true });
  if (blocks.some(({ text }) => /scenarios\/[\w-]+\/[\w-]+\.raft/.test(text)))
    cpSync(user.path('scenarios'), user.path(`${folder}/scenarios`), { recursive: true });
  if (blocks.some(({ text }) => text.includes("from './raft.mjs'")))
    cpSync(user.path('adapter/raft.mjs'), user.path(`${folder}/raft.mjs`));
  for (const { word, text } of blocks.filter(isFile)) write(user, `${folder}/${word}`, text);
}
