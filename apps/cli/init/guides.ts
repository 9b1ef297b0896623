// `whitewater init tutorial` and `init skeleton`: the TypeScript projects with which the first two
// guides begin. Each has the kit, one Raft and one adapter.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { type Host, writeJson } from '../../system/host.ts';
import { PROJECT_FILE, projectFileText } from '../../system/project-file.ts';
import { packageRoot } from '../../system/version.ts';
import { NEWEST_EDITION } from '../../../sim/index.ts';
import { commandName, printable, shellQuoted } from '../../../sim/view/index.ts';
import { textStylesFor } from '../paint.ts';
import type { InitOptions } from './command.ts';
import { withStamp } from './kit.ts';
import { LANGUAGES } from './languages.ts';
import { packagedKit } from './packaged.ts';
import { firstTestFiles, IGNORED_OUTPUT } from './project.ts';
import { checkTool } from './toolchain.ts';
import { writeProject } from './write.ts';

interface Guide {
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

const GUIDES = {
  tutorial: { page: 'docs/tutorial.md', raft: 'src/raft.ts', about: 'a small example Raft' },
  skeleton: {
    page: 'docs/writing-a-raft.md',
    raft: 'guides/skeleton/raft.ts',
    about: 'your Raft, which is still empty',
    stage: 'elections',
  },
} satisfies Record<string, Guide>;

type GuideName = keyof typeof GUIDES;

const LANGUAGE = LANGUAGES.typescript;

export function isGuide(word: string): word is GuideName {
  return Object.hasOwn(GUIDES, word);
}

/** Writes a guide's project, with a project file. Exits with 1 if npm is missing or too old. */
export function guideCommand(
  name: GuideName,
  folder: string,
  { server, json }: InitOptions,
  host: Host,
): ExitStatus {
  if (server) {
    const hint = `type ${commandName()} init typescript --server`;
    throw new UsageError(`the ${name} has no server`, hint);
  }
  const path = resolve(host.folder, folder);
  const shown = path === host.folder ? 'this folder' : folder;
  const files = guideProjectFiles(name);
  writeProject({ path, shown }, files, `name a new folder: ${commandName()} init ${name} FOLDER`);

  const tools = LANGUAGE.tools.map(checkTool);
  const problems = tools.flatMap(({ problem }) => problem ?? []);
  const status = problems.length === 0 ? EXIT.ok : EXIT.failed;
  const enter = `cd ${shellQuoted(folder.startsWith('-') ? `./${folder}` : folder)}`;
  const steps = [...(path === host.folder ? [] : [enter]), 'npm install'];
  if (json) {
    const project = { language: 'typescript', folder: path, files: [...files.keys()].sort() };
    const [programs, next] = [LANGUAGE.programs.slice(0, 1), steps.join(' && ')];
    writeJson(host.out, { type: 'project', ...project, programs, tools, next, status });
    return status;
  }
  const { strong, faint } = textStylesFor(host.out);
  const lines = [
    `Wrote ${files.size} files to ${printable(shown)}.`,
    '',
    `  src/raft.ts     ${faint(GUIDES[name].about)}`,
    `  src/adapter.ts  ${faint('connects it to Whitewater')}`,
    '',
    'To begin:',
    ...steps.map((step) => `  ${strong(printable(step))}`),
    '',
    `Then follow ${printable(join(packageRoot(), GUIDES[name].page))}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  for (const problem of problems) host.err.write(`whitewater: ${problem}\n`);
  return status;
}

function guideProjectFiles(name: GuideName): Map<string, string> {
  const { raft, stage }: Guide = GUIDES[name];
  const { build, adapter } = LANGUAGE.commands('');
  const config = { adapter, build, sources: LANGUAGE.sources, stage, edition: NEWEST_EDITION };
  const kit = [...packagedKit(LANGUAGE)].filter(([file]) => !LANGUAGE.shims?.includes(file));
  return new Map([
    ...withStamp(LANGUAGE, kit),
    ['package.json', readPackagedFile('package.json')],
    ['tsconfig.json', readPackagedFile('tsconfig.json')],
    ['src/raft.ts', withImportsFromSrc(readPackagedFile(raft))],
    ['src/adapter.ts', withImportsFromSrc(readPackagedFile(`guides/${name}/adapter.ts`))],
    ['.gitignore', `${LANGUAGE.ignored.join('\n')}\n${IGNORED_OUTPUT}`],
    [PROJECT_FILE, projectFileText(config)],
    ...(stage === undefined ? firstTestFiles() : []),
  ]);
}

function readPackagedFile(file: string): string {
  return readFileSync(join(packageRoot(), 'adapters', LANGUAGE.folder, file), 'utf8');
}

function withImportsFromSrc(source: string): string {
  return source.replaceAll("'../../src/", "'./").replaceAll("'../../kit/", "'../kit/");
}
