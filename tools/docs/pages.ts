// Reads the pages that people read: their code blocks, tables and links.

import { existsSync, readdirSync, readFileSync } from 'node:fs';

/**
 * Every page, by its path from the repository's root. Those in docs/kits/ are left out, because their
 * examples need a project: test/install follows them.
 */
export const PAGES: readonly string[] = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'SECURITY.md',
  'examples/embedding/README.md',
  'sim/checks/README.md',
  'tools/README.md',
  'tools/bench/README.md',
  'tools/detection/planted-libraries/README.md',
  'tools/detection/planting/README.md',
  ...markdownIn('docs'),
  'adapters/README.md',
  ...readdirSync('adapters')
    .map((name) => `adapters/${name}/BUGS.md`)
    .filter((page) => existsSync(page)),
  ...markdownIn('docs/reference'),
  ...markdownIn('docs/internals'),
];

/** The guides that the README numbers, in its order. */
export function numberedGuides(): readonly string[] {
  return [...read('README.md').matchAll(/^\d+\. \[.+?\]\((.+?)\)/gm)].map(
    (match) => match[1] ?? '',
  );
}

function markdownIn(folder: string): readonly string[] {
  const names = readdirSync(folder).filter((name) => name.endsWith('.md'));
  return names.sort().map((name) => `${folder}/${name}`);
}

/** The text of a page. */
export function read(page: string): string {
  return readFileSync(page, 'utf8');
}

/** A fenced block. */
export interface Block {
  /** The first word behind the fence: `raft`, `console`, `ts`. */
  readonly language: string;
  /** What follows it: `error`, `fails`, or the name of a file. */
  readonly word: string;
  readonly text: string;
  /** Line of the fence, from 1. */
  readonly line: number;
}

/** The fenced blocks of a page, in order. */
export function blocksOf(page: string): readonly Block[] {
  const blocks: Block[] = [];
  let open: { fence: string; info: string; line: number; lines: string[] } | undefined;
  for (const [offset, line] of read(page).split('\n').entries()) {
    const fence = /^ *(`{3,})(.*)$/.exec(line);
    if (open === undefined) {
      if (fence?.[1] === undefined) continue;
      open = { fence: fence[1], info: fence[2] ?? '', line: offset + 1, lines: [] };
    } else if (fence?.[1] === open.fence && fence[2] === '') {
      const [language = '', word = ''] = open.info.trim().split(/ +/);
      blocks.push({ language, word, text: `${open.lines.join('\n')}\n`, line: open.line });
      open = undefined;
    } else {
      open.lines.push(line);
    }
  }
  return blocks;
}

/** The code in a text: everything in backquotes. */
export function codeIn(text: string): readonly string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map((match) => match[1] ?? '');
}
