// A fault does what it says, or the test says that it did not.

import { describe, expect, test } from 'vitest';
import { Output } from '../../core/index.ts';
import { TestRun } from '../../dsl/index.ts';
import { statement } from '../../dsl/statements/building-blocks.ts';
import { runScenario, type ScenarioOptions } from '../../index.ts';
import { faults } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { parse } from './helpers.ts';

const LED = 'cluster of 3; elect 0; client a; tick until all has applied a';
const WRITE = 'client b; tick 9';

function run(lines: string, options: ScenarioOptions = {}) {
  const { tests, report } = runScenario(`${LED}; ${lines}`.replaceAll('; ', '\n'), options);
  if (tests.length === 0) throw new Error(report);
  return tests[0];
}

const notesOn = (line: string, { notes }: ReturnType<typeof run>) =>
  notes.filter((note) => note.includes(`: \`${line}\` `));

slow.test.each([
  ['isolate 2', 'heal; cut 0 -> 2; tick 9', 'tick 9'],
  ['partition 2', 'heal', 'tick 9'],
  ['cut 1 -> 2', 'cut 0 -> 2; tick 5', 'campaign 1; settle'],
  ['clog 1 -> 2 for 5', 'tick 5', 'campaign 1; settle'],
  ['lose 100% on 1 -> 2', WRITE, 'campaign 1'],
  ['duplicate 100%', 'calm', WRITE],
  ['replay 100%', 'calm', WRITE],
  ['reorder 100% on 1 -> 2', `reorder 100% on 0 -> 1; ${WRITE}`, 'campaign 1'],
  ['delay 3', 'delay 2; tick 9', 'delay 2 for 3; tick 9'],
  ['delay pre-vote-request by 3', WRITE, 'campaign 1'],
  ['shuffle', 'shuffle off; tick 1', 'tick 1'],
  ['pause 1', 'resume 1', 'tick 1'],
  ['crash 1 before next sync', 'crash 1', WRITE],
  ['chaos leader dies every 20 ticks', 'tick 9', 'tick 21'],
  ['keep 2 clients busy', 'calm', 'tick 9'],
  ['clock 1 runs 50%', 'crash 1; tick 5', 'tick 5'],
  ['clock 1 stops 1', 'calm', 'tick 1'],
  ['pause apply on 1', 'tick 9', WRITE],
  ['apply on 1 lags 0', 'tick 9', WRITE],
  ['disk 1 slow 3', 'tick 9', WRITE],
  ['disk 1 full for 5', `tick 9; ${WRITE}`, WRITE],
  ['disk 1 fails next sync', 'crash 1', WRITE],
  ['disk 1 fails next write', 'tick 9', WRITE],
  ['disk 1 fails all writes for 5', `tick 9; ${WRITE}`, WRITE],
  ['disk 1 fails next read', WRITE, 'crash 1; restart 1'],
  ['disk 1 fails next snapshot save', 'disk 1 works; compact 1', 'compact 1'],
  ['disk 1 fails next snapshot load', WRITE, `isolate 1; ${WRITE}; compact 0; heal; tick 30`],
  ['corrupt 1 vote', WRITE, 'crash 1; restart 1'],
  ['disk 1 loses 1 entry', 'tick 9', 'crash 1; restart 1'],
])(
  '`%s` gets the note "never took effect" if followed by `%s`, but not if followed by `%s`',
  (fault, idle, effective) => {
    const result = run(`${fault}; ${idle}`);
    expect(result.lineNotes?.filter(({ statement }) => statement === fault)).toMatchObject([
      { message: expect.stringContaining('never took effect') as string },
    ]);
    const other = run(`${fault}; ${effective}`);
    expect([other.verdict, notesOn(fault, other)]).toEqual(['passed', []]);
  },
);

slow.test('a fault that never takes effect fails a strict run', () => {
  const torn = 'crash 1 with torn tail';
  const verdict = (lines: string) => run(lines, { strict: true }).verdict;
  expect(notesOn(torn, run(torn))).toHaveLength(1);
  expect(verdict(torn)).toBe('failed');
  expect(verdict(`${torn}  # keep: any crash will do`)).toBe('passed');
  expect(verdict(`disk 1 full; ${WRITE}; ${torn}`)).toBe('passed');
});

test('a fault in a loop gets no note if it takes effect in at least one iteration', () => {
  const lines = 'client b; repeat 3 times; disk 1 full; tick 9; disk 1 works; tick 2; end';
  expect(run(lines).notes).toEqual([]);
});

test('declaring a fault statement without `effect` is a type error', () => {
  // @ts-expect-error It has none.
  const jam = statement({ family: 'network', syntax: ['jam'], help: '', example: '' });
  expect(jam.effect).toBeUndefined();
});

test.each([
  [1, []],
  [2, [expect.stringContaining('n0 had no entry to drop')]],
  [5, [expect.stringContaining('never took effect')]],
])('`compact` gets a note if it drops nothing: keeping %i', (keep, notes) => {
  expect(run(`set snapshot.keep to ${keep}; compact 0`).notes).toEqual(notes);
});

