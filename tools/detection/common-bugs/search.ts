// Looks for a test that fails a Raft with a bug, and passes it without the bug.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  isInconclusive,
  parseFile,
  type TestCase,
  type TestResult,
  TestRun,
} from '../../../dsl/index.ts';
import type { Adapter } from '../../../sim/protocol/index.ts';
import { inSuite, suiteTests } from '../../designs/suite.ts';
import { failureName } from '../shared/trials.ts';
import type { CommonBug } from './bugs.ts';
import type { Subject } from './subjects.ts';

export type Cell =
  | { readonly kind: 'cannot have it' | 'needs a pause' | 'only a warning' | 'MISSED' }
  | {
      readonly kind: 'found';
      readonly test: TestCase;
      readonly failure: string;
      /** Whether the test is one of those that are meant for the bug. */
      readonly isMeant: boolean;
    };

/** The search on one subject. `end` must follow it. */
export class Search {
  /** Tests that fail the subject without a bug. */
  readonly falseAlarms = new Set<TestCase>();
  readonly subject: Subject;
  private readonly triesAll: boolean;
  private readonly passes = new Map<TestCase, boolean>();
  private correct: Adapter | undefined;

  /** `triesAll`: whether the rest of the suite follows the tests that are meant for a bug. */
  constructor(subject: Subject, triesAll: boolean) {
    this.subject = subject;
    this.triesAll = triesAll;
  }

  /** `proven` are tests that have found the bug in other subjects. They lead the rest of the suite. */
  async cellOf(bug: CommonBug, proven: readonly TestCase[]): Promise<Cell> {
    if (!this.subject.canHave(bug)) return { kind: 'cannot have it' };
    using faulty = await this.subject.open(bug);
    const meant = await this.firstCatch(faulty, testsFor(bug));
    if (meant) return { kind: 'found', ...meant, isMeant: true };
    if (this.subject.mayNeedPause(bug) && (await this.firstCatch(faulty, pausesFor(bug)))) {
      return { kind: 'needs a pause' };
    }
    if (await this.warns(faulty, bug)) return { kind: 'only a warning' };
    const rest = this.triesAll ? [...new Set([...proven, ...otherTestsFor(bug)])] : [];
    const other = await this.firstCatch(faulty, rest);
    return other ? { kind: 'found', ...other, isMeant: false } : { kind: 'MISSED' };
  }

  end(): void {
    this.correct?.end();
  }

  private async firstCatch(faulty: Adapter, tests: readonly TestCase[]) {
    for (const test of tests) {
      const result = run(faulty, test);
      if (isCatch(result) && (await this.passesWithoutBug(test))) {
        return { test, failure: failureName(result) };
      }
    }
    return undefined;
  }

  private async warns(faulty: Adapter, bug: CommonBug): Promise<boolean> {
    if (bug.warning === undefined) return false;
    const correct = (this.correct ??= await this.subject.open());
    const warnsOn = (raft: Adapter, test: TestCase) =>
      run(raft, test).warnings?.some(({ rule }) => rule === bug.warning) === true;
    return testsFor(bug).some((test) => warnsOn(faulty, test) && !warnsOn(correct, test));
  }

  private async passesWithoutBug(test: TestCase): Promise<boolean> {
    if (!this.passes.has(test)) {
      this.correct ??= await this.subject.open();
      const { verdict } = run(this.correct, test);
      this.passes.set(test, verdict === 'passed');
      if (verdict !== 'passed' && verdict !== 'skipped') this.falseAlarms.add(test);
    }
    return this.passes.get(test) === true;
  }
}

function run(raft: Adapter, test: TestCase): TestResult {
  const running = new TestRun(test, { raft, seed: '1' });
  while (!running.advance(1000));
  return running.result();
}

/** A test that cannot set itself up says nothing about the bug, and a broken one blames the adapter. */
function isCatch(result: TestResult): boolean {
  return ['failed', 'violated', 'stalled'].includes(result.verdict) && !isInconclusive(result);
}

const parsed = new Map<string, readonly TestCase[]>();

function testsIn(pattern: string): readonly TestCase[] {
  const tests = parsed.get(pattern) ?? suiteTests(new RegExp(pattern)).map(inSuite);
  parsed.set(pattern, tests);
  return tests;
}

function testsFor({ name, tests }: CommonBug): TestCase[] {
  return tests.flatMap((file) => {
    const found = testsIn(`^scenarios/${file}\\.raft$`);
    if (found.length === 0) throw new Error(`${name} names ${file}, which is not in the suite`);
    return found;
  });
}

/** The same topics come first. The tests of `random/` are left out, because their catches are luck. */
function otherTestsFor(bug: CommonBug): TestCase[] {
  const meant = testsFor(bug).map(({ file }) => file);
  const isNear = ({ file }: TestCase) => meant.some((one) => dirname(one) === dirname(file));
  const rest = testsIn('^scenarios/(?!random/)').filter(({ file }) => !meant.includes(file));
  return [...rest.filter(isNear), ...rest.filter((test) => !isNear(test))];
}

function pausesFor({ name }: CommonBug): readonly TestCase[] {
  const file = `fixtures/go-servers/pauses/${name}.raft`;
  return parseFile(file, readFileSync(file, 'utf8')).tests;
}
