// Bundles the application. The page and its worker are one script, so what both use is loaded once.

import { relative, sep } from 'node:path';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import {
  findSourceRoot,
  loadBug,
  OWN_BUGS,
  plantedSources,
} from '../../../tools/detection/planting/index.ts';

export const ROOT = findSourceRoot();

/** A script or a style sheet. */
export interface Bundle {
  readonly text: string;
  /** The files that were read for it, from the root. */
  readonly inputs: readonly string[];
}

/** A script that gives host.ts the value of a JavaScript expression. */
export function part(name: string, expression: string): string {
  return `(self.whitewaterParts??={})[${JSON.stringify(name)}]=${expression};`;
}

/** The script of the page. `settings` becomes `BUILD` in host.ts. */
export async function bundlePage(settings: object): Promise<Bundle> {
  const { text, inputs } = await bundle({
    entryPoints: ['apps/web/main.tsx'],
    define: { BUILD: JSON.stringify(settings) },
  });
  return { text: `${program('page', text)}whitewaterParts.page(self);`, inputs };
}

/** The worker with a planted bug. Errors: a `BugError` if its edits do not fit the sources. */
export async function bundleGalleryBug(bug: string): Promise<Bundle> {
  const edited = plantedSources(loadBug(`${ROOT}/${OWN_BUGS}/${bug}`), ROOT);
  const plant: Plugin = {
    name: 'plant',
    setup: (bundler) =>
      bundler.onLoad({ filter: /[\\/](core|sim)[\\/].*\.ts$/ }, ({ path }) => {
        const contents = edited.get(relative(ROOT, path).replaceAll(sep, '/'));
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      }),
  };
  const { text, inputs } = await bundle({ entryPoints: ['apps/web/worker.ts'], plugins: [plant] });
  return {
    text: program(`gallery/${bug}`, text),
    inputs: [...inputs, `${OWN_BUGS}/${bug}/bug.json`],
  };
}

/** The style sheet of the page. */
export function bundleStyle(): Promise<Bundle> {
  return bundle({ entryPoints: ['apps/web/page.css'] });
}

/** As a function, a bundle can be called on the page, and its source can start a worker. Neither needs `eval`. */
function program(name: string, text: string): string {
  return part(name, `function(self){${text}}`);
}

async function bundle(options: BuildOptions): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    ...options,
    absWorkingDir: ROOT,
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2025',
    inject: ['./tools/build/missing-built-ins.ts'],
    loader: { '.raft': 'text' },
    // Without workers, `self` is a message port. lodash would then look for the global object with
    // `Function`, which the page's content security policy forbids.
    define: { global: 'globalThis', ...options.define },
    // tools/build/licences.ts collects the full texts.
    legalComments: 'none',
    logLevel: 'error',
    write: false,
    metafile: true,
  });
  const inputs = Object.keys(metafile.inputs).filter((path) => !/^[<(]/.test(path));
  return { text: outputFiles[0].text, inputs };
}
