// Which layer may import what. Arrows: core <- core/client <- sim <- sim/explore <- dsl <- fuzz, and api on all of these.
// apps/system adds files and processes; apps/cli, apps/web and integrations stand on top and are imported by nobody. A pure
// layer is reached through its index.ts only. test/project/layers.slow.test.ts proves that each rule catches a planted fault.

/** Layer -> its folder. A layer does not include the layers that lie in its folder. */
const FOLDERS = {
  core: 'core',
  client: 'core/client',
  host: 'core/host',
  store: 'core/store',
  linearizability: 'sim/linearizability',
  sim: 'sim',
  explore: 'sim/explore',
  view: 'sim/view',
  protocol: 'sim/protocol',
  dsl: 'dsl',
  fuzz: 'fuzz',
  api: 'api',
  public: 'api/public',
  commandLine: 'apps/command-line',
  pageData: 'apps/page-data',
  system: 'apps/system',
  bugs: 'apps/bugs',
  engine: 'apps/engine',
  cli: 'apps/cli',
  web: 'apps/web',
  integrations: 'integrations',
  adapters: 'adapters',
  tools: 'tools',
};

/** The pattern of the files of a layer. */
function filesOf(layer) {
  const folder = `${FOLDERS[layer]}/`;
  const inner = Object.values(FOLDERS).filter((other) => other.startsWith(folder));
  return `^${inner.map((other) => `(?!${other}/)`).join('')}${folder}`;
}

const doorOf = (layer) => `^${FOLDERS[layer]}/index\\.ts$`;

/** Pure layer -> the layers it may import besides itself. Those on top may import all of these. */
const arrows = {
  core: [],
  linearizability: [],
  client: ['core'],
  host: ['core', 'client'],
  store: ['core', 'host'],
  sim: ['core', 'client', 'host', 'store', 'linearizability'],
  explore: ['core', 'client', 'sim'],
  dsl: ['core', 'client', 'sim', 'explore'],
  fuzz: ['core', 'client', 'sim', 'dsl'],
  view: ['core', 'sim'],
  protocol: ['core', 'sim'],
  api: ['core', 'client', 'sim', 'dsl', 'fuzz', 'view', 'protocol'],
  public: ['core', 'client', 'host', 'linearizability', 'sim', 'dsl', 'fuzz', 'api'],
};

/**
 * Folder -> its subfolders, bottom first. Each may import only those before it, even for types. The files in the
 * folder itself come last.
 */
const ORDER = {
  sim: `common service network node state trace checks same-bug coverage explain host clients world faults
    operators liveness`,
  dsl: `words syntax results scope conditions context actions probes statements kinds migrations parser needs
    untested notes run cause runner session editing`,
  'dsl/parser': 'standard wordings hints review',
  fuzz: 'scenario generate shrink variants run neighbours',
  apps: 'command-line page-data system bugs engine web cli',
  'apps/system': 'common files project workers runs adapter code page queue shards',
  'apps/bugs': 'failures known',
  'apps/web': 'common fork content model engine state editor ui build check',
  'apps/cli/shared':
    'common report causes overview session suite kits arguments fuzzing viewer repl testing',
};

/** Packages of the pure folders. What is not named here has no business in them. */
const packages = {
  core: [],
  linearizability: [],
  client: [],
  host: [],
  store: [],
  sim: ['seedrandom', 'fast-string-width'],
  dsl: ['chevrotain', 'diff', 'leven'],
  fuzz: [],
  explore: [],
  view: ['fast-wrap-ansi'],
  protocol: ['@sinclair/typebox'],
  api: [],
  public: [],
};

/** The one file of the command that may load `tools/`: it does so for `--bug`, in a clone. */
const LOADS_TOOLS = '^apps/system/common/clone\\.ts$';

/** The one file that may load BullMQ and ioredis, which users of a queue install as optional peers. */
const LOADS_QUEUE = '^apps/system/queue/connection\\.ts$';

