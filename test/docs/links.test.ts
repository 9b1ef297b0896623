// Links lead somewhere: those in any Markdown file, and the pages that the command or a comment names.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { CONFORMANCE_CHECKS } from '../../sim/protocol/conformance/index.ts';
import { read } from '../../tools/docs/pages.ts';

const ignore = ['**/{node_modules,dist,target,whitewater-out}', 'adapters/bin', 'fixtures'];

function withoutBlocks(page: string): string {
  return read(page).replace(/^ *```[^]*?^ *```$/gm, '');
}

function anchorsOf(page: string): string[] {
  return [...withoutBlocks(page).matchAll(/^#+ (.+)$/gm)].map(([, title]) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function exists(path: string, anchor: string | undefined): boolean {
  return existsSync(path) && (anchor === undefined || anchorsOf(path).includes(anchor));
}

test.each(globSync('**/*.md', { ignore }))('%s links to what exists', (page) => {
  const links = [...withoutBlocks(page).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link);
  const broken = links.filter((link) => {
    const [path, anchor] = link.split('#');
    const target = path === '' ? page : join(dirname(page), path);
    return !/^https?:/.test(link) && !exists(target, anchor);
  });
  expect(broken).toEqual([]);
});

test('the pages that messages, help and comments name exist', () => {
  const files = globSync('**/*.{ts,tsx,js,mjs,go,rs,py,java,raft,sh,yml,json,md}', {
    // tools/released reads the pages of old releases too.
    ignore: [...ignore, 'test', 'tools/released'],
  });
  const named = files.flatMap((file) =>
    [...read(file).matchAll(/(?<![\w./-])(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)].map(
      ([, path, anchor]) => ({ file, path, anchor }),
    ),
  );
  expect(named.map(({ file }) => file)).toContain('apps/cli/init/action.ts');
  expect(named.filter(({ path, anchor }) => !exists(path, anchor))).toEqual([]);
});

test('the protocol has the sections that check-adapter refers to', () => {
  const anchors = anchorsOf('docs/reference/protocol.md');
  for (const { name, section } of CONFORMANCE_CHECKS) expect(anchors, name).toContain(section);
});
