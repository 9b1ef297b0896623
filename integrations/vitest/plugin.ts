// The plugin: which files are tests, the test module of each file, and which tests run again when a file changes.

import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
// Adds what vitest configures to the type of a plugin.
import type {} from 'vitest/config';
import type { Vite } from 'vitest/node';
import { parseFile } from '../../dsl/index.ts';
import { commandShell, setCommandShell, shellQuoted } from '../../apps/command-line/index.ts';
import { UsageError } from '../../apps/system/common/exit.ts';
import { createConfinedFileReader, displayPathOf } from '../../apps/system/files/port.ts';
import { readText } from '../../apps/system/files/read.ts';
import { hasStatementChecksum } from '../../apps/system/files/seal.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { defaultEditionForFile } from '../../apps/system/project/project-search.ts';
import { invocationCommandFor, detectShell } from '../../apps/system/common/started.ts';
import { packageRoot } from '../../apps/system/common/version.ts';
import { RUNTIME, STARTED, type TestModule, testModule, unreadableModule, USED } from './module.ts';
import { failsIfNothingRan } from './nothing-ran.ts';
import { type CheckedOptions, checkOptions, type WhitewaterOptions } from './options.ts';
import { folderOfRun, type ProjectUse, projectUse } from './project.ts';
import { workerSharingIn } from './shared-workers.ts';
import { UseGraph } from './use-graph.ts';

export type { WhitewaterOptions };

/** Scenario files, but not imports of their text, such as `my.raft?raw`. */
const SCENARIO = /\.raft$/i;
const OUT_FOLDER = 'whitewater-out';

/**
 * A plugin that makes `.raft` files tests of vitest. Does nothing in other tools. Errors: throws an `Error` when options are
 * wrong.
 */
export function whitewater(options: WhitewaterOptions = {}): Vite.Plugin {
  const checked = checkOptions(options);
  const uses = new UseGraph();
  let isVitest = false;
  return {
    name: 'whitewater',
    enforce: 'pre',
    configureVitest(context) {
      const { vitest, project } = context;
      isVitest = true;
      keepOutOfCache(context);
      // The lists may be vitest's defaults, which all projects share.
      const { exclude } = project.config;
      const include = (project.config.include = [...project.config.include, ...checked.include]);
      // Saved failures belong to `fuzz`, and may be those of another library.
      if (!include.some((glob) => glob.includes(OUT_FOLDER)))
        project.config.exclude = [...exclude, `**/${OUT_FOLDER}/**/*.raft`];
      const shareWorkers = workerSharingIn(project, (path) => SCENARIO.test(path));
      const onTestRunStart: typeof shareWorkers = (files) => {
        shareWorkers(files);
        // All test files of a run share one build. The key is no part of the user's types.
        project.provide(STARTED as never, Date.now() as never);
      };
      vitest.config.reporters.push({ onTestRunStart });
      // Each project has a plugin of its own, but all share the reporters.
      if (!vitest.config.reporters.includes(failsIfNothingRan))
        vitest.config.reporters.push(failsIfNothingRan);
      // Vitest would run only the changed file again, and not the tests that use it.
      (vitest.config.watchTriggerPatterns ??= []).push({
        pattern: SCENARIO,
        testsToRun: (file) => uses.affectedBy(file),
      });
    },
    resolveId(source) {
      if (source === RUNTIME) return runtimePath();
      return source.endsWith(USED) ? source : null;
    },
    load(id) {
      if (id.endsWith(USED)) return 'export {};';
      if (!isVitest || !SCENARIO.test(id)) return null;
      // One plugin can serve several projects of vitest.
      const { root } = this.environment.config;
      const loaded = moduleOf(id, folderOfRun(root, checked), checked);
      const { module, asked = new Set(), sources = [] } = loaded;
      // A project file counts as soon as it is there.
      const projects = [root, '.'].map((folder) => resolve(folder, PROJECT_FILE_NAME));
      for (const path of [...asked, ...sources, ...projects]) this.addWatchFile(path);
      uses.set(id, asked);
      return module;
    },
  };
}

/**
 * Vitest can cache modules on disk, by the text of their file. The module of a scenario also depends
 * on the project file, the options and the files that it uses.
 */
function keepOutOfCache(context: object): void {
  type Define = (keyOf: (module: { readonly id: string }) => false | undefined) => void;
  const hooks: Partial<Record<string, Define>> = { ...context };
  // The second name is that of vitest 4. Its first releases have no such cache.
  const define = hooks.defineCacheKeyGenerator ?? hooks.experimental_defineCacheKeyGenerator;
  define?.(({ id }) => (SCENARIO.test(id) ? false : undefined));
}

/** The built runtime is bundled beside this file. In the sources, vitest compiles it. */
function runtimePath(): string {
  const file = import.meta.url.endsWith('.ts') ? './runtime.ts' : './vitest-runtime.js';
  return fileURLToPath(new URL(file, import.meta.url));
}

interface Loaded extends Partial<Pick<ProjectUse, 'sources'>> {
  readonly module: TestModule;
  /** The scenario files that it uses. */
  readonly asked?: ReadonlySet<string>;
}

function moduleOf(path: string, folder: string, options: CheckedOptions): Loaded {
  const shown = displayPathOf(path, folder);
  const read = readText(path, shown);
  if (!read.ok) return { module: unreadableModule(path, read.problem) };
  let use: ProjectUse;
  try {
    use = projectUse(path, folder, options);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { module: unreadableModule(path, error.message, error.hint.join('; ')) };
  }
  const { include: _include, ...given } = options;
  setCommandShell(detectShell());
  const program = invocationCommandFor(folder, join(packageRoot(), 'bin/whitewater.js'));
  const way = relative('.', folder);
  const then = commandShell() === 'sh' ? ' &&' : ';';
  const command = way === '' ? program : `cd ${shellQuoted(way)}${then} ${program}`;
  // A saved failure keeps the stage at which it was found.
  const stage =
    given.stage ?? (hasStatementChecksum(read.text) ? undefined : use.tested.project?.stage?.value);
  const setup = { ...given, ...use.tested, stage, folder, command };
  const port = createConfinedFileReader({ path }, folder);
  const edition = defaultEditionForFile(setup, path, read.text);
  const parsed = parseFile(shown, read.text, port, setup.limits, undefined, edition);
  const { asked, refusals } = port;
  return { ...use, module: testModule({ path, parsed, refusals, setup }), asked };
}