/** The parts of web/ that run in Node, in a clone. */
const WEB_TOOLS = '^apps/web/(build|check)/';
/** They describe the inside of the layers, so they may import any file. */
const GENERATORS = '^tools/(docs|kits)/';
/** The readers of older data. It is a door of its own, because it does not load the parser. */
const MIGRATIONS = '^dsl/migrations/index\\.ts$';
/** The layers between the pure ones and the top. They have no door, so that a command loads only what it needs. */
const ON_NODE = ['system', 'bugs', 'engine'];
/** It is a door of its own, so that reading a file loads no simulator. */
const DECODING = '^apps/page-data/decoding\\.ts$';

const pure = Object.keys(arrows);
const top = ['cli', 'web', 'integrations', 'adapters', 'tools'];
const anyOf = (names) => `(${names.join('|')})`;
const layers = Object.keys(FOLDERS);
const ENTRY = '^index\\.ts$';
const product = [...layers.map(filesOf), ENTRY];

const arrowRules = pure.map((folder) => ({
  name: `arrow-${folder}`,
  severity: 'error',
  comment: `${FOLDERS[folder]}/ may import ${arrows[folder].join(', ') || 'no other folder'}.`,
  from: { path: filesOf(folder) },
  to: {
    path: [...product, '^(test|bin)/'],
    pathNot: [folder, ...arrows[folder]].map(filesOf),
  },
}));

/** These lie in sim/, but are layers of their own, with `arrows` and a door. */
const LAYERS_IN_SIM = '^sim/(linearizability|explore|protocol|view)/';

const orderRules = Object.entries(ORDER).flatMap(([parent, words]) => {
  const folders = words.split(/\s+/);
  const rule = { name: 'folders-in-order', severity: 'error' };
  const arrows = folders.map((folder, at) => ({
    ...rule,
    comment: `${parent}/${folder}/ may import only the folders before it in ORDER.`,
    from: { path: `^${parent}/${folder}/` },
    to: {
      path: `^${parent}/`,
      pathNot: [`^${parent}/${anyOf(folders.slice(0, at + 1))}/`, '/node_modules/', LAYERS_IN_SIM],
    },
  }));
  const unlisted = {
    ...rule,
    comment: `Add the new folder of ${parent}/ to ORDER.`,
    from: { path: `^${parent}/[^/]+/`, pathNot: [`^${parent}/${anyOf(folders)}/`, LAYERS_IN_SIM] },
    to: { path: `^${parent}/` },
  };
  return [...arrows, unlisted];
});

const packageRules = pure.map((folder) => ({
  name: `packages-${folder}`,
  severity: 'error',
  comment: `${FOLDERS[folder]}/ may use ${packages[folder].join(', ') || 'no package'}.`,
  from: { path: filesOf(folder) },
  to: {
    dependencyTypesNot: ['local', 'undetermined'],
    path: '(^|/)node_modules/|^node:',
    pathNot: packages[folder].length
      ? `(^|/)node_modules/(@types/)?${anyOf(packages[folder])}/`
      : '^$',
  },
}));

const topRules = top.map((layer) => ({
  name: 'top-is-imported-by-nobody',
  severity: 'error',
  comment: 'Nothing imports cli, web, integrations or adapters, except that tools builds on cli.',
  from: { path: product, pathNot: [filesOf(layer), '^tools/', LOADS_TOOLS, WEB_TOOLS] },
  to: { path: filesOf(layer) },
}));

const doorRules = layers
  .filter((layer) => !['cli', ...ON_NODE].includes(layer))
  .map((layer) => ({
    name: 'through-the-door',
    severity: 'error',
    comment: "Another layer is imported through its index.ts, which is the layer's door.",
    from: {
      path: layers.map(filesOf),
      pathNot: [filesOf(layer), LOADS_TOOLS, GENERATORS, filesOf('public')],
    },
    to: {
      path: filesOf(layer),
      pathNot: [
        doorOf(layer),
        '^tools/(build|detection/planting)/index\\.ts$',
        MIGRATIONS,
        DECODING,
      ],
    },
  }));

