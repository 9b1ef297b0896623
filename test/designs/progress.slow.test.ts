// The final check waits for progress, and only for progress.

import { describe, expect, test } from 'vitest';
import { outcomeOf } from '../checks/case.ts';
import { before, commitsUnless } from '../checks/exemptions/progress/edits.ts';
import { readBehindBacklog } from '../checks/exemptions/progress/log-reads.ts';
import { runTrial } from '../checks/exemptions/trial.ts';
import type { Edit } from './planted.ts';
import { SENDS_ON_HEARTBEATS } from './slow-leader.ts';

const writes = (count: number): string =>
  `repeat ${count} times; allow error timed-out: client 1 writes x = 1; end; tick until 1.commitIndex > ${count} within 5000`;
const behindBy = (count: number): string =>
  `cluster of 3; elect 0; crash 2; ${writes(count)}; elect 1; restart 2`;

const onHeartbeat = (code: string): Edit => before('replication.ts', 'leader.heartbeatAt =', code);
const NO_OP = "node.appendNew({ kind: 'no-op' });";

describe('the final check', () => {
  async function outcome(design: string, lines: string, ...edits: Edit[]): Promise<string> {
    const options = { failOn: 'act' } as const;
    const [result] = await runTrial({ design, lines, edits, options }, [false]);
    return outcomeOf(result);
  }

  test.each([132, 250])(
    'waits for a leader that repairs a follower’s log of %i entries one by one',
    async (count) => {
      expect(await outcome('one-by-one', behindBy(count))).toBe('passed');
    },
  );

  test('waits for a log repair of one entry per heartbeat, even while nothing can commit', async () => {
    const lines = `${behindBy(200)}; check {1 2} recover alone`;
    expect(await outcome('one-by-one', lines, SENDS_ON_HEARTBEATS)).toBe('passed');
  });

  test.each([
    ['stops', 'peer.next = Math.max(peer.next, 20);'],
    ['goes in circles', 'if (peer.next < 20) peer.next = 200;'],
  ])('reports a stall if the leader’s backtracking of nextIndex %s', async (_, code) => {
    const bug = before('replication.ts', 'peer.sent = 0;', code);
    expect(await outcome('one-by-one', behindBy(250), bug)).toBe('member-behind');
  });

  test('reports a waiting client if every leader steps down on its command', async () => {
    const code =
      "if (request.data.includes('later')) return node.now < 60 ? 'busy' : node.become({ kind: 'follower' });";
    const bug = before('requests.ts', 'node.appendNew({ data', code);
    expect(await outcome('paper', 'cluster of 3; elect 0; client 1 sends later', bug)).toBe(
      'clients-wait',
    );
  });

  test('does not count endless no-ops as progress while the leader rejects all writes', async () => {
    const edits = [
      onHeartbeat(`if (node.now % 8 === 0) ${NO_OP}`),
      before('requests.ts', 'node.appendNew({ data', "if (node.now > 0) return 'busy';"),
      before('replication.ts', 'const needsSnapshot =', 'if (peer.id === 2) peer.next = 1;'),
    ];
    const lines = 'cluster of 3; set client.timeout to 1000000; elect 0; tick 20; client 1 sends a';
    const options = { failOn: 'act' } as const;
    const trial = { design: 'lockstep', lines, edits: [...edits, SENDS_ON_HEARTBEATS], options };
    const [result] = await runTrial(trial, [false]);
    expect(outcomeOf(result)).toBe('no-write');
  });

  test('does not blame the slow disk if candidates restart their elections before the timeout', async () => {
    const bug: Edit = [
      'inputs.ts',
      '>= node.electionTimeout)',
      ">= (node.role.kind === 'candidate' ? 3 : node.electionTimeout))",
    ];
    expect(await outcome('one-by-one', 'cluster of 3; set disk.latency to 3; tick 100', bug)).toBe(
      'no-leader',
    );
  });

  test('does not blame the slow disk if the leader floods it with no-ops', async () => {
    const lines = 'cluster of 2; elect 0; tick 10; set disk.latency to 3; tick 100';
    const limit = before(
      'requests.ts',
      'node.appendNew({ data',
      "if (node.commit < node.log.last.index - 1) return 'busy';",
    );
    expect(await outcome('paper', lines, onHeartbeat(NO_OP), limit)).toBe('no-write');
  });
});

test('a leader that stops committing fails, even while a read waits behind a backlog in its log', async () => {
  const [result] = await runTrial(readBehindBacklog(commitsUnless('node.commit > 40')), [false]);
  expect(outcomeOf(result)).toBe('quorum-is-ready');
});
