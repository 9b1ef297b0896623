// Reads every word after every tick of a test, and compares the values with the second definitions.

import { holds, snapshotEventCounts } from '../../../dsl/conditions/evaluate.ts';
import { eventCounts } from '../../../dsl/conditions/event-counts.ts';
import type { EventCountBaseline } from '../../../dsl/conditions/predicate-kind.ts';
import { EVENT_PEERS, EVENT_REASONS } from '../../../dsl/words/event-details.ts';
import { nodeProperty } from '../../../dsl/words/properties.ts';
import { type NodeValue, readPath } from '../../../dsl/conditions/readings.ts';
import { type RunOptions, type TestCase, TestRun } from '../../../dsl/index.ts';
import { nodesOf, type Scope } from '../../../dsl/scope/scope.ts';
import type { Path } from '../../../dsl/syntax/ast.ts';
import type { Condition } from '../../../dsl/conditions/condition.ts';
import { createRandomPort } from '../../../fuzz/generate/generator.ts';
import { RandomRun } from '../../../fuzz/index.ts';
import { Adapter, connectionTo } from '../../../sim/protocol/index.ts';
import { createDesign } from '../../../tools/designs/designs.ts';
import { tree } from '../helpers.ts';
import {
  AWKWARD_STATES,
  clusterValue,
  COUNTS,
  eventBecause,
  EVENTS,
  eventTo,
  GROUPS,
  POSSESSIONS,
  PROPERTIES,
  quorumHas,
  UNSET,
} from './definitions.ts';
import { TracedCluster, type TracedStep, UNTOLD } from './traced-cluster.ts';

export interface Comparison {
  /** By word, the first moment at which the two definitions differ. */
  readonly differences: Map<string, string>;
  /** By word, the values on which they agreed. */
  readonly values: Map<string, Set<string>>;
  /** `WORD: STATE`, for each awkward state in which they agreed on a word. */
  readonly cells: Set<string>;
}

interface Answer {
  readonly word: string;
  readonly asked: string;
  /** Absent for a word about the whole cluster. */
  readonly node?: number;
  readonly value: string;
  /** `since`: the number of the tick's first event. */
  readonly expected: (cluster: TracedCluster, since: number) => unknown;
}

/** What follows the second dot. */
const NAMES: Readonly<Record<string, readonly string[] | undefined>> = {
  matchIndex: ['0', '1'],
  stateMachine: ['x'],
};

/** Compares random runs of a design, or of the built-in Raft. A frozen edition keeps what the seeds reach. */
export function compareRandomRuns(
  design: string | undefined,
  seeds: readonly number[],
): Comparison {
  const comparison: Comparison = { differences: new Map(), values: new Map(), cells: new Set() };
  const on = (): RunOptions =>
    design === undefined
      ? {}
      : { raft: new Adapter(() => connectionTo(() => createDesign(design))) };
  const spec = { profile: 'everything', overrides: { ticks: 200 }, edition: '0.9' } as const;
  for (const seed of seeds) {
    const { test } = new RandomRun({ ...spec, seed: String(seed) }, on());
    compareWords(test, { ...on(), random: createRandomPort({}), skipsLacks: true }, comparison);
  }
  return comparison;
}

/** Adds what one test shows to a comparison. */
export function compareWords(
  test: TestCase,
  options: RunOptions,
  { differences, values, cells }: Comparison,
): void {
  const run = new TestRun(test, { ...options, trace: true });
  const { scope } = run;
  const { world } = scope;
  const settings = { ...world.node(0).options };
  const counts = new Map(Object.keys(EVENTS).map((name) => [name, eventCounts(name, world)]));
  const marks = new Map<string, EventCountBaseline>();
  const first = world.trace?.count ?? 0;
  const ticks: { tick: number; count: number; answers: Answer[] }[] = [];
  world.listen({
    copy: () => null,
    tickEnded() {
      const answers = [
        ...groups(scope),
        ...properties(scope),
        ...possessions(scope),
        ...eventDetails(scope, marks),
        ...events(scope, counts),
      ];
      ticks.push({ tick: world.now, count: world.trace?.count ?? 0, answers });
    },
  });
  while (!run.advance(1000));
  const { verdict, failure } = run.result();
  if (verdict !== 'passed')
    differences.set('verdict', `seed ${run.seed}: ${verdict}, ${failure?.message ?? ''}`);

  const cluster = new TracedCluster(
    world.trace?.events ?? [],
    world.initialConfiguration,
    world.nodes.map(() => settings),
    options.raft === undefined,
  );
  cluster.replayTo(first);
  for (const { tick, count, answers } of ticks) {
    const since = cluster.count;
    cluster.replayTo(count);
    const states = Object.entries(AWKWARD_STATES).map(([state, define]) => ({
      state,
      nodes: define(cluster),
    }));
    for (const { word, asked, node, value, expected } of answers) {
      const second = expected(cluster, since);
      if (!values.has(word)) values.set(word, new Set());
      if (second === UNTOLD) continue;
      for (const { state, nodes } of states)
        if (nodes.some(({ id }) => id === (node ?? id))) cells.add(`${word}: ${state}`);
      if (textOf(second) === value) values.get(word)?.add(value);
      else if (!differences.has(word))
        differences.set(
          word,
          `seed ${run.seed}, tick ${tick}: \`${asked}\` is ${value}, but ${textOf(second)} by the trace`,
        );
    }
  }
}

