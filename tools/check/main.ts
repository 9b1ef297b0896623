// `npm run check`: checks what differs from a Git revision, and names the longer checks for it.

import { Command } from '@commander-js/extra-typings';
import { UsageError } from '../../apps/system/common/exit.ts';
import { type Changes, changesSince } from './changes.ts';
import { readGuards } from './guards.ts';
import { readImports } from './imports.ts';
import { lintParts, type Part, testParts, typeParts } from './parts.ts';
import { type Plan, planOf } from './plan.ts';

const FILES_SHOWN = 10;

const program = new Command('npm run check --')
  .description('Checks the files that differ from a revision, also uncommitted and untracked ones.')
  .argument('[revision]', 'default: the last commit shared with main, or on main with origin/main')
  .option('--list', 'only name the tests and the longer checks')
  .showHelpAfterError()
  .parse();

try {
  const changes = changesSince(program.processedArgs[0]);
  // Reading certificates slows the start of Node. Only the viewer's libraries are ever downloaded.
  if (!changes.files.some((file) => file.startsWith('apps/web/')))
    delete process.env.NODE_EXTRA_CA_CERTS;
  check(changes);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(
    [`check: ${error.message}`, ...error.hint.map((hint) => `hint: ${hint}`)].join('\n'),
  );
  process.exitCode = 2;
}

function check(changes: Changes): void {
  if (changes.files.length === 0) {
    console.log(`Nothing differs from ${changes.base}, so nothing was checked.`);
    console.log('hint: to check the last commit, type: npm run check -- HEAD~1');
    return;
  }
  printChanges(changes);
  const plan = planOf(changes, readGuards(), readImports());
  if (program.opts().list) {
    console.log(`\nIts tests:${plan.tests.size === 0 ? ' none' : ''}`);
    for (const [file, tier] of [...plan.tests].sort(([one], [other]) => (one < other ? -1 : 1)))
      console.log(`  ${tier}  ${file}`);
  } else if (!passes([...typeParts(changes), ...lintParts(changes), ...testParts(plan.tests)])) {
    process.exitCode = 1;
  } else if (plan.tests.size === 0) console.log('No test up to the tier slow guards these files.');
  printLonger(plan);
}

function printChanges({ base, files, deleted }: Changes): void {
  console.log(`Changed since ${base}:`);
  for (const file of files.slice(0, FILES_SHOWN))
    console.log(`  ${file}${deleted.includes(file) ? ' (deleted)' : ''}`);
  if (files.length > FILES_SHOWN) console.log(`  and ${files.length - FILES_SHOWN} more`);
}

function passes(parts: readonly Part[]): boolean {
  const failures: string[] = [];
  for (const [at, part] of parts.entries()) {
    console.log(`\n== ${titleOf(part)}`);
    const commands = part.run();
    if (commands.length === 0) continue;
    failures.push(
      `Failed: ${part.name}. To repeat only that:`,
      ...commands.map((one) => `  ${one}`),
    );
    // A mistake in the types would fail most other parts too.
    if (!part.name.startsWith('types')) continue;
    const rest = parts.slice(at + 1).map(({ name }) => name);
    if (rest.length > 0) failures.push(`Not run: ${rest.join(', ')}.`);
    break;
  }
  const names = parts.map(titleOf).join(', ');
  const passed = parts.length === 0 ? 'Nothing was run.' : `Passed: ${names}.`;
  console.log(`\n${failures.length === 0 ? passed : failures.join('\n')}`);
  return failures.length === 0;
}

function titleOf({ name, extent }: Part): string {
  return extent === undefined ? name : `${name} ${extent}`;
}

function printLonger({ longer }: Plan): void {
  if (longer.size === 0) console.log('\nThis change needs no longer check of its own.');
  else console.log('\nThis change also needs these longer checks:');
  for (const [command, reasons] of longer) console.log(`  ${command}    (${reasons.join(', ')})`);
}
