// Each switch really changes what the implementation does, or its runs would prove nothing. For those
// that are declared in `hello`, declarations.test.ts shows that.

import { expect, test } from 'vitest';
import type { AdapterOutput, Call, HelloAnswer, TickAnswer } from '../../sim/protocol/index.ts';
import { createDesign, VARIANTS } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import type { Message } from '../../tools/designs/raft/messages.ts';
import type { Status } from '../../tools/designs/raft/outbox.ts';
import { slow } from '../setup/tier.ts';
import { runText } from './run-text.ts';

/** An answer of a node, with its call, all its messages, and the status before and after it. */
interface Step extends AdapterOutput {
  readonly call: Call;
  readonly sent: NonNullable<AdapterOutput['messages']>;
  readonly before: Status;
  readonly after: Status;
}

const LEADER = 'cluster of 3\nelect 0\nclient a\ntick until all has applied a';
const RESTART = `${LEADER}\ncrash 0\nrestart 0`;
const COMPACTED = 'client b c d e\ntick until 0 has applied e\ncompact 0 to 6';
const SNAPSHOT = `${LEADER}\ncrash 2\n${COMPACTED}\nrestart 2`;
const REPLACED = `${LEADER}\nisolate 0\nclient 2 sends b to 0\ntick 3\nelect 1\nheal`;

/** For each switch: a scenario, and a step that happens in it only with the switch. */
const SIGNS: Readonly<Record<string, readonly [string, (step: Step) => boolean]>> = {
  'separate-vote': [LEADER, ({ after }) => after.role === 'candidate' && after.vote === -1],
  'stored-state': [RESTART, ({ call }) => call.call === 'start' && call.state !== undefined],
  'snapshot-extra': [
    `${SNAPSHOT}\ncrash 0`,
    ({ call }) => call.call === 'start' && call.snapshot?.extra !== undefined,
  ],
  'vote-for-winner': [
    'cluster of 3 with preVote off\ncampaign 0\ncampaign 1',
    ({ before, after }) => before.term === after.term && before.vote === 1 && after.vote === 0,
  ],
  'vote-cleared': [
    `${LEADER}\nremove 2\ntick 20`,
    ({ before, after }) => before.term === after.term && before.vote === 0 && after.vote === -1,
  ],
  'old-leader-hint': [
    `${LEADER}\ntransfer leadership to 1\ntick 20`,
    ({ after }) => after.term === 2 && after.leader === 0,
  ],
  blocking: [
    LEADER,
    ({ call, sent }) =>
      call.call === 'written' && sent.some(({ kind }) => kind === 'vote-response'),
  ],
  'status-after-write': [
    'cluster of 1',
    ({ statusAfterWrite, after }) => (statusAfterWrite?.commit ?? 0) > after.commit,
  ],
  'separate-truncation': [REPLACED, ({ write }) => write?.truncate !== undefined && !write.entries],
  'separate-purge': [SNAPSHOT, ({ write }) => write?.compact !== undefined && !write.taken],
  'own-snapshots': [
    `${LEADER}\nclient b c d e f g h i j k l m n o p q\ntick 100`,
    ({ wantsSnapshot }) => wantsSnapshot === true,
  ],
  chunks: [
    SNAPSHOT,
    ({ sent }) =>
      sent.some(({ kind, index }) => kind === 'snapshot-response' && index === undefined),
  ],
  'keeps-log': [
    `${LEADER}\nclient b\ntick until 2 has b\nisolate 2\ntick until 0 has applied b\ncompact 0 to 3\nheal`,
    ({ write }) => write?.keepsLog === true,
  ],
  'lost-messages': [REPLACED, ({ call }) => call.call === 'lost'],
  resumes: [RESTART, ({ before, after }) => before.role === 'follower' && after.role === 'leader'],
  'log-end': [LEADER, ({ sent }) => sent.some(({ logEnd }) => logEnd)],
  'silent-refusals': [
    `${LEADER}\ncrash 2\nclient b\ntick 9\nrestart 2\ndrop next append-request to 2\nclient c\ntick 9`,
    ({ call, sent }) =>
      call.call === 'step' && (call.body as Message).kind === 'append-request' && sent.length === 0,
  ],
  'sole-voter': ['cluster of 1', ({ after }) => after.role === 'leader' && after.vote === -1],
  'late-refusals': [
    `${LEADER}\nclient 2 sends b to 1\ntick 9`,
    ({ failed }) => failed !== undefined,
  ],
  'other-messages': [LEADER, ({ sent }) => sent.some(({ kind }) => kind === 'other')],
  'pre-vote-at-start': [LEADER, ({ call, sent }) => call.call === 'start' && sent.length > 0],
};

/** For each switch: a line that cannot be carried out with it. */
const LACKS: Readonly<Record<string, string>> = {
  'never-joint': 'reconfigure to {0}\ntick until 0.config is {0}',
  'no-timers': 'set 1.leaderTimeout to 0',
};

slow.test.each(Object.entries(SIGNS))(
  'the design switch %s causes behaviour that the paper’s design does not show',
  (design, [text, isSign]) => {
    expect(stepsOf(design, text).some(isSign)).toBe(true);
    expect(stepsOf('paper', text).some(isSign)).toBe(false);
  },
);

test.each(Object.entries(LACKS))(
  'the design %s skips a statement that the paper’s design runs',
  (design, line) => {
    const verdictOf = (name: string) =>
      runText(() => createDesign(name), `${LEADER}\n${line}`).verdict;
    expect([verdictOf(design), verdictOf('paper')]).toEqual(['skipped', 'passed']);
  },
);

test('every design switch without a test in this file changes what the adapter declares in `hello`', () => {
  const declaredBy = (design: string) => {
    const { contract, fixed } = createDesign(design)({ call: 'hello', protocol: 5 }) as HelloAnswer;
    return { contract, fixed };
  };
  for (const design of Object.values(VARIANTS).flat()) {
    if (design === 'paper' || design in SIGNS || design in LACKS) continue;
    expect(declaredBy(design), design).not.toEqual(declaredBy('paper'));
  }
});

function stepsOf(design: string, text: string): readonly Step[] {
  const steps: Step[] = [];
  const statuses = new Map<number, Status>();
  const note = (call: Call, node: number, output: AdapterOutput): void => {
    const after = output.status ?? statuses.get(node)!;
    const sent = [...(output.messages ?? []), ...(output.messagesAfterWrite ?? [])];
    steps.push({ ...output, call, sent, before: statuses.get(node) ?? after, after });
    statuses.set(node, after);
  };
  const answer = createDesign(design);
  const recorded: Answerer = (call) => {
    const answered = answer(call);
    if ('node' in call) note(call, call.node, answered as AdapterOutput);
    for (const output of (answered as TickAnswer).outputs ?? []) note(call, output.node, output);
    return answered;
  };
  const { verdict, failure } = runText(() => recorded, text);
  expect(verdict, failure?.message).toBe('passed');
  return steps;
}
