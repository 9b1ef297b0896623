// Finds each `always` and `never` that passed without seeing what it is about.

import type { Ask } from '../../core/client/index.ts';
import { askText, endpointName, grouped, unfinishedRequests, type World } from '../../sim/index.ts';
import { describeObservedValues, isDecidedByKnownNodes } from '../conditions/evaluate.ts';
import type { EventCountBaseline } from '../conditions/predicate-kind.ts';
import { propertyText } from '../conditions/readings.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { nodesMatchingWord } from '../scope/roles.ts';
import type { RunState } from '../context/run.ts';
import { type Scope, textOf } from '../scope/scope.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import type { Condition } from '../conditions/condition.ts';
import { letsNodesAct } from '../untested/assertions.ts';
import { selectorText, whyConstant } from '../conditions/certain.ts';
import { cannotFail, type StatementRemark } from '../results/note.ts';
import type { Remark } from '../results/result.ts';
import { subjectsOf, type WatchSubjects } from './watch-subjects.ts';

interface Sight {
  readonly kind: 'always' | 'never';
  readonly place: StatementContext;
  readonly condition: Condition;
  readonly marks: EventCountBaseline;
  readonly subjects: WatchSubjects;
  /** The roles that the condition names, and that no node has had yet. */
  missingRoles: readonly string[];
  /** The nodes that the condition is about, and that have not run since its line. */
  stoppedNodes: readonly number[];
  /** `progressOf` the world at its line. Null once a tick has passed, or nodes have acted without `settle`. */
  progress: string | null;
  ticks: number;
  /** The ticks at whose end the condition could not be read. */
  blindTicks: number;
}

/** Looking must not change the run. Recorded runs and generated statements get no remarks. */
export class BlindWatches {
  private readonly state: RunState;
  private sights: Sight[];
  /** The last line that acted on the cluster. */
  private lastAction: { readonly line: number; readonly tick: number } | null;
  /** The last line that requested a change or a transfer. */
  private lastOrder: { readonly mayTimeOut: boolean; readonly tick: number } | null;
  private hadLeader: boolean;
  /** The lines whose watch has reached its `for` or `until`. Null if it could see in any execution. */
  private readonly over: Map<Statement, StatementRemark | null>;

  constructor(state: RunState, copied?: BlindWatches) {
    this.state = state;
    this.sights = copied?.sights.map((sight) => ({ ...sight })) ?? [];
    this.lastAction = copied?.lastAction ?? null;
    this.lastOrder = copied?.lastOrder ?? null;
    this.hadLeader = copied?.hadLeader ?? false;
    this.over = new Map(copied?.over);
  }

  add(watch: Pick<Sight, 'kind' | 'place' | 'condition' | 'marks'>): void {
    const { kind, place, condition, marks } = watch;
    if (this.state.isPlan || place.isGenerated === true) return;
    const subjects = subjectsOf(condition, place.variables);
    const { world } = this.state;
    const seen = {
      missingRoles: subjects.roles,
      stoppedNodes: stoppedOf(subjects.nodes, world),
      progress: place.isInside === true ? null : progressOf(world),
      ticks: 0,
      blindTicks: 0,
    };
    this.sights.push({ kind, place, condition, marks, subjects, ...seen });
  }

  drop(statement: Statement | undefined): void {
    this.sights = this.sights.filter(({ place }) => place.statement !== statement);
  }

  /** Call this for each statement that is carried out. */
  began({ statement: { action } }: StatementContext): void {
    // To ignore a message that was held back may be just what the watch requires.
    if (action.kind === 'release' || (action.kind !== 'settle' && letsNodesAct(action)))
      for (const sight of this.sights) sight.progress = null;
  }

  /** Call this for each line of the test that acts on the cluster, and for `settle`. */
  acted(place: StatementContext, action: Action): void {
    const { test, frames, world } = this.state;
    // These two let no time pass, but play out the messages that the last action has caused.
    const playsOut = action.kind === 'explore' || action.kind === 'settle';
    this.lastAction = playsOut ? null : { line: frames.lineIn(test.file, place), tick: world.now };
    if ('through' in action)
      this.lastOrder = {
        mayTimeOut: place.allowed?.includes('timed-out') === true,
        tick: world.now,
      };
  }

