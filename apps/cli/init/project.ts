// The files of a new project.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { packageRoot, packageVersion } from '../../system/version.ts';
import { quoted } from '../../../sim/view/index.ts';
import { type Language, languageOn, type Program } from './languages.ts';

/** What builds leave behind, the kits' own tests and linters, and a name from 0.5.0. */
const LEFT_OUT =
  /^(\.(?!cargo$).*|target|bin|dist|node_modules|__pycache__|tests?|course|.*_test\.go|ruff\.toml|lint-requirements\.txt|protocol\.mjs)$/;

export const FIRST_TEST = 'scenarios/first.raft';
const WORKFLOW = '.github/workflows/whitewater.yml';

/** The text of each file, by its path in the project. The workflow is for Linux on every platform. */
export function projectFiles(language: Language, platform = process.platform): Map<string, string> {
  const adapters = join(packageRoot(), 'adapters');
  const ignored = [...language.ignored, 'whitewater-out/', 'whitewater-pages/'];
  return new Map([
    ...copies(join(adapters, language.folder), ''),
    ['.gitignore', `${ignored.join('\n')}\n`],
    [WORKFLOW, workflow(language)],
    ...firstFiles(),
    ['WHITEWATER.md', guide(languageOn(platform, language))],
  ]);
}

/** What a project without an adapter has. */
export function firstFiles(): Map<string, string> {
  return new Map([[FIRST_TEST, readFileSync(join(packageRoot(), 'adapters/first.raft'), 'utf8')]]);
}

function copies(root: string, folder: string): [path: string, text: string][] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !LEFT_OUT.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory()) return copies(root, path);
      const text = readFileSync(join(root, path), 'utf8');
      return [[path, path.endsWith('.md') ? withoutLinksOutside(text, root, folder) : text]];
    });
}

/** A link that leaves the project becomes the name of a file in the package. */
function withoutLinksOutside(page: string, root: string, folder: string): string {
  return page.replace(/\[([^\]]+)\]\((\.\.[^)]*)\)/g, (link, text: string, target: string) => {
    if (!posix.join(folder, target).startsWith('..')) return link;
    const place = posix.join('adapters', basename(root), folder, target);
    return place.startsWith(text)
      ? `Whitewater's \`${place}\``
      : `${text} (Whitewater's \`${place}\`)`;
  });
}

/** The words after `whitewater` that test an adapter, in the order in which to use them. */
export function checksOf({ adapter }: Program): string[] {
  const option = `--adapter ${quoted(adapter)}`;
  return [
    `check-adapter ${quoted(adapter)}`,
    `run scenarios ${option}`,
    `suite ${option}`,
    `fuzz ${option} --minutes 5`,
  ];
}

/** The workflow uses the action in the installed package, so both have the same version. */
function workflow({ programs: [{ build, adapter }], setUp }: Language): string {
  const steps = [
    'uses: actions/checkout@v6',
    'uses: actions/setup-node@v6\n  with: { node-version: 22 }',
    setUp ?? [],
    `name: Install Whitewater
  env:
    # Commit this package, or set the repository's variable to its address or to a Git URL.
    WHITEWATER: \${{ vars.WHITEWATER || './${packageFile()}' }}
  run: npm install --prefix .whitewater "$WHITEWATER"`,
    `uses: ./.whitewater/node_modules/whitewater
  with:
    # If the project is a folder of your repository, name it here, and move this file and
    # the package to the top.
    working-directory: .
${build === undefined ? '' : `    build: ${build}\n`}    adapter: ${adapter}
    minutes: 5`,
  ].flat();
  return `name: Whitewater
on: { push: {}, pull_request: {} }
jobs:
  raft:
    runs-on: ubuntu-latest
    steps:
${steps.map((step) => `- ${step}`.replace(/^/gm, '      ')).join('\n')}
`;
}

function packageFile(): string {
  return `whitewater-${packageVersion()}.tgz`;
}

function guide({ programs }: Language): string {
  const sections = programs.map((program) => {
    const commands = [program.build ?? [], checksOf(program).map((one) => `whitewater ${one}`)];
    const lines = commands.flat().map((command) => `$ ${command}\n`);
    return `## For ${program.for}\n\nChange \`${program.edit}\`.\n\n\`\`\`console\n${lines.join('')}\`\`\`\n`;
  });
  return `# Test your Raft with Whitewater

This project works as it is, with a small Raft in the place of yours. [README.md](README.md) says how
to connect yours as a black box, and then add its status, messages and writes. \`docs/testing-your-library.md\` in
Whitewater's package says what to do about failures.

\`check-adapter\` checks the adapter, so make it pass first. \`run\` runs your own tests, such as
[${FIRST_TEST}](${FIRST_TEST}). \`suite\` runs those that ship, and \`fuzz\` makes random runs.

${sections.join('\n')}
## In CI

[The workflow](${WORKFLOW}) runs the first list of commands on GitHub, so change it if you use
another adapter. It installs \`${packageFile()}\`, so commit that file. \`npm pack FOLDER\` makes it
from the folder in which Whitewater is installed.

If your library fails today, add \`--known known.json --update-known\` to \`suite\` and \`fuzz\`, and commit
what they write. The job then fails only on other bugs. Whitewater's \`docs/ci.md\` has more.
`;
}
