// What the lint refuses: sources of nondeterminism in the pure folders, runs that bypass the
// runner, holes in the types, and leftovers of debugging. The rules that need types are in
// .oxlintrc.json, and arrows between folders in .dependency-cruiser.cjs. Dead files and exports are
// found by knip.
// test/project/lint.slow.test.ts proves that planted faults are caught.

import { builtinModules } from 'node:module';
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import tseslint from 'typescript-eslint';

/** Folders whose code must be a pure function of its arguments, on any machine, in any browser. */
const PURE = '{core,sim,dsl,fuzz,api}/**/*.ts';

const CLOCK = 'Time is the tick: it comes in through the arguments.';
const CHANCE = 'Draws come from the seed: use the streams of sim/.';
const HOST = 'Nothing of the host: files, processes and timers belong to apps/system/ and above.';
const ASYNC = 'A run is synchronous: the order of promises is not ours.';
const LOCALE = 'Depends on the locale of the machine.';
const FLOAT = 'Engines may round this differently: use an integer table.';

const DRIVEN =
  'The world drives nodes through `world.raft`, which another implementation can replace.';

/** What creates, copies or changes a node; see sim/common/raft.ts. */
const NODE_CALLS = [
  ...['createNode', 'restoreNode', 'copyNode', 'step', 'tick', 'propose', 'readIndex', 'attach'],
  ...['changeConfiguration', 'transferLeadership', 'takeSnapshot', 'compactLog', 'campaign'],
  ...['acknowledgeWrite', 'acknowledgeApply', 'stepDown', 'forgetLeader', 'setElectionTimeout'],
];

const bannedGlobals = [
  ...['Date', 'performance', 'Temporal'].map((name) => ({ name, message: CLOCK })),
  ...['setTimeout', 'setInterval', 'setImmediate', 'requestAnimationFrame'].map((name) => ({
    name,
    message: CLOCK,
  })),
  ...['Promise', 'queueMicrotask', 'Atomics', 'SharedArrayBuffer'].map((name) => ({
    name,
    message: ASYNC,
  })),
  ...['crypto', 'WeakRef', 'FinalizationRegistry'].map((name) => ({ name, message: CHANCE })),
  ...['process', 'console', 'Buffer', 'require', 'module', 'global', 'globalThis'].map((name) => ({
    name,
    message: HOST,
  })),
  ...['window', 'document', 'navigator', 'self', 'fetch', '__dirname', '__filename'].map(
    (name) => ({ name, message: HOST }),
  ),
  { name: 'Intl', message: LOCALE },
  { name: 'DisposableStack', message: 'Safari lacks it: give each resource its own `using`.' },
];

const roundedFunctions = ['log', 'log2', 'log10', 'log1p', 'exp', 'expm1', 'pow', 'cbrt', 'hypot']
  .concat(['sin', 'cos', 'tan', 'asin', 'acos', 'atan', 'atan2', 'sinh', 'cosh', 'tanh'])
  .concat(['asinh', 'acosh', 'atanh']);

const bannedProperties = [
  { object: 'Math', property: 'random', message: CHANCE },
  ...roundedFunctions.map((property) => ({ object: 'Math', property, message: FLOAT })),
  ...['localeCompare', 'toLocaleString', 'toLocaleUpperCase', 'toLocaleLowerCase'].map(
    (property) => ({ property, message: LOCALE }),
  ),
];

const bannedSyntax = [
  { selector: ':function[async=true]', message: ASYNC },
  { selector: 'AwaitExpression', message: ASYNC },
  { selector: 'ForOfStatement[await=true]', message: ASYNC },
  { selector: 'ImportExpression', message: ASYNC },
  { selector: 'MetaProperty[meta.name="import"]', message: HOST },
  {
    selector: 'ForInStatement',
    message: 'The order of keys is not ours: loop over an array, or over sorted keys.',
  },
  {
    // `const { random } = Math` and `Math[name]` would walk past the list of properties.
    selector: 'VariableDeclarator[id.type="ObjectPattern"][init.name="Math"]',
    message: 'Call Math.name in full, so that the banned ones are seen.',
  },
  {
    selector: 'MemberExpression[computed=true][object.name="Math"]',
    message: 'Call Math.name in full, so that the banned ones are seen.',
  },
];

/** The files that start runs and advance them. All others ask a `Runner`. */
const RUNNER = [
  'dsl/runner/runner.ts',
  'dsl/run/{slices,test-run}.ts',
  'fuzz/run/{generating-runner,runner}.ts',
];
const RUN_CLASSES = '/^(TestRun|RandomRun|FaultSurveyRun|Shrinker|Session|Attempt)$/';
const STARTS =
  'Ask a Runner to start it, so that it gets the Raft, the strictness and the known bugs.';