slow.test('`keep … clients busy` gets a note if it overwrites a key that the test uses', () => {
  const load = 'keep 3 clients busy';
  const using = (key: string) =>
    run(`${load}; client 1 writes ${key} = 5; tick 20; client 1 reads ${key} expecting 5`);
  expect([using('x').verdict, notesOn(load, using('x')).length]).toEqual(['failed', 1]);
  expect([using('y').verdict, using('y').notes]).toEqual(['passed', []]);
});

describe('a storage error injected into a node’s startup', () => {
  const FAULT = 'disk 1 fails next snapshot load';
  const STARTS = 'restart 1; check 1.state is down; tick 1; check 1.state is follower';
  const BEFORE = `compact 1; ${FAULT}; crash 1`;
  const STOPPED = `compact 1; crash 1; ${FAULT}`;

  /** An adapter that adds `failed` to its answer to a `start` with an injected error. */
  function behind(more: readonly string[], failed: object = {}): ScenarioOptions {
    const create = () => {
      const answer = answerer();
      return (call: Call) => {
        const usual = answer(call) as HelloAnswer;
        if (call.call === 'hello')
          return { ...usual, failOn: 'act', can: [...usual.can, 'snapshot-errors', ...more] };
        return call.call === 'start' && call.failing ? { ...usual, ...failed } : usual;
      };
    };
    return { adapter: new Adapter(() => connectionTo(create)) };
  }

  slow.test.each([BEFORE, STOPPED])('fires once after `%s`', (lines) => {
    const raised = [{ access: 'load' }];
    const stops = [{ stopped: 'no snapshot' }, { stopped: 'no snapshot', raised }];
    for (const options of [{}, ...stops.map((failed) => behind(['start-errors'], failed))])
      expect(run(`${lines}; ${STARTS}`, options)).toMatchObject({
        verdict: 'passed',
        notes: [],
      });
    const notes = (failed: object) =>
      run(`${lines}; restart 1`, behind(['start-errors'], failed)).notes;
    expect([notes({ raised }), notes({})]).toEqual([[], [expect.stringContaining('never took')]]);
  });

  test('reaches a node that joins later', () => {
    const lines =
      'disk all fails next read; add 3; check 3.state is down; eventually 3 has applied a';
    expect(run(lines)).toMatchObject({ verdict: 'passed', notes: [] });
  });

  test('skips the test or gets a warning if the adapter lacks `start-errors`', () => {
    expect(run(STOPPED, behind([])).verdict).toBe('skipped');
    expect(run(`${BEFORE}; restart 1`, behind([])).lineNotes).toMatchObject([
      { kind: 'unknown-outcome', statement: FAULT },
    ]);
  });
});

test.each([
  ['compact 0', null, 'dropped no entry'],
  ['compact 0', 1, 'up to entry 1 instead of 2'],
  ['compact 0 to 1', 2, 'up to entry 2 instead of 1'],
  ['compact 0', 3, 'kept entry 2 until a later snapshot'],
  ['snapshot 0', null, 'stored no snapshot'],
  ['snapshot 0', 3, 'ended at entry 3 instead of 2'],
])(
  '`%s` gets a warning if the node ignores it, and later compacts up to %s',
  (line, upTo, note) => {
    const lines = `${LED}; ${line}; ${WRITE}; tick 1`.replaceAll('; ', '\n');
    const running = new TestRun(parse(lines).tests[0]);
    const { world } = running.scope;
    const { raft } = world;
    const takeSnapshot: typeof raft.takeSnapshot = (node, data) =>
      raft.takeSnapshot(raft.copyNode(node), data, new Output());
    Object.assign(world, { raft: { ...raft, takeSnapshot } });
    const host = world.node(0);
    while (!running.advance(1)) {
      const { log, lastApplied } = host.core!;
      if (upTo === null || log.lastIndex < 3 || lastApplied < upTo || world.raft === raft) continue;
      Object.assign(world, { raft });
      faults.compact(world, 0, upTo);
      host.compaction.noteToldToDrop(0);
    }
    const { notes, lineNotes } = running.result();
    expect([notes, lineNotes?.length]).toEqual([[expect.stringContaining(note)], 1]);
  },
);

describe('a filter for messages with entries', () => {
  const READ = 'client 2 reads x from 1; tick 8; calm; tick 60';

  test.each([
    ['hold append-request with entries', `elect 1; ${READ}`, 'a read was waiting'],
    ['drop all with entries from 1', `elect 1; ${READ}`, 'a read was waiting'],
    ['delay append-request with entries by 30', `elect 1; ${READ}`, 'a read was waiting'],
    ['drop all with entries to 2', 'elect 1; tick 60', 'n2 timed out'],
  ])('`%s` gets a note if no heartbeat passes in `%s`', (line, rest, sign) => {
    const result = run(`${line}; ${rest}`);
    expect(result.lineNotes?.map(({ statement }) => statement) ?? []).not.toContain(line);
    expect(notesOn(line, result).join()).toMatch(
      new RegExp(`caught every append-request from n1 .* while ${sign}`),
    );
  });

  test.each([
    ['hold append-request with entries', `client b; ${READ}`],
    ['hold append-request with entries to 2', 'elect 1; tick 8; calm'],
    ['hold append-request from 1', `elect 1; ${READ}`],
  ])('`%s` gets none in `%s`, which misses no heartbeat that it lets pass', (line, rest) => {
    expect(notesOn(line, run(`${line}; ${rest}`))).toEqual([]);
  });
});
