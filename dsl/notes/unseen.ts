// Notes the assertions that passed only because of something that they do not look at: a running
// node that their role leaves out, a second command of the same name, newer data on a node that is
// down, or a value that a node overwrites within one event. The author may intend that, so these
// notes never fail a strict run.

import { askText, type World, type HostView } from '../../sim/index.ts';
import { predicatesOf, type Condition, type Predicate } from '../conditions/condition.ts';
import { type EvaluatedCondition, holds } from '../conditions/evaluate.ts';
import { commandMatcher } from '../conditions/has-command.ts';
import { isClusterWidePath, nodeWithMostApplied, propertyText } from '../conditions/readings.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { nodesLeftOutOf, nodesMatchingWord } from '../scope/roles.ts';
import type { RunState } from '../context/run.ts';
import { textOf } from '../scope/scope.ts';
import type { Statement } from '../syntax/ast.ts';
import { substitutionRemark, type StatementRemark } from '../results/note.ts';
import type { Remark } from '../results/result.ts';
import { subjectsOf } from './watch-subjects.ts';

type Watched = Omit<EvaluatedCondition, 'value'> & { readonly place: StatementContext };

export class UnseenNotes {
  /** The suite and recorded runs get no such notes, because the user did not write their lines. */
  readonly isActive: boolean;
  private readonly state: RunState;
  private readonly notes: Map<Statement, StatementRemark>;
  /** The watches that read only state machines. */
  private ofMachines: readonly Watched[] = [];
  private isListening = false;

  constructor(state: RunState, copied?: UnseenNotes) {
    this.state = state;
    this.isActive = !state.isPlan && state.test.suite === undefined;
    this.notes = new Map(copied?.notes);
    for (const watched of copied?.ofMachines ?? []) this.watch(watched);
  }

  list(): readonly StatementRemark[] {
    return [...this.notes.values()];
  }

  /** Call this when an `always` or `never` begins. */
  watch(watched: Watched): void {
    if (!this.isOpen(watched.place) || !predicatesOf(watched.condition).every(readsMachine)) return;
    if (!this.isListening)
      this.state.world.listen({ applied: (host) => this.applied(host), copy: () => null });
    this.isListening = true;
    this.ofMachines = [...this.ofMachines, watched];
  }

  /** Call this when a watch has reached its `for` or `until`. `marks` tells its executions apart. */
  ended(marks: Watched['marks']): void {
    this.ofMachines = this.ofMachines.filter((watched) => watched.marks !== marks);
  }

  /** Call this after the last statement. */
  end(): void {
    this.ofMachines = [];
  }

  evaluated(place: StatementContext, evaluated: EvaluatedCondition): void {
    const { asker, value, condition } = evaluated;
    const { kind } = place.statement.action;
    if (kind !== asker || value === (asker === 'never') || !this.isOpen(place)) return;
    const isWatch = asker === 'always' || asker === 'never';
    this.add(
      place,
      this.ofLeftOutNodes(place, evaluated, isWatch) ??
        (isWatch
          ? undefined
          : (this.ofFormerLeader(place, condition) ??
            this.ofRepeatedCommand(place, condition) ??
            this.ofStaleValue(condition))),
    );
  }

  private ofLeftOutNodes(
    { variables }: StatementContext,
    { condition, asker, marks, value }: EvaluatedCondition,
    isWatch: boolean,
  ): Remark | undefined {
    const { world } = this.state;
    // A `check` of the leader is about the newest one, but `one leader` reads like a count.
    const roles = ['followers', 'one leader', ...(isWatch ? ['leader'] : [])];
    for (const role of roles) {
      const others = nodesLeftOutOf(role, world);
      if (others.length === 0) continue;
      const scope = { world, variables, isReadOnly: true, widenedRole: role } as const;
      if (holds(condition, scope, asker, marks) !== value)
        return leftOutRemark(role, others, world);
    }
    return undefined;
  }

