// No drawn test passes by covering less than its lines say: fewer nodes, another test, or nothing at all.

import { expect, it } from 'vitest';
import { NEVER_CONFIRMED_TICKS, staleTicks, type Node } from '../../../core/index.ts';
import { formatSource, runTest } from '../../../dsl/index.ts';
import { EVENT_PEERS, EVENT_REASONS, PROVABLE_REASONS } from '../../../dsl/words/event-details.ts';
import { EVENTS } from '../../../dsl/words/vocabulary.ts';
import { createCluster } from '../../../index.ts';
import { coreAdapter } from '../../protocol/core-adapter.ts';
import type { Scope } from '../../../dsl/scope/scope.ts';
import { sweep } from '../../setup/sweep.ts';
import { parse } from '../helpers.ts';
import { drawPredicate } from './drawn-conditions.ts';
import {
  type Dice,
  diceOf,
  drawLines,
  finish,
  lineAt,
  NODES,
  observe,
  passes,
  start,
  testOf,
} from './drawn-runs.ts';

const SEEDS = Array.from({ length: sweep(40, 4) }, (_, seed) => seed + 1);

/** Calls `check` with the dice and the lines of each drawn test. */
function forEachRun(
  name: string,
  check: (dice: Dice, lines: string[], seed: string) => void,
): void {
  for (const seed of SEEDS.map(String)) {
    const dice = diceOf(`${name} ${seed}`);
    check(dice, drawLines(dice, { seed }), seed);
  }
}

it('a check of a group, and its negation, hold for each node of the group', () => {
  let compared = 0;
  forEachRun('groups', (dice, lines, seed) => {
    const drawn = Array.from({ length: 40 }, () => drawPredicate(dice));
    let last = -1;
    observe(lines, { seed }, (scope, line) => {
      if (line === last) return;
      last = line;
      for (const { text, about } of drawn) {
        if (about === undefined) continue;
        const group = /^\d/.test(about.subject) ? `{${about.subject}}` : about.subject;
        const each = NODES.filter((node) => passes(`${node} in ${group}`, scope)).map(about.of);
        // `not all has foo` says that one node lacks it.
        for (const not of about.subject === 'all' && !text.startsWith('event')
          ? ['']
          : ['', 'not ']) {
          if (!passes(`${not}${text}`, scope)) continue;
          compared += each.length;
          expect(
            each.filter((one) => !passes(`${not}${one}`, scope)),
            `seed ${seed}: ${not}${text}`,
          ).toEqual([]);
        }
      }
    });
  });
  expect(compared).toBeGreaterThan(100 * SEEDS.length);
});

it('counts of events and of nodes agree with the conditions on single nodes', () => {
  forEachRun('counts', (dice, lines, seed) => {
    const run = start(lines, { seed });
    finish(run);
    const { scope } = run;
    const nodes = NODES.filter((node) => passes(`${node} in all`, scope));
    for (const event of EVENTS) {
      const timesOn = (node: number): number => {
        let times = 0;
        while (passes(`event ${event} on ${node} more than ${times} times`, scope)) times += 1;
        expect(passes(`event ${event} on ${node}`, scope)).toBe(times > 0);
        return times;
      };
      const total = nodes.reduce((sum, node) => sum + timesOn(node), 0);
      expect(passes(`event ${event} happened ${total} times`, scope), event).toBe(true);
    }
    for (const claim of [
      'term is 1',
      'config is {0 1 2}',
      `commitIndex >= ${dice.below(6)}`,
      'state is follower',
    ]) {
      const count = nodes.filter((node) => passes(`${node}.${claim}`, scope)).length;
      expect(passes(`at least ${count} nodes have ${claim}`, scope), claim).toBe(true);
      expect(passes(`more than ${count} nodes have ${claim}`, scope), claim).toBe(false);
    }
  });
});

/** The most times that an event has certainly happened. */
function timesOf(event: string, scope: Scope): number {
  let times = 0;
  while (passes(`${event} more than ${times} times`, scope)) times += 1;
  return times;
}

it('each event that can have a peer or a reason has exactly one', () => {
  forEachRun('details', (_, lines, seed) => {
    const run = start(lines, { seed });
    finish(run);
    const sumOf = (name: string, clauses: readonly string[]): number =>
      clauses.reduce((sum, clause) => sum + timesOf(`event ${name} ${clause}`, run.scope), 0);
    for (const name of EVENT_PEERS.keys())
      expect(
        sumOf(
          name,
          NODES.map((node) => `to ${node}`),
        ),
        name,
      ).toBe(sumOf(name, ['']));
    for (const [name, reasons] of EVENT_REASONS)
      expect(
        sumOf(
          name,
          reasons.map((reason) => `because ${reason}`),
        ),
        name,
      ).toBe(sumOf(name, ['']));
  });
});

