// What a workflow can rely on when it uses the GitHub action.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Workspace } from './workspace.ts';

type Texts = Partial<Record<string, string>>;

interface Step {
  readonly id?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly env?: Record<string, string>;
  readonly with?: Texts;
}

interface Action {
  readonly inputs: Record<string, { readonly required?: boolean; readonly default?: string }>;
  readonly outputs?: Record<string, unknown>;
  readonly runs: { readonly steps: readonly Step[] };
}

/** The job that uses the action. The names of its artifacts depend on all of this. */
const CONTEXT: Texts = {
  'github.workflow': 'CI',
  'github.job': 'raft',
  'github.run_id': '7',
  'github.run_attempt': '1',
  'runner.os': 'Linux',
  'runner.arch': 'X64',
  'inputs.adapter': './my-adapter --fast',
};
const JOBS: Record<string, Texts> = {
  'a job': { 'toJSON(matrix)': 'null' },
  'a job of a matrix': { 'toJSON(matrix)': '{\n  "go": "1.26"\n}', 'inputs.build': 'go build' },
};

export function observeAction(user: Workspace): void {
  const action = parse(readFileSync(join(user.project, 'action.yml'), 'utf8')) as Action;
  const defaults: Texts = {};
  for (const [name, input] of Object.entries(action.inputs)) {
    defaults[`inputs.${name}`] = input.default ?? '';
    user.has('input of the action', [name]);
    if (input.required && input.default === undefined) user.gives(`input ${name}`, 'required');
    else user.has('default of the action', [`${name}=${input.default ?? ''}`]);
  }
  user.has('output of the action', Object.keys(action.outputs ?? {}));
  const { steps } = action.runs;
  const uploads = steps.filter(({ uses }) => uses?.startsWith('actions/upload-artifact@'));
  for (const [job, own] of Object.entries(JOBS)) {
    const expand = expander(user, steps, { ...defaults, ...CONTEXT, ...own });
    user.has(
      `artifact of ${job}`,
      uploads.map((step) => expand(step.with?.name ?? '')),
    );
  }
}

/** Replaces each `${{ … }}`. A step runs when one of its outputs is needed. */
function expander(user: Workspace, steps: readonly Step[], context: Texts) {
  const expand = (text: string): string =>
    text.replace(/\$\{\{(.*?)\}\}/g, (_, terms: string) =>
      terms.split('||').reduce((value, term) => value || valueOf(term.trim()), ''),
    );
  const valueOf = (term: string): string => {
    const step = steps.find(({ id = '' }) => term.startsWith(`steps.${id}.outputs.`));
    if (step !== undefined && context[term] === undefined) run(step);
    const value = context[term];
    if (value === undefined)
      throw new Error(`action.yml uses ${term}: give it a value in tools/released/action.ts`);
    return value;
  };
  const run = (step: Step): void => {
    const env: Texts = {
      PATH: process.env.PATH,
      GITHUB_ACTION_PATH: user.project,
      GITHUB_OUTPUT: user.path('outputs.txt'),
    };
    for (const [term, value] of Object.entries(CONTEXT)) {
      if (!term.startsWith('inputs.')) env[term.replace('.', '_').toUpperCase()] = value;
    }
    for (const [name, value] of Object.entries(step.env ?? {})) env[name] = expand(value);
    writeFileSync(user.path('outputs.txt'), '');
    execFileSync('bash', ['--norc', '-eo', 'pipefail', '-c', expand(step.run ?? '')], {
      cwd: user.folder,
      env,
    });
    for (const [, name, value] of user.read('outputs.txt').matchAll(/^([\w-]+)=(.*)$/gm))
      context[`steps.${step.id ?? ''}.outputs.${name}`] = value;
  };
  return expand;
}
