// Where the kit and its example go. In a project that has code of its own, they get a subfolder, where they build as they are.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { ADAPTER_FOLDER } from '../../system/project-search.ts';
import { isForServer, type Language, SERVER_FOLDER } from './languages.ts';
import { ALONE, GUIDE, kitFiles, type Layout } from './project.ts';
import { hasText, isTaken, textAt } from './write.ts';

/** The kit's README, where a project has its own. */
const OTHER_README = 'ADAPTER.md';

export function layoutIn(folder: string, language: Language): Layout {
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
  if (fits && language.clashes?.some((file) => has(file)) !== true) return here;

  for (let count = 1; ; count++) {
    const below = count === 1 ? ADAPTER_FOLDER : `${ADAPTER_FOLDER}-${count}`;
    if (!isTaken(join(folder, below))) return { below, readme: 'README.md' };
    // A kit from `--server` lacks the other examples.
    const isOnlyForServer = has(below, SERVER_FOLDER) && !has(below, language.programs[0].edit);
    if (isOnlyForServer && !isForServer(language)) continue;
    // A subfolder that has its own `GUIDE` file is a separate project, so its kit is not reused.
    if (has(below, language.kitFile) && !has(below, GUIDE))
      return { below, readme: 'README.md', isEdited: true };
  }
}

/** As after `npm init`. Making it a package of modules that tsc builds then breaks nothing. */
function isEmptyPackage(cwd: string): boolean {
  if (/"(build|workspaces)"\s*:/.test(textAt(join(cwd, 'package.json')) ?? '"build":'))
    return false;
  const ignore = ['**/node_modules', 'vitest.config.*'];
  return globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx}', { cwd, ignore }).length === 0;
}