module.exports = {
  forbidden: [
    ...arrowRules,
    ...orderRules,
    {
      name: 'commands-apart',
      severity: 'error',
      comment: 'A command imports no other command. What several need belongs in apps/cli/shared/.',
      from: { path: '^apps/cli/([^/]+)/' },
      to: { path: '^apps/cli/', pathNot: '^apps/cli/($1|shared)/' },
    },
    ...packageRules,
    ...topRules,
    ...doorRules,
    {
      name: 'builtins-in-pure-folders',
      severity: 'error',
      comment: "The pure folders run in a browser: no modules of Node's own.",
      from: { path: pure.map(filesOf) },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'page-without-node',
      severity: 'error',
      comment: 'The page runs in a browser.',
      from: {
        path: [filesOf('web'), filesOf('pageData'), filesOf('commandLine')],
        pathNot: WEB_TOOLS,
      },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'page-without-system',
      severity: 'error',
      comment: 'The page and the package entry run in a browser.',
      from: {
        path: [filesOf('web'), filesOf('pageData'), filesOf('commandLine'), ENTRY],
        pathNot: WEB_TOOLS,
      },
      to: { path: ON_NODE.map(filesOf) },
    },
    {
      name: 'without-the-libraries-of-the-page',
      severity: 'error',
      comment:
        '`npm ci` does not install them, so neither the command nor `npm test` may need them.',
      from: { path: '^(apps/cli/main|integrations/.*|test/web/.*)\\.ts$' },
      to: { path: '^apps/web/node_modules/', reachable: true },
    },
    {
      name: 'root-through-the-door',
      severity: 'error',
      comment: 'The package entry imports the doors of the folders.',
      from: { path: '^index\\.ts$' },
      to: { path: product, pathNot: [filesOf('public'), ...layers.map(doorOf)] },
    },
    {
      name: 'rules-through-their-list',
      severity: 'error',
      comment:
        'Rules are in the order in which their files are loaded, so only their list loads them.',
      from: { pathNot: '^sim/checks/rules/index\\.ts$' },
      to: { path: '^sim/checks/rules/(?!index\\.ts)' },
    },
    {
      name: 'product-without-tests',
      severity: 'error',
      comment: 'Tests are no part of the product.',
      from: { path: product, pathNot: WEB_TOOLS },
      to: { path: '^test/' },
    },
    {
      name: 'product-without-tools',
      severity: 'error',
      comment:
        'Only what is installed with the package; tools/ works in a clone, so it may use more.',
      from: {
        path: product,
        pathNot: ['^tools/', WEB_TOOLS, LOADS_QUEUE],
      },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'no-circles',
      severity: 'error',
      comment:
        'Files that import each other can only be understood together. Types may point back.',
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    },
    {
      name: 'no-circles-of-types',
      severity: 'error',
      comment: 'In dsl/, not even types may point back.',
      from: { path: '^dsl/' },
      to: { circular: true },
    },
    {
      name: 'no-orphans',
      severity: 'error',
      comment: 'Nothing reaches this file and it reaches nothing.',
      from: {
        orphan: true,
        path: layers.map(filesOf),
        // esbuild puts the second into bundles, by its path.
        pathNot: ['\\.d\\.ts$', '^tools/build/missing-built-ins\\.ts$'],
      },
      to: {},
    },
    {
      name: 'resolvable',
      severity: 'error',
      comment: 'An import that leads nowhere.',
      from: {},
      to: { couldNotResolve: true },
    },
  ],
  options: {
    doNotFollow: { path: ['node_modules'] },
    // The projects of the fixtures import the package by its name, as it is installed; the check of the diagrams has
    // dependencies of its own.
    exclude: {
      path: [
        '^dist/',
        '^coverage/',
        '^\\.whitewater/',
        '^tools/bench/peers/',
        '^adapters/coaty/',
        '^fixtures/(vitest-project|services|released)/',
        '^test/mermaid/',
        '^integrations/editors/vscode/',
      ],
    },
    tsPreCompilationDeps: true,
    combinedDependencies: false,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
