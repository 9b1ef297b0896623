// `whitewater init tutorial` and `init skeleton`: the TypeScript projects with which the first two
// guides begin. Each has the kit, one Raft and one adapter.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { projectFileText } from '../../system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { packageRoot } from '../../system/common/version.ts';
import { printable } from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import type { InitOptions } from './action.ts';
import { withKitManifest } from '../shared/kits/kit.ts';
import { KIT_LANGUAGES } from '../shared/kits/languages.ts';
import { readPackagedKit } from './packaged.ts';
import { firstTestFiles, GITIGNORE_OUTPUT_LINES } from './project.ts';
import { checkBuildTool } from './toolchain.ts';
import { writeProject } from '../shared/kits/write.ts';

interface GuideProject {
  readonly page: string;
  /**
   * The source file that is copied to the new project's `src/raft.ts`, as a path relative to
   * adapters/javascript.
   */
  readonly raft: string;
  readonly about: string;
  /** The `stage` for the project file. Absent if the guide's Raft is complete. */
  readonly stage?: string;
}

const GUIDE_PROJECTS = {
  tutorial: { page: 'docs/tutorial.md', raft: 'src/raft.ts', about: 'a small example Raft' },
  skeleton: {
    page: 'docs/writing-a-raft.md',
    raft: 'guides/skeleton/raft.ts',
    about: 'your Raft, which is still empty',
    stage: 'elections',
  },
} satisfies Record<string, GuideProject>;

type GuideName = keyof typeof GUIDE_PROJECTS;

const GUIDE_LANGUAGE = KIT_LANGUAGES.typescript;

export function isGuideName(word: string): word is GuideName {
  return Object.hasOwn(GUIDE_PROJECTS, word);
}

/** Writes a guide's project, with a project file. Exits with 1 if npm is missing or too old. */
export function initGuideCommand(
  name: GuideName,
  folder: string,
  { server, json }: InitOptions,
  host: CommandHost,
): ExitStatus {
  if (server) {
    const hint = `type ${commandName()} init typescript --server`;
    throw new UsageError(`the ${name} has no server`, hint);
  }
  const path = resolve(host.folder, folder);
  const shown = path === host.folder ? 'this folder' : folder;
  const files = guideProjectFiles(name);
  writeProject({ path, shown }, files, `name a new folder: ${commandName()} init ${name} FOLDER`);

  const tools = GUIDE_LANGUAGE.tools.map(checkBuildTool);
  const problems = tools.flatMap(({ problem }) => problem ?? []);
  const status = problems.length === 0 ? EXIT_STATUS.ok : EXIT_STATUS.failed;
  const enter = `cd ${shellQuoted(folder.startsWith('-') ? `./${folder}` : folder)}`;
  const steps = [...(path === host.folder ? [] : [enter]), 'npm install'];
  if (json) {
    const project = { language: 'typescript', folder: path, files: [...files.keys()].sort() };
    const [programs, next] = [GUIDE_LANGUAGE.programs.slice(0, 1), steps.join(' && ')];
    writeJson(host.out, { type: 'project', ...project, programs, tools, next, status });
    return status;
  }
  const { strong, faint } = textStylesFor(host.out);
  const lines = [
    `Wrote ${files.size} files to ${printable(shown)}.`,
    '',
    `  src/raft.ts     ${faint(GUIDE_PROJECTS[name].about)}`,
    `  src/adapter.ts  ${faint('connects it to Whitewater')}`,
    '',
    'To begin:',
    ...steps.map((step) => `  ${strong(printable(step))}`),
    '',
    `Then follow ${printable(join(packageRoot(), GUIDE_PROJECTS[name].page))}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  for (const problem of problems) host.err.write(`whitewater: ${problem}\n`);
  return status;
}

function guideProjectFiles(name: GuideName): Map<string, string> {
  const { raft, stage }: GuideProject = GUIDE_PROJECTS[name];
  const { build, adapter } = GUIDE_LANGUAGE.commands('');
  const config = {
    adapter,
    build,
    sources: GUIDE_LANGUAGE.sources,
    stage,
  };
  return new Map([
    ...withKitManifest(GUIDE_LANGUAGE, [...readPackagedKit(GUIDE_LANGUAGE)]),
    ['package.json', readPackagedFile('package.json')],
    ['tsconfig.json', readPackagedFile('tsconfig.json')],
    ['src/raft.ts', rewriteImportsForSrcFolder(readPackagedFile(raft))],
    ['src/adapter.ts', rewriteImportsForSrcFolder(readPackagedFile(`guides/${name}/adapter.ts`))],
    ['.gitignore', `${GUIDE_LANGUAGE.ignored.join('\n')}\n${GITIGNORE_OUTPUT_LINES}`],
    [PROJECT_FILE_NAME, projectFileText(config)],
    ...(stage === undefined ? firstTestFiles() : []),
  ]);
}

function readPackagedFile(file: string): string {
  return readFileSync(join(packageRoot(), 'adapters', GUIDE_LANGUAGE.folder, file), 'utf8');
}

function rewriteImportsForSrcFolder(source: string): string {
  return source.replaceAll("'../../src/", "'./").replaceAll("'../../kit/", "'../kit/");
}
