// What the viewer derives to show the cause of a failure: slow links, operations and the focus.

import { describe, expect, it } from 'vitest';
import { clientLanesOf } from '../../apps/web/model/client-lanes.ts';
import { explain } from '../../apps/web/model/explanation.ts';
import { focusOf } from '../../apps/web/model/focus.ts';
import {
  beatAt,
  endOfTick,
  matcherOf,
  relativesOf,
  slowLinksAt,
} from '../../apps/web/model/queries.ts';
import { Recorder } from '../../apps/web/model/recorder.ts';
import { operationText } from '../../apps/web/model/requests.ts';
import { slownessText } from '../../apps/web/model/slow-links.ts';
import { linkKey } from '../../apps/web/model/timeline.ts';
import { resultOf } from './forks.ts';

function recorded(...lines: string[]) {
  const result = resultOf(['cluster of 3', 'set 0.leaderTimeout to 0', ...lines].join('\n'));
  const recorder = new Recorder(3, null);
  recorder.add(result.trace!);
  return { timeline: recorder.finish(result.ticks), events: result.trace!, result };
}

describe('the link of n0 and n1', () => {
  it.each([
    ['delay 6 on 1 -> 0', '6 ticks', '6 ticks'],
    ['delay 2..4', '2–4 ticks', '2–4 ticks'],
    ['delay 6 on 0 <-> 2', '', ''],
    ['delay 6 on 0 <-> 1 for 15', '6 ticks', ''],
    ['delay 3\ndelay 6 for 15', '6 ticks', '3 ticks'],
    ['delay 3 for 15\ndelay 6', '6 ticks', '6 ticks'],
    ['delay 6\ntick 15\ndelay 1', '6 ticks', ''],
    ['delay 6\ntick 15\ncalm', '6 ticks', ''],
    ['delay 6\ntick 15\nheal', '6 ticks', '6 ticks'],
    ['clog 0 <-> 1 for 15', 'clogged', ''],
  ])('after %j is %j in tick 10, and %j in tick 20', (faults, ...wanted) => {
    const { timeline } = recorded(faults, 'tick 30');
    const textIn = (tick: number): string =>
      slownessText(slowLinksAt(timeline, endOfTick(timeline, tick).row), 0, 1);
    expect([10, 20].map(textIn)).toEqual(wanted);
  });
});

it('an operation has its result, or an unknown outcome', () => {
  const { timeline } = recorded(
    'tick 20',
    'client 1 reads x',
    'client 1 writes x = 5',
    'client 1 reads x',
    'tick 30',
    'crash 1 2',
    'client 2 writes x = 6',
    'tick 2',
    'check no leader',
  );
  expect(timeline.requests.map((each) => [each.name, operationText(each), each.status])).toEqual([
    ['c1.1', 'read of x → unset', 'ok'],
    ['c1.2', 'x = 5', 'ok'],
    ['c1.3', 'read of x → 5', 'ok'],
    ['c2.1', 'x = 6', 'unknown'],
  ]);
});

it.each(['->', '<->'])('faults on 1 %s 0 name their directions', (arrow) => {
  const faults = ['delay 2', 'lose 5%', 'duplicate 5%'].map((fault) => `${fault} on 1 ${arrow} 0`);
  const { timeline, events } = recorded(...faults, 'no convergence');
  const texts = events.flatMap(({ kind, text }) => (kind === 'fault' ? text : []));
  expect(texts.slice(-3).map((text) => text.split(' on ')[1])).toEqual(
    faults.map(() => `n1 ${arrow} n0`),
  );
  expect(slowLinksAt(timeline, timeline.end.row).links.has(linkKey(0, 1))).toBe(arrow === '<->');
});

it('an operation is related to all its attempts and its answer, and not to the next one', () => {
  const { timeline, events } = recorded(
    'client 1 writes x = 1',
    'client 1 writes x = 2',
    'tick 90',
  );
  const related = relativesOf(timeline, timeline.requests[0].row);
  const rowsOf = (sequence: number, kind: string): number[] =>
    events.flatMap((event, row) =>
      event.request?.sequence === sequence && event.message?.kind === kind && event.kind === 'send'
        ? row
        : [],
    );
  const own = [...rowsOf(1, 'client-request'), ...rowsOf(1, 'client-response')].filter(
    (row) => events[row].request?.client === 1,
  );
  expect(own.length).toBeGreaterThan(2);
  expect(own.filter((row) => related[row] === 0)).toEqual([]);
  expect(related[timeline.requests[1].endRow]).toBe(0);
});

it.each([
  ['c1.2', ['c1.2', '(C1.2 x = 5)', 'c1.2.'], ['c1.21', 'c132', 'c11.2']],
  ['2@1', ['appends 2@1'], ['12@1', '2@10']],
  ['vot', ['pre-vote'], ['volt']],
  ['(a[', ['(a[0])'], ['a']],
])('the filter %s matches %j, and not %j', (word, matching, others) => {
  expect([...matching, ...others].filter(matcherOf(word))).toEqual(matching);
});

it('operators share a lane, and so do the clients that do not fit', () => {
  const { requests } = recorded(
    'tick 20',
    ...[1, 2, 3, 4].map((client) => `client ${client} reads x`),
    'transfer leadership to 1',
    'transfer leadership to 2',
    'tick 20',
    'no convergence',
  ).timeline;
  const lanesIn = (room: number): string[] =>
    clientLanesOf(requests, ['c3.1'], room).map((lane) => `${lane.name}: ${lane.requests.length}`);
  expect(lanesIn(9)).toEqual(['c3: 1', 'c1: 1', 'c2: 1', 'c4: 1', 'operator: 2']);
  expect(lanesIn(4)).toEqual(['c3: 1', 'c1: 1', '2 more: 2', 'operator: 2']);
  expect(lanesIn(1)).toEqual(['c3: 1', '3 more: 3', 'operator: 2']);
});

describe('the focus', () => {
  const { timeline, events, result } = recorded(
    'delay 1..2',
    'tick 30',
    'crash 2',
    'client 1 writes x = 5 to 0',
    'tick 3',
    'check no leader',
  );
  const explanation = explain(result.failure!, events, 'a.raft');
  const [delay, crash] = ['delay', 'crash'].map((verb) =>
    events.findIndex(({ change }) => change?.kind === 'fault' && change.code.startsWith(verb)),
  );
  const append = events.findLastIndex(({ kind, node }) => kind === 'append' && node === 0);
  const ticksFor = (...rows: number[]): number[] => {
    const steps = rows.map((row) => ({ row, tick: events[row].tick, text: '', logs: [] }));
    const { x0, x1 } = focusOf(timeline, { ...explanation, steps });
    return [x0, x1].map((x) => beatAt(timeline, x).tick);
  };

  it('has a recent fault, but not one that was set long before', () => {
    expect(ticksFor(delay, crash, append)).toEqual([30, 33]);
  });

  it('has an old fault if the explanation has no other step', () => {
    expect(ticksFor(delay)).toEqual([0, 33]);
  });
});
