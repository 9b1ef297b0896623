// `whitewater init`: writes a first test, or a project with a kit, an adapter and a small Raft.

import { existsSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { invocationCommandFor } from '../../system/common/started.ts';
import { packageRoot } from '../../system/common/version.ts';
import { printable } from '../../../sim/view/index.ts';
import { commandName, commandShell, shellQuoted } from '../../command-line/index.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import {
  type LinesToAdd,
  linesToAddToExistingFiles,
  linesToImportUserLibrary,
} from './additions.ts';
import { newProjectCommand } from '../shared/kits/installed.ts';
import {
  LANGUAGE_ALIASES,
  type KitLanguage,
  withKitInSubfolder,
  withServerExample,
  withCommandsForPlatform,
  KIT_LANGUAGES,
} from '../shared/kits/languages.ts';
import { chooseKitLayout } from './layout.ts';
import {
  adapterTestCommands,
  FIRST_TEST_PATH,
  firstTestFiles,
  PROJECT_GUIDE_FILE,
  newProjectFiles,
  SERVER_GUIDE_PATH,
  buildStepsBeforeTests,
} from './project.ts';
import { checkBuildTool } from './toolchain.ts';
import { fileHasExactText, writeProject } from '../shared/kits/write.ts';

export interface InitOptions {
  readonly server?: true | undefined;
  readonly json?: true | undefined;
}

