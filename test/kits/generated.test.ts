import { readFileSync } from 'node:fs';
import type { TSchema } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { expect, test } from 'vitest';
import { kitFiles } from '../../tools/kits/generated.ts';
import { samples } from '../../tools/kits/samples.ts';
import { ANSWER_SCHEMAS, CALL_SCHEMAS } from '../../tools/kits/schema.ts';

const files = await kitFiles();

test.each(files)('%s is up to date; otherwise run `npm run docs`', (path, text) => {
  expect(readFileSync(path, 'utf8')).toBe(text);
});

test('.gitattributes marks each of them as generated', () => {
  const lines = readFileSync('.gitattributes', 'utf8').split('\n');
  for (const [path] of files) expect(lines).toContain(`${path} linguist-generated`);
});

test('the samples follow the schema, and have each of its words', () => {
  const text = samples();
  for (const line of text.trim().split('\n')) {
    const { type, value } = JSON.parse(line) as {
      type: 'call' | keyof typeof ANSWER_SCHEMAS;
      value: { call: string };
    };
    const schema = type === 'call' ? CALL_SCHEMAS[value.call] : ANSWER_SCHEMAS[type];
    expect(Value.Check(schema as TSchema, value), line).toBe(true);
  }
  const words = JSON.stringify([CALL_SCHEMAS, ANSWER_SCHEMAS]).match(/(?<="const":)"[^"]+"/g);
  expect(words?.filter((word) => !text.includes(word))).toEqual([]);
});