  /** Once its followers are gone, a leader steps down, and is then all that `followers` selects. */
  private ofFormerLeader(
    { variables }: StatementContext,
    condition: Condition,
  ): Remark | undefined {
    const { world } = this.state;
    if (!subjectsOf(condition, variables).roles.includes('followers')) return undefined;
    const [only, other] = nodesMatchingWord('followers', world);
    if (only === undefined || other !== undefined || only.id !== world.checker.lastElected[0])
      return undefined;
    return substitutionRemark(
      `held at tick ${world.now}, when \`followers\` was only ${only.name}, the leader that had stepped down`,
      'name the nodes by number',
    );
  }

  private ofRepeatedCommand(place: StatementContext, condition: Condition): Remark | undefined {
    for (const predicate of predicatesOf(condition)) {
      const asked = 'which' in predicate ? predicate.which : predicate;
      if (asked === null || !('command' in asked) || asked.not !== null) continue;
      const text = textOf(asked.command, place);
      const count = timesSent(text, this.state.world);
      if (count > 1)
        return substitutionRemark(
          `is satisfied by the first \`${text}\`, but ${count} were sent`,
          'give each command a name of its own',
        );
    }
    return undefined;
  }

  /** `stateMachine.x` reads a running node, even if all nodes with the newest entries are down. */
  private ofStaleValue(condition: Condition): Remark | undefined {
    const { world } = this.state;
    if (!predicatesOf(condition).some((one) => 'names' in one && isClusterWidePath(one)))
      return undefined;
    const { committedIndex } = world.checker;
    const lacksCommitted = ({ core }: HostView): boolean =>
      (core?.log.lastIndex ?? -1) < committedIndex;
    const read = nodeWithMostApplied(world);
    if (read === undefined || read.hasOpaqueDisk || !world.nodes.every(lacksCommitted))
      return undefined;
    return substitutionRemark(
      `read ${read.name}, but no running node has the committed entry ${committedIndex}`,
      'name the node, as in `0.stateMachine.x`',
    );
  }

  private applied({ name }: HostView): void {
    const { world } = this.state;
    for (const { place, condition, asker, marks } of this.ofMachines) {
      const scope = { world, variables: place.variables, isReadOnly: true } as const;
      if (!this.isOpen(place) || holds(condition, scope, asker, marks) === (asker === 'always'))
        continue;
      const remark = substitutionRemark(
        `missed a value that ${name} applied in tick ${world.now} and overwrote within the same event`,
        'ask with `has applied`',
      );
      this.add(place, remark);
    }
  }

  private isOpen({ isGenerated, statement }: StatementContext): boolean {
    return this.isActive && isGenerated !== true && !this.notes.has(statement);
  }

  private add(place: StatementContext, remark: Remark | undefined): void {
    if (remark !== undefined) this.notes.set(place.statement, { place, remark });
  }
}

function leftOutRemark(role: string, [{ name, state }]: readonly HostView[], world: World): Remark {
  const what = role === 'followers' ? `is a ${state}` : 'still leads an older term';
  const instead = role === 'one leader' ? 'write `exactly one leader`' : 'name the nodes by number';
  return substitutionRemark(
    `held at tick ${world.now} only because \`${role}\` leaves out ${name}, which ${what}`,
    instead,
  );
}

function readsMachine(predicate: Predicate): boolean {
  if (predicate.kind !== 'compare' && predicate.kind !== 'among') return false;
  const isOfOnePath = predicate.kind === 'among' || predicate.right.kind !== 'path';
  return isOfOnePath && /^(?:stateMachine\.|data$)/i.test(propertyText(predicate));
}

/** A rejected request does not count, and one that a client retries counts once. */
function timesSent(command: string, { clients }: World): number {
  const isWanted = commandMatcher(command);
  const requests = [...clients.values()].flatMap(({ number, ended, outstanding, queue }) =>
    [
      ...ended.filter(({ outcome }) => outcome.status !== 'error'),
      ...queue,
      ...(outstanding === null ? [] : [outstanding]),
    ]
      .filter(({ operation: { ask } }) =>
        ask.kind === 'command' ? isWanted(ask.command) : askText(ask) === command,
      )
      .map((one) => `${number}.${'request' in one ? one.request.sequence : one.sequence}`),
  );
  return new Set(requests).size;
}