it('what is known of the reasons of the built-in Raft behind an adapter is what it says itself', () => {
  let known = 0;
  for (const seed of SEEDS.map(String)) {
    const dice = diceOf(`reasons ${seed}`);
    const lines = Array.from({ length: 12 }, () => [
      `isolate ${dice.below(3)}`,
      `allow error timed-out: client foo`,
      `tick ${dice.pick([5, 15, 40])}`,
      'heal',
      `set all.preVote to ${dice.pick(['on', 'off'])}`,
      `tick ${dice.pick([1, 5, 30])}`,
    ]).flat();
    const [own, adapted] = [
      start(lines, { seed }),
      start(lines, { seed, raft: coreAdapter(undefined, seed) }),
    ];
    for (const run of [own, adapted]) finish(run);
    for (const event of ['event vote-requested', 'event append-refused'])
      expect(timesOf(event, adapted.scope), event).toBe(timesOf(event, own.scope));
    for (const [name, reasons] of EVENT_REASONS)
      for (const reason of reasons.filter((one) => PROVABLE_REASONS.includes(one))) {
        const event = `event ${name} because ${reason}`;
        const times = timesOf(event, own.scope);
        expect(passes(`not ${event} happened ${times} times`, adapted.scope), event).toBe(false);
        if (times > 0 && passes(`${event} happened ${times} times`, adapted.scope)) known += 1;
      }
  }
  expect(known).toBeGreaterThan(SEEDS.length);
});

it('a line that tests nothing fails a drawn test, wherever it stands', () => {
  const IDLE = [
    'never 0 has committed typo',
    'check no node has stateMachine.typo = 1',
    'check client 9 is not waiting',
    'when 0.term > 999: heal',
    'never 0.term > 999 until 0.term >= 0',
    'never 0 has committed typo for 5',
    'at tick 99999: heal',
    'chaos leader dies every 9000..9999 ticks',
    'check 1.term >= 1.term',
    'never 0.stateMachine.x is typo',
    'drop next fetch-request',
    'delay next fetch-response by 3',
    'disk 0 fails next snapshot load',
  ];
  let failed = 0;
  forEachRun('idle', (dice, lines, seed) => {
    for (const line of IDLE) {
      const at = dice.below(lines.length);
      const { verdict, failure } = runTest(testOf(lines.toSpliced(at, 0, line)).tests[0], { seed });
      // Only the disk's fault can strike, and only the key can be unknown.
      if (/^disk|stateMachine/.test(line) && failure?.noteKind === undefined) continue;
      expect([verdict, failure?.span.line], `seed ${seed}: ${line}`).toEqual([
        'failed',
        lineAt(at),
      ]);
      failed += 1;
    }
  });
  expect(failed).toBeGreaterThan(8 * SEEDS.length);
});

it('a watch of a node gets a note if the node never ran, and no such note otherwise', () => {
  const seen = new Set<boolean>();
  forEachRun('stopped', (dice, drawn, seed) => {
    for (const node of NODES) {
      const at = dice.below(drawn.length);
      const watch = dice.pick([`never ${node}.term > 999`, `never event source-lost on ${node}`]);
      const lines = [...drawn.toSpliced(at, 0, watch), 'tick'];
      let hasRun = false;
      let isKeptOut = false;
      observe(lines, { seed }, ({ world }, line) => {
        hasRun ||= line >= lineAt(at) && world.node(node).core !== null;
        isKeptOut = !['down', 'absent'].includes(world.node(node).state);
      });
      const { lineNotes = [] } = finish(start(lines, { seed }));
      const messages = lineNotes
        .filter(({ span }) => span.line === lineAt(at))
        .map((one) => one.message);
      if (hasRun) expect(messages.join(), lines.join('; ')).not.toContain('all the time');
      else if (!isKeptOut) expect(messages, lines.join('; ')).toHaveLength(1);
      seen.add(hasRun);
    }
  });
  expect(seen).toEqual(new Set([true, false]));
});

it('a check that a request has not worked gets a note, unless time has passed since', () => {
  forEachRun('early', (dice, drawn, seed) => {
    const request = 'allow error timed-out: client 5 sends late';
    const check = dice.pick(['check 0 has not committed late', 'check no node has applied late']);
    const at = dice.below(drawn.length);
    for (const between of [[], ['tick']]) {
      const lines = [...drawn.slice(0, at), request, ...between, check];
      const { verdict, lineNotes = [] } = finish(start(lines, { seed }));
      if (verdict !== 'passed') continue;
      expect(
        lineNotes.some(({ statement }) => statement === check),
        lines.join('; '),
      ).toBe(between.length === 0);
    }
  });
});

