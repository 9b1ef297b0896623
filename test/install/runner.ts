// A stand-in for GitHub's runner. It runs the shell steps of a job and of a local action, and notes
// the steps that use the actions of others. Of caches, it has the keys but no files.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { runInNewContext } from 'node:vm';
import { parse } from 'yaml';
import type { Shell } from './shell.ts';

type Values = Readonly<Record<string, string>>;

export interface WorkflowStep {
  readonly id?: string;
  readonly if?: string;
  readonly run?: string;
  readonly uses?: string;
  readonly with?: Values;
  readonly env?: Values;
  readonly 'working-directory'?: string;
}

export interface Action {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
  readonly outputs: Readonly<Record<string, { readonly value: string }>>;
  readonly runs: { readonly steps: readonly WorkflowStep[] };
}

export interface Cache {
  readonly key: string;
  readonly path: string;
}

export interface Workflow {
  readonly events: readonly string[];
  readonly permissions?: Values;
  readonly mayFail: boolean;
  /** The steps before the action. */
  readonly install: readonly WorkflowStep[];
  readonly action: WorkflowStep;
}

/** Reads a workflow with one job, whose last step is the action. */
export function workflowIn(text: string): Workflow {
  const { on, permissions, jobs } = parse(text) as {
    on: object;
    permissions: Values;
    jobs: Record<string, { steps: WorkflowStep[]; 'continue-on-error'?: boolean }>;
  };
  const [{ steps, 'continue-on-error': mayFail = false }] = Object.values(jobs);
  const [install, action] = [steps.slice(0, -1), steps[steps.length - 1]];
  return { events: Object.keys(on), permissions, mayFail, install, action };
}

export class Job {
  status = 0;
  log = '';
  /** The steps that were not run, with their inputs. */
  readonly used: { readonly uses: string; readonly with: Values }[] = [];
  /** Those of the repository, the oldest first. */
  readonly caches: Cache[] = [];
  /** The keys of the caches that were found. */
  readonly restored: string[] = [];
  /** Of the last action. */
  outputs: Values = {};
  private readonly workspace: Shell;
  private readonly files: Shell;
  private readonly matrix: Values;

  /** `files` is an empty folder outside the workspace. */
  constructor(workspace: Shell, files: Shell, matrix: Values = {}) {
    this.files = files;
    this.matrix = matrix;
    this.workspace = workspace.with({
      GITHUB_ACTIONS: 'true',
      GITHUB_WORKFLOW: 'Whitewater',
      GITHUB_JOB: 'raft',
      GITHUB_WORKSPACE: workspace.folder,
      GITHUB_STEP_SUMMARY: files.path('summary.md'),
      GITHUB_OUTPUT: files.path('output'),
    });
  }

  get summary(): string {
    const file = this.files.path('summary.md');
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  }

  async run(steps: readonly WorkflowStep[]): Promise<this> {
    await this.runSteps(steps, {});
    return this;
  }

  /** Returns what fills in expressions after the last step. */
  private async runSteps(
    steps: readonly WorkflowStep[],
    inputs: Values,
    action?: string,
  ): Promise<(values: Values) => Values> {
    const outputs: Record<string, { outputs: Values }> = {};
    for (const { id = '' } of steps) outputs[id] = { outputs: {} };
    const filled = (values: Values = {}): Values =>
      Object.fromEntries(
        Object.entries(values).map(([name, text]) => [name, this.fill(text, inputs, outputs)]),
      );
    for (const step of steps) {
      const { if: condition = 'true' } = step;
      if (this.status !== 0 && !condition.includes('always()')) continue;
      if (filled({ condition }).condition !== 'true') continue;
      if (step.run !== undefined) {
        const { folder } = filled({ folder: step['working-directory'] ?? '.' });
        const shell = this.workspace.in(
          relative(this.workspace.folder, resolve(this.workspace.folder, folder)),
        );
        const env = { ...filled(step.env), GITHUB_ACTION_PATH: action };
        outputs[step.id ?? ''] = { outputs: await this.runScript(step.run, shell.with(env)) };
      } else if (step.uses?.startsWith('./')) {
        await this.runAction(this.workspace.path(step.uses), filled(step.with));
      } else outputs[step.id ?? ''] = { outputs: this.use(step.uses ?? '', filled(step.with)) };
    }
    return filled;
  }

  /** Source: GitHub's manual, "Dependency caching reference". */
  private use(uses: string, given: Values): Values {
    this.used.push({ uses, with: given });
    const { key, path, 'restore-keys': others = '' } = given;
    if (uses.startsWith('actions/cache/save')) this.caches.push({ key, path });
    if (!uses.startsWith('actions/cache/restore')) return {};
    for (const prefix of [key, ...others.split('\n').filter(Boolean)]) {
      const found = this.caches.findLast((one) => one.path === path && one.key.startsWith(prefix));
      if (found === undefined) continue;
      this.restored.push(found.key);
      return { 'cache-matched-key': found.key };
    }
    return {};
  }

  async runAction(folder: string, given: Values): Promise<void> {
    const { inputs, outputs, runs } = parse(readFileSync(`${folder}/action.yml`, 'utf8')) as Action;
    for (const name of Object.keys(given)) assert(name in inputs, `there is no input ${name}`);
    const all = Object.entries(inputs).map(([name, input]) => [name, given[name] ?? input.default]);
    const filled = await this.runSteps(runs.steps, Object.fromEntries(all) as Values, folder);
    this.outputs = filled(
      Object.fromEntries(Object.entries(outputs).map(([name, { value }]) => [name, value])),
    );
  }

  private async runScript(script: string, shell: Shell): Promise<Values> {
    this.files.write('output', '');
    const { status, out, err } = await shell.ended(script);
    this.status ||= status ?? -1;
    this.log += out + err;
    const lines = readFileSync(this.files.path('output'), 'utf8').matchAll(/^(\w+)=(.*)$/gm);
    return Object.fromEntries([...lines].map(([, name, value]) => [name, value]));
  }

  /** The expressions that we use are JavaScript, but for names with a dash. */
  private fill(text: unknown, inputs: Values, steps: object): string {
    const context = {
      inputs,
      steps,
      matrix: this.matrix,
      vars: {},
      github: { run_id: 7, run_attempt: 1 },
      runner: { os: 'Linux', arch: 'X64' },
      always: () => true,
      toJSON: JSON.stringify,
    };
    return String(text).replace(/\$\{\{(.*?)\}\}/g, (_, expression: string) => {
      const code = expression.replace(/(inputs|outputs)\.([\w-]+)/g, "$1['$2']");
      return String(runInNewContext(code, context));
    });
  }
}
