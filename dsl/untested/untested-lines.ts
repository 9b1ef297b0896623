// Collects the lines of one run that certainly tested nothing. Whether they fail the test is decided
// in `runner/untested-verdict.ts`, because another seed or `for` value may have tested them.

import { isSavedFile } from '../migrations/changed-runs.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { RunState } from '../context/run.ts';
import { explores } from '../needs/shows.ts';
import { statementKinds } from '../kinds/kinds.ts';
import type { Statement } from '../syntax/ast.ts';
import { textAt } from '../syntax/diagnostics.ts';
import type { RandomFault } from '../words/random-faults.ts';
import { hasKeepComment, noteAt, type StatementRemark } from '../results/note.ts';
import type { Remark, UntestedLine } from '../results/result.ts';
import {
  assertionsUpTo,
  isEndlessWatch,
  isWatch,
  letsNodesAct,
  type PassedAssertion,
  testsAtOnce,
  withAssertion,
} from './assertions.ts';
import { deniesSuccess, expectsLoss, type LostRequest } from './lost-requests.ts';
import { missingFaultRemark } from './missing-faults.ts';
import { selfComparisonAdvice } from './self-comparisons.ts';
import { unstruckFaultAdvice } from './unstruck-faults.ts';
import { isClientRequest, type UnusedName, UsedNames } from './unused-names.ts';

/** The most lost requests of a run that are examined. */
const LOST_REQUESTS_MAX = 100;

const KEEP = 'add `# keep: REASON`';

/** Looking must not change the run. Copies of a run share the arrays, so those are replaced. */
export class UntestedLines {
  /** Whether the run is a stored failure or a recorded run, which claims nothing of its own. */
  private readonly isExempt: boolean;
  private readonly state: RunState;
  private assertions: PassedAssertion | null = null;
  private lost: readonly (LostRequest & { readonly remark: Remark })[] = [];
  /** The lines that wait for a tick or a condition, and whose statement has not run yet. */
  private readonly scheduled: Map<Statement, StatementContext>;
  private readonly hasRun: Set<Statement>;
  private readonly missed: Map<Statement, StatementRemark>;
  /** The watches that nothing has followed yet, each with the tick of its first execution. */
  private readonly watches: Map<Statement, { place: StatementContext; tick: number | null }>;
  /** The watches whose `until` has ended each execution before anything had followed it. */
  private readonly endedAtOnce: Map<Statement, StatementContext>;
  /** For each `run random` line: the faults that it names, and that none of its executions has had. */
  private readonly missingFaults: Map<Statement, { place: StatementContext; names: RandomFault[] }>;
  private found: readonly UntestedLine[] = [];

  constructor(state: RunState, copied?: UntestedLines) {
    this.state = state;
    this.isExempt = copied?.isExempt ?? (state.isPlan || isSavedFile(state.test));
    this.scheduled = new Map(copied?.scheduled);
    this.hasRun = new Set(copied?.hasRun);
    this.missed = new Map(copied?.missed);
    this.watches = new Map(copied?.watches);
    this.endedAtOnce = new Map(copied?.endedAtOnce);
    this.missingFaults = new Map(copied?.missingFaults);
    if (copied === undefined) return;
    this.assertions = copied.assertions;
    this.lost = copied.lost;
    this.found = copied.found;
  }

  /** Empty until the last statement is over. */
  list(): readonly UntestedLine[] {
    return this.found;
  }

  /** Call this for each statement that is carried out. */
  began(place: StatementContext): void {
    if (this.isExempt || place.isGenerated === true) return;
    const { statement } = place;
    const { action } = statement;
    if (place.isInside === true) this.hasRun.add(statement);
    if (['when', 'whenever', 'every'].includes(action.kind)) this.scheduled.set(statement, place);
    for (const [line, watch] of this.watches)
      if (watch.tick !== null && (letsNodesAct(action) || testsAtOnce(action, line.action)))
        this.watches.set(line, { ...watch, tick: null });
    if (!isWatch(action)) return;
    // The rest of its tick follows a watch that begins between two events.
    const tick = place.isInside === true ? null : this.state.world.now;
    if (!this.watches.has(statement)) this.watches.set(statement, { place, tick });
    this.endedAtOnce.delete(statement);
    if (isEndlessWatch(action)) this.passed(place);
  }

  /** Call this when a watch has reached its `for` or `until`. */
  ended(place: StatementContext): void {
    this.passed(place);
    const { statement } = place;
    if (this.watches.get(statement)?.tick !== this.state.world.now) return;
    this.watches.delete(statement);
    this.endedAtOnce.set(statement, place);
  }

  /** Call this when a check, a wait or a read with `expecting` has passed. */
  passed(place: StatementContext): void {
    if (this.isExempt || place.isGenerated === true) return;
    this.assertions = withAssertion(this.assertions, place, this.state.world);
  }

