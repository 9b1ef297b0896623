// Notes the lines that depend on a value or response which Whitewater supplied in place of the library. These
// notes never fail a strict run, because the same line may be a sound test of another library.

import type { Ended } from '../../../core/client/index.ts';
import { holds } from '../../conditions/evaluate.ts';
import { namedNodes } from '../../scope/members.ts';
import type { StatementContext } from '../../syntax/statement-context.ts';
import type { Problem, Remark } from '../../results/result.ts';
import type { RunState } from '../../context/run.ts';
import type { Scope } from '../../scope/scope.ts';
import type { Action, Operand, Statement } from '../../syntax/ast.ts';
import { traitsOf } from '../../kinds/traits.ts';
import { hasKeepComment, type StatementRemark } from '../../results/note.ts';
import { type NodeValueRead, readsOf } from './line-reads.ts';
import {
  ignoredOperationRemark,
  rejectionOriginRemark,
  hostRejectionRemark,
} from './of-answers.ts';
import {
  isOfConfiguration,
  noteIfCommitCorrectionMatters,
  reportsConfiguration,
} from './of-values.ts';

export class StandInNotes {
  /** The first line whose condition has read a configuration that the adapter cannot report. */
  assumption: StatementRemark | undefined;
  private readonly state: RunState;
  private noted = new Map<Statement, StatementRemark>();
  private readonly reads = new Map<Action, readonly NodeValueRead[]>();
  /** The first remark during the present wait, which counts only if the wait fails. */
  private duringWait: Remark | undefined;

  constructor(state: RunState) {
    this.state = state;
  }

  copyFor(state: RunState): StandInNotes {
    const copy = new StandInNotes(state);
    copy.noted = new Map(this.noted);
    copy.duringWait = this.duringWait;
    copy.assumption = this.assumption;
    return copy;
  }

  list(): readonly StatementRemark[] {
    return [...this.noted.values()].filter(({ place }) => !hasKeepComment(place, this.state.test));
  }

  /** Call after each statement. `action` may be nested in the statement at `place`, as after `expect error`. */
  acted(place: StatementContext, action: Action, problem: Problem | undefined): void {
    if ('isForCore' in action && action.isForCore === true) return;
    if (action.kind === 'check') this.noteAssumption(place, action);
    if (!this.isOpen(place)) return;
    if (problem !== undefined) {
      // Note a rejection only on a line that allows errors. Any other line fails with its own explanation.
      if (place.allowed !== undefined)
        this.add(place, hostRejectionRemark(action, problem.refusal ?? ''));
    } else if (action.kind === 'check' || !('condition' in action))
      this.add(
        place,
        ignoredOperationRemark(action, this.scopeOf(place)) ?? this.ofValues(place, action),
      );
  }

  /** Call each time that a wait has evaluated its condition. */
  waited(place: StatementContext, answer: 'waiting' | 'over' | Problem): void {
    const { action } = place.statement;
    if (answer === 'over') this.noteAssumption(place, action);
    if (!('condition' in action) || !this.isOpen(place)) return;
    if (answer === 'waiting') {
      this.duringWait ??= this.ofCommit(place, action);
      return;
    }
    const earlier = answer === 'over' ? undefined : this.duringWait;
    this.duringWait = undefined;
    this.add(place, this.ofValues(place, action) ?? earlier);
  }

  /** Call it whenever `always` or `never` looks at the cluster, and when a `when` or `whenever` fires. */
  watched(place: StatementContext): void {
    this.noteAssumption(place, place.statement.action);
    if (this.isOpen(place)) this.add(place, this.ofValues(place, place.statement.action));
  }

  /** Call it when the request of a line has ended with an error. */
  rejected(place: StatementContext, error: string, { refusal }: Ended): void {
    if (refusal !== null && this.isOpen(place))
      this.add(place, rejectionOriginRemark(place, error, refusal));
  }

  /** Whether a line can still get a note. */
  private isOpen(place: StatementContext): boolean {
    return this.isWrittenLineOnLibrary(place) && !this.noted.has(place.statement);
  }

  private isWrittenLineOnLibrary({ isGenerated }: StatementContext): boolean {
    const { world, isPlan } = this.state;
    return world.raft.library !== undefined && !isPlan && isGenerated !== true;
  }

  private noteAssumption(place: StatementContext, action: Action): void {
    const { world, test } = this.state;
    if (this.assumption !== undefined || !this.isWrittenLineOnLibrary(place)) return;
    if (!('condition' in action) || reportsConfiguration(world)) return;
    const reads = this.readsOf(action).filter(({ standIn }) => isOfConfiguration(standIn));
    const remark = this.firstRemark(place, reads);
    if (remark !== undefined && !hasKeepComment(place, test)) this.assumption = { place, remark };
  }

  private add(place: StatementContext, remark: Remark | undefined): void {
    if (remark !== undefined) this.noted.set(place.statement, { place, remark });
  }

  private scopeOf({ variables }: StatementContext): Scope {
    return { world: this.state.world, variables };
  }

  private ofValues(place: StatementContext, action: Action): Remark | undefined {
    return this.firstRemark(place, this.readsOf(action)) ?? this.ofCommit(place, action);
  }

  private readsOf(action: Action): readonly NodeValueRead[] {
    const reads = this.reads.get(action) ?? readsOf(action, this.state.test);
    this.reads.set(action, reads);
    return reads;
  }

  private firstRemark(
    place: StatementContext,
    reads: readonly NodeValueRead[],
  ): Remark | undefined {
    const { world } = this.state;
    for (const { nodes, standIn } of reads) {
      for (const host of world.nodes) {
        const remark = standIn(host, world);
        if (remark === undefined) continue;
        if (nodes === null || namedNodes(nodes, this.scopeOf(place)).includes(host.id))
          return remark;
      }
    }
    return undefined;
  }

  private ofCommit(place: StatementContext, action: Action): Remark | undefined {
    if (!('condition' in action)) return undefined;
    const { kind, condition } = action;
    const scope = this.scopeOf(place);
    const asker = kind === 'check' || kind === 'always' || kind === 'never' ? kind : 'eventually';
    // Evaluating a node that has not joined yet would create it, and a note must not change the run.
    const exists = (nodes: Operand): boolean =>
      namedNodes(nodes, scope).every((id) => id < scope.world.nodes.length);
    return noteIfCommitCorrectionMatters(
      scope.world,
      () =>
        ([...traitsOf({ kind: 'always', condition, end: null }).nodes] as Operand[]).every(
          exists,
        ) && holds(condition, scope, asker),
    );
  }
}
