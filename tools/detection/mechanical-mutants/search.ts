// Notes in which tests each mutant would differ, and then looks among those for one that fails.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { TestCase } from '../../../dsl/index.ts';
import { failureLine } from '../../designs/suite.ts';
import { Journal } from './journal.ts';
import type { Mutant, Subject } from './mutant.ts';
import { MutantTester } from './tester.ts';

/** What the correct Raft does in a test. */
interface Baseline {
  readonly failure: string | undefined;
  readonly hash: string;
  readonly messages: number;
  readonly ticks: number;
  readonly differing: readonly number[];
}

interface Trial extends Baseline {
  readonly key: string;
  readonly design: string;
  readonly test: TestCase;
  /** For each function and line, how much the test seems to be about it. */
  readonly promise: Map<string, number>;
}

interface Outcome {
  readonly kind: 'same' | 'changed' | 'caught' | 'runaway';
  readonly failure: string | undefined;
}

export interface Fate {
  readonly mutant: Mutant;
  /** The tests in which it would differ, and which were not run yet. */
  readonly left: Set<Trial>;
  readonly passed: Trial[];
  /** How many of the passed tests took another course. */
  changed: number;
  end?: Outcome;
}

export class Search {
  readonly fates: readonly Fate[];
  /** Tests that the correct Raft fails. They judge no mutant. */
  readonly falseAlarms: string[] = [];
  private readonly tester: MutantTester;
  private readonly outcomes: Journal<Outcome>;

  /** Makes the first pass. `prefix` starts the paths of the journals. */
  constructor(subject: Subject, tests: readonly TestCase[], prefix: string, resumes: boolean) {
    this.tester = new MutantTester(subject);
    this.outcomes = new Journal(`${prefix}-outcomes.jsonl`, resumes);
    this.fates = subject.mutants.map((mutant) => ({
      mutant,
      left: new Set(),
      passed: [],
      changed: 0,
    }));
    const baselines = new Journal<Baseline>(`${prefix}-baselines.jsonl`, resumes);
    const build = hashOf(subject.mutants.map(({ id }) => id));
    for (const design of subject.designs) {
      for (const test of tests) {
        const key = hashOf([design, test.name, readFileSync(test.file, 'utf8')]);
        const baseline =
          baselines.get(build + key) ??
          baselines.add(build + key, this.baselineOf(subject, design, test));
        const trial: Trial = { ...baseline, key, design, test, promise: new Map() };
        if (trial.failure !== undefined) this.falseAlarms.push(`${design}, ${trial.failure}`);
        for (const number of trial.differing) this.fates[number].left.add(trial);
      }
    }
    for (const fate of this.fates) {
      for (const trial of fate.left) favour(trial, fate.mutant, fate.left.size ** -1.5);
      for (const trial of fate.left) {
        const outcome = this.outcomes.get(trial.key + fate.mutant.id);
        if (outcome !== undefined) record(fate, trial, outcome);
      }
    }
  }

  /** Runs tests until one fails, or the mutant has passed `depth` of them. */
  pursue(fate: Fate, depth: number): void {
    const { mutant, left, passed } = fate;
    while (fate.end === undefined && left.size > 0 && passed.length < depth) {
      const trial = bestOf(fate);
      const { result, isRunaway } = this.tester.run(
        trial.design,
        trial.test,
        mutant,
        10 * trial.messages + 10_000,
      );
      const line = failureLine(result);
      const course = result.hash === trial.hash ? 'same' : 'changed';
      const kind = isRunaway ? 'runaway' : line === undefined ? course : 'caught';
      const failure = line === undefined ? undefined : `${trial.design}, ${line}`;
      record(fate, trial, this.outcomes.add(trial.key + mutant.id, { kind, failure }));
      // A catch at the first try says little, because most tests would have made it.
      if (kind === 'caught' && passed.length > 0) favour(trial, mutant, 0.05);
    }
  }

  end(): void {
    this.tester.end();
  }

  private baselineOf(subject: Subject, design: string, test: TestCase): Baseline {
    const { result, messages } = this.tester.run(design, test);
    const differing = result.verdict === 'passed' ? subject.differing() : [];
    return {
      failure: failureLine(result),
      hash: result.hash,
      ticks: result.ticks,
      messages,
      differing,
    };
  }
}

function record(fate: Fate, trial: Trial, outcome: Outcome): void {
  fate.left.delete(trial);
  if (outcome.kind === 'changed') fate.changed += 1;
  if (outcome.kind === 'changed' || outcome.kind === 'same') fate.passed.push(trial);
  else fate.end = outcome;
}

function favour({ promise }: Trial, { within, line }: Mutant, amount: number): void {
  for (const key of [within, `${within} ${line}`])
    promise.set(key, (promise.get(key) ?? 0) + amount);
}

/** Prefers a cheap test in which rare mutants nearby differ, from a file and a topic that had few tries. */
function bestOf({ mutant: { within, line }, left, passed }: Fate): Trial {
  const tries = new Map<string, number>();
  for (const path of passed.flatMap(({ test }) => [test.file, dirname(test.file)]))
    tries.set(path, (tries.get(path) ?? 0) + 1);
  const rated = [...left].map((trial) => {
    const { promise, messages, ticks, test } = trial;
    const hope = (promise.get(within) ?? 0) + 5 * (promise.get(`${within} ${line}`) ?? 0);
    const wear = (1 + (tries.get(test.file) ?? 0)) * (4 + (tries.get(dirname(test.file)) ?? 0));
    return { trial, worth: hope / (wear * (messages + ticks + 1000)) };
  });
  return rated.reduce((best, one) => (one.worth > best.worth ? one : best)).trial;
}

function hashOf(texts: readonly string[]): string {
  return createHash('sha256').update(texts.join('\n')).digest('hex').slice(0, 12);
}
