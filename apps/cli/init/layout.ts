// Decides where `init` writes the kit and its example adapter. In a project that has code of its
// own, both go into a subfolder, where they build without changes.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { DEFAULT_ADAPTER_FOLDER } from '../../system/project/project-search.ts';
import {
  usesServerExample,
  type KitLanguage,
  EXAMPLE_SERVER_FOLDER,
} from '../shared/kits/languages.ts';
import {
  TOP_LEVEL_LAYOUT,
  FIRST_TEST_PATH,
  PROJECT_GUIDE_FILE,
  kitAndExampleFiles,
  type KitLayout,
} from './project.ts';
import { fileHasExactText, isPathTaken, readTextIfPossible } from '../shared/kits/write.ts';

/** The file name for the kit's README if the project already has a README.md. */
export const FALLBACK_README_NAME = 'ADAPTER.md';

/**
 * Chooses whether the kit goes into `folder` itself or into a subfolder. Existing code, or a conflict
 * with an existing file, forces a subfolder.
 */
export function chooseKitLayout(folder: string, language: KitLanguage): KitLayout {
  const has = (...path: string[]): boolean => existsSync(join(folder, ...path));
  // If the path is not a folder, `writeProject` reports the error later.
  if (!has('.') || !statSync(folder).isDirectory()) return TOP_LEVEL_LAYOUT;
  const kit = kitAndExampleFiles(language);
  const differing = [...kit].flatMap(([file, text]) =>
    isPathTaken(join(folder, file)) && !fileHasExactText(join(folder, file), text) ? file : [],
  );
  const hasOwnReadme = has(language.kitFile)
    ? has(FALLBACK_README_NAME)
    : differing.includes('README.md');
  const here = { below: '', readme: hasOwnReadme ? FALLBACK_README_NAME : 'README.md' };
  const inTheWay = differing.filter((file) => !['README.md', '.gitignore'].includes(file));
  if (has(language.kitFile)) return { ...here, isEdited: inTheWay.length > 0 };
  const fits = inTheWay.every((file) => file === 'package.json' && isEmptyNpmPackage(folder));
  const clashes = !fits || language.clashes?.some((file) => has(file)) === true;
  const hasKitBelow =
    has(DEFAULT_ADAPTER_FOLDER, language.kitFile) &&
    !isSeparateProject(join(folder, DEFAULT_ADAPTER_FOLDER));
  if (!clashes && !hasKitBelow && !hasSourceFiles(folder)) return here;

  for (let count = 1; ; count++) {
    const below = count === 1 ? DEFAULT_ADAPTER_FOLDER : `${DEFAULT_ADAPTER_FOLDER}-${count}`;
    if (!isPathTaken(join(folder, below))) return { below, readme: 'README.md' };
    // Skip a subfolder that `init --server` wrote, unless this command has `--server` too: that
    // subfolder lacks the example adapters for libraries.
    const isOnlyForServer =
      has(below, EXAMPLE_SERVER_FOLDER) && !has(below, language.programs[0].edit);
    if (isOnlyForServer && !usesServerExample(language)) continue;
    if (has(below, language.kitFile) && !isSeparateProject(join(folder, below)))
      return { below, readme: 'README.md', isEdited: true };
  }
}

/**
 * Whether a subfolder is a separate Whitewater project, whose kit must not be reused. It is
 * separate if its WHITEWATER.md does not link to scenarios/first.raft in the parent folder.
 */
function isSeparateProject(folder: string): boolean {
  return (
    readTextIfPossible(join(folder, PROJECT_GUIDE_FILE))?.includes(`](../${FIRST_TEST_PATH})`) ===
    false
  );
}

function hasSourceFiles(cwd: string): boolean {
  const code = '**/*.{go,rs,java,kt,scala,clj,py,js,mjs,cjs,jsx,ts,mts,cts,tsx,c,h,cc,cpp,cxx,hpp}';
  const ignore = [
    '**/node_modules',
    '**/site-packages',
    'vitest.config.*',
    `${DEFAULT_ADAPTER_FOLDER}*/**`,
  ];
  return globSync(code, { cwd, ignore, followSymbolicLinks: false }).length > 0;
}

/**
 * Whether the npm package has no code and no build, as after `npm init`. Turning such a package
 * into ES modules that tsc builds breaks nothing.
 */
function isEmptyNpmPackage(cwd: string): boolean {
  if (/"(build|workspaces)"\s*:/.test(readTextIfPossible(join(cwd, 'package.json')) ?? '"build":'))
    return false;
  const ignore = ['**/node_modules', 'vitest.config.*'];
  return globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx}', { cwd, ignore }).length === 0;
}
