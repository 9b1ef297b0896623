// Traces as text, as data, as a diagram, as the path of a request and as JSON lines.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { RequestPath, requestNamed, requestName, type TraceEvent } from '../../sim/index.ts';
import {
  eventObject,
  EventStream,
  PLAIN,
  renderPath,
  TraceDiagram,
  traceHeader,
} from '../../sim/view/index.ts';
import { slow } from '../setup/tier.ts';
import { problemsOf, type Schema } from './schema.ts';
import { sampleOf } from '../setup/sweep.ts';
import { linesWith } from '../excerpts.ts';

function traceOf(text: string): readonly TraceEvent[] {
  const [item] = parseFile('a.raft', text, { read: () => undefined }).tests;
  if (item === undefined) throw new Error(`no test in ${text}`);
  return runTest(item, { trace: true }).trace ?? [];
}

const LEADER = 'seed 1\ncluster of 3\nset 0.leaderTimeout to 0\ntick until all.commitIndex is 1\n';
const pathOf = (events: readonly TraceEvent[], name = 'c1.1'): RequestPath => {
  const path = new RequestPath(requestNamed(name)!);
  for (const event of events) path.take(event);
  return path;
};

describe('the trace gives the reason, terms and indexes of a rejected vote or append', () => {
  const three = (logs: string, more: string): string =>
    `cluster of 3 with logs ${logs}, prevote off\nno convergence\n${more}\n`;
  test.each([
    ['a longer log', three('[1 2] [1 2] [1 2 2]', 'campaign 0\ntick 2')],
    ['a newer log', three('[1 1 1] [1 2] [1 2]', 'campaign 0\ntick 2')],
    ['a vote given before', three('[1] [1] [1]', 'campaign 0\ncampaign 1\ntick 2')],
    ['a voter that leads itself', `${LEADER}campaign 1\ntick 2\n`],
    ['a voter in contact with a leader', `${LEADER}campaign 1\ntick 2\n`],
    ['a missing entry', three('[1 2] [1] []', 'campaign 0\ntick 5')],
    ['a log that is empty', three('[1 2] [1] []', 'campaign 0\ntick 5')],
    ['a log with another entry', three('[1 1 3] [1 1 3] [1 1 2]', 'campaign 0\ntick 5')],
    [
      'an outdated term',
      `${LEADER.replace('of 3', 'of 3 with prevote off')}isolate 0\ncampaign 1\ntick 5\nheal\ntick 4\nno convergence\n`,
    ],
  ])('%s', (_, text) => {
    const refusals = traceOf(text).filter(({ kind }) => kind === 'refuse');
    const texts = refusals.map((event) => event.text);
    expect(texts).toMatchSnapshot();
  });
});

