// A host whose storage blocks may read the commit index only after the writes of a call.

import { expect, test } from 'vitest';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import type { AdapterOutput } from '../../sim/protocol/index.ts';
import { planted } from './planted.ts';
import { runText } from './run-text.ts';

const DESIGN = 'blocking+always-joint';
const CHANGE = 'cluster of 3\nelect 0\nclient a\ntick until all has applied a\nremove 2\ntick 40';

/** Shows the status that comes with a leader's write only once that write is durable. */
function showingCommitsLate(answer: Answerer): Answerer {
  const held = new Map<number, AdapterOutput['status']>();
  return (call) => {
    if (call.call !== 'step' && call.call !== 'written') return answer(call);
    const { status = held.get(call.node), ...rest } = answer(call) as AdapterOutput;
    const isHeld =
      call.call === 'step' &&
      (held.has(call.node) ||
        (rest.write?.entries?.[0].kind === 'configuration' && status?.role === 'leader'));
    if (isHeld) held.set(call.node, status);
    else held.delete(call.node);
    return isHeld || status === undefined ? rest : { ...rest, status };
  };
}

/** Shows the new role with a write, but the new commit index only once that is durable. */
function steppingDownFirst(answer: Answerer): Answerer {
  const last = new Map<number, AdapterOutput['status']>();
  const held = new Map<number, AdapterOutput>();
  return (call) => {
    if (call.call !== 'step' && call.call !== 'written') return answer(call);
    const rest = call.call === 'written' ? held.get(call.node) : undefined;
    if (rest !== undefined) held.delete(call.node);
    const output = { ...rest, ...(answer(call) as AdapterOutput) };
    const { status, write } = output;
    const before = last.get(call.node);
    last.set(call.node, status ?? before);
    if (!write || before?.role !== 'leader' || status?.role !== 'follower') return output;
    held.set(call.node, { status });
    return { ...output, status: { ...status, commit: before.commit } };
  };
}

test('a leader may leave a joint configuration before its status shows the commit', () => {
  const result = runText(() => showingCommitsLate(createDesign(DESIGN)), CHANGE);
  expect([result.verdict, result.failure?.message]).toEqual(['passed', undefined]);
});

test.each([
  [
    'may step down once a quorum has its removal',
    ' || configuration.index > node.commit',
    undefined,
  ],
  ['may not step down before a quorum has its removal', '', 'steps-down-early'],
])(
  'a leader that removes itself, and reports its new role before its commit index, %s',
  async (_, condition, rule) => {
    const create = await planted({
      design: DESIGN,
      edit: [
        'leader.ts',
        ' || configuration.index > node.commit) return;',
        `${condition}) return; node.become({ kind: 'follower' }); node.save({}); return;`,
      ],
    });
    const text = CHANGE.replace('remove 2', 'remove 0');
    const { verdict, failure } = runText(() => steppingDownFirst(create()), text);
    expect([verdict, failure?.finding?.rule]).toEqual([rule ? 'violated' : 'passed', rule]);
  },
);

test('a leader may not leave a joint configuration that no quorum has', async () => {
  const create = await planted({
    design: DESIGN,
    edit: [
      'leader.ts',
      'if (isJoint(node.members) && isSettled(node, leader))',
      'if (isJoint(node.members))',
    ],
  });
  const { failure } = runText(() => showingCommitsLate(create()), CHANGE);
  expect(failure?.finding?.rule).toBe('earlier-change-open');
});
