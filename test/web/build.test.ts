import { createHash } from 'node:crypto';
import { readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import {
  areModificationTimesUnchanged,
  modificationTimesJson,
} from '../../apps/system/page/stamp.ts';
import { licencesOf } from '../../tools/build/index.ts';
import { viewerHtml } from '../../apps/web/build/shell.ts';
import { folderWith } from '../cli/surroundings.ts';

test('the policy allows only the script of the file, which nothing can end early', () => {
  const text = '<!-- </SCRIPT></template>';
  const html = viewerHtml({ script: JSON.stringify(text), style: '', licences: text });
  const script = /<script>(.*?)<\/script/i.exec(html)![1];
  const hash = createHash('sha256').update(script).digest('base64');
  expect(runInNewContext(script)).toBe(text);
  expect(html).toContain(`default-src 'none'; script-src 'sha256-${hash}';`);
  expect(html).not.toContain('<!--');
});

test('every bundled package needs a licence', () => {
  const inputs = ['node_modules/seedrandom/index.js', 'node_modules/@chevrotain/gast/lib/api.js'];
  expect(licencesOf('.', inputs)).toMatch(
    /== whitewater [^]*gast [^]*Apache[^]*seedrandom [^]*Permission/,
  );
  const folder = folderWith({
    'package.json': '{}',
    LICENSE: 'MIT',
    'node_modules/bare/package.json': '{"name":"bare"}',
  });
  expect(() =>
    licencesOf(folder, ['node_modules/bare/index.js']),
  ).toThrowErrorMatchingInlineSnapshot(
    `[Error: bare is bundled, but node_modules/bare contains no licence]`,
  );
});

test('a build is stale once a source changes, even to an older one', () => {
  const folder = folderWith({ 'main.ts': '' });
  expect(areModificationTimesUnchanged(folder, 'stamp')).toBe(false);
  writeFileSync(join(folder, 'stamp'), modificationTimesJson(folder, ['main.ts']));
  expect(areModificationTimesUnchanged(folder, 'stamp')).toBe(true);
  utimesSync(join(folder, 'main.ts'), 1, 1);
  expect(areModificationTimesUnchanged(folder, 'stamp')).toBe(false);
});

test.each(['package-lock.json', 'apps/web/package-lock.json'])(
  '%s works with any registry',
  (file) => {
    expect(readFileSync(file, 'utf8')).not.toContain('"resolved"');
  },
);
