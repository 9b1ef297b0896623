// Loads the module that a project file names as its service, as that code is now.

import { existsSync } from 'node:fs';
import nodeModule from 'node:module';
import { extname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ownCodeOptions } from '../../api/index.ts';
import { nearest } from '../../dsl/index.ts';
import { Service } from '../../sim/index.ts';
import { printable } from '../../sim/view/index.ts';
import type { Project } from '../command-line/index.ts';
import { checksumOfData, contentChecksumsOf } from '../system/code/checksums.ts';
import { serviceFilesOf, sourcePathsOf } from '../system/code/code.ts';
import { projectFileError } from '../system/project/project-file.ts';

const EXPORTS = ['service', 'workload', 'invariants', 'sometimes'] as const;
const GUIDE_HINT =
  'docs/testing-your-service.md shows such a module, and `init service` writes one';
const VERSION_PARAMETER = 'whitewater-version';

/** Gives the version in a module's URL to all files of the project that it imports. */
const VERSION_HOOKS = `
export async function resolve(specifier, context, next) {
  const found = await next(specifier, context);
  const version = /\\?${VERSION_PARAMETER}=\\w+$/.exec(context.parentURL ?? '')?.[0];
  const isOwn = /^file:[^?]*$/.test(found.url) && !found.url.includes('/node_modules/');
  return version && isOwn ? { ...found, url: found.url + version } : found;
}`;

/** Node's cache of modules can outlive this module, as under vitest, so the record is global. */
const loaded = ((globalThis as Record<symbol, unknown>)[Symbol.for('whitewater.services')] ??= {
  hasHooks: false,
  firstVersions: new Map(),
}) as { hasHooks: boolean; readonly firstVersions: Map<string, string> };

/** The name of a project's service, and the options that put it on the nodes. Errors: a `UsageError`. */
export async function loadService(project: Project, module: string, current: string) {
  const { line, folder = current } = project;
  const shown = printable(module);
  const path = resolve(folder, module);
  if (!existsSync(path))
    throw projectFileError(line, `there is no file ${shown}`, 'correct the path of "service"');
  let exported: Record<string, unknown>;
  try {
    exported = await importAsItIsNow(path, project, folder);
  } catch (error) {
    throw projectFileError(
      line,
      `cannot load ${shown}: ${reasonOf(error)}`,
      loadHint(error, shown),
    );
  }
  for (const name of EXPORTS.filter((one) => !(one in exported))) {
    const typo = nearest(name, Object.keys(exported), 2);
    if (name === 'service' || (typo !== undefined && /^[a-z]/.test(typo))) {
      const hint = typo === undefined ? GUIDE_HINT : `rename its export \`${typo}\``;
      throw projectFileError(line, `${shown} does not export \`${name}\``, hint);
    }
  }
  try {
    const options = ownCodeOptions(exported);
    if (options.service === undefined) throw new TypeError('service is undefined');
    return { name: new Service(options.service).name, options };
  } catch (error) {
    throw projectFileError(line, `${shown}: ${reasonOf(error)}`, GUIDE_HINT);
  }
}

/** Node loads a URL only once. So after a change, as with `--watch`, each file gets a new URL. */
async function importAsItIsNow(
  path: string,
  project: Project,
  folder: string,
): Promise<Record<string, unknown>> {
  const files = [...serviceFilesOf(project, folder), ...sourcePathsOf(project, folder)];
  const version = checksumOfData(contentChecksumsOf(files, folder));
  const first = loaded.firstVersions.get(path) ?? version;
  loaded.firstVersions.set(path, first);
  let url = pathToFileURL(path).href;
  if (version !== first) {
    if (!loaded.hasHooks)
      nodeModule.register(`data:text/javascript,${encodeURIComponent(VERSION_HOOKS)}`);
    loaded.hasHooks = true;
    const { cache } = nodeModule.createRequire(path);
    for (const file of files) Reflect.deleteProperty(cache, resolve(folder, file));
    url += `?${VERSION_PARAMETER}=${version}`;
  }
  const exported = (await import(/* @vite-ignore */ url)) as Record<string, unknown>;
  // CommonJS has its exports in `default`.
  return 'service' in exported ? exported : { ...(exported['default'] as object), ...exported };
}

function reasonOf(error: unknown): string {
  return printable(error instanceof Error ? error.message : String(error));
}

function loadHint(error: unknown, module: string): string {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return code === 'ERR_UNKNOWN_FILE_EXTENSION'
    ? `this Node cannot import ${extname(module)} files: name the compiled module, and its command as "build"`
    : `to see the place, type: node ${module}`;
}