describe('a client request in a trace', () => {
  const events = traceOf(
    `${LEADER}disk 1 slow 3\nclient 1 writes x = 5\nclient 2 writes y = 6\ntick 9\nno convergence\n`,
  );

  test('is followed from the client through every step to the answer', () => {
    const carried = (name: string): string[] => {
      const own = events.filter(({ request, requests = [] }) =>
        [request, ...requests].some((each) => each !== null && requestName(each) === name),
      );
      return [...new Set(own.map(({ kind, node }) => `${kind} ${node < 4096 ? `n${node}` : 'c'}`))];
    };
    const each = ['n0', 'n1', 'n2'].flatMap((node) =>
      ['append', 'sync', 'commit', 'apply'].map((kind) => `${kind} ${node}`),
    );
    const all = [
      'send c',
      'deliver n0',
      'write n1',
      'send n0',
      'deliver n1',
      'deliver c',
      'client c',
    ];
    expect(carried('c1.1')).toEqual(expect.arrayContaining([...each, ...all]));
    expect(carried('c2.1')).toEqual(expect.arrayContaining([...each, ...all]));
  });

  test('names the start of a write as the cause of its completion', () => {
    const late = events.find(
      ({ node, change }) => node === 1 && change?.kind === 'sync' && change.lastIndex === 2,
    )!;
    expect(events[late.cause]).toMatchObject({ kind: 'write', node: 1 });
  });

  test('is rendered as a path with the ticks between its steps, at any terminal width', () => {
    const path = pathOf(events);
    const lines = renderPath(path);
    expect(lines).toMatchSnapshot();
    expect(lines.at(-2)).toMatchInlineSnapshot(
      `"c1.1 is done after 4 ticks: 1 to n0, 2 to commit, 0 to apply, 1 back"`,
    );
    // A function of chalk joins all its arguments.
    const joins = (...texts: string[]): string => texts.join(' ');
    const marked = { ...PLAIN, strong: joins, faint: joins, remark: joins };
    expect(renderPath(path, Infinity, marked)).toEqual(lines);
    const narrow = renderPath(path, 20);
    expect(Math.max(...narrow.map((line) => line.length))).toBeLessThanOrEqual(20);
    const words = (texts: readonly string[]): string => texts.join(' ').replace(/\s+/g, ' ');
    expect(words(narrow)).toBe(words(lines));
  });

  test('that does not exist has no path', () => {
    expect(renderPath(pathOf(events, 'c9.9'))).toEqual([]);
  });

  test('has an id such as `c0.1` that round-trips, while malformed ids are rejected', () => {
    for (const name of ['c0.1', 'c12.345', 'probe.1', 'operator.2', 'operator3.1']) {
      expect(requestName(requestNamed(name)!)).toBe(name);
    }
    for (const name of ['c1', 'c1.0', 'c01.1', 'n1.1', 'operator1.1', 'c1.1 ', 'c1024.1', '']) {
      expect(requestNamed(name)).toBeUndefined();
    }
  });

  test('whose entry is repeatedly lost on the way to a crashed node lists the loss once', () => {
    const text = `${LEADER}crash 2\nclient 1 writes x = 5\ntick 900\nno convergence\n`;
    const steps = pathOf(traceOf(text)).steps.map((step) => step.text);
    expect(steps.filter((step) => /^sends 2@1 |2@1 to n2 is lost/.test(step)))
      .toMatchInlineSnapshot(`
      [
        "sends 2@1 to n1, n2",
        "2@1 to n2 is lost: the node is down",
      ]
    `);
  });
});

