// `npm run page`: builds the playground as dist/page/, and for the command as dist/playground.br and
// dist/viewer.br. An argument ends it earlier: after `libraries`, after the `viewer`, or with a `draft` of the
// playground that keeps the gallery as it is.

import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { packPageFiles } from '../../system/page/archive.ts';
import { modificationTimesJson } from '../../system/page/stamp.ts';
import { licencesOf } from '../../../tools/build/index.ts';
import { GALLERY } from '../content/index.ts';
import { bundleGalleryBug, bundlePage, bundleStyle, part, ROOT } from './bundle.ts';
import { installLibraries } from './libraries.ts';
import { playgroundHtml, viewerHtml } from './shell.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const find = (...patterns: string[]): string[] => globSync(patterns, { cwd: ROOT }).sort();

const written = new Set<string>();

/** Another command may be reading the file, so it is replaced in one step. */
function write(file: string, text: string | Uint8Array): void {
  const path = join(ROOT, 'dist', file);
  written.add(`dist/${file}`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
}

async function main(goal = 'playground'): Promise<void> {
  if (!['libraries', 'viewer', 'draft', 'playground'].includes(goal)) {
    throw new Error(`cannot build ${goal}; type npm run page, and copy dist/page`);
  }
  installLibraries(join(ROOT, 'apps/web'));
  if (goal === 'libraries') return;

  const { version, homepage = '' } = JSON.parse(read('package.json')) as Record<string, string>;
  const bugs = GALLERY.map(({ bug }) => bug);
  const scenarios = find(
    '{scenarios,apps/web/content}/**/*.raft',
    ...GALLERY.map(({ path }) => path),
  );
  const script = await bundlePage({ version, homepage, scenarios, bugs });
  const style = await bundleStyle();
  const inputs = [...script.inputs, ...style.inputs];
  const contents = { script: script.text, style: style.text, licences: licencesOf(ROOT, inputs) };
  inputs.push(...find('{,apps/web/}package{,-lock}.json', 'apps/web/build/*', 'LICENSE'));
  write('viewer.br', packPageFiles(new Map([['index.html', viewerHtml(contents)]])));
  write('viewer.stamp', modificationTimesJson(ROOT, inputs));
  if (goal === 'viewer') return;

  rmSync(join(ROOT, 'dist/playground.stamp'), { force: true });
  const index = playgroundHtml(contents);
  write('page/index.html', index);
  write('page/LICENSES.txt', contents.licences);
  for (const path of scenarios) write(`page/${path}.js`, part(path, JSON.stringify(read(path))));
  if (goal === 'draft') return;

  for (const bug of bugs) {
    const galleryBug = await bundleGalleryBug(bug);
    write(`page/gallery/${bug}.js`, `/* Licences: ../LICENSES.txt */\n${galleryBug.text}`);
    inputs.push(...galleryBug.inputs);
  }
  for (const file of find('dist/page/**/*.js')) {
    if (!written.has(file)) rmSync(join(ROOT, file), { force: true });
  }
  const files = globSync('**/*.{html,js,txt}', { cwd: join(ROOT, 'dist/page') }).sort();
  write(
    'playground.br',
    packPageFiles(new Map(files.map((file) => [file, read(`dist/page/${file}`)]))),
  );
  // A folder changes when a scenario is added to it.
  inputs.push('scenarios', ...scenarios, ...scenarios.map((path) => dirname(path)));
  write('playground.stamp', modificationTimesJson(ROOT, inputs));
  const size = Math.ceil(gzipSync(index).length / 1000);
  console.error(`wrote dist/page; its index.html is ${size} kB compressed`);
}

try {
  await main(process.argv[2]);
} catch (error) {
  console.error(`page: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}