  /** Forgets a statement that has failed, in a run that goes on. */
  drop(statement: Statement): void {
    this.watches.delete(statement);
    this.scheduled.delete(statement);
  }

  /** Notes a request that has timed out or was abandoned, although its line does not allow that. */
  addLost(lost: LostRequest, reason: string, hint: string): void {
    if (this.isExempt || this.lost.length >= LOST_REQUESTS_MAX) return;
    const remark = {
      kind: 'unknown-outcome',
      message: `did not succeed: ${reason}`,
      hint,
    } as const;
    this.lost = [...this.lost, { ...lost, remark }];
  }

  /** Notes a statement that waited for a tick or an event which did not come. */
  addMissed(place: StatementContext, reason: string, change: string): void {
    if (this.isExempt || place.isGenerated === true) return;
    this.missed.set(place.statement, { place, remark: neverRan(reason, change) });
  }

  /** Call this when a `run random` has ended. */
  endedRandomRun(place: StatementContext, missing: ReadonlySet<RandomFault> = new Set()): void {
    const { world, test } = this.state;
    // The suite is for every Raft, so its lines name faults that some cannot have.
    if (this.isExempt || (world.raft.library !== undefined && test.suite !== undefined)) return;
    const earlier = this.missingFaults.get(place.statement)?.names ?? [...missing];
    this.missingFaults.set(place.statement, {
      place,
      names: earlier.filter((name) => missing.has(name)),
    });
  }

  /** Whether an assertion so far would have been false, had the request worked. */
  isDenied(lost: LostRequest): boolean {
    return assertionsUpTo(this.assertions).some(
      (assertion) => assertion.tick > lost.since && deniesSuccess(assertion, lost),
    );
  }

  /** Call this after the last statement. `idle` are the faults that have had no effect. */
  end(idle: () => readonly StatementRemark[]): void {
    if (this.isExempt) return;
    const { test } = this.state;
    const assertions = assertionsUpTo(this.assertions);
    const neverRun = [...this.neverRun(), ...this.missed.values()];
    // A request that was never made may have the names.
    const knowsNames = !neverRun.some(({ place }) => isClientRequest(place.statement.action));
    const all: (StatementRemark & Pick<UntestedLine, 'request'>)[] = [
      ...(knowsNames ? this.unusedNames(assertions) : []),
      ...selfComparisons(assertions),
      ...this.unusedVariables(),
      ...this.unwatched(),
      ...this.withoutNamedFaults(),
      ...[...neverRun, ...this.neverStruck(idle)].filter((one) => !this.isMissedAim(one)),
      ...this.lost.filter((lost) => !this.isExpected(lost, assertions)),
    ];
    const firsts = new Map(all.toReversed().map((one) => [one.place.statement, one]));
    this.found = [...firsts.values()]
      .filter(({ place }) => !hasKeepComment(place, test))
      .map(({ place, remark, request }) => ({
        ...noteAt(place, remark, test),
        ...(request && { request }),
      }))
      .sort((one, other) => one.span.line - other.span.line);
  }

  private unusedNames(assertions: readonly PassedAssertion[]): readonly StatementRemark[] {
    if (assertions.length === 0) return [];
    const { world, test } = this.state;
    const names = new UsedNames(world, test);
    return [
      ...distinctPlaces(assertions).flatMap((place) => {
        const remark = unusedRemark('name', names.unusedIn(place));
        return remark === undefined ? [] : { place, remark };
      }),
      ...inEveryExecution(assertions, (place) => unusedRemark('value', names.unusedValueIn(place))),
    ];
  }

  private unusedVariables(): readonly StatementRemark[] {
    const { unusedLines = [], file, variables } = this.state.test;
    return unusedLines.flatMap((statement) => {
      if (statement.action.kind !== 'for') return [];
      const name = `\`$${statement.action.variable.name}\``;
      const remark = testsNothing(
        `no line uses ${name}, so every value gives the same run`,
        `write ${name} where the value belongs, or delete this line`,
      );
      return { place: { statement, file, variables }, remark };
    });
  }

  private unwatched(): readonly StatementRemark[] {
    const remark = {
      kind: 'cannot-fail',
      message: 'watches nothing: neither a tick nor a `settle` follows it',
      hint: `move it above the lines that it should watch, or end the test with \`tick 3 timeouts\`, or ${KEEP}`,
    } as const;
    const ofEnd = {
      kind: 'cannot-fail',
      message: 'watches nothing: the condition after `until` held before any tick or `settle`',
      hint: `correct that condition, or move the line up, or ${KEEP}`,
    } as const;
    const unfollowed = [...this.watches.values()].filter(
      ({ tick }) => tick === this.state.world.now,
    );
    return [
      ...unfollowed.map(({ place }) => ({ place, remark })),
      ...this.endedAtOnce.values().map((place) => ({ place, remark: ofEnd })),
    ];
  }

