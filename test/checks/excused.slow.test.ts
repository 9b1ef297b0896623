// Bugs that an exemption almost covers. Each fails or warns, and the correct Raft passes the same scenario without a warning.

import { expect, it } from 'vitest';
import type { RunOptions } from '../../dsl/index.ts';
import type { Edit } from '../designs/planted.ts';
import { long } from '../setup/tier.ts';
import { outcomeOf } from './case.ts';
import { before, onInput } from './exemptions/progress/edits.ts';
import { runTrial } from './exemptions/trial.ts';
import { HELD_UP_BUGS, insert } from './held-up-bugs.ts';

const LED = 'cluster of 3; elect 0; tick until all follow 0';

const onCommand = (code: string): Edit => before('requests.ts', 'node.appendNew({ data', code);

/** A leader rejects the command whose write fails. */
const failsWrites = (reportsRaised: boolean): Edit[] => [
  [
    'switches.ts',
    "['changes',",
    `['write-errors', ${reportsRaised ? "'start-errors'," : ''} 'changes',`,
  ],
  ['switches.ts', "failOn: 'convention'", "failOn: 'act'"],
  onInput("node.fails ||= input.call === 'failStorage';"),
  onCommand(`if (node.fails) {
    node.fails = false;
    if (${reportsRaised}) node.outbox.open.raised = [{ access: 'write' }];
    node.outbox.open.failed = [{ call: 'propose', request: request.data, why: 'disk' }];
    node.become({ kind: 'follower' });
    return undefined;
  }`),
];

/** The outcome of the lines as a written test, and its warnings. */
async function reported(
  lines: string,
  edits: readonly Edit[],
  design = 'paper',
): Promise<string[]> {
  const [result] = await runTrial({ design, edits, lines, options: { failOn: 'convention' } }, [
    false,
  ]);
  return [outcomeOf(result), ...(result.warnings ?? []).map(({ rule }) => rule)];
}

it.each([true, false])(
  'voting twice in a term fails despite an earlier storage error (adapter reports `raised`: %s)',
  async (reportsRaised) => {
    const lines = `cluster of 3 with preVote off, checkQuorum off; elect 0; tick until all follow 0; disk 0 fails next write; client 1 sends a to 0; tick 2; elect 2; tick until all has applied a; tick 30; crash 2; campaign 0; hold vote-request from 0 to 1; campaign 1; tick 3`;
    const bug: Edit = [
      'election.ts',
      'vote === from));',
      "vote === from || node.role.kind === 'candidate'));",
    ];
    const unsaved: Edit = ['election.ts', '!isPre && vote !== from', '!isPre && vote === NOBODY'];
    const sound = failsWrites(reportsRaised);
    expect(await reported(lines, sound)).toEqual(['passed']);
    expect(await reported(lines, [...sound, bug, unsaved])).toEqual(['two-votes']);
  },
);

it.each([true, false])(
  'a leader may step down soon after a storage error, but not 150 ticks later (adapter reports `raised`: %s)',
  async (raises) => {
    const lines = `${LED}; tick 10; disk 0 fails next write; client 1 sends a to 0; tick 200`;
    const stepsDownAfter = (ticks: number): Edit[] => [
      ...failsWrites(raises),
      ['requests.ts', "node.become({ kind: 'follower' });", `node.quitsAt = node.now + ${ticks};`],
      onInput("if (node.now === node.quitsAt) node.become({ kind: 'follower' });"),
    ];
    expect(await reported(lines, stepsDownAfter(5))).toEqual(['passed']);
    expect(await reported(lines, stepsDownAfter(150))).toEqual(['steps-down-with-quorum']);
  },
);