  afterEvent(): void {
    const { world } = this.state;
    for (const sight of this.sights) {
      if (sight.stoppedNodes.length > 0) sight.stoppedNodes = stoppedOf(sight.stoppedNodes, world);
      if (sight.missingRoles.length === 0) continue;
      sight.missingRoles = sight.missingRoles.filter(
        (role) => nodesMatchingWord(role, world).length === 0,
      );
    }
  }

  afterTick(): void {
    if (this.sights.length === 0) return;
    const isFirstLeader = !this.hadLeader && this.state.world.checker.lastElected.length > 0;
    this.hadLeader ||= isFirstLeader;
    for (const sight of this.sights) {
      const { kind, condition, marks, subjects } = sight;
      // A watch of the leader misses nothing while the cluster is starting.
      if (isFirstLeader && subjects.roles.includes('leader')) sight.ticks = sight.blindTicks = 0;
      sight.ticks += 1;
      sight.progress = null;
      if (!isDecidedByKnownNodes(condition, this.scopeOf(sight), kind, marks))
        sight.blindTicks += 1;
    }
  }

  /** Call this when a watch has reached its `for` or `until`. `marks` tells its executions apart. */
  ended(marks: EventCountBaseline): void {
    const sight = this.sights.find((one) => one.marks === marks);
    if (sight === undefined) return;
    this.sights = this.sights.filter((one) => one !== sight);
    const { place } = sight;
    if (this.over.get(place.statement) === null) return;
    const remark = this.ofSight(sight);
    this.over.set(place.statement, remark === undefined ? null : { place, remark });
  }

  /** Call this after the last statement. */
  end(): readonly StatementRemark[] {
    const unended = this.sights.filter(({ place }) => !this.over.has(place.statement));
    const remarks = unended.flatMap((sight) => {
      const remark = this.ofSight(sight) ?? this.ofEnd() ?? this.ofSettling(sight);
      return remark === undefined ? [] : { place: sight.place, remark };
    });
    this.sights = [];
    return [...this.over.values().filter((one) => one !== null), ...remarks];
  }

  private ofSight(sight: Sight): Remark | undefined {
    return (
      this.ofSubjects(sight) ??
      this.ofRoleItself(sight) ??
      this.ofTicks(sight) ??
      this.ofStoppedNode(sight)
    );
  }

  private ofSubjects({ subjects, missingRoles }: Sight): Remark | undefined {
    const { clients, checker } = this.state.world;
    const client = subjects.clients.find((number) => !clients.get(number)?.newestSequence);
    if (client !== undefined)
      return blind(`client ${client} made no request`, 'name the client that sends the request');
    const role = missingRoles.find((one) => one !== 'leader' || checker.lastElected.length === 0);
    if (role === undefined) return undefined;
    const instead = role === 'leader' ? 'write `always no leader`' : 'name the nodes by number';
    return blind(`\`${role}\` never matched a node`, `if that is intended, ${instead}`);
  }

  /** A watch skips a role that nobody has, so `always leader.state is leader` says nothing. */
  private ofRoleItself(sight: Sight): Remark | undefined {
    const scope = this.scopeOf(sight);
    const reason = whyConstant(sight.condition, sight.kind === 'always', scope, (predicate) => {
      if (predicate.kind !== 'compare' || predicate.right.kind === 'path') return undefined;
      if (propertyText(predicate) !== 'state') return undefined;
      const role = selectorText(predicate, scope);
      if (role.replace(/s$/, '') !== textOf(predicate.right, scope).toLowerCase()) return undefined;
      const value = predicate.comparison === 'is';
      return { value, reason: `\`${role}\` selects only nodes in that state` };
    });
    if (reason === undefined) return undefined;
    return cannotFail(reason, 'name the nodes by number, or count them, as in `one leader`');
  }

