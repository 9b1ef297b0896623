// Scenarios in files and real clusters, for programs that run on Node. `whitewater` itself reads no files, because it runs in browsers, too.

import { resolve } from 'node:path';
import {
  type AdapterOption,
  judgeScenario,
  type ScenarioOptions,
  type ScenarioResult,
} from '../../api/index.ts';
import { type DisposableAdapter, openAdapter } from '../../apps/system/adapter/command.ts';
import { createConfinedFileReader, displayPathOf } from '../../apps/system/files/port.ts';
import { readText } from '../../apps/system/files/read.ts';
import { hasStatementChecksum } from '../../apps/system/files/seal.ts';
import { defaultEditionForFile } from '../../apps/system/project/project-search.ts';
import { projectOfFile, withHintsInErrors } from './project.ts';

export * from './cluster/index.ts';
export { type PageOptions, writePage } from './page.ts';

/** A program with its arguments: quoted as for a shell, which it does not pass through, or as a list. */
type Command = string | readonly string[];

/** How a file is run. Its name, and the files it can use, depend on where it is. */
export interface FileOptions<Machine = unknown> extends Omit<
  ScenarioOptions<Machine>,
  'name' | 'files' | 'adapter'
> {
  /** Another Raft implementation for the nodes: as in `runScenario`, or the command of an adapter. Default: that of the project file in `folder`, or else the built-in Raft. */
  readonly adapter?: AdapterOption | Command;
  /** Tests the built-in Raft, whatever a project file names. */
  readonly builtIn?: boolean;
  /** The folder that paths in reports and in `use` are relative to, and that `use` cannot leave. Default: the current one. */
  readonly folder?: string;
}

/**
 * Starts a program that runs another Raft implementation, for the `adapter` of clusters and scenarios. `end` ends it, and so does `using`.
 * `timeout` is in seconds, 30 by default. Errors: throws an `Error` if the program does not say what it is.
 */
export function startAdapter(
  command: Command,
  { timeout }: { readonly timeout?: number } = {},
): DisposableAdapter {
  return openAdapter({ adapter: command, adapterTimeout: timeout });
}

/**
 * Runs a `.raft` file. Errors: throws an `Error` only if the file cannot be read, or its Raft cannot be started; see
 * `runScenario` for mistakes in it.
 */
export function runFile<Machine>(path: string, options: FileOptions<Machine> = {}): ScenarioResult {
  const { folder = '.', adapter, builtIn = false, ...rest } = options;
  if (typeof builtIn !== 'boolean') throw new TypeError('builtIn must be true or false');
  if (builtIn && adapter !== undefined) throw new TypeError('give either adapter or builtIn');
  const root = resolve(folder);
  const file = { path: resolve(path) };
  const name = displayPathOf(file.path, root);
  const read = readText(file.path, name);
  if (!read.ok) throw new Error(read.problem);
  const files = createConfinedFileReader(file, root);
  const isChosen = builtIn || adapter !== undefined;
  const project = isChosen
    ? undefined
    : withHintsInErrors(() => projectOfFile(file.path, root, rest.service !== undefined));
  const edition = defaultEditionForFile(
    { edition: rest.edition, projectEdition: project?.edition?.value },
    file.path,
    read.text,
  );
  // A saved failure keeps the stage at which it was found.
  const stage = rest.stage ?? (hasStatementChecksum(read.text) ? undefined : project?.stage?.value);
  const command = isCommand(adapter) ? adapter : project?.adapter;
  using started =
    command === undefined
      ? undefined
      : withHintsInErrors(() => openAdapter({ adapter: command, project }));
  const raft = isCommand(adapter) ? started : (started ?? adapter);
  const result = judgeScenario(read.text, {
    ...rest,
    name,
    files,
    ...(edition && { edition }),
    ...(stage && { stage }),
    ...(raft !== undefined && { adapter: raft }),
  });
  if (files.refusals.length === 0) return result;
  return { ...result, report: [...files.refusals, result.report].join('\n') };
}

function isCommand(adapter: FileOptions['adapter']): adapter is Command {
  return typeof adapter === 'string' || Array.isArray(adapter);
}

/** Runs a `.raft` file. Errors: throws an `Error` with the report unless everything passed. */
export function expectFile<Machine>(
  path: string,
  options: FileOptions<Machine> = {},
): ScenarioResult {
  const result = runFile(path, options);
  if (!result.passed) throw new Error(result.report);
  return result;
}
