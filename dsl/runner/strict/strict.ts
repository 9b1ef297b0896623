// A strict run: a test that has passed runs again without each of its lines, and every note is a failure.

import { predicatesOf } from '../../conditions/condition.ts';
import type { StatementContext } from '../../syntax/statement-context.ts';
import type { TestResult, Note } from '../../results/result.ts';
import type { RunStarter } from '../../run/run-starter.ts';
import type { Scope } from '../../scope/scope.ts';
import { explores } from '../../needs/shows.ts';
import { type PausableTask, slicesOf } from '../../run/slices.ts';
import type { Action, Statement } from '../../syntax/ast.ts';
import { reachableStatements } from '../../syntax/each-statement.ts';
import type { TestCase } from '../../syntax/test-case.ts';
import { pathText } from '../../syntax/values.ts';
import { BehaviourDigest, CHECKPOINT_TICKS } from './behaviour.ts';
import { whyConstant } from '../../conditions/certain.ts';
import {
  ambiguityNote,
  cannotFail,
  noteAt,
  hasKeepComment,
  noEffect,
  noteAsFailure,
  noteText,
} from '../../results/note.ts';
import { ReachedValues } from './reach.ts';

/**
 * How many other seeds to try before a line is reported as useless. Many lines matter only with unlucky seeds.
 */
const OTHER_SEED_COUNT = 100;
/** No further seed is tried for a line after this many ticks. */
const TICKS_PER_LINE = 100_000;

/**
 * Turns a test's ordinary result into its strict one. Only a pass can change, and recorded runs never do.
 * `all` are the tests of the file, because a line may matter only for other values of a `for` line.
 */
export function* strictResult(
  test: TestCase,
  all: readonly TestCase[],
  result: TestResult,
  runner: RunStarter,
): PausableTask<TestResult> {
  if (result.verdict !== 'passed' || test.plan || runner.setup.plan === true) return result;
  const known = result.lineNotes ?? [];
  const siblings = all.filter((other) => other !== test && other.line === test.line);
  // Do not rerun a test with `explore`: each removed line would cost a whole exploration.
  const found = explores(test) ? [] : yield* new StrictReruns(test, siblings, runner).notes(known);
  const ambiguous = (test.ambiguities ?? []).map((one) => ambiguityNote(one, test));
  const notes = [...ambiguous, ...known, ...found].sort(
    (one, other) => one.span.line - other.span.line,
  );
  const [first, ...others] = notes;
  if (first === undefined) return result;
  const noted = known.map((note) => noteText(note, test));
  return {
    ...result,
    verdict: 'failed',
    lineNotes: notes,
    notes: [
      ...result.notes.filter((note) => !noted.includes(note)),
      ...others.map((note) => noteText(note, test)),
    ],
    failure: noteAsFailure(first),
  };
}

/** A test and a seed to rerun. `whole` caches the digest of the run with no line removed. */
interface RerunVariant {
  readonly test: TestCase;
  readonly seed: string;
  whole?: BehaviourDigest;
}

class StrictReruns {
  private readonly test: TestCase;
  private readonly runner: RunStarter;
  private readonly own: RerunVariant;
  private readonly others: readonly RerunVariant[];
  private readonly reach = new ReachedValues();
  /**
   * The statements that the unchanged test executed, each with its first place and every binding of its
   * variables.
   */
  private readonly executed = new Map<
    Statement,
    { place: StatementContext; scopes: Map<unknown, Scope> }
  >();
  private ticks = 0;

  constructor(test: TestCase, siblings: readonly TestCase[], runner: RunStarter) {
    const { seed = '1' } = runner.setup;
    const seeds = Array.from(
      { length: test.seed === null ? OTHER_SEED_COUNT : 0 },
      (_, at) => `${at + 1}`,
    );
    this.test = test;
    this.runner = runner;
    this.own = { test, seed };
    this.others = [
      ...siblings.map((test) => ({ test, seed })),
      ...seeds.map((seed) => ({ test, seed })),
    ];
  }

