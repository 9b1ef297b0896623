// Confirms a suspected cause by editing the test's source text, as a user would, and running the result.
//
// The search only skips statements, which is cheap but not the same as deleting their lines: a deleted line
// can take a node, a variable or a second statement with it. So a report names only confirmed edits.

import type { BlamedLine, Edit, Failure, TestResult } from '../results/result.ts';
import type { RunStarter } from '../run/run-starter.ts';
import { parseFile } from '../parser/parse-file.ts';
import { printStatements } from '../kinds/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { toBlamedLine, type Suspect } from './suspects.ts';
import type { RerunBudget, PreventingRemoval, RemovalTrials, ProgressTask } from './trials.ts';

/** The most dependent lines that an edit may delete. With enough lines deleted, every test passes. */
const DEPENDENT_LINES_MAX = 5;

type FileLine = Pick<BlamedLine, 'file' | 'line'>;

/** A removal that also makes the test pass when its lines are deleted from the source text. */
export interface ConfirmedRemoval extends PreventingRemoval {
  readonly edit: Edit;
  /** The test, parsed from the edited text. */
  readonly edited: TestCase;
}

/** Edits the text of one failed test, and runs it. */
export class TestEditor {
  private readonly test: TestCase;
  private readonly runner: RunStarter;
  private readonly trials: RemovalTrials;
  private readonly budget: RerunBudget;

  constructor(test: TestCase, runner: RunStarter, trials: RemovalTrials, budget: RerunBudget) {
    this.test = test;
    this.runner = runner;
    this.trials = trials;
    this.budget = budget;
  }

  /**
   * Deletes the removal's lines from the text and reruns the test. A line that then fails, such as `restart 0`
   * without `crash 0`, is deleted too. Returns null if the test still does not pass, or if the line that
   * failed originally would have to go.
   */
  *confirm(removal: PreventingRemoval): ProgressTask<ConfirmedRemoval | null> {
    const { without } = removal;
    const { failedStatement } = this.trials;
    const dependent = [...removal.dependents];
    while (dependent.length <= DEPENDENT_LINES_MAX) {
      const removed = [...without, ...dependent];
      if (
        failedStatement !== undefined &&
        removed.some((each) => isStatement(each) && isSameLine(each, failedStatement))
      )
        break;
      const edited = this.without(removed);
      let obstacle = edited !== undefined && 'statements' in edited ? undefined : edited;
      if (edited !== undefined && 'statements' in edited) {
        const result = yield* this.run(edited);
        if (result?.verdict === 'passed')
          return { ...removal, edited, edit: editOf(removal, dependent) };
        obstacle = result?.verdict === 'failed' ? fileLineOf(result.failure) : undefined;
      }
      const next = this.trials.suspects.find(
        (each) => obstacle !== undefined && isStatement(each) && isSameLine(each, obstacle),
      );
      if (next === undefined || removed.includes(next)) break;
      dependent.push(next);
    }
    return null;
  }

  /** Whether the test fails as before without some lines. */
  *failsWithout(removed: readonly Suspect[]): ProgressTask<boolean> {
    const edited = this.without(removed);
    if (edited === undefined || !('statements' in edited)) return false;
    return this.trials.failsAlike(yield* this.run(edited));
  }

  /** Whether the test gets past the line at `place` when that line is replaced by `text`. */
  *passesAs(place: FileLine, text: string): ProgressTask<boolean> {
    return yield* this.getsPast(place, [{ ...place, text }]);
  }

  /** Whether the test gets past the line at `place`, and has tested it, when some lines are replaced. */
  *getsPast(
    place: FileLine,
    lines: readonly (FileLine & { readonly text: string })[],
  ): ProgressTask<boolean> {
    const edited = this.rewritten(lines.map((line) => [line, () => line.text]));
    if (edited === undefined || !('statements' in edited)) return false;
    const result = yield* this.run(edited);
    const failed = fileLineOf(result?.failure);
    if (failed === undefined) return result?.verdict === 'passed' && !hasNote(place, result);
    return result?.verdict === 'failed' && failed.file === place.file && failed.line > place.line;
  }

  private *run(test: TestCase): ProgressTask<TestResult | null> {
    return yield* this.budget.finish(this.runner.start(test));
  }

  /** Parses the test without these lines and options. Lines are blanked, so the others keep their numbers. */
  private without(removed: readonly Suspect[]): TestCase | FileLine | undefined {
    const { file, cluster, clusterSpan: span } = this.test;
    const changes = removed.filter(isStatement).map((each): LineRewrite => [each, () => '']);
    const options = cluster.options.filter(
      (option) => !removed.some(({ part }) => part === option),
    );
    if (options.length === cluster.options.length) return this.rewritten(changes);
    // An alternative wording of `cluster of` can expand to several statements. Reprinting the line would lose
    // them.
    if (this.test.statements.some((each) => each.span.line === span.line)) return undefined;
    const [text = ''] = printStatements([{ span, action: { ...cluster, options } }]);
    const shorten = (old: string): string =>
      `${old.slice(0, span.column - 1)}${text}${old.slice(span.endColumn - 1)}`;
    return this.rewritten([...changes, [{ file, line: span.line }, shorten]]);
  }

  /** Parses the test with the changes applied. If that fails, returns the location of the first error. */
  private rewritten(changes: readonly LineRewrite[]): TestCase | FileLine | undefined {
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
    const reparsed = parsed.tests.at(test.index);
    if (reparsed === undefined)
      return fileLineOf(parsed.diagnostics.find(({ severity }) => severity === 'error'));
    // Keep the test's other fields, which the command line may have set.
    const { cluster, statements, define, sources } = reparsed;
    return { ...test, cluster, statements, define, sources };
  }
}

/** Whether a run that has passed says that an assertion held for another reason than the one that it names. */
export function hasNote({ file, line }: FileLine, result: TestResult): boolean {
  const place = file === result.file ? `line ${line}` : `${file}:${line}`;
  const hasHeld =
    /^: `.*` (?:held at tick|was already true|cannot fail|comes too early|tests nothing)/;
  return result.notes.some(
    (note) => note.startsWith(place) && hasHeld.test(note.slice(place.length)),
  );
}

type LineRewrite = readonly [place: FileLine, change: (old: string) => string];

function editOf({ without }: PreventingRemoval, dependent: readonly Suspect[]): Edit {
  return {
    lines: without.filter(isStatement).map(toBlamedLine),
    options: without.filter((each) => !isStatement(each)).map(toBlamedLine),
    dependent: dependent.toSorted((one, other) => one.line - other.line).map(toBlamedLine),
  };
}

function isStatement({ part }: Suspect): boolean {
  return 'action' in part;
}

function isSameLine(one: FileLine, other: FileLine): boolean {
  return one.file === other.file && one.line === other.line;
}

function fileLineOf(problem: Pick<Failure, 'file' | 'span'> | undefined): FileLine | undefined {
  return problem && { file: problem.file, line: problem.span.line };
}
