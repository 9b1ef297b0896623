import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const root = resolve(import.meta.dirname, '../..');

/** A small project that follows the rules: every folder has an index and another file. */
const sound: Record<string, string> = {
  'index.ts': "export * from './dsl/index.ts';",
  'core/index.ts': "export * from './inputs.ts';",
  'core/inputs.ts': 'export const step = 1;',
  'core/client/index.ts': "export * from '../index.ts';",
  'sim/index.ts': "export * from './world.ts';\nexport * from './disk.ts';",
  'sim/checks/rules/index.ts': "import './one-more.ts';",
  'sim/checks/rules/one-more.ts': '',
  'sim/disk.ts': "import type { world } from './world.ts';\nexport type Disk = typeof world;",
  'sim/world.ts':
    "import seedrandom from 'seedrandom';\nimport './disk.ts';\nexport const world = seedrandom;",
  'sim/common/tick.ts': '',
  'sim/trace/log.ts': "import '../common/tick.ts';",
  'dsl/index.ts': "import { step } from '../core/index.ts';\nexport const run = step;",
  'fuzz/index.ts': "import { run } from '../dsl/index.ts';\nexport const hunt = run;",
  'sim/view/index.ts': "import { world } from '../index.ts';\nexport const draw = world;",
  'api/index.ts':
    "import { hunt } from '../fuzz/index.ts';\nimport { draw } from '../sim/view/index.ts';\nexport const drive = [hunt, draw];",
  'apps/cli/main.ts':
    "import 'node:fs';\nimport '../../fuzz/index.ts';\nimport '../../sim/view/index.ts';",
  'apps/system/read.ts': "import 'node:fs';",
  'apps/bugs/failures/group.ts': "import '../../system/read.ts';",
  'apps/bugs/known/list.ts': "import '../failures/group.ts';",
  'apps/cli/shared/common/list.ts': "import '../../../system/read.ts';",
  'apps/web/app.ts': "import 'library';",
  'apps/web/node_modules/library/index.js': '',
  'test/core.test.ts': "import { step } from '../core/inputs.ts';\nimport 'vitest';\nstep;",
};

