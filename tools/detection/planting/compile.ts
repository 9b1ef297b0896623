// TypeScript sources to functions, in memory.

import { compileFunction } from 'node:vm';
import type * as Esbuild from 'esbuild';
import type { CodeCache } from './code-cache.ts';
import type { Namespace } from './loader.ts';

/** A module's body; each call makes one fresh instance of the module. */
export type ModuleBody = (
  require: (specifier: string) => Namespace | undefined,
  module: { exports: Namespace },
) => void;

export interface CompiledModule {
  readonly body: ModuleBody;
  /** What it imports when it runs, as written. Imports of types are gone. */
  readonly imports: readonly string[];
}

/** Compiles one file. `file` is its path from the root. Errors: throws an `Error` that names each place. */
export async function compileModule(
  file: string,
  text: string,
  cache?: CodeCache,
): Promise<CompiledModule> {
  const compile = (): Promise<string> => commonJsOf(file, text);
  const code = await (cache?.codeOf(`${file}\n${text}`, compile) ?? compile());
  const filename = `planted:${file}`;
  const body = compileFunction(code, ['require', 'module'], { filename }) as ModuleBody;
  const imports = [...code.matchAll(/\brequire\("([^"]+)"\)/g)].map(([, name = '']) => name);
  return { body, imports: [...new Set(imports)] };
}

/** Imported on first use, because with a full cache there is nothing to compile. */
let esbuild: Promise<typeof Esbuild> | undefined;

async function commonJsOf(file: string, text: string): Promise<string> {
  const { transform } = await (esbuild ??= import('esbuild'));
  const tsconfigRaw = { compilerOptions: { useDefineForClassFields: false } };
  const options = {
    loader: 'ts',
    format: 'cjs',
    target: 'node26',
    sourcefile: file,
    tsconfigRaw,
  } as const;
  const { code } = await transform(text, options).catch((error: unknown) => {
    const { errors } = error as Esbuild.TransformFailure;
    const places = errors.map(
      ({ location, text: problem }) =>
        `${file}:${location?.line ?? 1}:${(location?.column ?? 0) + 1}: ${problem}`,
    );
    throw new Error(places.join('\n'));
  });
  return code;
}
