// The first two laws of conditions. The oracle is `check`, asked in a second run of the same test.

import { describe, expect, it, onTestFinished } from 'vitest';
import {
  predicateKind,
  predicateKinds,
  type Predicate,
} from '../../../dsl/conditions/condition.ts';
import { snapshotEventCounts } from '../../../dsl/conditions/evaluate.ts';
import type { EventCountBaseline } from '../../../dsl/conditions/predicate-kind.ts';
import type { RunOptions } from '../../../dsl/index.ts';
import type { Scope } from '../../../dsl/scope/scope.ts';
import type { Path } from '../../../dsl/syntax/ast.ts';
import { operandText } from '../../../dsl/syntax/operands.ts';
import { sweep } from '../../setup/sweep.ts';
import { type DrawnPredicate, drawPredicate, isValid } from './drawn-conditions.ts';
import {
  conditionOf,
  diceOf,
  drawLines,
  finish,
  IMPLEMENTATIONS,
  lineAt,
  NODES,
  observe,
  passes,
  start,
} from './drawn-runs.ts';

const SEEDS = Array.from({ length: sweep(60, 4) }, (_, seed) => seed + 1);
const CONDITIONS_PER_RUN = 30;

const nodesIn = (group: string, scope: Scope): number[] =>
  NODES.filter((node) => passes(`${node} in ${/^\d/.test(group) ? `{${group}}` : group}`, scope));

const ON_DISK = /^(?:state|term|votedFor|log|logLength|(?:last|first|snapshot)Index|lastTerm)$/;
const OF_SOME_ROLES = /^(?:matchIndex|nextIndex|leaderTimeout)$/;

/**
 * What the guide lets a watch skip. This asks `check` only which nodes are down, or have a role.
 */
function maySkip(text: string, scope: Scope): boolean {
  const predicate = conditionOf(text) as Predicate;
  const isDenial = /\b(?:not|no)\b/.test(text);
  const hasLeader = nodesIn('leader', scope).length > 0;
  const isDown = (node: number) => passes(`${node}.state is down`, scope);
  const cannotRead = ({ selector, names }: Path): boolean => {
    const [nodes, name] = [nodesIn(operandText(selector), scope), names[0].text];
    if (nodes.length === 0 || OF_SOME_ROLES.test(name)) return true;
    return (name === 'settledConfig' && isDenial) || (!ON_DISK.test(name) && nodes.some(isDown));
  };
  const lacksStage = (nodes: readonly number[]): boolean =>
    /acknowledged/.test(text) ? !hasLeader : /committed|applied/.test(text) && nodes.some(isDown);
  if ('which' in predicate && predicate.which?.kind === 'with')
    return cannotRead(predicate.which.each);
  if (predicate.kind === 'quorumWith') return cannotRead(predicate.each);
  if (!('selector' in predicate)) return lacksStage(NODES);
  if ('names' in predicate)
    return (
      cannotRead(predicate) ||
      (text.endsWith(' is not leader') && predicate.names[0].text !== 'state' && !hasLeader)
    );
  if (predicate.kind === 'member' && predicate.group.kind === 'path' && cannotRead(predicate.group))
    return true;
  const subject = operandText(predicate.selector);
  const nodes = nodesIn(subject, scope);
  if (text.endsWith('-> 1 is not cut') && nodes.includes(1)) return true;
  if (text.endsWith('follow leader') && !hasLeader) return false;
  const asksWhoLeads = subject === 'leader' && !/ has | follow /.test(text) && !isDenial;
  return nodes.length === 0 ? !asksWhoLeads : lacksStage(nodes);
}

interface Watched {
  readonly verb: 'always' | 'never';
  readonly text: string;
  /** Undefined for a condition with `and`, `or` or `not`. */
  readonly predicate?: DrawnPredicate;
  readonly parts: readonly string[];
  marks?: EventCountBaseline;
  /** The first tick in which the watch must fail. */
  mustFailAt?: number;
  /** The ticks until then in which it may fail. */
  readonly mayFailAt: Set<number>;
  /** By tick: whether `check` could decide the condition for none of its nodes. */
  readonly blindAt: Map<number, boolean>;
  hadSubject: boolean;
}

function lookAt(watched: Watched, scope: Scope): void {
  const { verb, text, predicate, parts } = watched;
  const marks = (watched.marks ??= snapshotEventCounts(conditionOf(text), scope.world));
  const about = predicate?.about;
  const each = about ? nodesIn(about.subject, scope).map(about.of) : [];
  const breaks = (one: string): boolean => passes(one, scope, marks) === (verb === 'never');
  const mustFail = (one: string, all: readonly string[]): boolean =>
    breaks(one) && (verb === 'never' || !all.some((part) => maySkip(part, scope)));
  const moment = scope.world.now;
  watched.hadSubject ||= each.length > 0;
  const isUnknown = (one: string) => !passes(one, scope) && !passes(`not ${one}`, scope);
  if (about) watched.blindAt.set(scope.world.now, each.length > 0 && each.every(isUnknown));
  if (watched.mustFailAt !== undefined) return;
  // A watch is stricter than `check` with a group in a compound condition, and `never` with the
  // answer to a client that has sent its next request.
  const isStricter = predicate
    ? verb === 'never' && text.startsWith('client')
    : verb === 'never' || text.includes('not ');
  if (breaks(text) || each.some(breaks) || isStricter) watched.mayFailAt.add(moment);
  if (mustFail(text, parts) || each.some((one) => mustFail(one, [one])))
    watched.mustFailAt = moment;
}

