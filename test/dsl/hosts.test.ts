// Apply faults, storage faults and library settings: their effects, and the calls that an adapter
// gets.

import { describe, expect, test } from 'vitest';
import { parseFile, type TestResult } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { checkConformance } from '../../sim/protocol/conformance/index.ts';
import { canCrashLeaveParts } from '../../sim/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { answerer, coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { NO_FILES, run } from './helpers.ts';

const LED = 'cluster of 3\nelect 0\nclient a\ntick until all has applied a\n';
const outcomeOf = ({ verdict, failure, skipped }: TestResult) =>
  `${verdict} ${failure?.message ?? skipped?.reason ?? ''}`.trim();

type Twist = (call: Call, answer: (call: Call) => unknown) => unknown;

/**
 * The built-in Raft as an adapter. `hello` overrides its declarations, and `twist` intercepts its
 * other calls.
 */
function twisted(hello: Partial<HelloAnswer>, twist: Twist = (call, answer) => answer(call)) {
  const calls: Call[] = [];
  const create = () => {
    const answer = answerer();
    return (call: Call) => {
      calls.push(call);
      return call.call === 'hello'
        ? { ...(answer(call) as object), ...hello }
        : twist(call, answer);
    };
  };
  const connect = () => connectionTo(create);
  return { raft: new Adapter(connect), connect, calls };
}

describe.each([
  ['the core', () => undefined],
  ['an adapter that notices it', () => coreAdapter()],
  ['an adapter that does not', () => new Adapter(() => connectionTo(() => createDesign('paper')))],
])('a state machine that lags, on %s', (_, raft) => {
  test.each([
    [
      'applies entries one by one',
      'pause apply on 1\nclient b c\ntick until 1 has committed c\ncheck 1 has not applied b\napply next 1 entry on 1\ncheck 1 has applied b and 1 has not applied c\nresume apply on 1\ncheck 1 has applied c',
    ],
    [
      'applies so many ticks after the commit',
      'apply on 1 lags 5\nclient b\ntick until 1 has committed b\ntick 4\ncheck 1 has not applied b\ntick\ncheck 1 has applied b',
    ],
    [
      'stays paused over a restart, until its time is up',
      'pause apply on 1 for 30\ncrash 1\nrestart 1\ntick 29\ncheck 1 has committed a and 1 has not applied a\ntick\ncheck 1 has applied a',
    ],
    [
      'gives way to a snapshot',
      'pause apply on 1\nclient b\ntick until 1 has committed b\nisolate 1\nclient c d\ntick until 0 has applied d\ncompact 0\nheal\ntick until 1.data is d\nresume apply on 1\nclient e\neventually 1.data is e',
    ],
    [
      'waits for a node that is paused itself',
      'pause apply on 1\nclient b\ntick until 1 has committed b\npause 1\nresume apply on 1\ncheck 1 has not applied b\nresume 1\ncheck 1 has applied b',
    ],
  ])('%s', (_name, lines) => {
    expect(outcomeOf(run(LED + lines, { raft: raft() }))).toBe('passed');
  });
});

test.each([
  'apply next 1 entry on 1',
  'pause apply on 1\napply next 1 entry on 1',
  'crash 1 keeping term',
  'disk 0 full\nclient b\ntick 2\ncrash 0 keeping 2 entries',
])('`%s` fails, and explains its unmet precondition', (lines) => {
  const { failure } = run(LED + lines);
  expect([failure?.message, ...(failure?.why ?? [])].join()).toMatchSnapshot();
});

test.each([
  ['cluster of 3 with durable state machine', 1],
  ['cluster of 3 with setting asyncWrites on', 1],
  ['cluster of 3\nsetting trailing is 3 on 1', 2],
  ['cluster of 3\ndisk 1 fails next read', 2],
  ['cluster of 3\nreport 1 unreachable to 0', 2],
  ['cluster of 3\nleave joint', 2],
  [`${LED}disk 1 full\ncampaign 1\ntick 20\nelect 2\ncrash 1 keeping term`, 9],
])(
  '`%s` is skipped, with its line and reason, on a library that lacks the capability',
  (text, line) => {
    const raft = new Adapter(() => connectionTo(() => createDesign('never-pre-vote')));
    const { skipped } = run(text, { raft });
    expect(skipped?.line).toBe(line);
    expect(skipped?.reason).toMatchSnapshot();
  },
);