it('a wait for the operator passes only if the change or the transfer has worked', () => {
  const ORDERS = [
    ['remove 2', '2 not in voters'],
    ['add 3 as learner', '3 in learners'],
    ['transfer leadership to 1', 'event elected on 1'],
  ];
  const verdicts = new Set<string>();
  forEachRun('orders', (dice, _, seed) => {
    for (const [order, worked] of ORDERS) {
      const fault = dice.pick([
        'tick',
        'crash 1',
        'crash 1 2',
        'isolate 0',
        'isolate 1',
        'lose 60%',
        'pause 1',
      ]);
      const lines = ['elect 0', 'tick 5', fault, order, 'eventually the operator is done'];
      const verdictOf = (more: string[]) =>
        runTest(testOf([...lines, ...more]).tests[0], { seed }).verdict;
      verdicts.add(verdictOf([]));
      if (verdictOf([]) === 'passed')
        expect(verdictOf([`check ${worked}`]), lines.join('; ')).toBe('passed');
    }
  });
  expect(verdicts).toEqual(new Set(['passed', 'failed']));
});

it('a fault for one chunk of a snapshot strikes a message with data', () => {
  forEachRun('chunks', (dice, _, seed) => {
    const fault = dice.pick([
      'drop next snapshot-request to 2',
      'duplicate next snapshot-request to 2 after 2',
    ]);
    const behind = [
      'elect 0',
      'crash 2',
      'client a b c',
      'tick 20',
      'compact 0',
      `tick ${3 + dice.below(9)}`,
    ];
    const run = start([...behind, 'restart 2', fault, 'tick 40'], { seed });
    const struck: string[] = [];
    const note = (packet: object, how: string): void => {
      if ('piece' in packet && ['dropped', 'replayed'].includes(how))
        struck.push(packet.piece as string);
    };
    run.scope.world.listen({ lost: note, diverted: note, copy: () => null });
    finish(run);
    expect(struck, fault).toEqual([expect.stringMatching(/./)]);
  });
});

it('a node that has just started is not fresh', () => {
  let starts = 0;
  forEachRun('starts', (_, lines, seed) => {
    const run = start(lines, { seed });
    run.scope.world.listen({
      started({ core }) {
        starts += 1;
        if (core?.role.kind !== 'leader')
          expect(staleTicks(core as Node)).toBeGreaterThanOrEqual(NEVER_CONFIRMED_TICKS);
      },
      copy: () => null,
    });
    expect(finish(run).verdict).toBe('passed');
  });
  expect(starts).toBeGreaterThan(0);
});

it('a cluster of the API throws at a stale read, after any history', () => {
  forEachRun('reads', (dice, _, seed) => {
    const cluster = createCluster({ seed });
    cluster.elect(0);
    for (let step = dice.below(40); step >= 0; step -= 1) {
      cluster
        .client(1 + dice.below(3))
        .write('x', step)
        .value();
      if (dice.below(2) === 0) cluster.client(4).read('x').value();
    }
    Object.assign(cluster.world.node(0).machine, { valueOf: () => 'old' });
    expect(() => cluster.client(5).read('x').value()).toThrow('linearizability');
  });
});

it('no line moves to another test when tests share a file', () => {
  const EITHER_END = ['no convergence', 'expect violation of log matching'];
  const dice = diceOf('files');
  const some = (lines: readonly string[]): string[] => lines.filter(() => dice.below(3) === 0);
  const shapeOf = (text: string) =>
    parse(text).tests.map(({ convergence, expectedViolation, seed, waive, statements }) => [
      [convergence, expectedViolation?.name, seed !== null, waive],
      statements.map(({ action }) => action.kind),
    ]);
  for (let round = 0; round < 20 * SEEDS.length; round += 1) {
    const tests = [0, 1, 2].map((at) => {
      const above = some(EITHER_END);
      const below = some([...EITHER_END, 'no host help']).filter((line) => !above.includes(line));
      const header = some(['waive candidate-stays', `test "${at}"`, 'seed 2']);
      return [...above, ...header, 'cluster of 3', 'tick', ...below].join('\n');
    });
    const text = tests.join('\n\n');
    const formatted = formatSource('a.raft', text);
    expect(parse(text).diagnostics, text).toEqual([]);
    expect(shapeOf(text), text).toEqual(tests.flatMap(shapeOf));
    expect(formatted.ok && shapeOf(formatted.text), text).toEqual(shapeOf(text));
  }
});
