import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { EXEMPTION_REASONS, EXEMPTIONS } from '../../sim/index.ts';

it('each reason in the manual has the words of the exemption that reports print', () => {
  const rows = [...EXEMPTIONS].map(([id, { when }]) => [id.split('/')[1], when]);
  expect(rows).toEqual(expect.arrayContaining(Object.entries(EXEMPTION_REASONS)));
});

it('the map of rules names only codes that a check reports', () => {
  const [, rest] = readFileSync('sim/checks/README.md', 'utf8').split(
    '## Which check guards which rule?',
  );
  const rows = rest.split('\n## ')[0].match(/^\|.*/gm)!;
  const codes = rows.flatMap((row) => row.split('|')[3].match(/[a-z][a-z-]+(?=`)/g) ?? []);
  const source = ['sim']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((file) => file.endsWith('.ts'))
        .map((file) => readFileSync(`${folder}/${file}`, 'utf8')),
    )
    .join('\n');
  expect(codes.length).toBeGreaterThan(rows.length);
  expect(codes.filter((code) => !source.includes(`'${code}'`))).toEqual([]);
});
