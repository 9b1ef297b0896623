// Loads the module that a project file names as its service.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ownCodeOptions } from '../../api/index.ts';
import { nearest } from '../../dsl/index.ts';
import { Service, ServiceMistake, wrapClocksAndRandomness } from '../../sim/index.ts';
import { printable } from '../../sim/view/index.ts';
import type { Project } from '../command-line/index.ts';
import { typeScriptBuildOf } from '../system/code/typescript-service.ts';
import { UsageError } from '../system/common/exit.ts';
import { OWN_PROCESS } from '../system/common/own-process.ts';
import { PROJECT_FILE_NAME } from '../system/files/users-work.ts';
import { projectFileError, projectFileText } from '../system/project/project-file.ts';
import { placeOfError, withSyntaxPlace } from './places.ts';
import { importGuarded } from './service-guard.ts';

const EXPORTS = [
  'service',
  'workload',
  'invariants',
  'sometimes',
  'version',
  'previous',
  'deployed',
] as const;
const GUIDE_HINT =
  'docs/testing-your-service.md shows such a module, and `init service` writes one';

/** The name of a project's service, and the options that put it on the nodes. Errors: a `UsageError`. */
export async function loadService(project: Project, module: string, current: string) {
  const { line, folder = current } = project;
  const shown = printable(module);
  const path = resolve(folder, module);
  if (!existsSync(path))
    throw projectFileError(line, `there is no file ${shown}`, 'correct the path of "service"');
  wrapClocksAndRandomness();
  let exported: Record<string, unknown>;
  try {
    exported = await exportsOf(path);
  } catch (error) {
    const hint = needsCompiler(error, path) ? compilerHint(module, folder) : [];
    throw new UsageError(
      `${at(withSyntaxPlace(error, path))}cannot load ${shown}: ${reasonOf(error)}`,
      ...hint,
    );
  }
  for (const name of EXPORTS.filter((one) => !(one in exported))) {
    // `session` is no typo of `version`.
    const typo = nearest(name, Object.keys(exported), name === 'version' ? 1 : 2);
    if (name === 'service' || (typo !== undefined && /^[a-z]/.test(typo))) {
      const hint = typo === undefined ? GUIDE_HINT : `rename its export \`${typo}\``;
      throw new UsageError(`${shown} does not export \`${name}\``, hint);
    }
  }
  try {
    const options = ownCodeOptions(exported);
    if (options.service === undefined) throw new TypeError('service is undefined');
    const { version, previous, deployed } = options;
    return { name: new Service(options.service, { version, previous, deployed }).name, options };
  } catch (error) {
    const { cause } = error as Error;
    const why = error instanceof ServiceMistake ? error.details.why : undefined;
    const hint = cause === undefined ? [...(why ?? []), GUIDE_HINT] : [];
    throw new UsageError(`${at(cause) || `${shown}: `}${reasonOf(error)}`, ...hint);
  }
}

async function exportsOf(path: string): Promise<Record<string, unknown>> {
  const url = pathToFileURL(path).href;
  const isGuarded = OWN_PROCESS.abort !== undefined;
  const loaded: unknown = isGuarded
    ? await importGuarded(path)
    : await import(/* @vite-ignore */ url);
  const exported = Object(loaded) as Record<string, unknown>;
  // CommonJS has its exports in `default`.
  return 'service' in exported ? exported : { ...(exported['default'] as object), ...exported };
}

function at(error: unknown): string {
  const place = placeOfError(error);
  return place === undefined ? '' : `${place}: `;
}

function reasonOf(error: unknown): string {
  return printable((error instanceof Error ? error.message : String(error)).split('\n')[0]);
}

/** Whether the module is TypeScript, and the error is Node's refusal to parse or to link it. */
function needsCompiler(error: unknown, path: string): boolean {
  const { code = '' } = (error ?? {}) as NodeJS.ErrnoException;
  const isRefusal = error instanceof SyntaxError || /MODULE|IMPORT|EXTENSION|TYPESCRIPT/.test(code);
  return isRefusal && /\.[cm]?tsx?$/.test(path);
}

function compilerHint(module: string, folder: string): string[] {
  const { project, files, missingPackages } = typeScriptBuildOf(module, folder);
  return [
    `Node loads only a part of TypeScript. To compile the module, put these keys into ${PROJECT_FILE_NAME}:`,
    ...projectFileText(project).trimEnd().split('\n'),
    ...files.flatMap(([file, text]) => [
      `and save this as ${file}:`,
      ...text.trimEnd().split('\n'),
    ]),
    ...missingPackages.map((name) => `and type: npm install --save-dev ${name}`),
  ];
}
