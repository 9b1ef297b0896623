import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CodeCache } from '../../../tools/detection/planting/code-cache.ts';
import { folderWith } from '../../cli/surroundings.ts';

/** Does what one command does with the file, and returns the texts that it had to compile. */
async function compiledWith(path: string, texts: readonly string[]): Promise<string[]> {
  const cache = new CodeCache(path);
  const compiled: string[] = [];
  for (const text of texts) {
    const code = await cache.codeOf(text, async () => {
      compiled.push(text);
      return text.toUpperCase();
    });
    expect(code).toBe(text.toUpperCase());
  }
  cache.save();
  return compiled;
}

test('a later command compiles only the texts that are new', async () => {
  const folder = folderWith({});
  const path = join(folder, 'cache');
  expect(await compiledWith(path, ['a', 'b'])).toEqual(['a', 'b']);
  expect(await compiledWith(path, ['a', 'c'])).toEqual(['c']);
  expect(await compiledWith(path, ['a', 'b', 'c'])).toEqual([]);
  expect(readdirSync(folder)).toEqual(['cache']);
});

test.each(['', '[["a', '{}', '[1]'])('a damaged file, %j, is replaced', async (damaged) => {
  const path = join(folderWith({}), 'cache');
  writeFileSync(path, damaged);
  expect(await compiledWith(path, ['a'])).toEqual(['a']);
  expect(await compiledWith(path, ['a'])).toEqual([]);
});

test('a file that cannot be written is no error', async () => {
  expect(await compiledWith(join(folderWith({}), 'missing/cache'), ['a'])).toEqual(['a']);
});