describe('a trace rendered as text', () => {
  const events = traceOf(`${LEADER}client 1 writes x = 5\ntick 4\nno convergence\n`);
  const drawn = (width: number, list = events, nodes = 3): string[] => {
    const diagram = new TraceDiagram(nodes, { width });
    return [...list.flatMap((event) => diagram.take([event])), ...diagram.flush()];
  };

  test('has a lane for each node, and one for a client when it appears', () => {
    const lines = drawn(110);
    const heads = lines.filter((line) => line.startsWith('tick'));
    expect(heads.map((line) => line.match(/\S+/g))).toEqual([
      ['tick', 'n0', 'n1', 'n2'],
      ['tick', 'c1', 'n0', 'n1', 'n2'],
    ]);
    const text = lines.join('\n');
    expect(linesWith(text, /├─+▶│ .* n0 → n1: vote-request/)).toMatchInlineSnapshot(
      `"   4     ├───────▶│        │     n0 → n1: vote-request term 1, log ends at 0@0"`,
    );
    expect(text).toMatch(/├─+▶█ .* c1 → n0: client-request c1\.1 x = 5/);
  });

  test('shows every message, write and applied entry', () => {
    const text = drawn(Infinity).join('\n');
    const count = (part: string): number => text.split(part).length - 1;
    const ofKind = (kind: string): number => events.filter((event) => event.kind === kind).length;
    expect(count(' → ') - count('(still under way')).toBe(ofKind('deliver'));
    expect(count(' durable')).toBe(ofKind('sync'));
    expect(count(' applies ')).toBe(ofKind('apply'));
    expect(ofKind('sync')).toBeGreaterThan(3);
  });

  test('is as wide as the terminal, and gives a lane to each node that fits', () => {
    const list = traceOf(
      'seed 1\ncluster of 2\ntick until one leader\nadd 2\ntick 20\nadd 4\ntick 30\nno convergence\n',
    );
    for (const width of [20, 40, 80, 160]) {
      const lines = drawn(width, list, 2);
      expect(Math.max(...lines.map((line) => [...line].length))).toBeLessThanOrEqual(width);
      const last = lines.findLast((line) => line.startsWith('tick'));
      if (width >= 80) expect(last).toMatch(/ n0 +n1 +n2 +n4$/);
      expect(lines.join('\n').replace(/\s+/g, ' ')).toMatch(/n4 .*is started for the/);
    }
  });

  test('lists each event once, within the given width, as a plain stream', () => {
    const stream = new EventStream(PLAIN, 20);
    const lines = events.flatMap((event) => stream.lines(event));
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(20);
    expect(lines.filter((line) => /^#\d+ tick/.test(line))).toHaveLength(events.length);
  });
});

describe('a trace’s JSON lines', () => {
  const schema = JSON.parse(readFileSync('docs/trace.schema.json', 'utf8')) as Schema;
  const problems = (object: object): string[] =>
    problemsOf(JSON.parse(JSON.stringify(object)), schema, schema);

  slow.test.each(
    sampleOf(
      [
        ...['clients/the-path-of-a-request', 'snapshots/ahead-of-the-snapshot'],
        ...['reconfiguration/successful', 'transfer/order-late', 'reads/stale-reads-are-labelled'],
        ...['read-only/fed-by-a-follower', 'clients/cas', 'replication/figure-7'],
      ],
      2,
    ),
  )('of %s match the schema', (name) => {
    const events = traceOf(readFileSync(`scenarios/${name}.raft`, 'utf8'));
    expect(events.length).toBeGreaterThan(20);
    for (const event of events) {
      const found = problems(eventObject(event));
      if (found.length > 0) throw new Error(`${JSON.stringify(eventObject(event))}: ${found[0]}`);
    }
  });

  test('have a header that the schema validates', () => {
    const start = { version: '1.0.0', file: 'a.raft', test: 'a', seed: '1', nodes: 3 };
    expect(problems(traceHeader(start))).toEqual([]);
    expect(problems({ ...traceHeader(start), nodes: 0 })).not.toEqual([]);
  });

  test('with unknown fields violate the schema', () => {
    const [event] = traceOf(`${LEADER}no convergence\n`);
    const object = eventObject(event);
    expect(problems(object)).toEqual([]);
    expect(problems({ ...object, more: 1 })).not.toEqual([]);
    expect(problems({ ...object, node: 0 })).not.toEqual([]);
    expect(problems({ ...object, kind: 'other' })).not.toEqual([]);
  });

  test('keep every character of names and values', () => {
    const value = '</script><img onerror=…>;# \\ " \t\u65e5';
    const text = `${LEADER}client 1 writes x = ${JSON.stringify(value)}\ntick 2\nno convergence\n`;
    const sent = traceOf(text).find(({ message }) => message?.kind === 'client-request')!;
    expect(eventObject(sent)).toMatchObject({
      message: { from: 'c1', to: 'n0', request: 'c1.1', ask: { command: { key: 'x', value } } },
    });
  });
});

test('a write names a vote only if the node has voted', () => {
  const events = traceOf(
    'cluster of 3\nisolate 2\nelect 0\nheal\ntick until all follow 0\nno convergence',
  );
  const writesOf = (node: number): string =>
    events.flatMap((one) => (one.kind === 'sync' && one.node === node ? one.text : [])).join('\n');
  expect(writesOf(1)).toContain('makes term 1, its vote and the log');
  expect(writesOf(2)).toContain('makes term 1 and the log');
  expect(writesOf(2)).not.toContain('its vote');
});
