// A line that names a node or a method gets that node and method, or the test says that it did not.

import { describe, expect, test } from 'vitest';
import { runScenario, type ScenarioOptions } from '../../index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { partialAdapter } from '../protocol/partial-adapter.ts';
import { slow } from '../setup/tier.ts';
import { parse } from './helpers.ts';

const WRITTEN = 'elect 0; client 1 writes x = 1; tick until all has applied "x = 1"';

/** `lines` may begin with the options of the cluster. */
function run(lines: string, options: ScenarioOptions = {}) {
  const [, cluster = '', rest] = /^(?:(with .*?); )?(.*)/.exec(lines)!;
  const text = `seed 1; cluster of 3 ${cluster}; ${WRITTEN}; ${rest}`;
  const { tests, report } = runScenario(text.replaceAll('; ', '\n'), options);
  if (tests.length === 0) throw new Error(report);
  return tests[0];
}

function substitutesIn(lines: string, options?: ScenarioOptions): readonly string[] {
  const { verdict, lineNotes = [], failure } = run(lines, options);
  expect(verdict, failure?.message).toBe('passed');
  return lineNotes
    .filter(({ kind }) => kind === 'substitute')
    .map(({ statement, message, hint }) => `${statement} ${message}; ${hint}`);
}

/** The built-in Raft behind an adapter that lacks a capability. */
function without(capability: string): ScenarioOptions {
  const create = () => {
    const answer = answerer();
    return (call: Call) => {
      const usual = answer(call) as HelloAnswer;
      if (call.call !== 'hello') return usual;
      return { ...usual, can: usual.can.filter((name) => name !== capability) };
    };
  };
  return { adapter: new Adapter(() => connectionTo(create)) };
}

const LEASE = 'client 1 reads x by lease from 0 expecting 1';
const LOSS = 'crash 1; disk 1 loses 1 entry';
const DAMAGE = 'crash 1; corrupt 1 term; restart 1';
const REQUESTS = ['sends a', 'writes y = 2', 'cas x from 1 to 2', 'deletes x', 'appends a to y'];

test.each<[lines: string, note: RegExp, nearest: string]>([
  [
    'crash 2; client 1 reads x from 2 expecting 1',
    /by n0, not by n2.*without redirects/,
    'client 1 reads x from 2',
  ],
  ...REQUESTS.map((words): [string, RegExp, string] => [
    `client 1 ${words} to 2`,
    /by n0, not by n2/,
    `client 1 ${words} to 0`,
  ]),
  [
    'client 1 sends a to 0; client 1 sends b to 1',
    /^client 1 sends b/,
    'client 1 sends b to 1 # keep: redirected',
  ],
  [
    'crash 0; client 1 sends a to 0; eventually client 1 got ok',
    /not by n0/,
    'isolate 0; client 1 sends a to 0; eventually 1 has a',
  ],
  [
    'isolate 0; client 1 sends a to 0; eventually client 1 got ok',
    /not by n0/,
    'client 1 sends a to 0; eventually client 1 got ok',
  ],
  [LEASE, /`with leaseReads on`/, `with leaseReads on; ${LEASE}`],
  [
    `with leaseReads on; hold append-response for 9; tick 8; ${LEASE}`,
    /did not rely on a lease/,
    `with leaseReads on; hold append-response for 9; tick 8; tick 1 timeout; ${LEASE}`,
  ],
  [
    'wipe 1; restart 1',
    /^restart 1 .*`with unsafe rejoin`/,
    'wipe 1; restart 1; check 1.state is wiped',
  ],
  [
    'wipe 1; restart 1 after 3; tick 5',
    /did not start n1/,
    'crash 1; restart 1 after 3; tick 3; wipe 1',
  ],
  ['wipe 1; calm', /^calm did not start n1/, 'with unsafe rejoin; wipe 1; calm; elect 2'],
  [
    `${LOSS}; restart 1`,
    /`restart 1 with shorter log`/,
    `${LOSS}; restart 1 with shorter log; elect 2`,
  ],
  [DAMAGE, /`check 1.state is corrupt`/, `${DAMAGE}; check 1.state is corrupt`],
  [
    'corrupt 1 term; crash 1 for 3; tick 5',
    /^crash 1 for 3 did not start/,
    'crash 1 for 3; tick 5',
  ],
  [
    'corrupt 1 term; disk 1 slow 4; client a; tick 3; shut down 1 for 3; tick 9',
    /^shut down 1 for 3 did not start/,
    'shut down 1 for 3; tick 5',
  ],
  [
    'recover 0 as sole voter, fencing 1 2; restart 1',
    /`fencing`/,
    'crash 1; recover 0 as sole voter, fencing 2; restart 1',
  ],
  [
    'remove 1; tick 20; crash 2; attach 1 to 2; tick 60',
    /copied nothing from n2/,
    'remove 1; tick 20; attach 1 to 2; tick 5; crash 2; tick 60',
  ],
  [
    'partition 2 | followers; tick 3',
    /put n2 only into the later group/,
    'partition all | 2; tick 3',
  ],
  [
    'let $f = followers; remove $f',
    /only one of the nodes in `\$f`/,
    'let $f = a follower; remove $f',
  ],
])(
  '`%s` gets a note that the run did something other than the line says',
  (lines, note, nearest) => {
    expect(substitutesIn(lines)).toEqual([expect.stringMatching(note)]);
    expect(substitutesIn(nearest)).toEqual([]);
  },
);