describe('a crash in a write of a term, a vote, a commit index and two entries', () => {
  const all = { term: true, vote: true, commit: true, entries: 2 };
  const partsIn = (text: string) => ({
    term: text.includes('t'),
    vote: text.includes('v'),
    commit: text.includes('c'),
    entries: Number(text.at(-1)),
  });
  const every = ['', 't', 'v', 'c', 'tv', 'tc', 'vc', 'tvc'].flatMap((state) =>
    [0, 1, 2].map((count) => state + count),
  );

  test.each([
    ['atomic', '0 tvc2'],
    ['entries-first', '0 1 2 tvc2'],
    ['state-first', '0 tv0 tv1 tv2 tvc2'],
    ['any', '0 1 2 t0 t1 t2 c0 c1 c2 tv0 tv1 tv2 tc0 tc1 tc2 tvc0 tvc1 tvc2'],
  ] as const)(
    'with the write order %s, can persist exactly these combinations of parts: %s',
    (order, left) => {
      expect(every.filter((one) => canCrashLeaveParts(order, all, partsIn(one))).join(' ')).toBe(
        left,
      );
    },
  );
});

test('after a partial write, a library restarts with the surviving entries and a commit index within them', () => {
  const { raft, calls } = twisted({ writeOrder: 'any' });
  const lines =
    'isolate 2\nclient b c\ntick until 0 has applied c\ndisk 2 full\nheal\ntick until 2 has c\ncrash 2 keeping commit, 1 entry\ndisk 2 works\nrestart 2';
  expect(outcomeOf(run(LED + lines, { raft }))).toBe('passed');
  const start = calls.findLast((call) => call.call === 'start' && call.id === 2);
  expect(start).toMatchObject({ commit: 3, entries: [{}, {}, { index: 3 }] });
});

test.each([
  ['term', { term: 2, vote: -1 }],
  ['term, vote', { term: 2, vote: 1 }],
])('`crash … keeping %s` leaves exactly that on the disk', (parts, kept) => {
  const { raft, calls } = twisted({ writeOrder: 'any' });
  const lines = `disk 1 full\ncampaign 1 by force\ncrash 1 keeping ${parts}\ndisk 1 works\nrestart 1`;
  expect(outcomeOf(run(LED + lines, { raft }))).toBe('passed');
  expect(calls.findLast((call) => call.call === 'start' && call.id === 1)).toMatchObject(kept);
});

test('a durable state machine is never ahead of the log on its disk', () => {
  const { raft, calls } = twisted({});
  const text = `${LED.replace('3', '3 with durable state machine')}disk 2 full\nclient b\ntick until 2 has applied b\ncrash 2\ndisk 2 works\nrestart 2\ncheck 2.data is a`;
  expect(outcomeOf(run(text, { raft }))).toBe('passed');
  expect(calls.findLast((call) => call.call === 'start' && call.id === 2)).toMatchObject({
    applied: { index: 2, members: { voters: [0, 1, 2] } },
  });
});

describe('a library that answers `stopped`', () => {
  test('counts as crashed if a storage error was injected, and is restarted', () => {
    const lines =
      'disk 1 fails next write\nclient b\ntick until 1.state is down\neventually 1 has b';
    expect(outcomeOf(run(LED + lines, { raft: coreAdapter() }))).toBe('passed');
  });

  test('fails if no storage error was injected', () => {
    const { raft } = twisted({}, (call, answer) =>
      call.call === 'propose' ? { stopped: 'tired' } : answer(call),
    );
    expect(outcomeOf(run(LED, { raft }))).toContain('n0 stops, although it is not being removed');
  });
});