/** Planted mistakes: a file, its content and the rule that must report it. */
const faults: [file: string, code: string, rule: string][] = [
  ['core/up.ts', "import '../sim/index.ts';", 'arrow-core'],
  ['core/up-type.ts', "import type { world } from '../sim/index.ts';", 'arrow-core'],
  ['core/down.ts', "import './client/index.ts';", 'arrow-core'],
  ['sim/down.ts', "import './view/index.ts';", 'arrow-sim'],
  ['sim/view/past-the-door.ts', "import '../world.ts';", 'through-the-door'],
  ['sim/up.ts', "import '../dsl/index.ts';", 'arrow-sim'],
  ['dsl/up.ts', "import '../fuzz/index.ts';", 'arrow-dsl'],
  ['dsl/self.ts', "import type { self } from './self.ts';", 'no-circles-of-types'],
  ['dsl/aside.ts', "import '../sim/view/index.ts';", 'arrow-dsl'],
  ['sim/view/aside.ts', "import '../../dsl/index.ts';", 'arrow-view'],
  ['fuzz/up.ts', "import '../apps/cli/main.ts';", 'arrow-fuzz'],
  ['sim/view/up.ts', "import '../../api/index.ts';", 'arrow-view'],
  ['api/up.ts', "import '../apps/cli/main.ts';", 'arrow-api'],
  ['sim/common/up-type.ts', "import type { world } from '../world.ts';", 'folders-in-order'],
  ['sim/network/up.ts', "import '../disk.ts';", 'folders-in-order'],
  ['sim/checks/rules/one.ts', "import './one-more.ts';", 'rules-through-their-list'],
  ['sim/state/aside.ts', "import '../trace/log.ts';", 'folders-in-order'],
  ['sim/unlisted/one.ts', "import '../trace/log.ts';", 'folders-in-order'],
  ['sim/trace/up.ts', "import '../world.ts';", 'folders-in-order'],
  ['sim/explain/up.ts', "import '../world.ts';", 'folders-in-order'],
  ['sim/to-the-entry.ts', "import '../index.ts';", 'arrow-sim'],
  ['apps/web/from-the-top.ts', "import '../cli/main.ts';", 'top-is-imported-by-nobody'],
  ['apps/web/files.ts', "import 'node:fs';", 'page-without-node'],
  ['test/web/drawn.ts', "import '../../apps/web/app.ts';", 'without-the-libraries-of-the-page'],
  ['integrations/from-the-top.ts', "import '../apps/cli/main.ts';", 'top-is-imported-by-nobody'],
  [
    'integrations/files.ts',
    "import '../apps/cli/shared/common/list.ts';",
    'top-is-imported-by-nobody',
  ],
  ['apps/system/up.ts', "import '../cli/main.ts';", 'top-is-imported-by-nobody'],
  ['apps/bugs/failures/up.ts', "import type {} from '../known/list.ts';", 'folders-in-order'],
  ['apps/system/code/aside.ts', "import '../unlisted/low.ts';", 'folders-in-order'],
  ['apps/system/unlisted/new.ts', "import './low.ts';", 'folders-in-order'],
  ['apps/system/code/bugs.ts', "import '../../bugs/failures/group.ts';", 'folders-in-order'],
  ['api/files.ts', "import '../apps/system/read.ts';", 'arrow-api'],
  ['apps/web/system.ts', "import '../system/read.ts';", 'page-without-system'],
  ['sim/past-the-door.ts', "import '../core/inputs.ts';", 'through-the-door'],
  ['apps/cli/past-the-door.ts', "import '../../sim/world.ts';", 'through-the-door'],
  ['core/tested.ts', "import '../test/core.test.ts';", 'arrow-core'],
  ['apps/cli/tested.ts', "import '../../test/core.test.ts';", 'product-without-tests'],
  ['apps/cli/tooled.ts', "import 'typescript';", 'product-without-tools'],
  ['core/packaged.ts', "import 'seedrandom';", 'packages-core'],
  ['sim/packaged.ts', "import 'chevrotain';", 'packages-sim'],
  ['sim/view/packaged.ts', "import 'chalk';", 'packages-view'],
  ['api/packaged.ts', "import 'chevrotain';", 'packages-api'],
  ['core/files.ts', "import 'node:fs';", 'builtins-in-pure-folders'],
  ['sim/path.ts', "import 'path';", 'builtins-in-pure-folders'],
  ['core/circle-a.ts', "import './circle-b.ts';", 'no-circles'],
  ['apps/cli/fuzz/up.ts', "import type {} from '../merge/low.ts';", 'commands-apart'],
  ['apps/cli/shared/causes/up.ts', "import type {} from '../../merge/low.ts';", 'commands-apart'],
  ['apps/cli/shared/report/up.ts', "import type {} from '../causes/up.ts';", 'folders-in-order'],
  ['core/alone.ts', 'export const alone = 1;', 'no-orphans'],
  ['core/nowhere.ts', "import './missing.ts';", 'resolvable'],
];

interface Violation {
  readonly from: string;
  readonly rule: { readonly name: string };
}

const folders: string[] = [];

function writeProject(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-layers-'));
  folders.push(folder);
  for (const name of ['.dependency-cruiser.cjs', 'package.json', 'tsconfig.json'])
    cpSync(join(root, name), join(folder, name));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  for (const [file, code] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), `${code}\n`);
  }
  return folder;
}

/** The reported mistakes as `file rule`. The reporter for programs always ends with status 0. */
function violationsIn(folder: string): string[] {
  const program = join(root, 'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs');
  const args = [program, '--config', '.dependency-cruiser.cjs', '--output-type', 'json', '.'];
  const output = execFileSync(process.execPath, args, { cwd: folder, maxBuffer: 1 << 26 });
  const report = JSON.parse(output.toString()) as { summary: { violations: Violation[] } };
  return report.summary.violations.map(({ from, rule }) => `${from} ${rule.name}`);
}

afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
});

let violations: string[] = [];
beforeAll(() => {
  const planted = Object.fromEntries(faults.map(([file, code]) => [file, code]));
  // The other half of the cycle, because a cycle is reported once.
  planted['core/circle-b.ts'] = "import './circle-a.ts';";
  planted['apps/cli/merge/low.ts'] = 'export {};';
  planted['apps/system/unlisted/low.ts'] = 'export {};';
  violations = violationsIn(writeProject({ ...sound, ...planted }));
});

test('files that follow the rules pass', () => {
  expect(violations.filter((violation) => violation.split(' ')[0] in sound)).toEqual([]);
});

describe('a planted mistake is reported', () => {
  test.each(faults)('%s: %s', (file, _code, rule) => {
    expect(violations).toContain(`${file} ${rule}`);
  });
});
