// `npm run check:install`: Whitewater as others get it, in empty projects. Name parts, or the
// groups `package`, `adapters`, `steps` and `systems`, to run only those. It needs git,
// micromamba, prove, redis-server, and the tools of each kit.

import assert from 'node:assert/strict';
import { KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { sweep } from '../setup/sweep.ts';
import { checkAction, checkRecipe, lintWorkflows } from './ci.ts';
import { checkCommands } from './commands.ts';
import { checkGuide } from './guide.ts';
import { checkKit, checkSteps } from './kits.ts';
import { checkLab } from './lab.ts';
import { checkClone, checkLinks, checkSize, gitUrl, pack } from './package.ts';
import { checkReadme } from './readme.ts';
import { checkTap } from './reports.ts';
import { HOME, projectWith, Shell } from './shell.ts';
import { partsForSystems } from './systems/parts.ts';
import { checkTutorial, checkWritingARaft, checkWritingInPython } from './tutorial.ts';
import { checkVitest } from './vitest.ts';

const home = new Shell(HOME);
const packed = await pack(home);
let shared: Promise<Shell> | undefined;
/** A new folder, from which `whitewater` is on the PATH. */
async function withCommand(folder: string): Promise<Shell> {
  const project = await (shared ??= projectWith(packed.file, home.in('shared')));
  return home.in(folder).withPath(project.path('node_modules/.bin'));
}

/** The hashes of the first install. All others must give the same. */
let expected: readonly string[] | undefined;
async function checkInstall(source: string, shell: Shell): Promise<Shell> {
  const project = await projectWith(source, shell);
  const hashes = await checkCommands(project);
  expected ??= hashes;
  assert.deepEqual(hashes, expected);
  return project;
}

type Parts = Readonly<Record<string, () => unknown>>;

const PACKAGE: Parts = {
  size: () => checkSize(packed),
  links: () => checkLinks(packed),
  clone: () => checkClone(home),
  readme: () => checkReadme(home.in('readme')),
  tarball: () => checkInstall(packed.file, home.in('tarball')),
  async git() {
    const project = await checkInstall(await gitUrl(home), home.in('git'));
    const found = await project
      .in('node_modules/whitewater')
      .run("find . -type f ! -name '*.cache' ! -path './node_modules/*'");
    assert.deepEqual(found.replaceAll(/^\.\//gm, '').trim().split('\n').sort(), packed.paths);
  },
  vitest4: () => checkVitest(packed.file, '4.1.12', home.in('vitest4')),
  vitest5: () => checkVitest(packed.file, '5.1.2', home.in('vitest5')),
  tutorial: () => checkTutorial(home.in('tutorial'), packed.file),
  tap: async () => checkTap(await withCommand('tap')),
  actionlint: async () => lintWorkflows(await withCommand('actionlint')),
};

const ADAPTERS: Parts = {
  action: async () => checkAction(await withCommand('action')),
  guide: async () => checkGuide(await withCommand('guide')),
  writing: async () => checkWritingARaft(await withCommand('writing'), packed.file),
  'writing-python': async () =>
    checkWritingInPython(await withCommand('writing-python'), packed.file),
  lab: async () => checkLab(await withCommand('lab'), packed.paths),
  recipe: async () => checkRecipe(await withCommand('recipe'), packed.file),
  ...Object.fromEntries(
    Object.keys(KIT_LANGUAGES).map((name) => [
      name,
      async () => checkKit(name, await withCommand(name)),
    ]),
  ),
};

/** These take minutes, so only `.ci/run full` has them. */
const STEPS: Parts = Object.fromEntries(
  Object.keys(KIT_LANGUAGES).map((name) => [
    `${name}-steps`,
    async () => checkSteps(name, await withCommand(`${name}-steps`)),
  ]),
);

const SYSTEMS = partsForSystems(packed.file, home);

const PARTS = { ...PACKAGE, ...ADAPTERS, ...STEPS, ...SYSTEMS };
const GROUPS: Partial<Record<string, Parts>> = {
  package: PACKAGE,
  adapters: ADAPTERS,
  steps: STEPS,
  systems: SYSTEMS,
};

/** Below the tier `full`, a group leaves these parts out. */
const DEAREST = [
  // `tarball` types the same commands.
  'git',
  // `vitest5` has the same tests.
  'vitest4',
  // These take minutes together. `npm test` and the step `released` also check the action.
  ...['action', 'recipe', 'guide'],
  // `npm test` checks the same reports, without Perl's reader.
  'tap',
  // These templates take longest to build. The step `kits` tests their kits.
  ...['rust', 'java'],
  // The step `kits` tests the kit for Python, and the step `long` builds the kit for C.
  ...['python', 'writing-python', 'c'],
  // These compile Go under Wine, or emulate a processor.
  ...['windows-lab', 'arm64'],
];

const named = process.argv
  .slice(2)
  .flatMap((name) => Object.keys(GROUPS[name] ?? { [name]: null }))
  .filter((name, _, all) => all.length === 1 || !sweep([], DEAREST, 'full').includes(name));
const names = Object.keys(PARTS);
for (const name of named) assert(names.includes(name), `the parts are: ${names.join(', ')}`);
for (const name of named.length > 0 ? named : names) {
  const since = performance.now();
  try {
    await PARTS[name]();
    console.log(`✓ ${name} (${Math.round((performance.now() - since) / 1000)} s)`);
  } catch (error) {
    console.error(`✗ ${name}; to repeat it: npm run check:install -- ${name}`);
    console.error(error instanceof Error ? error.stack : error);
    process.exitCode = 1;
  }
}
// A part that failed may have left a server running.
process.exit();