describe('library-specific settings', () => {
  const settings = [
    { name: 'asyncWrites', min: 0, max: 1, usual: 0 },
    { name: 'trailing', min: 2, max: 20, usual: 5, shared: true },
  ];
  const valuesIn = (calls: readonly Call[], id: number) =>
    calls.flatMap((call) =>
      call.call === 'start' && call.id === id
        ? call.settings?.map(({ value }) => value).join()
        : [],
    );

  test('with `if possible` are ignored if unknown, while the known ones still apply', () => {
    const { raft, calls } = twisted({ settings });
    const text = 'cluster of 1 with setting trailing 7 if possible, setting other 1 if possible';
    expect(outcomeOf(run(text, { raft }))).toBe('passed');
    expect([...new Set(valuesIn(calls, 0))]).toEqual(['0,7']);
    expect(outcomeOf(run(text))).toBe('passed');
  });

  test('are passed to the library when a node starts or restarts', () => {
    const { raft, calls } = twisted({ settings });
    const text =
      'cluster of 3 with setting trailing 7\ncrash 1\nsetting asyncwrites is on on 1\nrestart 1';
    expect(outcomeOf(run(text, { raft }))).toBe('passed');
    expect([...new Set(valuesIn(calls, 1))]).toEqual(['0,7', '1,7']);
    expect([...new Set(valuesIn(calls, 0))]).toEqual(['0,7']);
  });

  test.each([
    'cluster of 3 with setting trailing 1',
    'cluster of 3 with setting tail 3',
    'cluster of 3\nsetting trailing is 3 on 1',
  ])('skip the test if their name, value or scope is unsupported: `%s`', (text) => {
    expect(run(text, twisted({ settings })).skipped?.reason).toMatchSnapshot();
  });

  test.each([
    { name: 'a b', min: 0, max: 1, usual: 0 },
    { name: 'a', min: 1, max: 2, usual: 0 },
    { name: 'TRAILING', min: 0, max: 1, usual: 0 },
  ])('cannot be declared as %j', (setting) => {
    expect(
      () => twisted({ settings: [...settings, setting] }).raft.about,
    ).toThrowErrorMatchingSnapshot();
  });

  slow.test(
    'vary in random runs of edition 0.6 but not 0.5, and replay from the recorded run',
    () => {
      const { raft } = twisted({ settings });
      const runsOf = (edition: '0.5' | '0.6') =>
        ['1', '2', '3', '4', '5', '6'].map((seed) => {
          const spec = { seed, profile: 'clients', overrides: { ticks: 5 }, edition } as const;
          const random = new RandomRun(spec, { raft });
          while (!random.advance(1000)) continue;
          return { text: random.planText(), hash: random.result().hash };
        });
      expect(runsOf('0.5').filter(({ text }) => text.includes('setting'))).toEqual([]);
      const varied = runsOf('0.6').filter(({ text }) => text.includes('setting trailing'));
      expect(varied.length).toBeGreaterThan(0);
      for (const { text, hash } of varied) expect(run(text, { raft }).hash).toBe(hash);
    },
  );

  slow.test('keep their default in random runs if they are declared `scripted`', () => {
    const { raft, calls } = twisted({ settings: [{ ...settings[1], scripted: true }] });
    for (const seed of ['1', '2', '3', '4', '5', '6']) {
      const spec = { seed, profile: 'clients', overrides: { ticks: 5 }, edition: '0.6' } as const;
      const random = new RandomRun(spec, { raft });
      while (!random.advance(1000)) continue;
    }
    expect([...new Set(valuesIn(calls, 0))]).toEqual(['5']);
  });
});

slow.test('a random run still passes if the library rejects a `configure` call', () => {
  const { raft, calls } = twisted({}, (call, answer) =>
    call.call === 'configure' ? { refused: 'not now' } : answer(call),
  );
  const verdicts = new Set<string>();
  for (let seed = 1; !calls.some(({ call }) => call === 'configure'); seed++) {
    const spec = { seed: `${seed}`, profile: 'clients', overrides: { ticks: 5 } } as const;
    const random = new RandomRun(spec, { raft });
    while (!random.advance(1000)) continue;
    verdicts.add(random.result().verdict);
  }
  expect([...verdicts]).toEqual(['passed']);
});

describe('an illegal membership change is a violation', () => {
  const members = { voters: [0, 1], learners: [2] };
  const changing =
    (edit: (call: Call<'change'>) => Call): Twist =>
    (call, answer) =>
      answer(call.call === 'change' ? edit(call) : call);

  test('if the library accepts `leave joint` outside a joint configuration', () => {
    const { raft } = twisted(
      {},
      changing(({ node }) => ({ call: 'change', node, members })),
    );
    const { failure } = run(`${LED}leave joint\ntick 9`, { raft });
    expect(failure?.finding?.rule).toBe('nothing-to-leave');
  });

  test('if the library leaves a joint configuration that it was told to stay in', () => {
    const { raft } = twisted({}, (call, answer) =>
      call.call === 'propose' && call.data.endsWith('b')
        ? answer({ call: 'change', node: call.node, members, joint: 'leave' })
        : answer(call),
    );
    const { failure } = run(`${LED}reconfigure to {0 1} staying joint\ntick 9\nclient b\ntick 9`, {
      raft,
    });
    expect(failure?.finding?.rule).toBe('joint-left-unasked');
  });

  test('if the library appends a configuration without voters', () => {
    const { raft } = twisted({}, (call, answer) => {
      if (call.call !== 'change') return answer(call);
      const entry = {
        index: 3,
        term: 1,
        kind: 'configuration',
        members: { voters: [], outgoing: [0, 1, 2] },
      };
      return { write: { entries: [entry] } };
    });
    const { failure } = run(`${LED}reconfigure to {}\ntick 9`, { raft });
    expect(failure?.finding?.rule).toBe('no-voters-left');
  });
});