/** Runs `init` without a language, which writes a first test for the built-in Raft. */
export function initFirstTestCommand({ server, json }: InitOptions, host: CommandHost): ExitStatus {
  if (server) throw serverUnsupportedError('--server needs a language');
  const files = firstTestFiles();
  const next = `${commandName()} run ${FIRST_TEST_PATH}`;
  writeProject({ path: host.folder, shown: 'this folder' }, files, `to run it: ${next}`);
  const status = EXIT_STATUS.ok;
  if (json) {
    const project = { language: null, folder: host.folder, files: [...files.keys()] };
    writeJson(host.out, { type: 'project', ...project, programs: [], tools: [], next, status });
    return status;
  }
  const { strong } = textStylesFor(host.out);
  const lines = [
    `Wrote ${FIRST_TEST_PATH}. To run it, and to watch it in a browser:`,
    `  ${strong(next)}`,
    `  ${strong(`${commandName()} view ${FIRST_TEST_PATH}`)}`,
    '',
    `To test your own Raft, name its language (${Object.keys(KIT_LANGUAGES).join(', ')}):`,
    `  ${strong(`${commandName()} init LANGUAGE`)}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  return status;
}

/**
 * Runs `init LANGUAGE`. Exits with 1 if the project was written, but a tool to build it is missing
 * or too old.
 */
export function initCommand(
  typed: string,
  folder: string,
  { server, json }: InitOptions,
  host: CommandHost,
): ExitStatus {
  const name = resolveLanguageName(typed);
  const path = resolve(host.folder, folder);
  const chosen = server ? requireServerKit(name) : KIT_LANGUAGES[name];
  warnOfUnsupportedOs(chosen, server ? `${name} with --server` : name, host);
  const layout = chooseKitLayout(path, chosen);
  const { below } = layout;
  const language = withKitInSubfolder(below, withCommandsForPlatform(process.platform, chosen));
  const setUp = chosen.ownSetUp?.(path) ?? chosen.setUp;
  const all = newProjectFiles({ ...chosen, setUp }, process.platform, layout);
  const isKept = (file: string): boolean =>
    existsSync(join(path, file)) && !fileHasExactText(join(path, file), all.get(file) ?? '');
  const kept = [...new Set([...all.keys(), '.gitignore'])].filter(isKept);
  const files = new Map([...all].filter(([file]) => !kept.includes(file)));
  const additions = linesToAddToExistingFiles(path, all, language, layout);
  const hint = `name a new folder: ${newProjectCommand(name, server === true, host.folder)}`;
  writeProject({ path, shown: path === host.folder ? 'this folder' : folder }, files, hint);

  const tools = language.tools.map(checkBuildTool);
  const problems = tools.flatMap(({ problem }) => problem ?? []);
  const status = problems.length === 0 ? EXIT_STATUS.ok : EXIT_STATUS.failed;
  const { programs } = language;
  const isBuilt = files.has(PROJECT_FILE_NAME);
  const steps = [
    path === host.folder
      ? []
      : `cd ${shellQuoted(folder.startsWith('-') ? `./${folder}` : folder)}`,
    buildStepsBeforeTests(language, 0, isBuilt, below),
    `${host.script === undefined ? commandName() : invocationCommandFor(path, host.script)} ${adapterTestCommands(programs[0], isBuilt)[0]}`,
  ].flat();
  const next = steps.join(' && ');
  const pack = `npm pack --silent ${shellQuoted(packageRoot())}`;
  if (json) {
    const project = {
      language: name,
      folder: path,
      files: [...files.keys()].sort(),
      kept,
      additions,
    };
    writeJson(host.out, { type: 'project', ...project, programs, tools, next, pack, status });
    return status;
  }
  const style = textStylesFor(host.out);
  const rows = [
    ...programs.map((program) => [program.edit, `the adapter for ${program.for}`]),
    [PROJECT_FILE_NAME, 'the adapter that commands in this folder build and test'],
    [FIRST_TEST_PATH, 'a first test'],
    [posix.join(below, layout.readme), 'how to replace the example with your library'],
    [posix.join(below, PROJECT_GUIDE_FILE), 'the commands to run, and the CI workflows'],
  ];
  const width = Math.max(...rows.map(([file]) => file.length));
  const where = printable(folder === '.' ? 'this folder' : folder);
  const addition = ({ file, lines, note }: LinesToAdd, purpose = 'Add'): string[] => [
    `${purpose} to ${file}:`,
    ...lines.map((line) => `  ${style.strong(printable(line))}`),
    ...(note === undefined ? [] : [note]),
    '',
  ];
  const lines = [
    layout.isEdited === true
      ? `The kit is already in ${where}, and stays as it is. \`${commandName()} init --update\` replaces an older one.`
      : `Wrote ${files.size} files to ${where}, with a small example Raft and its adapter.`,
    ...(below === '' ? [] : [`The kit and the example are in ${below}, apart from your own code.`]),
    '',
    ...rows.map(([file, what]) => `  ${file.padEnd(width)}  ${style.faint(what)}`),
    '',
    ...(kept.length === 0 ? [] : [`Left as they were: ${kept.join(', ')}`, '']),
    ...additions.flatMap((one) => addition(one)),
    problems.length === 0 ? 'To try it:' : 'Once the tools below are installed, try it:',
    ...(commandShell() === 'sh' ? [next] : steps).map((step) => `  ${style.strong(step)}`),
    '',
    ...(server
      ? [
          'To connect your own Raft, read:',
          `  ${style.strong(printable(join(packageRoot(), SERVER_GUIDE_PATH)))}`,
          '',
        ]
      : []),
    ...(below === '' || server
      ? []
      : addition(linesToImportUserLibrary(path, language, below), 'To use your library, add')),
    'The CI workflows install Whitewater from a file. Create it in the project’s folder, and commit it:',
    `  ${style.strong(pack)}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  for (const problem of problems) host.err.write(`whitewater: ${problem}\n`);
  return status;
}

export function resolveLanguageName(typed: string): string {
  const word = typed.toLowerCase();
  const name = Object.hasOwn(LANGUAGE_ALIASES, word) ? LANGUAGE_ALIASES[word] : word;
  if (Object.hasOwn(KIT_LANGUAGES, name)) return name;
  throw new UsageError(
    `there is no kit for ${shellQuoted(typed)}`,
    `the languages are: ${Object.keys(KIT_LANGUAGES).join(', ')}`,
    'an adapter in any other language reads and writes lines of JSON: see docs/reference/protocol.md',
  );
}

/**
 * Warns if the kit does not work on this operating system. The project is still written, because it
 * may be meant for a container or for CI.
 */
export function warnOfUnsupportedOs({ lacks }: KitLanguage, kit: string, host: CommandHost): void {
  const needed = lacks?.(process.platform);
  if (needed === undefined) return;
  const place = process.platform === 'win32' ? 'WSL' : 'a Linux container';
  host.err.write(`warning: the kit for ${kit} needs ${needed}; build and run it in ${place}\n`);
}

function requireServerKit(name: string): KitLanguage {
  const language = withServerExample(KIT_LANGUAGES[name]);
  if (language === undefined)
    throw serverUnsupportedError(`the kit for ${name} does not carry a Raft’s own sockets`);
  return language;
}

function serverUnsupportedError(message: string): UsageError {
  const names = Object.keys(KIT_LANGUAGES).filter(
    (name) => KIT_LANGUAGES[name].server !== undefined,
  );
  return new UsageError(
    message,
    `type ${commandName()} init LANGUAGE --server, with one of: ${names.join(', ')}`,
    `in other languages, leave out --server, and give the Raft a transport: see ${SERVER_GUIDE_PATH}`,
  );
}
