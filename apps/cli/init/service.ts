// `whitewater init service`: a project that tests a small service, for the user to replace.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import {
  missingAmong,
  SERVICE_BUILD_FOLDER,
  typeScriptBuildOf,
} from '../../system/code/typescript-service.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { projectFileText } from '../../system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { invocationCommandFor } from '../../system/common/started.ts';
import { packageRoot } from '../../system/common/version.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import type { InitOptions } from './action.ts';
import { GITIGNORE_OUTPUT_LINES } from './project.ts';
import { githubWorkflowFiles, packageTarballName, PUSH_WORKFLOW_PATH } from './workflows.ts';
import { isPathTaken, writeProject } from '../shared/kits/write.ts';

/** A project's files, as [path, text, what it is for], and what else it needs. */
interface ServiceTemplate {
  readonly files: readonly (readonly [string, string, string])[];
  readonly ignored: string;
  readonly missingPackages: readonly string[];
}

const MACHINE_PURPOSE = 'a small state machine: replace it with yours';
const MODULE_PURPOSE = 'its workload and its invariants';

function example(file: string): string {
  return readFileSync(join(packageRoot(), 'examples', file), 'utf8');
}

function javaScriptTemplate(): ServiceTemplate {
  const project = projectFileText({ service: './service.mjs' });
  return {
    files: [
      ['locks.mjs', example('service/locks.mjs'), MACHINE_PURPOSE],
      ['service.mjs', example('service/service.mjs'), MODULE_PURPOSE],
      [PROJECT_FILE_NAME, project, 'tells commands in this folder to test service.mjs'],
    ],
    ignored: GITIGNORE_OUTPUT_LINES,
    missingPackages: [],
  };
}

function typeScriptTemplate(folder: string): ServiceTemplate {
  const place = existsSync(join(folder, 'src')) ? 'src/' : '';
  // A project often has a `service.ts` of its own.
  const module = `${place}locks.whitewater.ts`;
  const { project, files, missingPackages } = typeScriptBuildOf(module, folder);
  return {
    files: [
      [`${place}locks.ts`, example('service-typescript/locks.ts'), MACHINE_PURPOSE],
      [module, example('service-typescript/service.ts'), MODULE_PURPOSE],
      [
        PROJECT_FILE_NAME,
        projectFileText(project),
        'tells commands in this folder to build and test that',
      ],
      ...files.map(([file, text]) => [file, text, 'the options of that build'] as const),
    ],
    ignored: `${GITIGNORE_OUTPUT_LINES}${SERVICE_BUILD_FOLDER}/\n`,
    missingPackages,
  };
}

export function initServiceCommand(
  folder: string,
  { server, json }: InitOptions,
  host: CommandHost,
): ExitStatus {
  if (server) throw new UsageError('--server is for a Raft, not a service', 'leave it out');
  const path = resolve(host.folder, folder);
  const shown = path === host.folder ? 'this folder' : folder;
  const hasGitignore = isPathTaken(join(path, '.gitignore'));
  const isTypeScript = existsSync(join(path, 'tsconfig.json'));
  const template = isTypeScript ? typeScriptTemplate(path) : javaScriptTemplate();
  const { ignored, missingPackages } = template;
  const described = [
    ...template.files,
    ['scenarios/first.raft', example('service/scenarios/first.raft'), 'a first test'] as const,
  ];
  const files = new Map([
    ...described.map(([file, text]) => [file, text] as const),
    ...githubWorkflowFiles({}, { build: isTypeScript ? 'npm ci' : undefined }),
  ]);
  if (!hasGitignore) files.set('.gitignore', ignored);
  writeProject({ path, shown }, files, `name a new folder: ${commandName()} init service FOLDER`);

  const program =
    host.script === undefined ? commandName() : invocationCommandFor(path, host.script);
  const enter = `cd ${shellQuoted(folder.startsWith('-') ? `./${folder}` : folder)}`;
  const steps = [
    ...(path === host.folder ? [] : [enter]),
    ...missingPackages.map((name) => `npm install --save-dev ${name}`),
    `${program} fuzz`,
  ];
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
  const rows = [
    ...described.map(([file, , what]) => [file, what]),
    [PUSH_WORKFLOW_PATH, 'tests each push; another workflow searches every night'],
  ];
  const width = Math.max(...rows.map(([file]) => file.length));
  const lines = [
    `Wrote ${files.size} files to ${printable(shown)}.`,
    '',
    ...rows.map(([file, what]) => `  ${file.padEnd(width)}  ${faint(what)}`),
    '',
    ...(hasGitignore ? ['Add to .gitignore:', ignored.replace(/^(?=.)/gm, '  ')] : []),
    'To try it:',
    ...steps.map((step) => `  ${strong(printable(step))}`),
    '',
    `Then follow ${printable(join(packageRoot(), 'docs/testing-your-service.md'))}`,
    '',
    'The CI workflows install Whitewater from a file. Create it in the project’s folder, and commit it:',
    `  ${strong(pack)}`,
    ...(isTypeScript && missingAmong(['whitewater'], path).length > 0
      ? [
          'Your own tsc needs its types, so install that file:',
          `  ${strong(`npm install --save-dev ./${packageTarballName()}`)}`,
        ]
      : []),
  ];
  host.out.write(`${lines.join('\n')}\n`);
  return status;
}