test('a library that asks for a snapshot waits until its state machine has caught up', () => {
  const create = () => {
    const answer = createDesign('own-snapshots');
    return (call: Call) => {
      const output = answer(call) as { committed?: unknown };
      return output.committed === undefined ? output : { ...output, wantsSnapshot: true };
    };
  };
  const text = `${LED}set snapshot.every to 50\nclient b c d\ntick 9
    pause apply on 0 for 20\nclient 2 sends e\ntick 40\ncheck 0 has applied e`;
  expect(outcomeOf(run(text, { raft: new Adapter(() => connectionTo(create)) }))).toBe('passed');
});

test('a stale read after a pause is exempt if the library serves all reads by lease', () => {
  const { can } = answerer()({ call: 'hello', protocol: 5 }) as HelloAnswer;
  const { raft } = twisted({ can: can.filter((one) => one !== 'lease-reads') }, (call, answer) =>
    answer(call.call === 'read' ? { ...call, lease: true } : call),
  );
  const text = `cluster of 3 with leases on\nelect 0\nclient 1 writes x = 1\ntick 9
    pause 0\ncut 0 <-> {1 2}\nelect 1\nclient 1 writes x = 2 to 1\ntick 9\nresume 0
    client 2 reads x from 0 without redirects\ntick 3\ncheck client 2 got 1`;
  const result = run(text, { raft });
  expect(outcomeOf(result)).toBe('passed');
  expect(result.gaps?.map(({ code }) => code)).toContain('lease-reads/broken-lease');
});

test('a failing test notes its apply lag and durable state machines, and a passing test does not', () => {
  const { raft } = twisted({}, (call, answer) =>
    // The library ignores the applied index of its durable state machine.
    call.call === 'start'
      ? answer({ ...call, applied: undefined } as unknown as Call)
      : answer(call),
  );
  const text = `${LED.replace('3', '3 with durable state machine')}apply on 2 lags 1\ncrash 1\nrestart 1\ntick 9`;
  const { failure, notes } = run(text, { raft });
  expect(failure?.finding?.rule).toBe('entry-applied-again');
  expect(notes.join()).toMatchInlineSnapshot(
    `"this run has these settings and host behaviours: a state machine lags behind its commit index; state machines are durable"`,
  );
  expect(run(text).notes.join()).not.toContain('host behaviours');
});

test('`cancel change` says why there is no such statement', () => {
  const [{ hint }] = parseFile('test.raft', 'cluster of 3\ncancel change', NO_FILES).diagnostics;
  expect(hint).toMatchInlineSnapshot(
    `"a request cannot be taken back, because another leader may commit it; wait for the end of a change, and then change the configuration back"`,
  );
});

test.each<[string, Twist]>([
  [
    'a state machine that lags',
    (call, answer) => (call.call === 'apply' && call.limit < 0 ? {} : answer(call)),
  ],
  [
    'a durable state machine',
    (call, answer) => answer({ ...call, applied: undefined } as unknown as Call),
  ],
  ['staying joint', (call, answer) => answer({ ...call, joint: undefined } as unknown as Call)],
  [
    'the ends of all settings',
    (call, answer) =>
      call.call === 'start' && call.settings?.[0].value === 9 ? { refused: 'no' } : answer(call),
  ],
])(
  'the conformance check "%s" passes a correct adapter and catches a faulty one',
  (name, twist) => {
    const hello = { settings: [{ name: 'trailing', min: 0, max: 9, usual: 2 }] };
    expect([...checkConformance(twisted(hello).connect(), name)]).toMatchObject([
      { outcome: 'passed' },
    ]);
    expect(
      [...checkConformance(twisted(hello, twist).connect(), name)][0].answered,
    ).toMatchSnapshot();
  },
);

test('votes that a full disk delays over 40 elections cause no false alarm', () => {
  const text =
    'cluster of 3 with preVote off, checkQuorum off\ncrash 0\ndisk 2 full\nclock 2 runs 0%\nrepeat 40 times\ncampaign 1\ntick 2\nend\ndisk 2 works\ntick 3';
  expect(outcomeOf(run(text))).toBe('passed');
});
