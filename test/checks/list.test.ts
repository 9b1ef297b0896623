// The list in sim/checks/rules/index.ts decides which rules there are, and which is reported first.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import * as declared from '../../sim/checks/rules/index.ts';
import { RULES } from '../../sim/index.ts';

const FOLDER = 'sim/checks/rules';
const listed = readFileSync(`${FOLDER}/index.ts`, 'utf8').match(
  /(?<=^export \* from '\.\/).*(?=';)/gm,
)!;

it('has every file of its folder, once', () => {
  expect([...listed, 'index.ts'].sort()).toEqual(readdirSync(FOLDER).sort());
});

it('gives the order of the rules, and so does each file', () => {
  const rules: Record<string, { code: string }> = declared;
  const names = listed.flatMap(
    (file) => readFileSync(`${FOLDER}/${file}`, 'utf8').match(/(?<=^export const )\w+/gm) ?? [],
  );
  expect(RULES.map(({ code }) => code)).toEqual(names.map((name) => rules[name].code));
});

it('misses no rule that its file declares without exporting it', () => {
  expect(RULES.map(({ place }) => place)).toEqual([...RULES.keys()]);
});

it('has no code twice', () => {
  expect(new Set(RULES.map(({ code }) => code)).size).toBe(RULES.length);
});
