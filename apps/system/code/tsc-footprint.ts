// Lists the inputs and outputs of `npm run SCRIPT`, so that the build can be skipped if none has
// changed. It handles only a script that just runs tsc, because tsc can list the files that it
// reads.

import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { withSlashes } from '../files/port.ts';
import type { Footprint } from './footprint.ts';
import { filesAt, foldersUp, textOf } from './tree.ts';

const SCRIPT = /(\.d)?\.[cm]?[jt]sx?$/;
/** In any folder above a module, these files decide what an import finds, or which tsc runs. */
const RESOLUTION_FILES = ['package.json', '.npmrc', 'node_modules/.package-lock.json'];

interface Config {
  /** The path of tsconfig.json, and of each file that it extends. All paths are absolute. */
  readonly files: readonly string[];
  readonly include: readonly string[] | undefined;
  readonly outDir: string | undefined;
}

interface ConfigFile {
  readonly extends?: string | string[];
  readonly include?: string[];
  readonly compilerOptions?: { readonly outDir?: string };
}

/**
 * Describes the inputs and outputs of a tsc build, so that it can be skipped if none has changed.
 * Undefined unless the build only runs tsc, with an `outDir`.
 */
export function tscFootprint(words: readonly string[], folder: string): Footprint | undefined {
  const [, prefix = '.', name] = /^npm (?:--prefix (\S+) )?run (\S+)$/.exec(words.join(' ')) ?? [];
  if (name === undefined) return undefined;
  const root = resolve(folder, prefix);
  const config = configOfScript(name, root);
  const outDir = config?.outDir;
  if (config === undefined || outDir === undefined) return undefined;
  return {
    listFlags: ['--', '--listFiles'],
    inputs(listed) {
      if (listed.length === 0) return undefined;
      const folders = new Set([root, ...new Set(listed.map(dirname))].flatMap(foldersUp));
      const files = [
        ...config.files,
        ...includedBy(config, outDir),
        ...listed.flatMap(withShadowingPaths),
        ...[...folders].flatMap((one) => RESOLUTION_FILES.map((file) => join(one, file))),
      ];
      return { files, variables: [] };
    },
    outputs: () => filesAt(outDir),
    distrustOutputs() {
      for (const file of filesAt(outDir))
        if (file.endsWith('.tsbuildinfo')) rmSync(file, { force: true });
    },
  };
}

function configOfScript(name: string, root: string): Config | undefined {
  try {
    const { scripts } = jsonAt(join(root, 'package.json')) as { scripts: Record<string, string> };
    const call = /^tsc(?: (?:-p|--project) ([\w./-]+))?$/.exec(scripts[name]);
    if (call === null || `pre${name}` in scripts || `post${name}` in scripts) return undefined;
    const [, project = '.'] = call;
    return configAt(resolve(root, project, project.endsWith('.json') ? '' : 'tsconfig.json'));
  } catch {
    // Let the build run, so that npm or tsc says what is wrong.
    return undefined;
  }
}

function configAt(path: string): Config {
  const { extends: names = [], include, compilerOptions } = jsonAt(path) as ConfigFile;
  const bases = [names].flat().map((name) => configAt(createRequire(path).resolve(name)));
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
function jsonAt(path: string): unknown {
  const bare = textOf(path).replace(/("(?:\\.|[^"\\])*")|\/\/.*|\/\*[^]*?\*\//g, '$1');
  return JSON.parse(bare.replace(/,(?=\s*[\]}])/g, ''));
}

/**
 * The files that the `include` of a tsconfig.json matches now. Unlike the last build's list of
 * inputs, this finds new files.
 */
function includedBy({ files, include }: Config, outDir: string): string[] {
  const cwd = dirname(files[0]);
  const patternOf = (path: string): string => withSlashes(relative(cwd, path)) || '**';
  const options = { cwd, absolute: true, ignore: ['**/node_modules', patternOf(outDir)] };
  return globSync((include ?? [cwd]).map(patternOf), options).filter((file) => SCRIPT.test(file));
}

/** A module, and the paths that would shadow it in an import if they existed. */
function withShadowingPaths(file: string): string[] {
  if (file.includes('node_modules')) return [file];
  const stem = file.replace(SCRIPT, '');
  const rivals = ['ts', 'tsx', 'mts', 'cts', 'd.ts'].map((ending) => `${stem}.${ending}`);
  return [file, ...rivals, `${dirname(file)}.ts`];
}
