// A test as a user would edit it. The search leaves statements out, which is cheap, but not quite the same: a line that is
// deleted can take a node, a name or a second statement with it. So a report names only edits that were made in the text.

import type { BlamedLine, Edit, Failure, TestResult } from '../run/results/result.ts';
import type { RunOptions } from '../run/run-options.ts';
import { TestRun } from '../run/test-run.ts';
import { parseFile } from '../syntax/parse-file.ts';
import { printStatements } from '../syntax/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { blamed, type Suspect } from './suspects.ts';
import type { Budget, Cure, Trials, Work } from './trials.ts';

/** The most lines that may have to go with those that are named. With enough of them, every test passes. */
const DEPENDENT_MAX = 5;

type Place = Pick<BlamedLine, 'file' | 'line'>;

/** A cure that works in the text. */
export interface ProvenCure extends Cure {
  readonly edit: Edit;
  /** The test after that edit. */
  readonly edited: TestCase;
}

/** Edits the text of one failed test, and runs it. */
export class Editor {
  private readonly test: TestCase;
  private readonly options: RunOptions;
  private readonly trials: Trials;
  private readonly budget: Budget;

  constructor(test: TestCase, options: RunOptions, trials: Trials, budget: Budget) {
    this.test = test;
    this.options = options;
    this.trials = trials;
    this.budget = budget;
  }

  /** Null unless the whole test passes without the lines of a cure, and a few that fail once those are gone. */
  *proven(cure: Cure): Work<ProvenCure | null> {
    const { without } = cure;
    const { goal } = this.trials;
    const dependent = [...cure.casualties];
    while (dependent.length <= DEPENDENT_MAX) {
      const gone = [...without, ...dependent];
      if (goal !== undefined && gone.some((each) => isStatement(each) && isAt(each, goal))) break;
      const edited = this.without(gone);
      let obstacle = edited !== undefined && 'statements' in edited ? undefined : edited;
      if (edited !== undefined && 'statements' in edited) {
        const result = yield* this.run(edited);
        if (result?.verdict === 'passed') return { ...cure, edited, edit: editOf(cure, dependent) };
        obstacle = result?.verdict === 'failed' ? placeOf(result.failure) : undefined;
      }
      const next = this.trials.suspects.find(
        (each) => obstacle !== undefined && isStatement(each) && isAt(each, obstacle),
      );
      if (next === undefined || gone.includes(next)) break;
      dependent.push(next);
    }
    return null;
  }

  /** Whether the test fails as before without some lines. */
  *failsWithout(gone: readonly Suspect[]): Work<boolean> {
    const edited = this.without(gone);
    if (edited === undefined || !('statements' in edited)) return false;
    return this.trials.failsAlike(yield* this.run(edited));
  }

  /** Whether a line passes once it has another text. */
  *passesAs(place: Place, text: string): Work<boolean> {
    const edited = this.rewritten([[place, () => text]]);
    if (edited === undefined || !('statements' in edited)) return false;
    const result = yield* this.run(edited);
    const failed = placeOf(result?.failure);
    if (failed === undefined) return result?.verdict === 'passed';
    return result?.verdict === 'failed' && failed.file === place.file && failed.line > place.line;
  }

  private *run(test: TestCase): Work<TestResult | null> {
    return yield* this.budget.finish(new TestRun(test, this.options));
  }

  /** Lines become empty, so that the others keep their numbers. */
  private without(gone: readonly Suspect[]): TestCase | Place | undefined {
    const { file, cluster, clusterSpan: span } = this.test;
    const changes = gone.filter(isStatement).map((each): Change => [each, () => '']);
    const options = cluster.options.filter((option) => !gone.some(({ part }) => part === option));
    if (options.length === cluster.options.length) return this.rewritten(changes);
    // Another wording of `cluster of` can stand for several statements, which the printed form would lose.
    if (this.test.statements.some((each) => each.span.line === span.line)) return undefined;
    const [text = ''] = printStatements([{ span, action: { ...cluster, options } }]);
    const shorten = (old: string): string =>
      `${old.slice(0, span.column - 1)}${text}${old.slice(span.endColumn - 1)}`;
    return this.rewritten([...changes, [{ file, line: span.line }, shorten]]);
  }

  /** The test with other lines, or the place of the first error in them. */
  private rewritten(changes: readonly Change[]): TestCase | Place | undefined {
    const { test } = this;
    const read = (path: string): string | undefined => {
      const lines = test.sources.get(path)?.split(/\r\n|\n|\r/);
      for (const [{ file, line }, change] of changes)
        if (file === path && lines !== undefined) lines[line - 1] = change(lines[line - 1] ?? '');
      return lines?.join('\n');
    };
    const parsed = parseFile(
      test.file,
      read(test.file) ?? '',
      { read },
      test.limits,
      undefined,
      test.edition,
    );
    const again = parsed.tests.at(test.index);
    if (again === undefined)
      return placeOf(parsed.diagnostics.find(({ severity }) => severity === 'error'));
    // The rest may come from the command line.
    const { cluster, statements, define, sources } = again;
    return { ...test, cluster, statements, define, sources };
  }
}

type Change = readonly [place: Place, change: (old: string) => string];

function editOf({ without }: Cure, dependent: readonly Suspect[]): Edit {
  return {
    lines: without.filter(isStatement).map(blamed),
    options: without.filter((each) => !isStatement(each)).map(blamed),
    dependent: dependent.toSorted((one, other) => one.line - other.line).map(blamed),
  };
}

function isStatement({ part }: Suspect): boolean {
  return 'action' in part;
}

function isAt(one: Place, other: Place): boolean {
  return one.file === other.file && one.line === other.line;
}

function placeOf(problem: Pick<Failure, 'file' | 'span'> | undefined): Place | undefined {
  return problem && { file: problem.file, line: problem.span.line };
}
