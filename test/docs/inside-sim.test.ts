// The diagram "Inside `sim`" on the architecture page agrees with the imports.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { expect, test } from 'vitest';

const OWN_LAYERS = ['explore', 'linearizability', 'protocol', 'view'];

const page = readFileSync('docs/internals/architecture.md', 'utf8');
const diagram = page
  .split('## Inside `sim`')[1]
  .split(/```(?:text)?/)[1]
  .trim();
/** The rows, each with its steps, each with its folders. */
const rows = diagram.split('\n').map((row) =>
  row
    .replace(/^[A-Z ]+/, '')
    .split('─▶')
    .map((step) => step.split(',').map((folder) => folder.trim())),
);
const steps = rows.flat();

const folders = readdirSync('sim', { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !OWN_LAYERS.includes(entry.name))
  .map(({ name }) => name);

/** The other folders of the diagram that a folder imports, also for types. */
function importsOf(folder: string): readonly string[] {
  const files = readdirSync(join('sim', folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join('sim', folder, name));
  const imported = files.flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/from '(\.[^']+)'/g)].map(
      ([, path]) => relative('sim', join(dirname(file), path)).split(sep)[0],
    ),
  );
  return folders.filter((other) => other !== folder && imported.includes(other));
}

const imports = new Map(folders.map((folder) => [folder, importsOf(folder)]));

test('the diagram has every folder once', () => {
  expect(steps.flat().sort()).toEqual(folders.toSorted());
});

test('a folder imports only those after it', () => {
  const against = steps.flatMap((step, at) => {
    const notAfter = steps.slice(0, at + 1).flat();
    return step.flatMap((from) =>
      notAfter.filter((to) => imports.get(from)?.includes(to)).map((to) => `${from} -> ${to}`),
    );
  });
  expect(against).toEqual([]);
});

test('every arrow is an import', () => {
  const arrows = rows.flatMap((row) => row.slice(1).map((to, at) => ({ from: row[at], to })));
  const unused = arrows.filter(
    ({ from, to }) => !from.some((one) => to.some((other) => imports.get(one)?.includes(other))),
  );
  expect(unused).toEqual([]);
});
