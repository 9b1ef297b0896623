// A newcomer can type the README and the guides into Windows PowerShell 5.1, and meets no old edition there.

import { describe, expect, test } from 'vitest';
import { blocksOf, codeIn, numberedGuides, read } from '../../tools/docs/pages.ts';
import { commandsOf } from './transcripts.ts';

/** What PowerShell rejects or reads differently, each with a line that has it. */
const UNIX_ONLY: readonly (readonly [pattern: RegExp, example: string])[] = [
  [/&&/, 'npm ci && npm start'],
  [/\|\|/, 'whitewater fuzz || true'],
  [/(^|[;|] *)(export|source|unset|env|chmod|touch|which|sudo|grep|head|tail|sed) /, 'export A=1'],
  [/^\w+=\S* /, 'NO_COLOR=1 whitewater run'],
  [/\$[\w?{(@]/, 'echo $?'],
  [/ </, 'node adapter.js < calls.jsonl'],
  // PowerShell writes the file in UTF-16.
  [/ \d?>/, 'whitewater fuzz --json > runs.jsonl'],
  [/[\\&]$/, 'whitewater fuzz \\'],
  [/^(rm|cp|ls|mkdir) -/, 'rm -rf whitewater-out'],
  [/^python3 /, 'python3 adapter.py'],
  [/^\S+\.sh\b/, './build.sh'],
  // npm.ps1 never gets the two dashes.
  [/^np[mx] .* -- /, 'npm run bench -- --rounds 1'],
  [/ -\w+\./, 'mvn -Dmaven.test.skip=true package'],
  [/[,{]| [@~]/, 'whitewater run {a,b}.raft'],
];

/** Code in a sentence can also be a statement or an expression, so it counts only if it looks like this. */
const COMMAND =
  /&&|^(whitewater|np[mx]|node|go|cargo|mvn|python3?|git|cd|rm|cp|export|[A-Z_]+=\S*) /;

function isUnixOnly(command: string): boolean {
  const bare = command.replace(/'[^']*'|"[^"$]*"/g, 'quoted').replace(/ +#.*/, '');
  return UNIX_ONLY.some(([pattern]) => pattern.test(bare));
}

function typedOn(page: string): readonly string[] {
  const inBlocks = blocksOf(page).flatMap(({ language, word, text }) => {
    if (language === 'console') return commandsOf(text).map(({ command }) => command);
    // The recipe is a file for a CI system, which nobody types.
    return /^(sh|bash|shell)$/.test(language) && word !== 'recipe' ? text.split('\n') : [];
  });
  const inSentences = codeIn(read(page).replace(/```[^]*?```/g, ''));
  return [...inBlocks, ...inSentences.filter((code) => COMMAND.test(code))];
}

test.each(UNIX_ONLY)('%s finds `%s`', (pattern, example) => {
  expect(example).toMatch(pattern);
  expect(isUnixOnly(example)).toBe(true);
});

test('a fresh clone needs two commands', () => {
  const [first, second, third] = typedOn('README.md');
  expect([first, second]).toEqual(['npm start', 'npm test']);
  expect(third).toBe('node bin/whitewater.js run replace.raft');
});

describe.each(['README.md', ...numberedGuides()])('%s', (page) => {
  test('can be typed into PowerShell', () => {
    expect(typedOn(page).filter(isUnixOnly)).toEqual([]);
  });

  test('names no edition', () => {
    for (const { language, word, text } of blocksOf(page)) {
      const isTest = (language === 'raft' || word === 'prompt') && text.includes('cluster of');
      if (isTest) expect(text).not.toMatch(/^(?:whitewater> )?edition /m);
    }
    expect(read(page)).not.toMatch(/--edition|replay 0\.\d+\.\d+:/);
  });
});
