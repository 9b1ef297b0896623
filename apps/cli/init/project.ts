// Builds the contents of the files that `init` writes for a new project.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { projectFileText } from '../../system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { packageRoot } from '../../system/common/version.ts';
import { shellQuoted } from '../../command-line/index.ts';
import { withKitManifest } from '../shared/kits/kit.ts';
import {
  usesServerExample,
  type KitLanguage,
  withKitInSubfolder,
  withCommandsForPlatform,
  splitChainedCommands,
  type ExampleAdapter,
  EXAMPLE_SERVER_FOLDER,
} from '../shared/kits/languages.ts';
import { readKitWithExamples } from './packaged.ts';
import {
  NIGHTLY_WORKFLOW_PATH,
  packageTarballName,
  PUSH_WORKFLOW_PATH,
  githubWorkflowFiles,
} from './workflows.ts';

/** Matches the example Rafts and adapters for libraries, which a server's project does not need. */
const LIBRARY_EXAMPLE_PATHS = /^([^/]+\.(go|py|mjs)$|(raft|lab|src)(\/|$)|README\.md)/;

export const FIRST_TEST_PATH = 'scenarios/first.raft';

export const PROJECT_GUIDE_FILE = 'WHITEWATER.md';

/** The lines of .gitignore for the folders that Whitewater's commands write. */
export const GITIGNORE_OUTPUT_LINES = 'whitewater-out/\nwhitewater-pages/\n';

export const SERVER_GUIDE_PATH = 'docs/connecting.md';

/** Where in a project the kit and its example adapter are. */
export interface KitLayout {
  /** The subfolder of the kit and its example. Empty if they are at the top of the project. */
  readonly below: string;
  /** The file name of the kit's README. */
  readonly readme: string;
  /** Whether the kit is already there from an earlier `init`, and may have been edited since. */
  readonly isEdited?: boolean;
}

export const TOP_LEVEL_LAYOUT: KitLayout = { below: '', readme: 'README.md' };

/**
 * Returns the text of each file of a new project, by path. The commands in the files suit
 * `platform`, except in the CI workflows, which always run on Linux.
 */
export function newProjectFiles(
  language: KitLanguage,
  platform = process.platform,
  layout = TOP_LEVEL_LAYOUT,
): Map<string, string> {
  const { below } = layout;
  const here = withCommandsForPlatform(platform, language);
  const { build, adapter } = here.commands(below);
  const { install } = language.commands(below);
  const [onLinux] = withKitInSubfolder(below, language).programs;
  const config = { adapter, build, sources: language.sources };
  return new Map([
    // If the kit is already installed, keep its files. Add only the example server.
    ...applyKitLayout(
      usesServerExample(language)
        ? kitAndServerExampleFiles(language)
        : kitAndExampleFiles(language),
      language,
      layout,
    ).filter(
      ([file]) =>
        layout.isEdited !== true || file.startsWith(posix.join(below, EXAMPLE_SERVER_FOLDER)),
    ),
    ...(below === ''
      ? [['.gitignore', `${language.ignored.join('\n')}\n${GITIGNORE_OUTPUT_LINES}`] as const]
      : []),
    ...githubWorkflowFiles(language, adapter === onLinux.adapter ? { build: install } : onLinux),
    ...firstTestFiles(),
    [
      posix.join(below, PROJECT_GUIDE_FILE),
      renderProjectGuide(withKitInSubfolder(below, here), layout),
    ],
    [PROJECT_FILE_NAME, projectFileText(config)],
  ]);
}

/** The files of the kit and its example, by their paths relative to the kit's own folder. */
export function kitAndExampleFiles(language: KitLanguage): Map<string, string> {
  const all = readKitWithExamples(language);
  return new Map(
    all.filter(([file]) => usesServerExample(language) || !file.startsWith(EXAMPLE_SERVER_FOLDER)),
  );
}

function kitAndServerExampleFiles(language: KitLanguage): Map<string, string> {
  const all = readKitWithExamples(language, LIBRARY_EXAMPLE_PATHS);
  const readme = `# Connect your Raft server

\`${EXAMPLE_SERVER_FOLDER}\` has a small example server. Edit its adapter, \`${language.programs[0].edit}\`, so that it starts your server.
The steps are in \`${SERVER_GUIDE_PATH}\` in Whitewater's package, which is usually in \`node_modules/whitewater\`.
`;
  return new Map([...all, ['README.md', readme]]);
}

function applyKitLayout(
  kit: Map<string, string>,
  language: KitLanguage,
  { below, readme }: KitLayout,
): [path: string, text: string][] {
  if (below !== '') kit.set('.gitignore', `${language.ignored.join('\n')}\n`);
  const fitted = [...kit].map(([file, text]): [string, string] => [
    file === 'README.md' ? readme : file,
    file === 'tsconfig.json' && below !== ''
      ? tsconfigWithParentSources(text)
      : text.replaceAll('](../README.md', `](../${readme}`),
  ]);
  return withKitManifest(language, fitted).map(([file, text]) => [posix.join(below, file), text]);
}

