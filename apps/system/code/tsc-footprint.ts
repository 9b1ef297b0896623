// Lists the inputs and outputs of `npm run SCRIPT`, so that the build can be skipped if none has
// changed. It handles only a script that just runs tsc, because tsc can list the files that it
// reads.

import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { withForwardSlashes } from '../files/port.ts';
import type { BuildFileSet } from './footprint.ts';
import { allFilesUnder, folderAndAncestors, readTextOrEmpty } from './tree.ts';

const SCRIPT_EXTENSION_PATTERN = /(\.d)?\.[cm]?[jt]sx?$/;
/** In any folder above a module, these files decide what an import finds, or which tsc runs. */
const MODULE_RESOLUTION_FILES = ['package.json', '.npmrc', 'node_modules/.package-lock.json'];

interface ResolvedTsconfig {
  /** The path of tsconfig.json, and of each file that it extends. All paths are absolute. */
  readonly files: readonly string[];
  readonly include: readonly string[] | undefined;
  readonly outDir: string | undefined;
}

interface TsconfigJson {
  readonly extends?: string | string[];
  readonly include?: string[];
  readonly compilerOptions?: { readonly outDir?: string };
}

/**
 * Describes the inputs and outputs of a tsc build, so that it can be skipped if none has changed.
 * Undefined unless the build only runs tsc, with an `outDir`.
 */
export function tscBuildFileSet(
  words: readonly string[],
  folder: string,
): BuildFileSet | undefined {
  const [, prefix = '.', name] = /^npm (?:--prefix (\S+) )?run (\S+)$/.exec(words.join(' ')) ?? [];
  if (name === undefined) return undefined;
  const root = resolve(folder, prefix);
  const config = tsconfigOfNpmScript(name, root);
  const outDir = config?.outDir;
  if (config === undefined || outDir === undefined) return undefined;
  return {
    listFlags: ['--', '--listFiles'],
    inputs(listed) {
      if (listed.length === 0) return undefined;
      const folders = new Set([root, ...new Set(listed.map(dirname))].flatMap(folderAndAncestors));
      const files = [
        ...config.files,
        ...filesIncludedByTsconfig(config, outDir),
        ...listed.flatMap(withShadowingPaths),
        ...[...folders].flatMap((one) => MODULE_RESOLUTION_FILES.map((file) => join(one, file))),
      ];
      return { files, variables: [] };
    },
    outputs: () => allFilesUnder(outDir),
    distrustOutputs() {
      for (const file of allFilesUnder(outDir))
        if (file.endsWith('.tsbuildinfo')) rmSync(file, { force: true });
    },
  };
}

function tsconfigOfNpmScript(name: string, root: string): ResolvedTsconfig | undefined {
  try {
    const { scripts } = readJsonWithComments(join(root, 'package.json')) as {
      scripts: Record<string, string>;
    };
    const call = /^tsc(?: (?:-p|--project) ([\w./-]+))?$/.exec(scripts[name]);
    if (call === null || `pre${name}` in scripts || `post${name}` in scripts) return undefined;
    const [, project = '.'] = call;
    return readTsconfig(resolve(root, project, project.endsWith('.json') ? '' : 'tsconfig.json'));
  } catch {
    // Let the build run, so that npm or tsc says what is wrong.
    return undefined;
  }
}

function readTsconfig(path: string): ResolvedTsconfig {
  const {
    extends: names = [],
    include,
    compilerOptions,
  } = readJsonWithComments(path) as TsconfigJson;
  const bases = [names].flat().map((name) => readTsconfig(createRequire(path).resolve(name)));
  const placed = (one: string): string => {
    if (one.includes('${')) throw new Error('only tsc can resolve this path');
    return resolve(dirname(path), one);
  };
  const outDir = compilerOptions?.outDir;
  return {
    files: [path, ...bases.flatMap(({ files }) => files)],
    include: include?.map(placed) ?? bases.findLast((base) => base.include)?.include,
    outDir: outDir === undefined ? bases.findLast((base) => base.outDir)?.outDir : placed(outDir),
  };
}

/** Reads a JSON file that may have comments and trailing commas, as tsconfig.json may. */
function readJsonWithComments(path: string): unknown {
  const bare = readTextOrEmpty(path).replace(/("(?:\\.|[^"\\])*")|\/\/.*|\/\*[^]*?\*\//g, '$1');
  return JSON.parse(bare.replace(/,(?=\s*[\]}])/g, ''));
}

/**
 * The files that the `include` of a tsconfig.json matches now. Unlike the last build's list of
 * inputs, this finds new files.
 */
function filesIncludedByTsconfig({ files, include }: ResolvedTsconfig, outDir: string): string[] {
  const cwd = dirname(files[0]);
  const patternOf = (path: string): string => withForwardSlashes(relative(cwd, path)) || '**';
  const options = { cwd, absolute: true, ignore: ['**/node_modules', patternOf(outDir)] };
  return globSync((include ?? [cwd]).map(patternOf), options).filter((file) =>
    SCRIPT_EXTENSION_PATTERN.test(file),
  );
}

/** A module, and the paths that would shadow it in an import if they existed. */
function withShadowingPaths(file: string): string[] {
  if (file.includes('node_modules')) return [file];
  const stem = file.replace(SCRIPT_EXTENSION_PATTERN, '');
  const rivals = ['ts', 'tsx', 'mts', 'cts', 'd.ts'].map((ending) => `${stem}.${ending}`);
  return [file, ...rivals, `${dirname(file)}.ts`];
}
