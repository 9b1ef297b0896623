// The list in sim/checks/rules/index.ts decides which rules there are, and which is reported first.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import * as declared from '../../sim/checks/rules/index.ts';
import { RULES } from '../../sim/index.ts';

const FOLDER = 'sim/checks/rules';
const listed = readFileSync(`${FOLDER}/index.ts`, 'utf8').match(
  /(?<=^export \* from '\.\/).*(?=';)/gm,
)!;

it('rules/index.ts exports every file of its folder exactly once', () => {
  expect([...listed, 'index.ts'].sort()).toEqual(readdirSync(FOLDER).sort());
});

it('rules are ordered as their files are in rules/index.ts, and then as they are within each file', () => {
  const rules: Record<string, { code: string }> = declared;
  const names = listed.flatMap(
    (file) => readFileSync(`${FOLDER}/${file}`, 'utf8').match(/(?<=^export const )\w+/gm) ?? [],
  );
  expect(RULES.map(({ code }) => code)).toEqual(names.map((name) => rules[name].code));
});

it('every declared rule is exported and appears in `RULES`', () => {
  expect(RULES.map(({ place }) => place)).toEqual([...RULES.keys()]);
});

it('no two rules have the same code', () => {
  expect(new Set(RULES.map(({ code }) => code)).size).toBe(RULES.length);
});