/**
 * Edits tsconfig.json so that the adapter can import sources from the parent folder. Both
 * package.json files are copied to `dist`, so that each compiled file keeps its module type. They
 * are in `include`, not `files`, because the parent's may be missing.
 */
function tsconfigWithParentSources(tsconfig: string): string {
  return tsconfig
    .replace('"rootDir": "."', '"rootDir": ".."')
    .replace('"include": [', '$&"package.json", "../package.json", ');
}

/** The files that `init` writes if no language is named: only the example scenarios/first.raft. */
export function firstTestFiles(): Map<string, string> {
  return new Map([
    [FIRST_TEST_PATH, readFileSync(join(packageRoot(), 'adapters/first.raft'), 'utf8')],
  ]);
}

/** The arguments of the `whitewater` commands that test an adapter, in the recommended order. */
export function adapterTestCommands({ adapter }: ExampleAdapter, isOfProject = false): string[] {
  if (isOfProject) return ['check-adapter', 'run scenarios', 'suite', 'fuzz --minutes 5'];
  const option = `--adapter ${shellQuoted(adapter)}`;
  return [
    `check-adapter ${shellQuoted(adapter)}`,
    `run scenarios ${option}`,
    `suite ${option}`,
    `fuzz ${option} --minutes 5`,
  ];
}

/**
 * Returns the commands that the user must type before testing the example adapter `programs[at]`.
 * If the project file names it, Whitewater builds it, so only the install step is left.
 */
export function buildStepsBeforeTests(
  language: KitLanguage,
  at: number,
  isOfProject: boolean,
  below: string,
): string[] {
  const step = isOfProject ? language.commands(below).install : language.programs[at].build;
  return step === undefined ? [] : splitChainedCommands(step);
}

function renderProjectGuide(language: KitLanguage, layout: KitLayout): string {
  const { programs } = language;
  const { readme } = layout;
  const [up, where] =
    layout.below === '' ? ['', ''] : ['../', ' Type all commands in the folder above this one.'];
  const named = `[${PROJECT_FILE_NAME}](${up}${PROJECT_FILE_NAME}) names the first adapter below, so commands in its\nfolder need no \`--adapter\`. They first run its \`build\`, if it has one, and \`--watch\` follows its \`sources\`.\nTo use another adapter, put its commands there.\n\n`;
  const sections = programs.map((program, at) => {
    // A library's first adapter is a black box, on which `suite` ends with an error.
    const isBlackBox = at === 0 && !usesServerExample(language);
    const checks = adapterTestCommands(program, at === 0).filter(
      (command) => !(isBlackBox && command === 'suite'),
    );
    const suiteNote = isBlackBox
      ? `\nThis adapter is a black box, and the suite needs to know who leads. So take step 1 of [${readme}](${readme})\nbefore you run \`whitewater suite\`.\n`
      : '';
    const commands = [
      buildStepsBeforeTests(language, at, at === 0, layout.below),
      checks.map((one) => `whitewater ${one}`),
    ];
    const lines = commands.flat().map((command) => `$ ${command}\n`);
    return `## For ${program.for}\n\nThe adapter is \`${program.edit}\`.\n\n\`\`\`console\n${lines.join('')}\`\`\`\n${suiteNote}`;
  });
  return `# Test your Raft with Whitewater

This project works as it is, on a small example Raft. [${readme}](${readme}) explains how to replace
that Raft with yours. The guide is \`${usesServerExample(language) ? SERVER_GUIDE_PATH : 'docs/testing-your-library.md'}\` in Whitewater's package, which is
usually in \`node_modules/whitewater\`.

Run \`check-adapter\` first, because a faulty adapter looks like a faulty library. A bug in your Raft
can fail that check too. \`run\` runs your
own tests, such as [${FIRST_TEST_PATH}](${up}${FIRST_TEST_PATH}). \`suite\` runs Whitewater's tests, and
\`fuzz\` searches for bugs with random faults. If Whitewater is not on your PATH, put \`npx --no-install\`
before \`whitewater\`.${where}

After you upgrade Whitewater, \`whitewater init --update\` replaces the kit. So do not edit or format the
files in ${language.kitFolders.map((one) => `\`${posix.join(layout.below, one)}\``).join(', ')}.

${named}${sections.join('\n')}
## In CI

The project has two workflows for GitHub Actions. Both use the adapter in \`${programs[0].edit}\`.

- [The workflow for pushes and pull requests](${up}${PUSH_WORKFLOW_PATH}) has a fixed seed and a fixed
  number of runs, so a commit always gets the same result.
- [The nightly workflow](${up}${NIGHTLY_WORKFLOW_PATH}) searches with a new seed. It fails if it finds a
  bug, which is then in its summary and artifacts. It blocks no push.

Both install Whitewater from \`${packageTarballName()}\`, so commit that file. To create it, run
\`npm pack FOLDER\`, where FOLDER is Whitewater's package.

If your library has bugs that you cannot fix yet, add \`"known": "known.json"\` to \`${PROJECT_FILE_NAME}\`.
Then add \`--update-known\` to \`suite\` and
\`fuzz\`, and commit the files that they write. CI then fails only on other bugs. See \`docs/ci.md\` in
Whitewater's package.
`;
}