function* groups(scope: Scope): Iterable<Answer> {
  for (const [word, define] of Object.entries(GROUPS)) {
    if (typeof define === 'string') continue;
    const value = textOf(nodesOf(pathOf(`${word}.term`).selector, scope));
    yield { word, asked: word, value, expected: (cluster) => define(cluster).map(({ id }) => id) };
  }
  const amounts = [...scope.world.nodes.keys(), scope.world.nodes.length];
  for (const [noun, define] of Object.entries(COUNTS)) {
    if (typeof define === 'string') continue;
    const word = `N ${noun}`;
    const value = textOf(amounts.find((amount) => holds(conditionOf(`${amount} ${noun}`), scope)));
    yield { word, asked: word, value, expected: (cluster) => define(cluster).length };
  }
}

function* properties(scope: Scope): Iterable<Answer> {
  const asked = 'stateMachine.x';
  const [reading] = readPath(pathOf(asked), scope);
  yield {
    word: asked,
    asked,
    value: readingText(reading),
    expected: (cluster) => clusterValue(cluster, 'x'),
  };
  for (const [property, define] of Object.entries(PROPERTIES)) {
    const needs = nodeProperty(property)?.needs;
    if (typeof define === 'string' || (needs && !scope.world.raft.about.can.has(needs))) continue;
    const word = `NODE.${property}`;
    for (const name of NAMES[property] ?? ['']) {
      const path = name === '' ? property : `${property}.${name}`;
      for (const reading of readPath(pathOf(`all.${path}`), scope)) {
        const { id } = reading.host!;
        yield {
          word,
          asked: `${id}.${path}`,
          node: id,
          value: readingText(reading),
          expected: (cluster) => define(cluster.nodes[id], cluster, name),
        };
      }
    }
  }
}

/** Written scenarios send this command. */
const COMMAND = 'foo';

function* possessions(scope: Scope): Iterable<Answer> {
  if (!scope.world.raft.about.can.has('core')) return;
  const truthOf = (asked: string): string => {
    if (holds(conditionOf(asked), scope)) return 'true';
    return holds(conditionOf(`not ${asked}`), scope) ? 'false' : 'unknown';
  };
  for (const [word, define] of Object.entries(POSSESSIONS)) {
    for (const { id: node } of scope.world.nodes) {
      const asked = `${node} ${word} ${COMMAND}`;
      const value = truthOf(asked);
      yield { word, asked, node, value, expected: (all) => define(all.nodes[node], all, COMMAND) };
    }
  }
  const word = 'quorum of voters';
  const asked = `${word} has ${COMMAND}`;
  yield { word, asked, value: truthOf(asked), expected: (cluster) => quorumHas(cluster, COMMAND) };
}

function readingText({ value, isUnknown }: NodeValue): string {
  return textOf(isUnknown === true ? undefined : (value ?? UNSET));
}

/** `counts`: how often each event had happened before this tick. It is brought up to date. */
function* events({ world }: Scope, counts: Map<string, readonly number[]>): Iterable<Answer> {
  for (const [name, define] of Object.entries(EVENTS)) {
    if (typeof define === 'string' || world.raft.about.unreported.has(name)) continue;
    const word = `event ${name}`;
    const now = eventCounts(name, world);
    for (const [id, count] of now.entries()) {
      yield {
        word,
        asked: `${word} on ${id}`,
        node: id,
        value: textOf(count > (counts.get(name)?.at(id) ?? 0)),
        expected: (cluster, since) => define(stepsSince(cluster, id, since), cluster),
      };
    }
    counts.set(name, now);
  }
}

/** Asks for each peer and reason of the events of this tick. `marks` is brought up to date. */
function* eventDetails(scope: Scope, marks: Map<string, EventCountBaseline>): Iterable<Answer> {
  const { world } = scope;
  for (const name of new Set([...EVENT_PEERS.keys(), ...EVENT_REASONS.keys()])) {
    const define = EVENTS[name];
    if (typeof define === 'string' || world.raft.about.unreported.has(name)) continue;
    const before = marks.get(name);
    marks.set(name, snapshotEventCounts(conditionOf(`event ${name} to 0`), world));
    const peers = EVENT_PEERS.has(name) ? [...world.nodes.keys()] : [];
    const reasons = world.raft.library === undefined ? (EVENT_REASONS.get(name) ?? []) : [];
    for (const { id } of world.nodes) {
      const event = `event ${name} on ${id}`;
      if (before === undefined || !holds(conditionOf(event), scope, 'check', before)) continue;
      for (const [clause, second] of [
        ...peers
          .filter((peer) => peer !== id)
          .map((peer) => [`to ${peer}`, eventTo(define, peer)] as const),
        ...reasons.map((reason) => [`because ${reason}`, eventBecause(name, reason)] as const),
      ]) {
        const asked = `${event} ${clause}`;
        yield {
          word: `event ${name}`,
          asked,
          node: id,
          value: textOf(holds(conditionOf(asked), scope, 'check', before)),
          expected: (cluster, since) => second(stepsSince(cluster, id, since), cluster),
        };
      }
    }
  }
}

function stepsSince({ steps }: TracedCluster, id: number, since: number): readonly TracedStep[] {
  return steps[id].slice(steps[id].findLastIndex(({ event }) => event.i < since) + 1);
}

const conditions = new Map<string, Condition>();

function conditionOf(text: string): Condition {
  if (!conditions.has(text))
    conditions.set(text, (tree(`check ${text}`)[0].action as { condition: Condition }).condition);
  return conditions.get(text)!;
}

function pathOf(text: string): Path {
  return conditionOf(`${text} is 0`) as Path;
}

function textOf(value: unknown): string {
  return value === undefined ? 'unknown' : JSON.stringify(value);
}
