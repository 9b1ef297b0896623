// The action, the workflows and the plain recipe are green on the first day, and red on a new bug.

import assert from 'node:assert/strict';
import { copyFileSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { globSync } from 'tinyglobby';
import { parse, stringify } from 'yaml';
import { KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { NIGHTLY_WORKFLOW_PATH, PUSH_WORKFLOW_PATH } from '../../apps/cli/init/workflows.ts';
import { projectFileText } from '../../apps/system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { blocksOf, PAGES } from '../../tools/docs/pages.ts';
import { withBug } from './commands.ts';
import { type Action, Job, type WorkflowStep, workflowIn } from './runner.ts';
import { programsOf, type Shell } from './shell.ts';

const WORKFLOWS = [PUSH_WORKFLOW_PATH, NIGHTLY_WORKFLOW_PATH];
/** Of the kit for JavaScript. It needs no build. */
const ADAPTER = 'node main.mjs';
const RUNS = '3';
const FAILING = '# Fails in line 4.\ntest "50%, or so: more"\ncluster of 1\ncheck 0.term is 99\n';

/** The workflows of this repository, of `init` and of the manual, and the steps of the action. */
export async function lintWorkflows(shell: Shell): Promise<void> {
  const workflows = globSync('.github/workflows/*.yml').map((file) => readFileSync(file, 'utf8'));
  assert.notDeepEqual(workflows, []);
  for (const language of Object.keys(KIT_LANGUAGES)) {
    await shell.run(`whitewater init ${language} projects/${language}`, [0, 1]);
    for (const file of WORKFLOWS)
      workflows.push(readFileSync(shell.path(`projects/${language}/${file}`), 'utf8'));
  }
  for (const { language, text } of PAGES.flatMap(blocksOf)) {
    if (language === 'yaml' && /^jobs:/m.test(text)) workflows.push(text);
  }
  // actionlint reads the inputs of a local action, but the steps only of a workflow.
  const action = readFileSync('action.yml', 'utf8');
  const { inputs, runs } = parse(action) as Action;
  const typed = Object.keys(inputs).map((name) => [name, { type: 'string' }] as const);
  const job = { 'runs-on': 'ubuntu-latest', strategy: { matrix: { go: ['1', '2'] } }, ...runs };
  const steps = { ...job, using: undefined };
  workflows.push(
    stringify({ on: { workflow_call: { inputs: Object.fromEntries(typed) } }, jobs: { steps } }),
  );
  shell.write('action/action.yml', action);
  for (const [at, text] of workflows.entries()) {
    // Those declare Node 20, which the runners no longer have.
    assert.doesNotMatch(text, /actions\/[\w/-]+@v[1-4]\b/);
    // Nobody would hear of a new bug or a failed build.
    assert.doesNotMatch(text, /continue-on-error/);
    shell.write(
      `.github/workflows/${at}.yml`,
      text.replace(/uses: \S*whitewater\S*/g, 'uses: ./action'),
    );
  }
  const tools = shell.withPath(await programsOf('actionlint shellcheck'));
  await tools.run('git init -q && actionlint');
  await tools.run(`cd '${process.cwd()}' && shellcheck integrations/github/*.sh .ci/run`);
}

/** Runs the workflows that `init` writes, which use the action. */
export async function checkAction(shell: Shell): Promise<void> {
  const project = shell.in('project');
  const said = await project.run('whitewater init javascript .');
  project.write(PROJECT_FILE_NAME, projectFileText({ adapter: ADAPTER }));
  await project.run(/npm pack .*/.exec(said)?.[0] ?? 'false');
  const [push, nightly] = WORKFLOWS.map((file) =>
    workflowIn(readFileSync(project.path(file), 'utf8')),
  );
  let count = 0;
  const newJob = (matrix = {}): Job => new Job(project, shell.in(`job-${++count}`), matrix);
  const using = (inputs: object, { action } = push): WorkflowStep[] => [
    { ...action, with: { ...action.with, build: 'true', runs: RUNS, ...inputs } },
  ];

  // The first day.
  const first = await newJob({ node: '26' }).run([...push.install, ...using({})]);
  assert.equal(first.status, 0, first.log);
  assert.match(first.log, /✓ a planted fault/);
  assert.match(first.summary, /^### The suite: ✓ \d\d+ tests passed.* on raft\.mjs/m);
  assert.match(first.summary, /^### Your tests: ✓ 1 test passed/m);
  assert.match(first.summary, /^### Random runs: ✓ 3 random runs/m);
  assert.doesNotMatch(first.log, /^::error/m);
  assert(!first.used.some(({ uses }) => uses.startsWith('actions/cache')));

  // Some nights later, the project is a folder of its repository. It has a known failure, a new one, and a new bug.
  project.write('scenarios/old.raft', FAILING.replace('99', '98'));
  await project.run(
    `whitewater run scenarios --adapter '${ADAPTER}' --known known.json --update-known`,
  );
  project.write('scenarios/new.raft', FAILING);
  // The test of `init` would find the bug too.
  project.write('scenarios/first.raft', 'cluster of 1\n');
  const raft = readFileSync(project.path('raft.mjs'), 'utf8');
  project.write('raft.mjs', raft.replace('isFree && isUpToDate', 'isFree'));
  const later = await new Job(shell, shell.in('job-later'), { node: '27' }).run(
    using({ 'working-directory': 'project', adapter: ADAPTER, 'one-more-fault': '' }, nightly).map(
      (step) => ({
        ...step,
        uses: `./project/${String(step.uses)}`,
      }),
    ),
  );
  const { status, log, summary } = later;
  assert.equal(status, 1, log);
  assert.match(summary, /^### ✗ check-adapter failed/);
  assert.match(summary, /^### The suite: ✗ [^]*`whitewater run \S+\.raft/m);
  assert.match(summary, /^### Your tests: ✗ 1 test failed, 1 passed, 1 known to fail/m);
  assert.equal(summary.match(/see it again/g)?.length, 1, summary);
  assert.match(log, /^::error title=.*::.*scenarios\/\S+\.raft:\d+%0A/m);
  assert.deepEqual(log.match(/^::error file=project\/scenarios.*?::/gm), [
    '::error file=project/scenarios/new.raft,line=4,title=50%25%2C or so%3A more::',
  ]);
  await project.run('ls whitewater-pages/new-*.html');

  // The jobs of a matrix share no artifact and no cache, and leave Node as it is.
  const namesIn = ({ outputs, caches }: Job): string[] => [
    ...Object.values(outputs),
    ...caches.map(({ key }) => key),
  ];
  assert.equal(namesIn(later).length, 3);
  for (const name of namesIn(later)) assert.match(name, /^whitewater-[a-z-]*raft-node-27-[\d-]+$/);
  for (const name of namesIn(first)) assert.match(name, /raft-node-26-/);
  assert(!later.used.some(({ uses }) => uses.includes('setup-node')));

  for (const [inputs, expected] of [
    [{ build: 'exit 9' }, 9],
    [{ adapter: './none' }, 2],
  ] as const) {
    assert.equal((await newJob().run(using(inputs))).status, expected);
  }
}

/** Types the lines of the manual for other CI systems. */
export async function checkRecipe(shell: Shell, packed: string): Promise<void> {
  const recipe = blocksOf('docs/ci.md').find(({ word }) => word === 'recipe')?.text ?? '';
  assert.match(recipe, /--seed 1 --runs 200 /);
  assert.match(recipe, /--seed random --minutes 30 /);
  const [push, nightly] = [`--runs ${RUNS}`, '--runs 50 --ticks 100 --bail --no-shrink --no-cause'];
  shell.write('recipe.sh', recipe.replace('--runs 200', push).replace('--minutes 30', nightly));
  await shell.run('whitewater init javascript .');
  shell.write('raft-adapter', `#!/bin/sh\nexec ${ADAPTER}\n`);
  copyFileSync(packed, shell.path(basename(packed)));
  shell.write('scenarios/new.raft', FAILING);
  await shell.run('chmod +x raft-adapter');
  await shell.run(
    'whitewater run scenarios --adapter ./raft-adapter --known known.json --update-known',
  );
  // Failures that earlier jobs have left do not reach a push.
  for (const job of ['out', 'push', 'nightly']) shell.write(`whitewater-${job}/old.raft`, FAILING);
  const said = await shell.run('sh recipe.sh');
  assert.match(said, /^1 passed, 1 known/m);
  assert.match(said, /: 3 passed {2}\(seed 1, /);
  await shell.run('ls suite.xml tests.xml');

  shell.write('raft.mjs', withBug(readFileSync(shell.path('raft.mjs'), 'utf8')));
  await shell.run('sh recipe.sh', 1);
  assert.match(await shell.run('sh recipe.sh nightly', 1), /^ +replay +whitewater replay /m);
  shell.write('raft-adapter', '#!/bin/sh\nexit 9\n');
  assert.notEqual((await shell.ended('sh recipe.sh nightly')).status, 0);
}