test('`by index` gets a note if the library uses its lease for every read', () => {
  const read = 'client 1 reads x by index expecting 1';
  expect(substitutesIn(`with leaseReads on; ${read}`, without('lease-reads'))).toEqual([
    expect.stringContaining('`with leaseReads off`'),
  ]);
  expect(substitutesIn(`with leaseReads off; ${read}`, without('lease-reads'))).toEqual([]);
  expect(substitutesIn(`with leaseReads on; ${read}`)).toEqual([]);
});

test('a lease read that uses no lease gets one note, and fails a strict run', () => {
  expect(run(LEASE).notes).toHaveLength(1);
  expect(run(LEASE, { strict: true }).failure?.noteKind).toBe('substitute');
  expect(run(LEASE, { plan: true }).notes).toEqual([]);
});

describe('a stale read', () => {
  const READ = 'client 1 reads x stale from 2';
  const MISSED = 'isolate 2; client 1 writes x = 2; tick until client 1 is answered';

  slow.test('does not fall back from a crashed node to another node', () => {
    const lines = `crash 2; ${READ} expecting 1`;
    expect(run(lines).verdict).toBe('failed');
    expect(run(lines, { plan: true }).verdict).toBe('failed');
  });

  test.each([
    `drop next client-request; ${READ} expecting 1`,
    `set client.timeout to 5; pause 2; ${READ}; tick 9; resume 2; tick 5; client 1 retries; eventually client 1 got 1`,
  ])('is retried at the same node: %s', (lines) => {
    expect(substitutesIn(`${MISSED}; ${lines}`)).toEqual([]);
  });

  test('does not fall back to another node in a recorded run either', () => {
    const hashOf = (plan: boolean) => run(`crash 2; ${READ}; tick 50`, { plan }).hash;
    expect(hashOf(true)).toBe(hashOf(false));
  });

  test('is skipped when a recorded run is replayed behind an adapter', () => {
    const hashOf = (line: string, plan: boolean) =>
      runScenario(`cluster of 3\n${line}\ntick 5`, { adapter: partialAdapter([]), plan }).tests[0]
        .hash;
    expect(hashOf(READ, true)).not.toBe(hashOf(READ, false));
  });

  test('returns the node’s local state behind a black-box adapter', () => {
    const lines = `cluster of 3; ${WRITTEN.replace('elect 0; ', '')}; ${MISSED}; ${READ} expecting 1`;
    const { passed, report } = runScenario(lines.replaceAll('; ', '\n'), {
      adapter: partialAdapter([]),
    });
    expect(passed, report).toBe(true);
  });

  test('returns the node’s own state behind an adapter, even one without reads', () => {
    expect(substitutesIn(`${MISSED}; ${READ} expecting 1`, without('reads'))).toEqual([]);
  });
});

test('`show trace` says that the host, not the node, keeps a wiped node out', () => {
  const [shown] = run('wipe 1; restart 1; show trace 1').output[0].text;
  expect(shown).toContain('is kept out by its host: its disk');
});

test('the error for `start 3` in a cluster of three suggests `add 3`', () => {
  expect(parse('cluster of 3\nstart 3').diagnostics[0].hint).toContain('`add 3`');
});
