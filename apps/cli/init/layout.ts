// Where the kit and its example go. In a project that has code of its own, they get a subfolder, where they build as they are.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { ADAPTER_FOLDER } from '../../system/project-search.ts';
import { isForServer, type Language, SERVER_FOLDER } from './languages.ts';
import { ALONE, FIRST_TEST, GUIDE, kitFiles, type Layout } from './project.ts';
import { hasText, isTaken, textAt } from './write.ts';

/** The kit's README, where a project has its own. */
export const OTHER_README = 'ADAPTER.md';

/**
 * Without a project file, scripts name the adapter by its path, such as `adapter.py`. So then the kit
 * moves into a subfolder only if something is in its way.
 */
export function layoutIn(folder: string, language: Language, hasConfig: boolean): Layout {
  const has = (...path: string[]): boolean => existsSync(join(folder, ...path));
  // Writing will say what is wrong if it is no folder.
  if (!has('.') || !statSync(folder).isDirectory()) return ALONE;
  const kit = kitFiles(language);
  const differing = [...kit].flatMap(([file, text]) =>
    isTaken(join(folder, file)) && !hasText(join(folder, file), text) ? file : [],
  );
  const hasOwnReadme = has(language.kitFile) ? has(OTHER_README) : differing.includes('README.md');
  const here = { below: '', readme: hasOwnReadme ? OTHER_README : 'README.md' };
  const inTheWay = differing.filter((file) => !['README.md', '.gitignore'].includes(file));
  if (has(language.kitFile)) return { ...here, isEdited: inTheWay.length > 0 };
  const fits = inTheWay.every((file) => file === 'package.json' && isEmptyPackage(folder));
  const clashes = !fits || language.clashes?.some((file) => has(file)) === true;
  const hasKitBelow =
    has(ADAPTER_FOLDER, language.kitFile) && !isProject(join(folder, ADAPTER_FOLDER));
  if (!clashes && !hasKitBelow && !(hasConfig && hasCode(folder))) return here;

  for (let count = 1; ; count++) {
    const below = count === 1 ? ADAPTER_FOLDER : `${ADAPTER_FOLDER}-${count}`;
    if (!isTaken(join(folder, below))) return { below, readme: 'README.md' };
    // A kit from `--server` lacks the other examples.
    const isOnlyForServer = has(below, SERVER_FOLDER) && !has(below, language.programs[0].edit);
    if (isOnlyForServer && !isForServer(language)) continue;
    if (has(below, language.kitFile) && !isProject(join(folder, below)))
      return { below, readme: 'README.md', isEdited: true };
  }
}

/** Whether a subfolder is a separate project, whose kit is not reused. Otherwise, its guide links upwards. */
function isProject(folder: string): boolean {
  return textAt(join(folder, GUIDE))?.includes(`](../${FIRST_TEST})`) === false;
}

function hasCode(cwd: string): boolean {
  const code = '**/*.{go,rs,java,kt,scala,clj,py,js,mjs,cjs,jsx,ts,mts,cts,tsx,c,h,cc,cpp,cxx,hpp}';
  const ignore = [
    '**/node_modules',
    '**/site-packages',
    'vitest.config.*',
    `${ADAPTER_FOLDER}*/**`,
  ];
  return globSync(code, { cwd, ignore, followSymbolicLinks: false }).length > 0;
}

/** As after `npm init`. Making it a package of modules that tsc builds then breaks nothing. */
function isEmptyPackage(cwd: string): boolean {
  if (/"(build|workspaces)"\s*:/.test(textAt(join(cwd, 'package.json')) ?? '"build":'))
    return false;
  const ignore = ['**/node_modules', 'vitest.config.*'];
  return globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx}', { cwd, ignore }).length === 0;
}