function drawWatched(dice: ReturnType<typeof diceOf>): Watched {
  const [one, other] = [drawPredicate(dice), drawPredicate(dice)];
  const verb = dice.pick(['always', 'never'] as const);
  const compounds = [
    `not ${one.text}`,
    `${one.text} or ${other.text}`,
    `${one.text} and not ${other.text}`,
  ];
  const text = dice.below(4) === 0 ? dice.pick(compounds) : one.text;
  if (!isValid([`${verb} ${text}`])) return drawWatched(dice);
  return {
    verb,
    text,
    ...(text === one.text && { predicate: one }),
    parts: [one.text, other.text].filter((part) => text.includes(part)),
    mayFailAt: new Set(),
    blindAt: new Map(),
    hadSubject: false,
  };
}

describe.each(IMPLEMENTATIONS)('on %s', (name, connect) => {
  it('a watch fails where `check` says so, and has a note if it could not see', () => {
    const raft = connect();
    onTestFinished(() => void raft?.end());
    const problems: string[] = [];
    const seen = { failed: 0, passed: 0, blind: 0, absent: 0, pending: 0, lastAction: 0 };
    for (const seed of SEEDS) {
      const dice = diceOf(`watches ${name} ${seed}`);
      const options: RunOptions = { seed: String(seed), ...(raft && { raft }) };
      const lines = drawLines(dice, options);
      const at = 1 + dice.below(lines.length / 2);
      const withLine = (line: string) => lines.toSpliced(at, 0, line);
      const all = Array.from({ length: CONDITIONS_PER_RUN }, () => drawWatched(dice)).filter(
        ({ verb, text }) => !start(withLine(`${verb} ${text}`), options).hasEnded,
      );
      let isPending = false;
      observe(withLine('tick 0'), options, (scope, line) => {
        if (line >= lineAt(at)) for (const watched of all) lookAt(watched, scope);
        isPending = !passes('the operator is done', scope);
      });
      for (const watched of all) {
        const { verb, text, mustFailAt, mayFailAt, blindAt, predicate } = watched;
        const run = start(withLine(`${verb} ${text}`), options);
        run.scope.world.makeRoom(NODES.length - 1);
        const { verdict, ticks, lineNotes = [] } = finish(run);
        const complain = (what: string) =>
          problems.push(`seed ${seed}: \`${verb} ${text}\` ${what}`);
        // A library that does not tell a reason gets no verdict from it.
        if (verdict === 'skipped' && raft && text.includes('because')) continue;
        seen[verdict === 'passed' ? 'passed' : 'failed'] += 1;
        if (verdict !== 'passed') {
          if (!mayFailAt.has(ticks)) complain('fails in another tick than `check`');
          continue;
        }
        if (mustFailAt !== undefined) complain('passes');
        const subject = predicate?.about?.subject;
        const blind = [...blindAt.values()].slice(1);
        const reasons = {
          blind: subject !== 'candidates' && 2 * blind.filter(Boolean).length > blind.length + 1,
          absent: subject !== undefined && !subject.endsWith('leader') && !watched.hadSubject,
          // The drawn changes may time out, so one that is stuck gets no note.
          pending: isPending && !/^tick/.test(lines.at(-1)!),
          lastAction: !/^tick|^allow/.test(lines.at(-1)!),
        };
        for (const [reason, applies] of Object.entries(reasons)) {
          if (!applies) continue;
          seen[reason as keyof typeof reasons] += 1;
          if (!lineNotes.some(({ span }) => span.line === lineAt(at)))
            complain(`has no note for: ${reason}`);
        }
      }
    }
    expect(problems).toEqual([]);
    expect(Math.min(seen.failed, seen.passed)).toBeGreaterThan(5 * SEEDS.length);
    expect(seen.blind + seen.absent + seen.pending + seen.lastAction).toBeGreaterThan(SEEDS.length);
  });
});

it('the drawn conditions have every kind of predicate', () => {
  const dice = diceOf('kinds');
  const drawn = Array.from({ length: 600 }, () => conditionOf(drawPredicate(dice).text));
  const kinds = new Set(drawn.map((one) => predicateKind(one as Predicate)));
  expect(predicateKinds.filter((kind) => !kinds.has(kind))).toEqual([]);
});
