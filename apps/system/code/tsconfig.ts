// Reads a tsconfig.json, with the files that it extends.

import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { readTextOrEmpty } from './tree.ts';

export interface ResolvedTsconfig {
  /** The path of tsconfig.json, and of each file that it extends. All paths are absolute. */
  readonly files: readonly string[];
  readonly include: readonly string[] | undefined;
  readonly outDir: string | undefined;
  /** As written, so paths in them are not resolved. */
  readonly options: Readonly<Record<string, unknown>>;
}

interface TsconfigJson {
  readonly extends?: string | string[];
  readonly include?: string[];
  readonly compilerOptions?: { readonly outDir?: string };
}

/** Errors: throws if a file is missing or invalid. */
export function readTsconfig(path: string): ResolvedTsconfig {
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
    options: [...bases.map((base) => base.options), compilerOptions].reduce<
      ResolvedTsconfig['options']
    >((all, one) => ({ ...all, ...one }), {}),
  };
}

/** Reads a JSON file that may have comments and trailing commas, as tsconfig.json may. */
export function readJsonWithComments(path: string): unknown {
  const bare = readTextOrEmpty(path).replace(/("(?:\\.|[^"\\])*")|\/\/.*|\/\*[^]*?\*\//g, '$1');
  return JSON.parse(bare.replace(/,(?=\s*[\]}])/g, ''));
}
