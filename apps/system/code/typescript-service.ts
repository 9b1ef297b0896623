// The build that turns a service in TypeScript into a module that Node loads.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { shellQuoted } from '../../command-line/index.ts';
import { withForwardSlashes } from '../files/port.ts';
import { folderAndAncestors } from './tree.ts';
import { readTsconfig } from './tsconfig.ts';

/** The name is hidden, so that the project's own tools pass over the folder. */
export const SERVICE_BUILD_FOLDER = '.whitewater-build';
const OWN_TSCONFIG = 'tsconfig.whitewater.json';
const SOURCES = ['**/*.{ts,mts,cts,tsx,js,mjs,cjs}', '{package,tsconfig}*.json', '!**/dist'];

export interface TypeScriptBuild {
  /** The keys of the project file. */
  readonly project: {
    readonly service: string;
    readonly build: string;
    readonly sources: readonly string[];
  };
  /** Further files that the build needs. */
  readonly files: readonly (readonly [path: string, text: string])[];
  readonly missingPackages: readonly string[];
}

/**
 * The project's own tsc compiles `module`, with its own options. If those are for a bundler, Node
 * could not load the output, so esbuild does. Neither checks types, which is slow.
 */
export function typeScriptBuildOf(module: string, folder: string): TypeScriptBuild {
  const source = posix.normalize(withForwardSlashes(module));
  const output = (ending: string): string =>
    `./${SERVICE_BUILD_FOLDER}/${source.replace(/\.([cm]?)tsx?$/, ending)}`;
  if (!emitsForNode(folder)) {
    const service = output('.mjs');
    const flags =
      '--bundle --platform=node --format=esm --packages=external --keep-names --sourcemap';
    const build = `npx --no-install esbuild ${shellQuoted(source)} ${flags} ${shellQuoted(`--outfile=${service}`)}`;
    const missingPackages = missingAmong(['esbuild'], folder);
    return { project: { service, build, sources: SOURCES }, files: [], missingPackages };
  }
  const tsconfig = `{
  "extends": "./tsconfig.json",
  "files": [${JSON.stringify(source)}],
  "include": [],
  "compilerOptions": {
    "rootDir": ".",
    "outDir": "${SERVICE_BUILD_FOLDER}",
    "noCheck": true,
    "noEmit": false,
    "emitDeclarationOnly": false,
    "rewriteRelativeImportExtensions": true,
    "sourceMap": true,
    "inlineSourceMap": false
  }
}
`;
  const build = `npx --no-install tsc -p ${OWN_TSCONFIG}`;
  return {
    project: { service: output('.$1js'), build, sources: SOURCES },
    files: [[OWN_TSCONFIG, tsconfig]],
    missingPackages: missingAmong(['typescript'], folder),
  };
}

function emitsForNode(folder: string): boolean {
  try {
    const { module, paths, composite } = readTsconfig(join(folder, 'tsconfig.json')).options;
    // A composite project must list all of its files.
    return /^(node|commonjs)/i.test(String(module)) && paths === undefined && composite !== true;
  } catch {
    return false;
  }
}

/** The packages that the project in `folder` cannot import. */
export function missingAmong(names: readonly string[], folder: string): string[] {
  const places = folderAndAncestors(folder);
  return names.filter((name) => !places.some((one) => existsSync(join(one, 'node_modules', name))));
}
