// The GitHub workflows of a new project: a repeatable check for pushes, and a nightly search.

import { packageVersion } from '../../system/common/version.ts';
import type { KitLanguage } from '../shared/kits/languages.ts';

export const PUSH_WORKFLOW_PATH = '.github/workflows/whitewater.yml';
export const NIGHTLY_WORKFLOW_PATH = '.github/workflows/whitewater-nightly.yml';

/**
 * The inputs that a workflow must pass to Whitewater's GitHub action besides the project file.
 */
interface GitHubActionInputs {
  readonly build?: string | undefined;
  readonly adapter?: string;
}

export function githubWorkflowFiles(
  language: Pick<KitLanguage, 'setUp'>,
  named: GitHubActionInputs,
): [path: string, text: string][] {
  const push = `# A commit always gets the same result. The nightly workflow searches for rarer bugs.
name: Whitewater
on: { push: {}, pull_request: {} }
permissions: { contents: read }
jobs:
  raft:
    runs-on: ubuntu-latest
    steps:
${workflowStepsYaml(language, named, [
  'seed: 1',
  'runs: 200',
  'minutes: 360 # as long as a job can take, so that a slow machine makes all runs too',
  'cache: false # failures that earlier jobs saved do not count',
])}
`;
  const nightly = `# Searches with a new seed. A bug or a failed build fails this workflow, which blocks no push.
# In a public repository, GitHub disables it after 60 days without activity.
name: Whitewater nightly
on: { schedule: [{ cron: '0 3 * * *' }], workflow_dispatch: {} }
permissions: { contents: read }
jobs:
  search:
    runs-on: ubuntu-latest
    steps:
${workflowStepsYaml(language, named, ['minutes: 30', 'one-more-fault: 15 # minutes for the suite and your tests, each with one more fault'])}
`;
  return [
    [PUSH_WORKFLOW_PATH, push],
    [NIGHTLY_WORKFLOW_PATH, nightly],
  ];
}

export function packageTarballName(): string {
  return `whitewater-${packageVersion()}.tgz`;
}

/**
 * Returns the steps of a GitHub workflow, as YAML. The steps use the GitHub action from the
 * installed Whitewater package, so that the action and the CLI have the same version.
 */
function workflowStepsYaml(
  { setUp }: Pick<KitLanguage, 'setUp'>,
  { build, adapter }: GitHubActionInputs,
  search: string[],
): string {
  const inputs = [
    '# If the project is a folder of your repository, name it here, and move this file and',
    '# the package to the top.',
    'working-directory: .',
    build === undefined ? [] : `build: ${build}`,
    adapter === undefined ? [] : `adapter: ${adapter}`,
    search,
  ].flat();
  return [
    'uses: actions/checkout@v6\n  with: { persist-credentials: false }',
    // setup-node enables its cache if package.json names npm, and then fails without a lock file.
    'uses: actions/setup-node@v6\n  with: { node-version: 26, package-manager-cache: false }',
    setUp ?? [],
    `name: Install Whitewater
  env:
    # Commit this package, or set the repository variable to its URL.
    WHITEWATER: \${{ vars.WHITEWATER || './${packageTarballName()}' }}
  run: npm install --prefix .whitewater --allow-remote=all "$WHITEWATER"`,
    ['uses: ./.whitewater/node_modules/whitewater\n  with:', ...inputs].join('\n    '),
  ]
    .flat()
    .map((step) => `- ${step}`.replace(/^/gm, '      '))
    .join('\n');
}
