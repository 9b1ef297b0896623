// How long the adapters are.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import { grouped } from '../../sim/view/index.ts';
import { distinct, table } from './markdown.ts';
import type { Program } from './programs.ts';

const LANGUAGES: Partial<Record<string, string>> = {
  '.go': 'Go',
  '.rs': 'Rust',
  '.java': 'Java',
  '.mjs': 'JavaScript',
  '.py': 'Python',
};
const TESTS = /\/(findings|tests?)\/|_test\.go$/;

export function sizesText(programs: readonly Program[]): string {
  const rows = distinct(programs.map(({ folder }) => folder)).map((folder) => {
    const files = execFileSync('git', ['ls-files', folder], { encoding: 'utf8' })
      .split('\n')
      .filter((file) => extname(file) in LANGUAGES && !TESTS.test(file));
    const lines = files.flatMap((file) => readFileSync(file, 'utf8').trimEnd().split('\n'));
    const languages = distinct(files.map((file) => LANGUAGES[extname(file)]));
    return [`[${folder}](../${folder}/README.md)`, languages.join(', '), grouped(lines.length)];
  });
  return [
    '## Sizes of the adapters',
    'These are all lines of source for all versions of a library, with comments and blank lines, but without tests and the kit of the language.',
    table(['adapter', 'language', 'lines'], rows),
  ].join('\n\n');
}
