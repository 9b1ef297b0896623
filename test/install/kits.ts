// Each project of `init` must build, and pass `check-adapter` and its first test. So must its first
// adapter after the steps of its README, and an error of its library must lead to a saved test.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { KIT_LANGUAGES, type ExampleAdapter } from '../../apps/cli/shared/kits/languages.ts';
import { adapterTestCommands } from '../../apps/cli/init/project.ts';
import { shellQuoted } from '../../apps/command-line/index.ts';
import { ADAPTER_REPORTS } from '../../sim/index.ts';
import { checkExpress } from './server.ts';
import type { Shell } from './shell.ts';
import { afterStep } from '../../tools/kits/steps.ts';
import { checkThrow, plantThrow } from './thrown.ts';

const PASSED = /✓ a planted fault/;

/** Builds the black box and the last step, which has the lines of all three. */
export async function checkKit(language: string, shell: Shell): Promise<void> {
  const { next, programs, project } = await initIn(shell, language);
  const [first, ...others] = programs;
  plantThrow(project, language);
  const checkFirst = async (): Promise<void> => {
    assert.match(await shell.run(next), PASSED);
    await checkFirstTest(project, first);
    for (const report of ADAPTER_REPORTS) takeStep(project, first, report);
    await checkAdapter(project, first);
  };
  const checkOthers = async (): Promise<void> => {
    for (const program of others) {
      await checkAdapter(project, program);
      await checkFirstTest(project, program);
    }
  };
  await Promise.all([checkFirst(), checkOthers()]);
  // Other programs may share the small Raft, so this comes last.
  await checkThrow(project, language, first);
  await checkUpToDate(project);
  if (KIT_LANGUAGES[language].server !== undefined) await checkServer(language, shell);
}

async function checkServer(language: string, shell: Shell): Promise<void> {
  const said = await shell.run(`whitewater init ${language} with-server --server --json`);
  const { next, programs } = JSON.parse(said) as Written;
  assert.match(await shell.run(next), PASSED);
  await checkFirstTest(shell.in('with-server'), programs[0]);
  await checkUpToDate(shell.in('with-server'));
}

/** What builds and tests leave behind must not count as an edit of the kit. */
async function checkUpToDate(project: Shell): Promise<void> {
  assert.match(await project.run('whitewater init --update'), /is already that of/);
}

/** Builds every step, and runs the suite and random runs on each, with all rules fatal. */
export async function checkSteps(language: string, shell: Shell): Promise<void> {
  const { programs, project } = await initIn(shell, language);
  const options = `--adapter ${shellQuoted(programs[0].adapter)} --fail-on convention`;
  for (const report of [undefined, ...ADAPTER_REPORTS]) {
    if (report !== undefined) takeStep(project, programs[0], report);
    if (report === 'writes') takeStep(project, programs[0], 'configuration');
    await checkAdapter(project, programs[0]);
    // On a black box, only the random tests can run.
    await project.run(`whitewater suite ${report === undefined ? 'random ' : ''}${options}`);
    await project.run(`whitewater fuzz ${options} --runs 50 --seed 1`);
  }
  if (language === 'typescript') await checkExpress(shell);
}

interface Written {
  readonly next: string;
  readonly programs: readonly ExampleAdapter[];
}

async function initIn(shell: Shell, language: string): Promise<Written & { project: Shell }> {
  const said = await shell.run(`whitewater init ${language} --json`);
  return { ...(JSON.parse(said) as Written), project: shell.in('whitewater-adapter') };
}

function takeStep(project: Shell, { edit }: ExampleAdapter, report: string): void {
  const [adapter, readme] = [edit, 'README.md'].map((file) =>
    readFileSync(project.path(file), 'utf8'),
  );
  project.write(edit, afterStep(adapter, readme, report));
}

async function checkAdapter(project: Shell, program: ExampleAdapter): Promise<void> {
  const line = `${program.build ?? 'true'} && whitewater ${adapterTestCommands(program)[0]}`;
  assert.match(await project.run(line), PASSED);
}

async function checkFirstTest(project: Shell, program: ExampleAdapter): Promise<void> {
  assert.match(
    await project.run(`whitewater ${adapterTestCommands(program)[1]}`),
    /^1 passed on /m,
  );
}
