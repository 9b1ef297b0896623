// Seeded tests with crashes, membership changes and snapshots, for the laws of conditions.

import { existsSync } from 'node:fs';
import seedrandom from 'seedrandom';
import { holds } from '../../../dsl/conditions/evaluate.ts';
import type { EventCountBaseline } from '../../../dsl/conditions/predicate-kind.ts';
import { type RunOptions, TestRun } from '../../../dsl/index.ts';
import type { Scope } from '../../../dsl/scope/scope.ts';
import type { Condition } from '../../../dsl/conditions/condition.ts';
import { startAdapter } from '../../../integrations/node/index.ts';
import { Adapter, connectionTo } from '../../../sim/protocol/index.ts';
import { createDesign } from '../../../tools/designs/designs.ts';
import { reaches } from '../../setup/sweep.ts';
import { parse, tree } from '../helpers.ts';

export interface Dice {
  readonly below: (limit: number) => number;
  readonly pick: <Item>(items: readonly Item[]) => Item;
}

export function diceOf(seed: string): Dice {
  const random = seedrandom(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  return { below, pick: (items) => items[below(items.length)] };
}

const ETCD = 'adapters/bin/etcd-3.7.0';

/** What the laws are tested on. etcd's raft joins once `npm run adapters` has built it. */
export const IMPLEMENTATIONS: readonly (readonly [string, () => Adapter | undefined])[] = [
  ['the built-in Raft', () => undefined],
  ['a library', () => new Adapter(() => connectionTo(() => createDesign('like-hashicorp')))],
  ...(reaches('long') && existsSync(ETCD) ? [['etcd', () => startAdapter(ETCD)] as const] : []),
];

export const NODES = [0, 1, 2, 3];

const ALLOW = 'allow error timed-out, change-in-progress, no-change, not-leader, superseded:';

function drawLine({ pick, below }: Dice): string {
  const node = pick([...NODES, 'leader', 'leader']);
  const id = pick(NODES);
  return pick([
    `crash ${node}`,
    `restart crashed`,
    `restart crashed`,
    `isolate ${node}`,
    'heal',
    `heal ${id} ${id % 2 === 0 ? '->' : '<->'} all`,
    `time out ${id}`,
    `${ALLOW} client ${pick(['foo', 'bar baz', '1 writes x = 1'])}`,
    `${ALLOW} client foo bar`,
    `${ALLOW} ${pick([`add ${id}`, 'add 3 as learner', 'promote 3'])}`,
    `${ALLOW} remove ${node}`,
    `${ALLOW} transfer leadership to ${id}`,
    `snapshot ${node}`,
    `compact ${pick([node, 'running'])}`,
    ...Array.from({ length: 7 }, () => `tick ${pick([1, 3, 12, 25]) + below(3)}`),
  ]);
}

/** The lines of a test that passes. A drawn line that cannot run at its place is left out. */
export function drawLines(dice: Dice, options: RunOptions, count = 24): string[] {
  const lines = [`tick ${dice.pick([1, 40, 40])}`];
  for (;;) {
    while (lines.length < count) lines.push(drawLine(dice));
    const { failure, skipped } = finish(start(lines, options));
    const line = failure?.span.line ?? skipped?.line;
    if (line === undefined) return lines;
    if (line < lineAt(0)) throw new Error(`${failure?.message ?? ''}: ${lines.join('; ')}`);
    lines.splice(line - lineAt(0), 1);
  }
}

const HEADER = [
  'cluster of 3',
  'no convergence',
  // Without a line that adds it, n3 could not be named.
  'when 0.term > 999: add 3  # keep: never runs',
];

export function testOf(lines: readonly string[]) {
  return parse([...HEADER, ...lines].join('\n'));
}

/** The number in the file of the line at `offset`. */
export const lineAt = (offset: number): number => HEADER.length + offset + 1;

export function start(lines: readonly string[], options: RunOptions): TestRun {
  const { tests, diagnostics } = testOf(lines);
  if (tests.length === 0 || diagnostics.length > 0)
    throw new Error(`${diagnostics[0].message}: ${lines.join('; ')}`);
  return new TestRun(tests[0], options);
}

export function finish(run: TestRun) {
  while (!run.advance(1000));
  return run.result();
}

const conditions = new Map<string, Condition>();

export function conditionOf(text: string): Condition {
  if (!conditions.has(text))
    conditions.set(text, (tree(`check ${text}`)[0].action as { condition: Condition }).condition);
  return conditions.get(text)!;
}

/** Whether `check` would pass now. With `marks`, earlier events do not count. */
export function passes(text: string, scope: Scope, marks?: EventCountBaseline): boolean {
  return holds(conditionOf(text), scope, 'check', marks);
}

/** Runs lines, and calls `look` at each moment at which a watch would be evaluated. */
export function observe(
  lines: readonly string[],
  options: RunOptions,
  look: (scope: Scope, line: number) => void,
): void {
  let line = 0;
  const onStatement: RunOptions['onStatement'] = ({ statement }) => (line = statement.span.line);
  const run = start(lines, { ...options, onStatement });
  let isOver = false;
  run.scope.world.makeRoom(NODES.length - 1);
  run.addInvariant({
    name: 'look',
    check: (world) => void (isOver || look({ world, variables: new Map() }, line)),
  });
  while (!run.advance(1000));
  isOver = true;
  const { verdict, failure } = run.result();
  if (verdict !== 'passed') throw new Error(failure?.message ?? verdict);
}
