// Builds the contents of the files that `init` writes for a new project.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { PROJECT_FILE, projectFileText } from '../../system/project-file.ts';
import { packageRoot } from '../../system/version.ts';
import { NEWEST_EDITION } from '../../../sim/index.ts';
import { shellQuoted } from '../../../sim/view/index.ts';
import { withStamp } from './kit.ts';
import {
  isForServer,
  type Language,
  languageInSubfolder,
  languageForPlatform,
  splitCommands,
  type ExampleAdapter,
  SERVER_FOLDER,
} from './languages.ts';
import { packagedProject } from './packaged.ts';
import { NIGHTLY_WORKFLOW, packageFile, PUSH_WORKFLOW, workflows } from './workflows.ts';

/** Matches the example Rafts and adapters for libraries, which a server's project does not need. */
const LIBRARY_EXAMPLE_PATHS = /^([^/]+\.(go|py|mjs)$|(raft|lab|src)(\/|$)|README\.md)/;

export const FIRST_TEST = 'scenarios/first.raft';

export const GUIDE = 'WHITEWATER.md';

/** The lines of .gitignore for the folders that Whitewater's commands write. */
export const IGNORED_OUTPUT = 'whitewater-out/\nwhitewater-pages/\n';

export const SERVER_GUIDE = 'docs/connecting.md';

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
export function projectFiles(
  language: Language,
  platform = process.platform,
  hasConfig = false,
  layout = TOP_LEVEL_LAYOUT,
): Map<string, string> {
  const { below } = layout;
  const here = languageForPlatform(platform, language);
  const { build, adapter } = here.commands(below);
  const { install } = language.commands(below);
  const [onLinux] = languageInSubfolder(below, language).programs;
  const config = { adapter, build, sources: language.sources, edition: NEWEST_EDITION };
  return new Map([
    // If the kit is already installed, keep its files. Add only the example server, and the script
    // that the project file's `build` command runs, which an older kit may lack.
    ...placedInLayout(
      isForServer(language) ? serverFiles(language) : kitFiles(language),
      language,
      layout,
    ).filter(
      ([file]) =>
        layout.isEdited !== true ||
        file.startsWith(posix.join(below, SERVER_FOLDER)) ||
        build?.endsWith(` ${file}`),
    ),
    ...(below === ''
      ? [['.gitignore', `${language.ignored.join('\n')}\n${IGNORED_OUTPUT}`] as const]
      : []),
    ...workflows(language, {
      ...(hasConfig && adapter === onLinux.adapter ? { build: install } : onLinux),
      ...(!hasConfig && { suiteEdition: NEWEST_EDITION }),
    }),
    ...firstTestFiles(),
    [posix.join(below, GUIDE), guide(languageInSubfolder(below, here), hasConfig, layout)],
    ...(hasConfig ? [[PROJECT_FILE, projectFileText(config)] as const] : []),
  ]);
}

/** The files of the kit and its example, by their paths relative to the kit's own folder. */
export function kitFiles(language: Language): Map<string, string> {
  const all = packagedProject(language);
  return new Map(all.filter(([file]) => isForServer(language) || !file.startsWith(SERVER_FOLDER)));
}

function serverFiles(language: Language): Map<string, string> {
  const all = packagedProject(language, LIBRARY_EXAMPLE_PATHS);
  const readme = `# Connect your Raft server

\`${SERVER_FOLDER}\` has a small example server. Edit its adapter, \`${language.programs[0].edit}\`, so that it starts your server.
The steps are in \`${SERVER_GUIDE}\` in Whitewater's package, which is usually in \`node_modules/whitewater\`.
`;
  return new Map([...all, ['README.md', readme]]);
}

function placedInLayout(
  kit: Map<string, string>,
  language: Language,
  { below, readme }: KitLayout,
): [path: string, text: string][] {
  if (below !== '') kit.set('.gitignore', `${language.ignored.join('\n')}\n`);
  const fitted = [...kit].map(([file, text]): [string, string] => [
    file === 'README.md' ? readme : file,
    file === 'tsconfig.json' && below !== ''
      ? withParentSources(text)
      : text.replaceAll('](../README.md', `](../${readme}`),
  ]);
  return withStamp(language, fitted).map(([file, text]) => [posix.join(below, file), text]);
}

/**
 * Edits tsconfig.json so that the adapter can import sources from the parent folder. Both
 * package.json files are copied to `dist`, so that each compiled file keeps its module type. They
 * are in `include`, not `files`, because the parent's may be missing.
 */
function withParentSources(tsconfig: string): string {
  return tsconfig
    .replace('"rootDir": "."', '"rootDir": ".."')
    .replace('"include": [', '$&"package.json", "../package.json", ');
}

