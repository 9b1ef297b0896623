// What a change needs that coverage cannot tell: the tests that read a file or compare whole runs,
// and the checks that take too long for `npm run check`.

export interface Area {
  /** What the files are, for the report. */
  readonly name: string;
  /** A file belongs to the area if its path begins with one of these. */
  readonly paths: readonly string[];
  /** Named as in guards.txt. */
  readonly guards?: readonly string[];
  readonly longer?: readonly string[];
  /** Set if the area has code that no test loads, and that only its longer checks run. */
  readonly hasUntestedCode?: true;
}

const ci = (steps: string): string => `bash .ci/run ${steps}`;
const installed = (parts: string): string => `npm run check:install -- ${parts}`;

const tool = (folder: string, command: string): Area => ({
  name: `tools/${folder}`,
  paths: [`tools/${folder}/`],
  longer: [command],
  hasUntestedCode: true,
});

const fixtures = (folder: string, guards: readonly string[], ...longer: string[]): Area => ({
  name: `fixtures/${folder}`,
  paths: [`fixtures/${folder}/`],
  guards,
  longer,
});

export const AREAS: readonly Area[] = [
  {
    name: 'what decides a run',
    paths: [
      'core/',
      'sim/',
      'dsl/words/',
      'dsl/results/',
      'dsl/scope/',
      'dsl/conditions/',
      'dsl/context/',
      'dsl/actions/',
      'dsl/statements/',
      'dsl/needs/',
      'dsl/run/',
      'dsl/runner/',
      'fuzz/',
    ],
    guards: ['stored/replay-ids.slow', 'dsl/golden'],
  },
  {
    name: 'the built-in Raft',
    paths: ['core/'],
    guards: ['scenarios/scenarios'],
    longer: [ci('explore host')],
  },
  {
    name: 'the simulated host',
    paths: ['sim/node/', 'sim/host/', 'sim/service/'],
    guards: ['scenarios/scenarios'],
  },
  { name: 'the options', paths: ['core/options.ts'], guards: ['api/'], longer: [ci('released')] },
  {
    name: 'a rule',
    paths: ['sim/checks/'],
    guards: ['checks/fires', 'checks/exemptions'],
    longer: [ci('false-alarms designs mutants'), 'npm run test:long -- test/bugs'],
  },
  {
    name: 'the generator',
    paths: ['fuzz/generate/'],
    longer: ['npm run released -- tickets', ci('false-alarms long implementations')],
  },
  {
    name: 'the suite',
    paths: ['scenarios/'],
    guards: ['scenarios/', 'dsl/suite-lines', 'cli/known/former-lines', 'docs/pages+slow'],
    longer: [ci('long mutation implementations')],
  },
  {
    name: 'the exports',
    paths: ['index.ts', 'api/public/'],
    guards: ['api/', 'api/service.slow'],
    longer: [ci('released')],
    hasUntestedCode: true,
  },
  { name: 'the entry of a layer', paths: ['dsl/index.ts', 'fuzz/index.ts'], guards: ['api/'] },
  {
    name: 'a stored format',
    paths: [
      ...[
        'sim/trace/',
        'apps/cli/merge/',
        'apps/cli/shared/fuzzing/shard-file.ts',
        'apps/cli/shared/fuzzing/progress/',
        'apps/cli/shared/session/schemas.ts',
      ],
      ...['apps/bugs/known/format.ts', 'apps/page-data/'],
    ],
    longer: [ci('released')],
  },
  {
    name: 'the protocol',
    paths: ['sim/protocol/schema/', 'tools/kits/'],
    guards: ['kits/generated'],
    longer: [ci('kits')],
  },
  {
    name: 'the viewer',
    paths: ['apps/web/'],
    guards: ['web/'],
    longer: [ci('page')],
    hasUntestedCode: true,
  },
  {
    name: 'the language server',
    paths: ['apps/cli/lsp/', 'integrations/editors/', 'tools/editors/'],
    guards: ['lsp/'],
    longer: [ci('editors')],
    hasUntestedCode: true,
  },
  {
    name: 'the queue',
    paths: [
      'apps/cli/worker/',
      'apps/cli/shared/fuzzing/queue/',
      'apps/cli/fuzz/queue-executor.ts',
      'apps/system/queue/',
      'test/queue/',
    ],
    longer: [ci('queue')],
  },
  {
    name: 'threads and processes',
    paths: ['apps/system/workers/', 'apps/cli/shared/session/', 'apps/cli/main.ts'],
    guards: ['cli/workers/pool.slow', 'cli/fuzz/command.slow'],
    longer: ['npm run test:slow -- test/cli'],
  },
  {
    name: 'paths and processes',
    paths: ['apps/system/files/', 'apps/system/adapter/', 'bin/'],
    guards: ['cli/windows'],
    longer: ['npm run test:slow -- test/cli test/protocol', ci('windows')],
  },
  {
    name: 'the package',
    paths: ['package', 'action.yml', 'bin/', 'integrations/', 'tools/build/', 'tsconfig'],
    guards: ['cli/action', 'cli/started', 'integrations/'],
    longer: [installed('package')],
    hasUntestedCode: true,
  },
  {
    name: 'the README',
    paths: ['README.md', 'bin/start.js'],
    guards: ['cli/brief-report.slow', 'docs/start-screen'],
    longer: [installed('readme')],
  },
  {
    name: '`init`',
    paths: ['apps/cli/init/', 'apps/cli/shared/kits/', 'docs/kits/'],
    longer: [ci('init')],
  },
  {
    name: '`lab`',
    paths: ['apps/cli/lab/', 'adapters/go/course/', 'fixtures/lab/'],
    longer: [installed('lab')],
  },
  {
    name: 'the examples',
    paths: ['examples/'],
    guards: [
      'docs/examples',
      'docs/programs',
      'embedding/',
      'embedding/load.slow',
      'embedding/sessions.slow',
    ],
    longer: [installed('package')],
  },
  {
    name: 'a kit',
    paths: ['c', 'files', 'go', 'java', 'javascript', 'python', 'rust'].map(
      (name) => `adapters/${name}/`,
    ),
    guards: ['kits/', 'kits/init-guides.slow'],
    longer: [ci('behaviours init')],
  },
  { name: 'the kit for Go', paths: ['adapters/go/'], longer: [ci('go-servers')] },
  {
    name: 'an adapter or a kit',
    paths: ['adapters/'],
    longer: [ci('adapters lint-adapters kits findings fixes real-bugs reports implementations')],
  },
  {
    name: 'the setup of the tests',
    paths: ['vitest.config.ts', 'test/setup/', 'package'],
    guards: ['project/'],
    longer: ['npm test'],
  },
  {
    name: 'the rules of the lint',
    paths: ['eslint.config.js', '.oxlintrc.json', '.dependency-cruiser.cjs', 'knip.json'],
    guards: ['project/lint.slow', 'project/typed-lint.slow', 'project/layers.slow'],
    longer: ['npm run lint'],
  },
  { name: 'CI', paths: ['.ci/'], longer: [ci('quick')] },
  { name: 'the tests of the package', paths: ['test/install/'], longer: [ci('installed')] },
  {
    name: '`npm run check`',
    paths: ['tools/check/'],
    guards: ['project/check', 'project/guards'],
    longer: ['npm run check -- HEAD~1'],
    hasUntestedCode: true,
  },
  tool('behaviours', ci('behaviours')),
  tool('bench', 'npm run bench -- NAME'),
  tool('designs', ci('designs')),
  tool('detection', ci('mutants fixes real-bugs mutation')),
  tool('docs', 'npm run docs'),
  tool('false-alarms', ci('false-alarms')),
  tool('go-servers', ci('go-servers')),
  tool('host', ci('host')),
  tool('implementations', ci('implementations')),
  tool('lists', 'npm run lists'),
  tool('released', ci('released')),
  { ...tool('launch.ts', ci('host')), paths: ['tools/launch.ts'] },
  fixtures('behaviours', [], ci('behaviours')),
  fixtures('blind', ['dsl/blind.slow']),
  fixtures('bugs', ['bugs/'], 'npm run test:long -- test/bugs'),
  fixtures('causes', ['dsl/cause']),
  fixtures('diagrams', ['view/diagram'], ci('diagrams')),
  fixtures('host-bugs', ['embedding/planted']),
  fixtures('embedding-bugs', ['core/hosts+slow']),
  fixtures('errors', ['dsl/errors']),
  fixtures('explore', ['explore/'], ci('explore')),
  fixtures('fixes', ['detection/known-bugs/'], ci('fixes')),
  fixtures('go-servers', [], ci('go-servers')),
  fixtures('guesses', ['dsl/guesses.slow']),
  fixtures('histories', ['history/', 'cli/history']),
  fixtures('legal', [], ci('findings')),
  fixtures('masked', ['bugs/masked+slow']),
  fixtures('mutants', ['detection/planted-libraries/'], ci('mutants')),
  fixtures('page', ['web/'], ci('page')),
  fixtures('released', ['project/released', 'stored/replay-ids.slow'], ci('released')),
  fixtures('servers', [], 'npm run test:long -- test/kits'),
  fixtures('stored', ['stored/']),
  fixtures('threaded-raft', [], ci('python-threads')),
  fixtures('vitest-project', [], installed('package')),
  fixtures('wordings', ['dsl/wordings+slow', 'dsl/ambiguous', 'dsl/wording-families.slow']),
];

export function areasOf(file: string): Area[] {
  return AREAS.filter(({ paths }) => paths.some((path) => file.startsWith(path)));
}