  /** The notes that only reruns show. */
  *notes(known: readonly Note[]): PausableTask<readonly Note[]> {
    this.own.whole = yield* this.run(this.own);
    const idle = new Set<Statement>();
    for (const [statement, { place }] of this.executed) {
      const note = known.find(
        ({ file, span }) => file === place.file && span.line === statement.span.line,
      );
      if (note !== undefined || hasKeepComment(place, this.test)) this.executed.delete(statement);
      if (note?.kind === 'no-effect') idle.add(statement);
    }
    // Other tests may need every line of a definition, so only calls are left out.
    const places = [...this.executed.values()].map(({ place }) => place);
    const own = new Set(reachableStatements(this.test.statements));
    const lines = places.filter(
      ({ statement, isInside }) =>
        own.has(statement) &&
        isInside !== true &&
        reachableStatements([statement], this.test.define).every(({ action }) =>
          shouldAffectRun(action),
        ),
    );
    const notes: Note[] = [];
    for (const place of lines.reverse()) {
      // Of two lines that do the same, only the later one is named.
      if (!(yield* this.isSameWithout(new Set([...idle, place.statement])))) continue;
      idle.add(place.statement);
      notes.push(noteAt(place, noEffect('the run is the same without it'), this.test));
    }
    for (const { statement } of lines) {
      if (this.certainChecks().length === 0) break;
      yield* this.run(this.own, new Set([statement]));
    }
    return [...notes, ...this.certainChecks()];
  }

  private *isSameWithout(without: ReadonlySet<Statement>): PausableTask<boolean> {
    const until = this.ticks + TICKS_PER_LINE;
    for (const variant of [this.own, ...this.others]) {
      variant.whole ??= yield* this.run(variant);
      const behaviour = yield* this.run(variant, without, variant.whole);
      if (!behaviour.follows(variant.whole)) return false;
      if (this.ticks >= until) break;
    }
    return true;
  }

  /** Runs a variant to its end, or until it differs from `whole`. */
  private *run(
    { test, seed }: RerunVariant,
    without: ReadonlySet<Statement> = new Set(),
    whole?: BehaviourDigest,
  ): PausableTask<BehaviourDigest> {
    const behaviour = new BehaviourDigest();
    const onStatement = (place: StatementContext): void => {
      // A line also has an effect if it changes the moment of a check.
      if (isTimingSensitiveCheck(place.statement.action))
        behaviour.add(place.statement.span.line, world.now);
      if (this.own.whole !== undefined) return;
      const { statement, variables } = place;
      const entry = this.executed.get(statement) ?? { place, scopes: new Map<unknown, Scope>() };
      entry.scopes.set(variables, { world, variables });
      this.executed.set(statement, entry);
    };
    const run = this.runner.start(test, { seed, without, onStatement });
    const { world } = run.scope;
    world.listen(behaviour.listenerFor(world));
    this.reach.watch(world);
    for (const _ of slicesOf(run, CHECKPOINT_TICKS)) {
      if (whole !== undefined && !behaviour.follows(whole)) run.interrupt();
      yield;
    }
    const { verdict, ticks, output } = run.result();
    this.ticks += ticks;
    behaviour.add(verdict, ticks, output, world.notes.lines);
    behaviour.checkpoint();
    yield;
    return behaviour;
  }

  /** The checks that cannot fail within the reach of all runs so far. */
  private certainChecks(): readonly Note[] {
    return [...this.executed.values()].flatMap(({ place, scopes }) => {
      const { action } = place.statement;
      if (!('condition' in action) || 'statement' in action) return [];
      const reasons = [...scopes.values()].map((scope) => {
        const role = this.reach.missingRole(predicatesOf(action.condition), scope);
        if (role !== undefined) return `\`${role}\` never matches a node`;
        return whyConstant(action.condition, action.kind !== 'never', scope, (predicate) =>
          this.reach.constantOf(predicate, scope),
        );
      });
      const [reason] = reasons;
      return reason === undefined || reasons.includes(undefined)
        ? []
        : noteAt(place, cannotFail(reason), this.test);
    });
  }
}

/** Whether a statement requires or shows something. */
function isCheck(action: Action): boolean {
  return (
    ('condition' in action && !('statement' in action)) ||
    ['checkAlone', 'expectError', 'show'].includes(action.kind)
  );
}

function isTimingSensitiveCheck(action: Action): boolean {
  return isCheck(action) && !('within' in action && action.within === null);
}

/**
 * Whether to warn if the statement does not change the run. Checks are not meant to, and a test that damages a
 * disk may want to show that the damage is harmless.
 */
function shouldAffectRun(action: Action): boolean {
  // Like `within`, a client's timeout is a limit that need not be reached.
  if (action.kind === 'set') return pathText(action.target).toLowerCase() !== 'client.timeout';
  return !isCheck(action) && !/^(corrupt|diskLoses|wipe|mark)/.test(action.kind);
}
