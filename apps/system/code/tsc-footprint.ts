// Lists the inputs and outputs of `npx tsc` or `npm run SCRIPT`, so that the build can be skipped if
// none has changed. It handles only a script that just runs tsc, because tsc can list the files that
// it reads.

import { rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { withForwardSlashes } from '../files/port.ts';
import type { BuildFileSet } from './footprint.ts';
import { allFilesUnder, folderAndAncestors } from './tree.ts';
import { readJsonWithComments, readTsconfig, type ResolvedTsconfig } from './tsconfig.ts';

const SCRIPT_EXTENSION_PATTERN = /(\.d)?\.[cm]?[jt]sx?$/;
/** In any folder above a module, these files decide what an import finds, or which tsc runs. */
const MODULE_RESOLUTION_FILES = ['package.json', '.npmrc', 'node_modules/.package-lock.json'];

/**
 * Describes the inputs and outputs of a tsc build, so that it can be skipped if none has changed.
 * Undefined unless the build only runs tsc, with an `outDir`.
 */
export function tscBuildFileSet(
  words: readonly string[],
  folder: string,
): BuildFileSet | undefined {
  const line = words.join(' ');
  const [, prefix = '.', name] = /^npm (?:--prefix (\S+) )?run (\S+)$/.exec(line) ?? [];
  const root = resolve(folder, prefix);
  const config = tsconfigOfBuild(line, name, root);
  const outDir = config?.outDir;
  if (config === undefined || outDir === undefined) return undefined;
  return {
    listFlags: name === undefined ? ['--listFiles'] : ['--', '--listFiles'],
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

/** `script` is the name of the npm script that `line` runs, if it runs one. */
function tsconfigOfBuild(
  line: string,
  script: string | undefined,
  root: string,
): ResolvedTsconfig | undefined {
  try {
    const command =
      script === undefined
        ? /^npx (?:--no-install )?(.*)/.exec(line)?.[1]
        : onlyCommandOf(script, root);
    const call = /^tsc(?: (?:-p|--project) ([\w./-]+))?$/.exec(command ?? '');
    if (call === null) return undefined;
    const [, project = '.'] = call;
    return readTsconfig(resolve(root, project, project.endsWith('.json') ? '' : 'tsconfig.json'));
  } catch {
    // Let the build run, so that npm or tsc says what is wrong.
    return undefined;
  }
}

function onlyCommandOf(script: string, root: string): string | undefined {
  const { scripts } = readJsonWithComments(join(root, 'package.json')) as {
    scripts: Record<string, string>;
  };
  return `pre${script}` in scripts || `post${script}` in scripts ? undefined : scripts[script];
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