const secondWays = [
  ...['callee.name', 'callee.property.name'].map((name) => ({
    selector: `NewExpression[${name}=${RUN_CLASSES}]`,
    message: STARTS,
  })),
  ...['superClass.name', 'superClass.property.name'].map((name) => ({
    selector: `:matches(ClassDeclaration, ClassExpression)[${name}=${RUN_CLASSES}]`,
    message: 'Give the options to a Runner instead of a subclass.',
  })),
  {
    selector: 'CallExpression[callee.name="createRandomPort"]',
    message: 'Use a GeneratingRunner, which has the generator for `run random`.',
  },
  {
    selector: 'MemberExpression[object.name="Meter"][property.name="of"]',
    message: 'Call `meter` of the Runner.',
  },
  {
    selector:
      ':matches(WhileStatement, DoWhileStatement)[test.operator="!"][test.argument.callee.property.name="advance"][test.argument.callee.object.type="Identifier"]',
    message: 'Finish a run with `ended`, `slicesOf` or `runToEnd`.',
  },
];

/** A test that hides all others of its file. */
const onlySyntax = {
  selector: 'MemberExpression[property.name="only"]',
  message: 'Other tests would not run.',
};

export default defineConfig(
  globalIgnores([
    '**/dist/',
    'coverage/',
    // Frozen as they were released.
    'fixtures/released/',
    // Kept as their blind author wrote them.
    'fixtures/services/',
    '.whitewater/',
    'tools/bench/peers/node_modules/',
    'tools/bench/peers/stubs/',
  ]),
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      'no-debugger': 'error',
      'no-warning-comments': ['error', { terms: ['fixme', 'todo', 'xxx'], location: 'anywhere' }],
      eqeqeq: 'error',
    },
  },
  {
    files: ['**/*.{js,mjs,cjs}'],
    extends: [js.configs.recommended],
    languageOptions: {
      globals: { process: 'readonly', console: 'readonly', URL: 'readonly', module: 'writable' },
    },
  },
  {
    files: ['adapters/javascript/**/server/*.mjs', 'fixtures/behaviours/javascript/*.cjs'],
    languageOptions: {
      globals: Object.fromEntries(
        'fetch Response AbortController AbortSignal URLSearchParams Buffer performance setTimeout clearTimeout setInterval clearInterval setImmediate'
          .split(' ')
          .map((name) => [name, 'readonly']),
      ),
    },
  },
  {
    files: ['**/*.cjs', 'bin/*.js'],
    languageOptions: {
      sourceType: 'commonjs',
      globals: { require: 'readonly', __dirname: 'readonly' },
    },
  },
  {
    files: ['**/*.{ts,tsx}'],
    extends: [js.configs.recommended, tseslint.configs.recommended],
    rules: {
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/no-non-null-assertion': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-import-type-side-effects': 'error',
      '@typescript-eslint/no-unused-vars': [
        'error',
        { argsIgnorePattern: '^_', varsIgnorePattern: '^_', caughtErrors: 'all' },
      ],
    },
  },
  {
    // The reader fills in its methods.
    files: ['adapters/javascript/guides/skeleton/raft.ts'],
    rules: { '@typescript-eslint/no-unused-vars': 'off' },
  },
  {
    files: [PURE],
    rules: {
      'no-restricted-globals': ['error', ...bannedGlobals],
      'no-restricted-properties': ['error', ...bannedProperties],
      'no-restricted-syntax': ['error', ...bannedSyntax],
      'no-restricted-imports': [
        'error',
        {
          paths: builtinModules.map((name) => ({ name, message: HOST })),
          patterns: [{ regex: '^node:', message: HOST }],
        },
      ],
    },
  },
  {
    files: ['{dsl,fuzz,api}/**/*.ts'],
    ignores: RUNNER,
    rules: { 'no-restricted-syntax': ['error', ...bannedSyntax, ...secondWays] },
  },
  {
    files: ['{apps,integrations}/**/*.{ts,tsx}'],
    ignores: ['apps/web/{build,check}/**'],
    rules: { 'no-restricted-syntax': ['error', ...secondWays] },
  },
  {
    files: ['sim/**/*.ts'],
    ignores: ['sim/common/raft.ts', 'sim/{explore,protocol}/**'],
    rules: {
      '@typescript-eslint/no-restricted-imports': [
        'error',
        { patterns: [{ regex: '/core/index\\.ts$', importNames: NODE_CALLS, message: DRIVEN }] },
      ],
    },
  },
  {
    // The template must also compile with `noUncheckedIndexedAccess`, which `tsc --init` turns on.
    files: ['examples/service-typescript/*.ts'],
    rules: { '@typescript-eslint/no-non-null-assertion': 'off' },
  },
  {
    files: ['test/**/*.ts'],
    rules: {
      '@typescript-eslint/no-non-null-assertion': 'off',
      'no-restricted-syntax': ['error', onlySyntax],
    },
  },
);
