// One version of a library, searched through the command line with its defaults, as a user would.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { loadModules } from '../../apps/system/engine-loader.ts';
import { UsageError } from '../../apps/system/exit.ts';
import type { EditionName, Finding } from '../../sim/index.ts';
import { quoted } from '../../sim/view/index.ts';
import { outcomeOf, readScenario } from '../mutants/scenario.ts';
import type { Failure, Trial } from './search.ts';

/** The fields that are needed of a line of `--json`. */
interface Line {
  readonly type: string;
  readonly version?: string;
  readonly verdict?: string;
  readonly accepted?: boolean;
  readonly file: string;
  readonly scenario?: string;
  readonly test: string;
  readonly index: number;
  readonly finding?: Finding;
  readonly message?: string;
  readonly failure?: { readonly finding?: Finding; readonly message: string };
}

export interface Surroundings {
  readonly root: string;
  /** The list of known findings, and a folder for what `fuzz` saves. */
  readonly known: string;
  readonly folder: string;
  /** Rules that are off. */
  readonly waive: readonly string[];
  readonly profile: string;
  readonly signal: AbortSignal;
}

/** Random runs, perhaps after the suite. */
export interface Search {
  readonly hasSuite: boolean;
  readonly runs: number;
  readonly seed: string;
  readonly edition: EditionName;
}

const SANITY = 'tools/real-bugs/sanity.raft';
/** A session reports only the first run of each bug, which may fail on the fixed version too. Each shard reports its own. */
const SHARD_RUNS = 200;
const FAILED = ['failed', 'violated', 'stalled', 'broken'];

export class Version {
  /** Such as `etcd 3.6.0`. */
  readonly name: string;
  private readonly adapter: string;
  private readonly surroundings: Surroundings;

  constructor(name: string, adapter: string, surroundings: Surroundings) {
    this.name = name;
    this.adapter = adapter;
    this.surroundings = surroundings;
  }

  /** An adapter that does not fit its library fails everything, which must not pass for a catch. Errors: a `UsageError`. */
  async checkSanity(version: string): Promise<void> {
    const lines = await this.all(['run', SANITY]);
    const reported = lines.find(({ type }) => type === 'implementation')?.version;
    if (reported?.replace(/\+local$/, '') !== version)
      throw new UsageError(`the adapter for ${this.name} reports version ${String(reported)}`);
    const test = lines.find(({ type }) => type === 'test');
    if (test?.verdict === 'passed') return;
    throw new UsageError(
      `${this.name} fails without any fault: ${test?.failure?.message ?? 'the test did not run'}`,
      `whitewater run ${SANITY} --adapter ${this.adapter}`,
    );
  }

  /** In this process, because after a failure the command verifies the whole list, which takes far longer than a scenario. */
  async run(file: string): Promise<{ failures: Failure[]; passed: number; tests: number }> {
    const { root, known, waive, signal } = this.surroundings;
    const adapter = quoted(join(root, this.adapter));
    const modules = await loadModules({ adapter, known, waive, verifiesLater: true }, root);
    try {
      const { tests } = readScenario(file, modules, root);
      const failures: Failure[] = [];
      let passed = 0;
      for (const test of tests) {
        const { verdict, failure, isAccepted } = await outcomeOf(test, modules, root, signal);
        if (verdict === 'passed') passed += 1;
        else if (failure !== undefined && !isAccepted)
          failures.push({ ...failure, trial: { scenario: file, test: test.name } });
      }
      return { failures, passed, tests: tests.length };
    } finally {
      modules.raft?.end();
    }
  }

  /** What to type for the same run. */
  commandFor(file: string): string {
    const { root, known } = this.surroundings;
    const words = this.typed(['run', relative(root, file), '--verbose', '--known', known]);
    return `node bin/whitewater.js ${words.map(quoted).join(' ')}`;
  }

  async *failures({ hasSuite, runs, seed, edition }: Search): AsyncGenerator<Failure> {
    const { known, folder, profile } = this.surroundings;
    for await (const line of hasSuite ? this.lines(['suite', '--known', known]) : [])
      // The list's own scenarios were written for a defect, and have no name in the suite.
      if (line.type === 'test' && line.scenario !== undefined && isFailure(line))
        yield failureOf(line);
    const options = ['--runs', String(runs), '--seed', seed, '--edition', edition, '--no-shrink'];
    // One thread, so that the first catch is always the same. A new folder, so that no session is continued.
    options.push('--jobs', '1', '--out', mkdtempSync(join(folder, 'out-')), '--known', known);
    options.push('--profile', profile);
    const shards = Math.ceil(runs / SHARD_RUNS);
    for (let shard = 1; shard <= shards; shard++) {
      for await (const line of this.lines(['fuzz', ...options, '--shard', `${shard}/${shards}`])) {
        const { type, index, finding, message = '' } = line;
        if (type === 'run' && isFailure(line))
          yield { trial: { seed, run: index }, finding, message };
      }
    }
  }

  /** A trial that ends at a known finding has not passed, because it may have ended before the bug. */
  async passes(trial: Trial, { edition }: Search): Promise<boolean> {
    const words =
      'run' in trial
        ? [
            'replay',
            `${trial.seed}.${trial.run}`,
            '--edition',
            edition,
            '--profile',
            this.surroundings.profile,
          ]
        : ['suite', trial.scenario, '--grep', trial.test];
    for await (const line of this.lines([...words, '--known', this.surroundings.known]))
      if (line.type === 'test' && ('run' in trial || line.test === trial.test))
        return line.verdict === 'passed';
    return false;
  }

  private typed(words: readonly string[]): string[] {
    const waivers = this.surroundings.waive.flatMap((rule) => ['--waive', rule]);
    return [...words, ...waivers, '--adapter', this.adapter];
  }

  private async all(words: readonly string[]): Promise<Line[]> {
    const lines: Line[] = [];
    for await (const line of this.lines(words)) lines.push(line);
    return lines;
  }

  /** The command ends when the caller stops reading. Errors: a `UsageError` unless it reaches a verdict. */
  private async *lines(words: readonly string[]): AsyncGenerator<Line> {
    const { root, signal } = this.surroundings;
    const typed = this.typed(words);
    const child = spawn(process.execPath, ['bin/whitewater.js', ...typed, '--no-cause', '--json'], {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const closed = once(child, 'close');
    const stop = (): boolean => child.kill();
    signal.addEventListener('abort', stop);
    let said = '';
    child.stderr.on('data', (chunk) => (said = (said + String(chunk)).slice(-2_000)));
    try {
      for await (const text of createInterface(child.stdout)) yield JSON.parse(text) as Line;
      const [status] = (await closed) as [number | null];
      signal.throwIfAborted();
      if (status === 0 || status === 1) return;
      throw new UsageError(
        `cannot test ${this.name}: \`whitewater ${typed.join(' ')}\` ends with status ${String(status)}`,
        ...said.split('\n').filter((line) => line !== ''),
      );
    } finally {
      signal.removeEventListener('abort', stop);
      child.stdout.resume();
      stop();
      await closed;
    }
  }
}

function isFailure({ verdict = '', accepted }: Line): boolean {
  return FAILED.includes(verdict) && accepted !== true;
}

function failureOf({ file, scenario = file, test, failure }: Line): Failure {
  return { trial: { scenario, test }, finding: failure?.finding, message: failure?.message ?? '' };
}
