// The laws on counts, agreement and events. The oracle is what `check` says about each single node.

import { describe, expect, it, onTestFinished } from 'vitest';
import { snapshotEventCounts } from '../../../dsl/conditions/evaluate.ts';
import type { EventCountBaseline } from '../../../dsl/conditions/predicate-kind.ts';
import { NODE_PROPERTIES } from '../../../dsl/words/properties.ts';
import { readPath } from '../../../dsl/conditions/readings.ts';
import type { RunOptions } from '../../../dsl/index.ts';
import type { Scope } from '../../../dsl/scope/scope.ts';
import type { Path } from '../../../dsl/syntax/ast.ts';
import { EVENTS } from '../../../dsl/words/vocabulary.ts';
import { EVENT_STATES, type StateChange } from '../../../tools/docs/glossary.ts';
import { sweep } from '../../setup/sweep.ts';
import {
  conditionOf,
  diceOf,
  drawLines,
  IMPLEMENTATIONS,
  NODES,
  observe,
  passes,
} from './drawn-runs.ts';

const SEEDS = Array.from({ length: sweep(60, 4) }, (_, seed) => seed + 1);

/** Reaches what drawn runs seldom do: a removed node that leads, and a learner that n2 lacks. */
const AIMED = [
  'elect 0',
  'set all.checkQuorum to off',
  'tick 9',
  'isolate 2',
  'add 3 as learner',
  'tick until the operator is done',
  'heal',
  'tick 40',
  'let $old = leader',
  'isolate $old',
  'tick until leader not in {$old}',
  'remove $old',
  'tick 30',
  'heal',
  'tick 30',
];

const STATE_EVENTS = Object.entries(EVENT_STATES).flatMap(([name, states]) =>
  states === null ? [] : { name, ...states },
);
const CHANGES = [
  ...new Map(STATE_EVENTS.flatMap(({ changes }) => changes).map((one) => [one.join(' '), one])),
];

function valueOf(node: number, what: string, scope: Scope): unknown {
  if (what.includes(' ')) return passes(`${node}.${what}`, scope);
  return readPath(conditionOf(`${node}.${what} is 0`) as Path, scope)[0].value;
}

type State = ReadonlyMap<string, unknown>;

function hasChanged([what, how]: StateChange, before: State, after: State): boolean {
  const [old, now] = [before.get(what), after.get(what)];
  // A node that leads or campaigns in a later term does so anew.
  const isAnew = /leader|candidate/.test(what) && before.get('term') !== after.get('term');
  if (how === 'begins') return now === true && (old === false || isAnew);
  if (how === 'ends') return old === true && (now === false || isAnew);
  if (how === 'changes') return String(old) !== String(now);
  return how === 'rises' ? Number(now) > Number(old) : Number(now) < Number(old);
}

/** Returns a function to call at each moment, which lists what contradicts the law on events. */
function eventLaw(seen: Set<string>): (scope: Scope) => string[] {
  let states: State[] = [];
  let marks: EventCountBaseline | undefined;
  const everyEvent = conditionOf(STATE_EVENTS.map(({ name }) => `event ${name}`).join(' or '));
  return (scope) => {
    const earlier = states;
    states = NODES.map(
      (node) => new Map(CHANGES.map(([, [what]]) => [what, valueOf(node, what, scope)])),
    );
    const problems = earlier.flatMap((before, node) => {
      const after = states[node];
      // A node that stops or starts loses its memory, which is no further event.
      const hasMemory = [before, after].every((one) => one.get('state is not down'));
      const applies = ([what]: StateChange) => hasMemory || what.endsWith('down');
      const changed = (one: StateChange) => applies(one) && hasChanged(one, before, after);
      const happened = STATE_EVENTS.filter(({ name }) =>
        passes(`event ${name} on ${node}`, scope, marks),
      );
      for (const { name } of happened) seen.add(name);
      const silent = CHANGES.filter(
        ([key, change]) =>
          changed(change) &&
          !happened.some(({ changes }) => changes.some((one) => one.join(' ') === key)),
      );
      const idle = happened.filter(
        ({ changes, repeats }) => !repeats && changes.every(applies) && !changes.some(changed),
      );
      return [
        ...silent.map(([key]) => `n${node}: ${key} without an event`),
        ...idle.map(({ name }) => `n${node}: ${name} without a change`),
      ];
    });
    marks = snapshotEventCounts(everyEvent, scope.world);
    return problems;
  };
}

function countLaw(scope: Scope, seen: Set<string>): string[] {
  const those = (claim: string) => NODES.filter((node) => passes(`${node}${claim}`, scope));
  const members = those(' in {voters learners}');
  const leaders = those('.state is leader');
  if (leaders.some((node) => !members.includes(node))) seen.add('a removed leader');
  const claims = [
    `${leaders.length} leaders`,
    `${leaders.length === 0 ? '' : 'not '}no leader`,
    `${those('.state is follower').filter((node) => members.includes(node)).length} followers`,
  ];
  return claims.filter((claim) => !passes(claim, scope)).map((claim) => `\`${claim}\` is false`);
}

function agreementLaw(scope: Scope, seen: Set<string>): string[] {
  const agree = (name: string) => passes(`running.${name} is running.${name}`, scope);
  if (agree('learners')) return [];
  const voters = NODES.filter((node) => passes(`${node} in running`, scope)).map((node) =>
    String(valueOf(node, 'config', scope)),
  );
  if (new Set(voters).size === 1) seen.add('other learners');
  // No property shows the learners of an older, committed configuration.
  return NODE_PROPERTIES.filter(
    ({ name, configuration }) => configuration && name !== 'committedConfig',
  )
    .filter(({ name }) => agree(name))
    .map(({ name }) => `the nodes agree on ${name}, but not on the learners`);
}

describe.each(IMPLEMENTATIONS)('on %s', (name, connect) => {
  it('counts, agreement and events follow from the state of each node', () => {
    const raft = connect();
    onTestFinished(() => void raft?.end());
    const problems = new Map<string, string>();
    const seen = new Set<string>();
    for (const seed of [0, ...SEEDS]) {
      const options: RunOptions = { seed: String(seed), ...(raft && { raft }) };
      if (seed === 0 && raft !== undefined) continue;
      const lines = seed === 0 ? AIMED : drawLines(diceOf(`states ${name} ${seed}`), options, 40);
      const events = eventLaw(seen);
      observe(lines, options, (scope) => {
        const found = [...events(scope), ...countLaw(scope, seen), ...agreementLaw(scope, seen)];
        for (const problem of found)
          problems.set(
            problem.replace(/^n\d/, ''),
            `seed ${seed}, tick ${scope.world.now}: ${problem}`,
          );
      });
    }
    expect([...problems.values()]).toEqual([]);
    const reached = [
      'elected',
      'stepped-down',
      'node-crashed',
      'configuration-changed',
      'snapshot-taken',
    ];
    if (raft === undefined) reached.push('a removed leader', 'other learners');
    expect(reached.filter((one) => !seen.has(one))).toEqual([]);
  });
});

it('the table of state changes has every event', () => {
  expect(Object.keys(EVENT_STATES).sort()).toEqual([...EVENTS].sort());
});
