// The `Run` that each statement receives. It is a class because creating closures for every statement is slow.

import type { ExplorableTest } from '../../sim/explore/index.ts';
import type { Statement } from '../syntax/ast.ts';
import { parseStatement } from '../parser/parse-file.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Problem } from '../results/result.ts';
import type { Run, Wait } from '../context/run.ts';
import type { Outcome } from './outcome.ts';

/** What is the same for all statements of a run. */
export interface SharedRunParts extends Pick<Run, 'state' | 'watcher'> {
  readonly outcome: Outcome;
  trial(place: StatementContext): ExplorableTest;
  wait(what: Wait, place: StatementContext): void;
  perform(statement: Statement, place: StatementContext): number | Problem | undefined;
}

export class StatementRun implements Run {
  readonly world: Run['world'];
  readonly variables: Run['variables'];
  readonly place: StatementContext;
  readonly state: Run['state'];
  readonly outcome: Outcome;
  readonly watcher: Run['watcher'];
  private readonly parts: SharedRunParts;

  constructor(parts: SharedRunParts, place: StatementContext) {
    this.world = parts.state.world;
    this.variables = place.variables;
    this.place = place;
    this.state = parts.state;
    this.outcome = parts.outcome;
    this.watcher = parts.watcher;
    this.parts = parts;
  }

  trial(): ExplorableTest {
    return this.parts.trial(this.place);
  }

  parse(line: string): Statement {
    return parseStatement(line);
  }

  wait(what: Wait): void {
    this.parts.wait(what, this.place);
  }

  fail(problem: Problem, verdict: 'failed' | 'broken' = 'failed'): void {
    this.outcome.fail(verdict, this.place, problem);
  }

  perform(
    statement: Statement,
    allowed: readonly string[] = [],
    expected?: string,
  ): number | Problem | undefined {
    return this.parts.perform(statement, { ...this.place, allowed, expected });
  }
}