it('a node that ignores TimeoutNow fails despite an earlier storage error', async () => {
  const lines = `${LED}; disk 0 fails next write; client 1 sends a to 0; tick 2; elect 1; tick 80; transfer leadership to 0; tick 60`;
  const sound = failsWrites(true);
  const bug = before(
    'inputs.ts',
    'if (isCurrent) campaign(node, true);',
    'if (node.id === 0) return;',
  );
  expect(await reported(lines, sound)).toEqual(['passed']);
  expect(await reported(lines, [...sound, bug])).toEqual(['transfer-fails']);
});

it('a leader may accept one command every 8 ticks, but one every 150 ticks fails as `clients-wait`', async () => {
  const burst = Array.from({ length: 9 }, (_, at) => `client ${at + 1} sends v${at} to 0`);
  const lines = `${LED}; set client.timeout to 5000; ${burst.join('; ')}; tick 40`;
  const admitsEvery = (ticks: number): Edit =>
    onCommand(`if (!request.data.includes('converged')) {
      if (node.now < node.busyUntil) return 'busy';
      node.busyUntil = node.now + ${ticks};
    }`);
  expect(await reported(lines, [admitsEvery(8)])).toEqual(['passed']);
  expect(await reported(lines, [admitsEvery(150)])).toEqual(['clients-wait']);
});

it.each(['sends a to 0', 'sends a to 0 without redirects', 'reads x from 0'])(
  'by default, a run fails if the leader ignores a client that %s',
  async (request) => {
    const lines = `${LED}; client 1 ${request}; tick 2`;
    const bug = before(
      'requests.ts',
      "if (request.call === 'read')",
      `const name = request.data ?? request.request;
      if (name === (node.ignored ??= name)) return undefined;`,
    );
    const outcome = async (edits: Edit[]): Promise<string> =>
      outcomeOf(
        (await runTrial({ design: 'paper', edits, lines, options: { failOn: 'act' } }, [false]))[0],
      );
    expect(await outcome([])).toBe('passed');
    expect(await outcome([bug])).toBe('clients-wait');
  },
);

it('an unanswered read that is a known bug is not reported again as `clients-wait`', async () => {
  const lines = `${LED}; client 1 reads x from 0 without redirects; tick 100`;
  const edits = [
    before(
      'requests.ts',
      'if (!role.reads.has',
      'if (request.request === (node.ignored ??= request.request)) return undefined;',
    ),
  ];
  const run = async (options: RunOptions) =>
    (await runTrial({ design: 'paper', edits, lines, options }, [false]))[0];
  const first = await run({ failOn: 'convention' });
  expect(outcomeOf(first)).toBe('unanswered-read');
  expect(outcomeOf(await run({ known: [first.failure!.finding!] }))).toBe('passed');
});

it('a leader that keeps leading on a failing disk gets a warning', async () => {
  const lines = `${LED}; disk 0 fails all writes; keep 2 clients busy; tick 100`;
  const sound = failsWrites(true);
  const bug: Edit = ['requests.ts', "node.become({ kind: 'follower' });", ''];
  expect(await reported(lines, sound)).toEqual(['passed']);
  expect(await reported(lines, [...sound, bug])).toEqual(['passed', 'failing-disk']);
});

it('a candidate that ignores votes that take more than 6 ticks gets the warning `stalls-under-delays`', async () => {
  const lines = 'cluster of 3; set network.latency to 4; set disk.latency to 1; tick 10';
  const bug = before(
    'election.ts',
    'if (vote.refused ||',
    'if (node.now - node.timerStartedAt > 6) return;',
  );
  expect(await reported(lines, [])).toEqual(['passed']);
  expect(await reported(lines, [bug])).toEqual(['passed', 'stalls-under-delays']);
});

long.it.each(HELD_UP_BUGS)(
  'a planted delay bug has its recorded outcome, and the same Raft without it passes: $name',
  async ({ design, lines, sound, at, when, does, report }) => {
    const bug = insert(at, `if (${when}) { ${does} }`);
    expect(await reported(lines, sound, design)).toEqual(['passed']);
    expect(await reported(lines, [...sound, bug], design)).toEqual(report);
  },
);