/** The files that `init` writes if no language is named: only the example scenarios/first.raft. */
export function firstTestFiles(): Map<string, string> {
  return new Map([[FIRST_TEST, readFileSync(join(packageRoot(), 'adapters/first.raft'), 'utf8')]]);
}

/** The arguments of the `whitewater` commands that test an adapter, in the recommended order. */
export function adapterTestCommands({ adapter }: ExampleAdapter, hasConfig = false): string[] {
  if (hasConfig) return ['check-adapter', 'run scenarios', 'suite', 'fuzz --minutes 5'];
  const option = `--adapter ${shellQuoted(adapter)}`;
  return [
    `check-adapter ${shellQuoted(adapter)}`,
    `run scenarios ${option}`,
    `suite ${option} --edition ${NEWEST_EDITION}`,
    `fuzz ${option} --minutes 5`,
  ];
}

/**
 * Returns the commands that the user must type before testing the example adapter `programs[at]`.
 * With a project file, Whitewater builds the first adapter itself, so only its install step is
 * left.
 */
export function buildStepsBeforeTests(
  language: Language,
  at: number,
  hasConfig: boolean,
  below: string,
): string[] {
  const step =
    hasConfig && at === 0 ? language.commands(below).install : language.programs[at].build;
  return step === undefined ? [] : splitCommands(step);
}

function guide(language: Language, hasConfig: boolean, layout: KitLayout): string {
  const { programs } = language;
  const { readme } = layout;
  const [up, where] =
    layout.below === '' ? ['', ''] : ['../', ' Type all commands in the folder above this one.'];
  const [named, accept] = hasConfig
    ? [
        `[${PROJECT_FILE}](${up}${PROJECT_FILE}) names the first adapter below, so commands in its\nfolder need no \`--adapter\`. They first run its \`build\`, if it has one, and \`--watch\` follows its \`sources\`.\nIts \`edition\` keeps the meaning of your tests and the runs of \`fuzz\` when you upgrade Whitewater.\nTo use another adapter, put its commands there.\n\n`,
        `add \`"known": "known.json"\` to \`${PROJECT_FILE}\`.\nThen add \`--update-known\``,
      ]
    : ['', 'add `--known known.json --update-known`'];
  const sections = programs.map((program, at) => {
    const checks = adapterTestCommands(program, hasConfig && at === 0);
    const commands = [
      buildStepsBeforeTests(language, at, hasConfig, layout.below),
      checks.map((one) => `whitewater ${one}`),
    ];
    const lines = commands.flat().map((command) => `$ ${command}\n`);
    return `## For ${program.for}\n\nThe adapter is \`${program.edit}\`.\n\n\`\`\`console\n${lines.join('')}\`\`\`\n`;
  });
  return `# Test your Raft with Whitewater

This project works as it is, on a small example Raft. [${readme}](${readme}) explains how to replace
that Raft with yours. The guide is \`${isForServer(language) ? SERVER_GUIDE : 'docs/testing-your-library.md'}\` in Whitewater's package, which is
usually in \`node_modules/whitewater\`.

Run \`check-adapter\` first, because a faulty adapter looks like a faulty library. A bug in your Raft
can fail that check too. \`run\` runs your
own tests, such as [${FIRST_TEST}](${up}${FIRST_TEST}). \`suite\` runs Whitewater's tests, and
\`fuzz\` searches for bugs with random faults. If Whitewater is not on your PATH, put \`npx --no-install\`
before \`whitewater\`.${where}

After you upgrade Whitewater, \`whitewater init --update\` replaces the kit. So do not edit or format the
files in ${language.kitFolders.map((one) => `\`${posix.join(layout.below, one)}\``).join(', ')}.

${named}${sections.join('\n')}
## In CI

The project has two workflows for GitHub Actions. Both use the adapter in \`${programs[0].edit}\`.

- [The workflow for pushes and pull requests](${up}${PUSH_WORKFLOW}) has a fixed seed and a fixed
  number of runs, so a commit always gets the same result.
- [The nightly workflow](${up}${NIGHTLY_WORKFLOW}) searches with a new seed. It fails if it finds a
  bug, which is then in its summary and artifacts. It blocks no push.

Both install Whitewater from \`${packageFile()}\`, so commit that file. To create it, run
\`npm pack FOLDER\`, where FOLDER is Whitewater's package.

If your library has bugs that you cannot fix yet, ${accept} to \`suite\` and
\`fuzz\`, and commit the files that they write. CI then fails only on other bugs. See \`docs/ci.md\` in
Whitewater's package.
`;
}