  private withoutNamedFaults(): readonly StatementRemark[] {
    return [...this.missingFaults.values()].flatMap(({ place, names }) => {
      if (names.length === 0) return [];
      const remark = missingFaultRemark(names, this.state.world);
      return { place, remark: { ...remark, hint: `${remark.hint}, or ${KEEP}` } };
    });
  }

  private neverRun(): readonly StatementRemark[] {
    // These lines run in the copies that `explore` searches.
    if (this.scheduled.size === 0 || explores(this.state.test)) return [];
    return [...this.scheduled.values()].flatMap((place) => {
      const { action } = place.statement;
      if (!('statement' in action) || this.hasRun.has(action.statement)) return [];
      if (!('condition' in action))
        return { place, remark: neverRan('`calm` ended it first', 'move `calm` down') };
      const condition = textAt(
        this.state.test.sources.get(place.file) ?? '',
        action.condition.span,
      );
      const change = `correct the condition, or wait for it with \`tick until ${condition}\``;
      return { place, remark: neverRan('its condition never became true', change) };
    });
  }

  private neverStruck(idle: () => readonly StatementRemark[]): readonly StatementRemark[] {
    const { world } = this.state;
    return idle()
      .filter(({ place, remark }) => remark.kind === 'no-effect' && waitsToStrike(place.statement))
      .filter(() => !explores(this.state.test))
      .map(({ place, remark }) => {
        const scope = { world, variables: place.variables, isReadOnly: true } as const;
        const hint = `${unstruckFaultAdvice(place.statement.action, scope)}, or ${KEEP}`;
        return { place, remark: { ...remark, hint } };
      });
  }

  /** Another Raft need not send the message, or reach the state, at which a fault is aimed. */
  private isMissedAim({ place }: StatementRemark): boolean {
    if (this.state.world.raft.library === undefined) return false;
    const { action } = place.statement;
    if (!('statement' in action)) return true;
    if (!('condition' in action)) return false;
    const effect = statementKinds.get(action.statement.action.kind)?.effect;
    return effect !== undefined && effect !== 'no-fault';
  }

  private isExpected(lost: LostRequest, assertions: readonly PassedAssertion[]): boolean {
    const { client, sequence } = lost.request;
    const isRetried = this.state.world.clients
      .get(client)
      ?.ended.some(
        ({ request, endedAt }) => request.sequence === sequence && endedAt > lost.endedAt,
      );
    return isRetried === true || assertions.some((assertion) => expectsLoss(assertion, lost));
  }
}

/** The places of the assertions, without the repetitions of a line whose variables are the same. */
function distinctPlaces(assertions: readonly PassedAssertion[]): readonly StatementContext[] {
  const examined = new Map<Statement, unknown>();
  return assertions.flatMap(({ place }) => {
    if (examined.get(place.statement) === place.variables) return [];
    examined.set(place.statement, place.variables);
    return place;
  });
}

/** The assertions that get a remark with all the arguments of their definition. */
function inEveryExecution(
  assertions: readonly PassedAssertion[],
  remarkOn: (place: StatementContext) => Remark | undefined,
): readonly StatementRemark[] {
  const tested = new Set<Statement>();
  const found = distinctPlaces(assertions).flatMap((place) => {
    const remark = tested.has(place.statement) ? undefined : remarkOn(place);
    if (remark === undefined) tested.add(place.statement);
    return remark === undefined ? [] : { place, remark };
  });
  return found.filter(({ place }) => !tested.has(place.statement));
}

function selfComparisons(assertions: readonly PassedAssertion[]): readonly StatementRemark[] {
  return inEveryExecution(assertions, (place) => {
    const advice = selfComparisonAdvice(place);
    return advice === undefined ? advice : testsNothing('it compares a value with itself', advice);
  });
}

function unusedRemark(noun: 'name' | 'value', unused: UnusedName | undefined): Remark | undefined {
  if (unused === undefined) return undefined;
  const { reason, line, request } = unused;
  const change =
    line === undefined
      ? `correct the ${noun}, or make a request such as \`${request}\``
      : `write \`${line}\` if you meant that`;
  return testsNothing(reason, change);
}

function testsNothing(reason: string, change: string): Remark {
  return {
    kind: 'cannot-fail',
    message: `tests nothing: ${reason}`,
    hint: `${change}, or ${KEEP}`,
  };
}

function waitsToStrike({ action }: Statement): boolean {
  return statementKinds.get(action.kind)?.strikesOnce?.(action) === true;
}

function neverRan(reason: string, change: string): Remark {
  return { kind: 'no-effect', message: `never ran: ${reason}`, hint: `${change}, or ${KEEP}` };
}
