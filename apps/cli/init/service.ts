// `whitewater init service`: a project that tests a small service, for the user to replace.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { projectFileText } from '../../system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { invocationCommandFor } from '../../system/common/started.ts';
import { packageRoot } from '../../system/common/version.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import type { InitOptions } from './action.ts';
import { GITIGNORE_OUTPUT_LINES } from './project.ts';
import { githubWorkflowFiles, PUSH_WORKFLOW_PATH } from './workflows.ts';
import { isPathTaken, writeProject } from '../shared/kits/write.ts';

const MODULE = 'service.mjs';
/** The files that are copied from examples/service, and what each is for. */
const EXAMPLE_FILES = {
  'locks.mjs': 'a small state machine: replace it with yours',
  [MODULE]: 'its workload and its invariants',
  'scenarios/first.raft': 'a first test',
};

export function initServiceCommand(
  folder: string,
  { server, json }: InitOptions,
  host: CommandHost,
): ExitStatus {
  if (server) throw new UsageError('--server is for a Raft, not a service', 'leave it out');
  const path = resolve(host.folder, folder);
  const shown = path === host.folder ? 'this folder' : folder;
  const hasGitignore = isPathTaken(join(path, '.gitignore'));
  const files = new Map([
    ...Object.keys(EXAMPLE_FILES).map((file): [string, string] => [
      file,
      readFileSync(join(packageRoot(), 'examples/service', file), 'utf8'),
    ]),
    [PROJECT_FILE_NAME, projectFileText({ service: `./${MODULE}` })],
    ...githubWorkflowFiles({}, {}),
  ]);
  if (!hasGitignore) files.set('.gitignore', GITIGNORE_OUTPUT_LINES);
  writeProject({ path, shown }, files, `name a new folder: ${commandName()} init service FOLDER`);

  const program =
    host.script === undefined ? commandName() : invocationCommandFor(path, host.script);
  const enter = `cd ${shellQuoted(folder.startsWith('-') ? `./${folder}` : folder)}`;
  const steps = [...(path === host.folder ? [] : [enter]), `${program} fuzz`];
  const pack = `npm pack --silent ${shellQuoted(packageRoot())}`;
  const status = EXIT_STATUS.ok;
  if (json) {
    const project = { language: null, folder: path, files: [...files.keys()].sort() };
    const next = steps.join(' && ');
    writeJson(host.out, {
      type: 'project',
      ...project,
      programs: [],
      tools: [],
      next,
      pack,
      status,
    });
    return status;
  }
  const { strong, faint } = textStylesFor(host.out);
  const rows = Object.entries({
    ...EXAMPLE_FILES,
    [PROJECT_FILE_NAME]: `tells commands in this folder to test ${MODULE}`,
    [PUSH_WORKFLOW_PATH]: 'tests each push; another workflow searches every night',
  });
  const width = Math.max(...rows.map(([file]) => file.length));
  const lines = [
    `Wrote ${files.size} files to ${printable(shown)}.`,
    '',
    ...rows.map(([file, what]) => `  ${file.padEnd(width)}  ${faint(what)}`),
    '',
    ...(hasGitignore
      ? ['Add to .gitignore:', GITIGNORE_OUTPUT_LINES.replace(/^(?=.)/gm, '  ')]
      : []),
    'To try it:',
    ...steps.map((step) => `  ${strong(printable(step))}`),
    '',
    `Then follow ${printable(join(packageRoot(), 'docs/testing-your-service.md'))}`,
    '',
    'The CI workflows install Whitewater from a file. Create it in the project’s folder, and commit it:',
    `  ${strong(pack)}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  return status;
}
