// Failures that are easy to explain wrongly, each with its correct explanation.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { formatReplayId } from '../../fuzz/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { failed, judge } from './failing-runs.ts';

/** The reasons for the failure of some lines, which the oracle must agree with. */
function why(lines: string, raft?: RaftFactory): string {
  const run = failed(lines.replaceAll('; ', '\n'), raft);
  expect(judge(run).filter(({ verdict }) => verdict === 'false')).toEqual([]);
  return run.failure.why.join('\n');
}

const LED = 'campaign 0; settle; tick 3';

describe.each([
  ['directly', () => undefined],
  ['through an adapter', coreAdapter],
])('the explanation of a failure on the built-in Raft, run %s,', (_, raft) => {
  test('counts the pre-votes that each pre-candidate has received', () => {
    expect(why(`cluster of 5; ${LED}; crash 0 1 2; tick 60; settle; check one leader`, raft()))
      .toMatchInlineSnapshot(`
      "only 2 of 5 voters are running, but 3 are needed; n0 has been down since tick 3 (crashed by the scenario); n1 has been down since tick 3 (crashed by the scenario); n2 has been down since tick 3 (crashed by the scenario)
      n3 is a pre-candidate in term 1 with 2 of 3 pre-votes
      n4 is a pre-candidate in term 1 with 2 of 3 pre-votes"
    `);
  });

  test('blames a missing leader on a voter that is unaware of its promotion, not on dropped AppendEntries', () => {
    const text = why(
      `cluster of 2 with 1 learners, joint off; ${LED}; drop all append-request with entries to 2; allow error timed-out: promote 2; tick 40; crash 0; tick 1; check one leader`,
      raft(),
    );
    expect(text).toMatchSnapshot();
    const later = why(
      `cluster of 5; ${LED}; drop all append-request to 4; tick 3; crash 0 1 2; tick until 3.state is pre-candidate; check one leader`,
      raft(),
    );
    expect(later).toMatchSnapshot();
    expect(later).not.toContain('rule');
  });

  test('names both elections if two leaders were elected in one tick', () => {
    const text = why(
      'cluster of 3 with preVote off, checkQuorum off; never 2 leaders; campaign 0; settle; isolate 0; campaign 1; settle',
      raft(),
    );
    expect(text).toMatchInlineSnapshot(`
      "n0 won the election of term 1 in tick 0; n1 won term 2, but n0 is still in term 1
      n1 won the election of term 2 in tick 0; n0 campaigned for term 1 in tick 0"
    `);
  });

  test('acknowledges a write that the checked node has not received', () => {
    const text = why(
      `cluster of 5; ${LED}; partition 0 1 | 2 3 4; elect 2; client 1 writes x = 1; tick 100; check 0.stateMachine.x is 1`,
      raft(),
    );
    expect(text).toMatchSnapshot();
  });

  test('acknowledges a write that was compacted into a snapshot', () => {
    const text = why(
      `cluster of 1; ${LED}; client 1 writes x = 1; tick 9; compact 0 to 2; check 0.stateMachine.x is 2 or 0.lastIndex is 9`,
      raft(),
    );
    expect(text).toMatchInlineSnapshot(`
      "n0 has applied no write of x after its snapshot up to entry 2
      n0’s log is empty after a snapshot up to entry 2"
    `);
  });
});

slow.test(
  'the explanation says that a wiped follower lost acknowledged entries, not merely that it lags',
  () => {
    const text = why(
      `cluster of 3 with unsafe rejoin; ${LED}; client a b c; tick until all has committed c; wipe 2; restart 2`,
    );
    expect(text).toMatchInlineSnapshot(
      `"n2 has entries up to 0 and commitIndex 0, and the leader n0 has 5 and 5; n2 has lost entries, after it acknowledged those up to 4 to n0; the leader does not send them again, and goes on from entry 5"`,
    );
  },
);

test('a vote that is not yet durable is explained as waiting for the disk, not as rejected', () => {
  const blocking = new Adapter(() => connectionTo(() => createDesign('blocking')));
  const { failure } = failed(
    'cluster of 3 with preVote off\nset disk.latency to 3..3\ncampaign 0\ntick until 1.term is 1\ncheck one leader',
    blocking,
  );
  expect(failure.why[0]).toMatchInlineSnapshot(
    `"n0 is a candidate in term 1 with 1 of 2 votes; n1 waits for its disk: 1 write is not durable yet, the first until tick 10; n2 waits for its disk: 1 write is not durable yet, the first until tick 10"`,
  );
  expect(failure.events.filter(({ kind }) => kind === 'refuse')).toEqual([]);
});

test('a trace behind an adapter omits the internal details that only the built-in Raft reports', () => {
  const text =
    `cluster of 3; ${LED}; isolate 2; client a b; tick 12; compact 0 to 3; heal; tick 30; isolate leader; tick 40; check 0.term is 99`.replaceAll(
      '; ',
      '\n',
    );
  const [direct, mirrored] = [undefined, coreAdapter()].map((raft) =>
    failed(text, raft)
      .failure.events.map((event) => event.text)
      .join('\n'),
  );
  for (const inside of [/may agree/, /\d+ to \d+ of \d+/, /no quorum answered/]) {
    expect(direct).toMatch(inside);
    expect(mirrored).not.toMatch(inside);
  }
  expect(mirrored).toMatch(/refused at \d[^]*snapshot up to 3@1[^]*steps down in term 1/);
});

slow.test(
  '`replay` of a replay id reports a timeline and a cause, whose line numbers match the saved file',
  async () => {
    const folder = folderWith({});
    const ticket = formatReplayId('0.5.0', {
      seed: '1.2',
      profile: 'network',
      overrides: { ticks: 40 },
    });
    const { out } = await whitewater(folder, [
      'replay',
      ticket,
      '--bug',
      resolve('fixtures/bugs/ack-append-before-fsync'),
    ]);
    const [, file, line, statement] = /where +(\S+):\d+[^]*? {2}line (\d+) +(.*?) +← cause/.exec(
      out,
    )!;
    expect(readFileSync(join(folder, file), 'utf8').split('\n')[Number(line) - 1]).toBe(statement);
    expect(out.match(/^ {2}tick \d+ /gm)!.length).toBeGreaterThan(1);
    expect(out).not.toContain('random run:');
  },
);
