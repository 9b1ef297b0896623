// Every mistake in fixtures/errors gets exactly the message in the file next to it.
// Those files are snapshots, so `-u` rewrites them.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseFile, renderDiagnostic } from '../../dsl/index.ts';

const FOLDER = 'fixtures/errors';
const names = readdirSync(FOLDER).filter((name) => name.endsWith('.raft'));

const files = {
  read: (path: string): string | undefined => {
    const place = `${FOLDER}/${path}`;
    return existsSync(place) ? readFileSync(place, 'utf8') : undefined;
  },
};

function rendered(name: string): string {
  const parsed = parseFile(name, readFileSync(`${FOLDER}/${name}`, 'utf8'), files);
  const texts = parsed.diagnostics.map((diagnostic) =>
    renderDiagnostic(diagnostic, parsed.sources.get(diagnostic.file) ?? ''),
  );
  return `${texts.join('\n\n')}\n`;
}

describe('the invalid scenarios in fixtures/errors', () => {
  it('number at least forty', () => {
    expect(names.length).toBeGreaterThanOrEqual(40);
  });

  it.each(names)('%s gets exactly the message in its .error file', async (name) => {
    const place = `${FOLDER}/${name.replace(/\.raft$/, '.error')}`;
    const text = rendered(name);
    await expect(text).toMatchFileSnapshot(resolve(place));
    expect(text).toContain('error:');
  });

  it.each(names)('%s yields no runnable test', (name) => {
    const parsed = parseFile(name, readFileSync(`${FOLDER}/${name}`, 'utf8'), files);
    expect(parsed.tests).toEqual([]);
  });
});