  private ofTicks(sight: Sight): Remark | undefined {
    const { condition, marks, subjects, ticks, blindTicks } = sight;
    // A campaign is short, so a healthy cluster has no candidate in most ticks.
    if (blindTicks === 0 || subjects.roles.includes('candidates')) return undefined;
    const scope = this.scopeOf(sight);
    const isKnown = isDecidedByKnownNodes(condition, scope, sight.kind, marks);
    // In `always A or B`, an unknown A hides a false B.
    const hidesPart = !isKnown && condition.kind === (sight.kind === 'always' ? 'or' : 'and');
    if (2 * blindTicks <= ticks && !hidesPart) return undefined;
    const now = isKnown
      ? ''
      : ` (at the end, ${describeObservedValues(condition, scope, marks).join('; ')})`;
    return blind(
      `its condition was unknown in ${grouped(blindTicks)} of its ${grouped(ticks)} ticks${now}`,
      'ask about something that is known, such as a node’s `state` or `term`',
    );
  }

  private ofStoppedNode({ stoppedNodes }: Sight): Remark | undefined {
    const stateOf = (id: number): string => this.state.world.nodes.at(id)?.state ?? 'absent';
    // A node that is wiped, corrupt or fenced was told to start, and the claim is that it stays out.
    const id = stoppedNodes.find((one) => ['down', 'absent'].includes(stateOf(one)));
    if (id === undefined) return undefined;
    const state = stateOf(id);
    const start = state === 'absent' ? 'add' : 'restart';
    return blind(
      `${endpointName(id)} was ${state} all the time`,
      `let it run with \`${start} ${id}\`, or require that it does not with \`always ${id}.state is ${state}\``,
    );
  }

  private ofSettling({ progress }: Sight): Remark | undefined {
    if (progress === null || progress !== progressOf(this.state.world)) return undefined;
    return blind(
      'no tick follows it, and no node changed during `settle`, which stops the clocks',
      'move it above the lines that it should watch, or end the test with `tick 3 timeouts`',
    );
  }

  private ofEnd(): Remark | undefined {
    const { world } = this.state;
    const ask = unfinishedRequests(world).at(0);
    // A change that may time out, and has had time to get stuck, is pending on purpose.
    const timeout = world.node(0).options.electionTimeoutTicksMin;
    if (
      ask &&
      (this.lastOrder === null ||
        !this.lastOrder.mayTimeOut ||
        world.now - this.lastOrder.tick < timeout)
    ) {
      const reason = `the test ended before \`${askText(ask)}\` did`;
      return blind(reason, 'end the test with `tick until the operator is done`');
    }
    const change = 'end the test with a wait, such as `tick 3 timeouts`';
    if (this.lastAction?.tick === world.now)
      return blind(`no tick follows line ${this.lastAction.line}`, change);
    const request = requestUnderWay(world);
    return request && blind(`the test ended while \`${askText(request)}\` was on its way`, change);
  }

  private scopeOf({ place }: Sight): Scope {
    return { world: this.state.world, variables: place.variables };
  }
}

function stoppedOf(ids: readonly number[], { nodes }: World): readonly number[] {
  return ids.filter((id) => (nodes.at(id)?.core ?? null) === null);
}

/** A text that changes with any event, entry or answer, but not with a heartbeat that brings no news. */
function progressOf({ nodes, clients }: World): string {
  return JSON.stringify([
    nodes
      .filter(({ life }) => life.condition !== 'absent')
      .map(({ state, core, events }) => [
        [state, ...events.counts.values()],
        core && [core.currentTerm, core.leaderId, core.log.lastIndex],
        core && [core.commitIndex, core.lastApplied],
      ]),
    [...clients.values()].map(({ ended }) => ended.length),
  ]);
}

/** A request that is so recent that no node has had the time to answer it. */
function requestUnderWay({ clients, now, network }: World): Ask | undefined {
  const roundTrip = 2 * network.latency.max;
  return [...clients.values()]
    .flatMap(({ outstanding }) => outstanding ?? [])
    .find(({ submittedAt }) => now - submittedAt < roundTrip)?.operation.ask;
}

function blind(reason: string, change: string): Remark {
  return {
    kind: 'cannot-fail',
    message: `could not see what it watches: ${reason}`,
    hint: `${change}, or add \`# keep: REASON\``,
  };
}
