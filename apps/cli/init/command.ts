// `whitewater init`: writes a first test, or a project with a kit, an adapter and a small Raft.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { type Host, writeJson } from '../../system/host.ts';
import { PROJECT_FILE } from '../../system/project-file.ts';
import { commandIn } from '../../system/started.ts';
import { packageRoot } from '../../system/version.ts';
import { commandName, printable, quoted } from '../../../sim/view/index.ts';
import { paintFor } from '../paint.ts';
import { ALIASES, type Language, languageOn, LANGUAGES } from './languages.ts';
import { checksOf, FIRST_TEST, firstFiles, projectFiles } from './project.ts';
import { checkTool } from './toolchain.ts';
import { hasText, writeProject } from './write.ts';

interface InitOptions {
  readonly config?: true | undefined;
  readonly json?: true | undefined;
}

/** Writes a test for the built-in Raft. */
export function firstTestCommand({ config, json }: InitOptions, host: Host): ExitStatus {
  if (config) {
    throw new UsageError(
      '--config needs a language, because the file names an adapter',
      `type ${commandName()} init LANGUAGE --config, with one of: ${Object.keys(LANGUAGES).join(', ')}`,
      `if you have an adapter, save this as ${PROJECT_FILE}: { "adapter": "./my-adapter" }`,
    );
  }
  const files = firstFiles();
  const next = `${commandName()} run ${FIRST_TEST}`;
  writeProject({ path: host.folder, shown: 'this folder' }, files, `to run it: ${next}`);
  const status = EXIT.ok;
  if (json) {
    const project = { language: null, folder: host.folder, files: [...files.keys()] };
    writeJson(host.out, { type: 'project', ...project, programs: [], tools: [], next, status });
    return status;
  }
  const { strong } = paintFor(host.out);
  const lines = [
    `Wrote ${FIRST_TEST}. To run it, and to watch it in a browser:`,
    `  ${strong(next)}`,
    `  ${strong(`${commandName()} view ${FIRST_TEST}`)}`,
    '',
    `To test your own Raft, name its language (${Object.keys(LANGUAGES).join(', ')}):`,
    `  ${strong(`${commandName()} init LANGUAGE --config`)}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  return status;
}

/** Ends with 1 if the project was written, but a tool to build it is missing or too old. */
export function initCommand(
  typed: string,
  folder: string,
  { config, json }: InitOptions,
  host: Host,
): ExitStatus {
  const name = nameOf(typed);
  const language = languageOn(process.platform, LANGUAGES[name]);
  const path = resolve(host.folder, folder);
  const files = config ? filesWithConfig(LANGUAGES[name], path) : projectFiles(LANGUAGES[name]);
  const hint = `name a new folder: ${commandName()} init ${name} ${freeName(host.folder)}${config ? ' --config' : ''}`;
  writeProject({ path, shown: path === host.folder ? 'this folder' : folder }, files, hint);

  const tools = language.tools.map(checkTool);
  const problems = tools.flatMap(({ problem }) => problem ?? []);
  const status = problems.length === 0 ? EXIT.ok : EXIT.failed;
  const { programs } = language;
  const next = [
    path === host.folder ? [] : `cd ${quoted(folder.startsWith('-') ? `./${folder}` : folder)}`,
    programs[0].build ?? [],
    `${host.script === undefined ? commandName() : commandIn(path, host.script)} ${checksOf(programs[0], config)[0]}`,
  ]
    .flat()
    .join(' && ');
  const pack = `npm pack --silent ${quoted(packageRoot())}`;
  if (json) {
    const project = { language: name, folder: path, files: [...files.keys()].sort() };
    writeJson(host.out, { type: 'project', ...project, programs, tools, next, pack, status });
    return status;
  }
  const style = paintFor(host.out);
  const rows = [
    ...programs.map((program) => [program.edit, `the adapter for ${program.for}`]),
    ...(config ? [[PROJECT_FILE, 'the adapter that commands in this folder test']] : []),
    [FIRST_TEST, 'a first test'],
    ['README.md', 'how to replace the example with your library'],
    ['WHITEWATER.md', 'the commands to run, and the CI workflows'],
  ];
  const width = Math.max(...rows.map(([file]) => file.length));
  const lines = [
    `Wrote ${files.size} files to ${printable(folder)}, with a small example Raft and its adapter.`,
    '',
    ...rows.map(([file, what]) => `  ${file.padEnd(width)}  ${style.faint(what)}`),
    '',
    problems.length === 0 ? 'To try it:' : 'Once the tools below are installed, try it:',
    `  ${style.strong(next)}`,
    '',
    'The CI workflows install Whitewater from a file. Create it in the new folder, and commit it:',
    `  ${style.strong(pack)}`,
    ...(config
      ? []
      : [
          '',
          `With --config, init also writes ${PROJECT_FILE}, so that commands need no --adapter.`,
        ]),
  ];
  host.out.write(`${lines.join('\n')}\n`);
  for (const problem of problems) host.err.write(`whitewater: ${problem}\n`);
  return status;
}

/** What `init` without `--config` has written into the folder stays. */
function filesWithConfig(language: Language, folder: string): Map<string, string> {
  const kept = [...projectFiles(language)].filter(([file, text]) =>
    hasText(join(folder, file), text),
  );
  return new Map([...projectFiles(language, process.platform, true), ...kept]);
}

function nameOf(typed: string): string {
  const word = typed.toLowerCase();
  const name = Object.hasOwn(ALIASES, word) ? ALIASES[word] : word;
  if (Object.hasOwn(LANGUAGES, name)) return name;
  throw new UsageError(
    `there is no kit for ${quoted(typed)}`,
    `the languages are: ${Object.keys(LANGUAGES).join(', ')}`,
    'an adapter in any other language reads and writes lines of JSON: see docs/reference/protocol.md',
  );
}

function freeName(parent: string): string {
  for (let count = 1; ; count++) {
    const name = count === 1 ? 'whitewater-adapter' : `whitewater-adapter-${count}`;
    if (!existsSync(join(parent, name))) return name;
  }
}
