// Correct leaders that need smaller quorums, or reject more requests, than those of the built-in Raft.

import { expect, test } from 'vitest';
import { createDesign } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { failedConformanceChecks } from '../../tools/designs/trial.ts';
import { slow } from '../setup/tier.ts';
import { planted } from './planted.ts';
import { runText } from './run-text.ts';

test.each([
  ['half of the voters', '0 1 | 2 3', 'is leader'],
  ['fewer', '0 | 1 2 3', 'is not leader'],
])(
  'if half of the voters are a commit quorum, a leader steps down only below half: it reaches %s',
  (_, groups, state) => {
    const text = `cluster of 4\nelect 0\ntick 20\npartition ${groups}\ntick 60\ncheck 0.state ${state}`;
    const { verdict, failure } = runText(() => createDesign('half-commits'), text);
    expect([verdict, failure?.message]).toEqual(['passed', undefined]);
  },
);

/** Refuses reads until it has taken a command. */
function readsLate(): Answerer {
  const answer = createDesign('paper');
  let isReady = false;
  return (call) => {
    isReady ||= call.call === 'propose';
    return call.call === 'read' && !isReady ? { refused: 'not yet' } : answer(call);
  };
}

test('a client backs off before it retries a read that the leader rejected', () => {
  const text = `cluster of 3\nelect 0\nclient 1 reads x from 0\nsettle\nclient a\ntick 30`;
  const { verdict, failure } = runText(readsLate, text);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

/** Resumes its term after a restart, and refuses commands until a message has arrived. */
function waitsForContact(): Answerer {
  const answer = createDesign('resumes');
  const alone = new Set<number>();
  return (call) => {
    if (call.call === 'start' && call.members.voters.length > 1) alone.add(call.node);
    if (call.call === 'step') alone.delete(call.node);
    return call.call === 'propose' && alone.has(call.node) ? { refused: 'not yet' } : answer(call);
  };
}

slow.test(
  '`check-adapter` lets a leader refuse commands until it has heard from its followers',
  () => {
    expect(failedConformanceChecks(waitsForContact)).toEqual([]);
  },
);

test('the target of a leadership transfer may ignore a TimeoutNow that was sent before it had caught up', async () => {
  const hasty = await planted({
    design: 'blocking',
    edit: ['leader.ts', 'if (peers.get(transfer.to)?.match !== node.log.last.index) return;', ''],
  });
  const declining = (): Answerer => {
    const answer = hasty();
    const isOrder = (body: unknown) => JSON.stringify(body).includes('timeout-now');
    return (call) => (call.call === 'step' && isOrder(call.body) ? {} : answer(call));
  };
  const text = `cluster of 3\nelect 0\ndelay 2 on 0 -> 1\ntick 60\nclient a\ntick until 0 has a\nallow error timed-out: transfer leadership to 1\ntick 60`;
  expect(runText(declining, text).failure?.message).toBeUndefined();
});
