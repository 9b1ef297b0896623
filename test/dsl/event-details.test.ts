// An event's peer and reason. words/words.slow.test.ts compares them with the trace.

import { describe, expect, test } from 'vitest';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { run } from './helpers.ts';

const textOf = (lines: string): string => lines.replaceAll('; ', '\n');
const LED = 'cluster of 3; elect 0; tick until all follow 0';
/** n2 lacks an entry, and n1 still hears n0. */
const BEHIND = `${LED}; isolate 2; client a; tick until 1 has applied a; crash 0; heal`;
const NO_LEADER = 'cluster of 3 with logs [1 1] [1 1] [1]';
const LOG_BEHIND = 'event vote-refused on 1 to 2 because log-behind';

test.each([
  [`${NO_LEADER}; campaign 2; settle`, LOG_BEHIND, 'event vote-refused on 1 to 0'],
  [`${BEHIND}; time out 2; settle`, 'event vote-refused to 2 because hears-leader', LOG_BEHIND],
  [LED, 'event vote-requested on 0 to followers', 'event vote-granted to 1'],
  [
    `${LED}; transfer leadership to 1; tick 9`,
    'event timeout-now-sent on 0 to leader',
    'event transfer-started to 2',
  ],
  [
    `${LED}; campaign 1 by force; settle`,
    'event stepped-down on 0 because higher-term',
    'event stepped-down because requested',
  ],
  [
    `${LED}; step down 0`,
    'event stepped-down because requested',
    'event stepped-down because higher-term',
  ],
  [
    `${LED}; isolate 0; tick 50`,
    'event stepped-down because lost-quorum',
    'event stepped-down because removed',
  ],
  [
    `${LED}; remove 0; tick 9`,
    'event stepped-down because removed',
    'event stepped-down because lost-quorum',
  ],
  [
    `${NO_LEADER}; elect 0; tick 9`,
    'event append-refused on 2 to 0 because log-mismatch',
    'event append-refused because stale-term',
  ],
  [
    `${NO_LEADER}; campaign 2; settle`,
    'event vote-refused to 2 because log-behind happened twice',
    `${LOG_BEHIND} twice`,
  ],
])('after `%s`, `%s` holds, and `%s` does not', (lines, right, wrong) => {
  expect(run(textOf(`${lines}; check ${right}; check ${wrong}`)).failure?.statement).toBe(
    `check ${wrong}`,
  );
});

test('waits, watches and triggers count from their own line', () => {
  const once = `${NO_LEADER}; campaign 2; settle`;
  expect(run(textOf(`${once}; never ${LOG_BEHIND}; campaign 0; settle`)).verdict).toBe('passed');
  expect(run(textOf(`${once}; never ${LOG_BEHIND}; campaign 2; settle`)).verdict).toBe('failed');
  const { failure } = run(textOf(`${once}; eventually ${LOG_BEHIND} within 1`));
  expect(failure?.why[0]).toContain('before this wait');
  const rounds = 'repeat 3 times; campaign 2; settle; end';
  const { output } = run(textOf(`${once}; whenever ${LOG_BEHIND}: show links; ${rounds}`));
  expect(output).toHaveLength(3);
});

test('a failure lists the peers and reasons that there were', () => {
  const { failure } = run(textOf(`${BEHIND}; time out 2; settle; check ${LOG_BEHIND}`));
  expect(failure?.observed).toMatchInlineSnapshot(
    `"no \`vote-refused to 2 because log-behind\` at 1; vote-refused happened at n1 to n2 because hears-leader"`,
  );
});

describe('a campaign that only meets leader stickiness', () => {
  const notesOf = (lines: string) =>
    run(textOf(lines)).notes.filter((note) => note.includes('hears-leader'));
  const REST = 'settle; check event vote-refused on 1; campaign 1 by force; settle';

  test('gets a note, whose advice tests the logs', () => {
    expect(notesOf(`${BEHIND}; time out 2; ${REST}`)).toMatchInlineSnapshot(`
      [
        "line 9: \`time out 2\` got only the answer \`hears-leader\`: n1 rejected n2 for a leader’s sake, without comparing logs; to test the logs, put \`forget leader 1\` above it, and wait for \`event vote-refused on 1 to 2 because log-behind\`, or add \`# keep: REASON\`",
      ]
    `);
    const { failure, notes } = run(
      textOf(`${BEHIND}; forget leader 1; time out 2; eventually ${LOG_BEHIND}`),
    );
    expect(failure).toBeUndefined();
    expect(notes).toEqual([]);
  });

  test.each([
    `${LED}; time out 2; ${REST}`,
    `${BEHIND}; time out 2; settle; check event vote-refused because hears-leader; campaign 1 by force; settle`,
  ])('gets none if the test is about that: %s', (lines) => expect(notesOf(lines)).toEqual([]));
});

describe('on a library', () => {
  const onLibrary = (lines: string) => run(textOf(lines), { raft: coreAdapter() });
  const OPEN = `${BEHIND}; cut 1 -> 2`;

  test('a peer is known, and so is a reason that has no alternative', () => {
    const lines = `${NO_LEADER}; time out 2; settle`;
    expect(onLibrary(`${lines}; check ${LOG_BEHIND}`).verdict).toBe('passed');
    expect(onLibrary(`${lines}; check event vote-refused because voted`).verdict).toBe('failed');
    expect(
      onLibrary(`${OPEN}; time out 2; settle; check event vote-refused on 1 to 2`).verdict,
    ).toBe('passed');
  });

  test.each([
    `time out 2; settle; check ${LOG_BEHIND}`,
    `time out 2; settle; check not ${LOG_BEHIND}`,
    `time out 2; eventually ${LOG_BEHIND} within 2`,
    `never ${LOG_BEHIND}; time out 2; settle`,
    `always 2 nodes until ${LOG_BEHIND}; time out 2; settle`,
    `when ${LOG_BEHIND}: crash 1; time out 2; settle`,
    'never event vote-refused because hears-leader; tick',
    'never event stepped-down because higher-term; tick',
  ])('a line that depends on an untold reason is skipped: %s', (lines) => {
    const text = `${OPEN}; ${lines}`;
    const { verdict, skipped, gaps } = onLibrary(text);
    expect(verdict).toBe('skipped');
    expect(skipped?.line).toBe(text.split('; ').findIndex((line) => line.includes('because')) + 1);
    expect(gaps?.map(({ code }) => code)).toContain('test/needs-inner-state');
  });

  test.each([
    `check ${LOG_BEHIND} or 2 nodes`,
    `check ${LOG_BEHIND} at most 9 times`,
    'check not event vote-refused on 1 because stale-term',
  ])('a line that holds whatever the reason passes: %s', (line) => {
    expect(onLibrary(`${OPEN}; time out 2; settle; ${line}`).verdict).toBe('passed');
  });
});
