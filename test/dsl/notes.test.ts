// A test passes only if its operations were carried out, and its report names the lines that tested nothing.

import { describe, expect, it } from 'vitest';
import { runScenario, type ScenarioOptions } from '../../index.ts';
import type { TestResult } from '../../dsl/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const LED = 'cluster of 3 with 1 learners; campaign 0; settle';

/** Runs lines that are separated by semicolons, in a cluster that n0 leads unless they make their own. */
function run(lines: string, options: ScenarioOptions = {}): TestResult {
  const text = lines.includes('cluster of') ? lines : `${LED}; ${lines}`;
  const { tests, report } = runScenario(text.replaceAll('; ', '\n'), options);
  const [first] = tests;
  if (first === undefined) throw new Error(report);
  return first;
}

/** The statement in angle brackets, and all lines without the brackets. */
function marked(lines: string): [statement: string, lines: string] {
  return [/«(.*)»/.exec(lines)?.[1] ?? '', lines.replaceAll(/[«»]/g, '')];
}

const lineIn = (hint = ''): string => /write `(.*?)`/.exec(hint)?.[1] ?? '';

slow.describe('a rejected operation', () => {
  it.each(
    sampleOf(
      [
        ['change-in-progress', 'add 4; «allow error timed-out: add 5»; tick 20'],
        ['change-in-progress', 'add 4; «allow error timed-out: add 5»'],
        ['change-in-progress', 'wipe 2; add 4; «allow error timed-out: add 2»; tick 50'],
        ['no-change', 'cluster of 3; «add 1»; tick 50'],
        ['no-change', 'when 0.commitIndex is 2: «promote 1»; client a; tick 20'],
        ['no-change', 'after 3 ticks: «add 1»; tick 20'],
        ['no-change', '«allow error timed-out: add 1»'],
        ['no-change', '«expect error not-leader: add 1»'],
        ['not-a-voter', '«transfer leadership to 3»; settle'],
        ['not-leader', '«client 1 sends a to 1 without redirects»; tick 5'],
        ['cas-mismatch', 'client 1 writes x = 1; «client 1 cas x from 2 to 3»; tick 20'],
        [
          'cas-mismatch',
          'expect error cas-mismatch: client 1 cas x from 2 to 3; «client 1 retries»',
        ],
        [
          'superseded',
          'isolate 0; «client 1 sends a to 0 without redirects»; tick 60; heal; tick 20',
        ],
        ['not-a-voter', '«campaign 3»'],
        ['leads-already', '«campaign 0»'],
        ['not-leader', '«step down 1»'],
        ['no-change', 'snapshot 0; «snapshot 0»'],
        ['refused', '«compact 0 to 9»'],
        ['refused', '«attach 1 to 0»'],
      ],
      5,
    ),
  )(
    'fails the test with %s, except in a recorded run or after following the hint: %s',
    (refusal, text) => {
      const [statement, lines] = marked(text);
      const { failure } = run(lines);
      expect(failure).toMatchObject({ statement, refusal });
      expect(
        run(text.replace(/«.*»/, lineIn(failure?.why.at(-1)))).failure?.message,
      ).toBeUndefined();
      if (!statement.startsWith('expect'))
        expect(run(lines, { plan: true }).verdict).toBe('passed');
    },
  );
});

it.each([
  'partition 0 1 2 3',
  'partition all',
  'cut 0 -> leader',
  'heal candidates',
  'drop all from candidates',
  'expect error no-change: snapshot 0',
])('`%s` fails the test at its line, because it cannot do what it says', (statement) => {
  expect(run(statement).failure).toMatchObject({ statement });
});

describe('a warning about a line that tests nothing', () => {
  slow.it.each(
    sampleOf(
      [
        ['unknown-outcome', '«add 4 through 0»; tick 1; crash 0; tick 50'],
        ['unknown-outcome', '«client a»; no convergence'],
        ['no-effect', '«heal»'],
        ['no-effect', '«cut 1 <-> 2»; tick 20'],
        ['no-effect', 'tick 5; «isolate 0»'],
        ['no-effect', '«calm»'],
        ['no-effect', '«release»'],
        ['no-effect', '«settle»'],
        ['no-effect', '«tick 0»'],
        ['no-effect', '«lose 0%»'],
        ['no-effect', '«disk 1 works»'],
        ['no-effect', '«set all.preVote to on»'],
        ['no-effect', 'isolate 1; «cut 0 -> 1»; tick 5'],
        ['no-effect', 'isolate 1 for 5; tick 10; «heal»'],
        ['no-effect', 'compact 0 to 1; «compact 0 to 1»'],
        ['no-effect', '«drop all vote-request»; tick 20'],
        ['no-effect', '«hold vote-request for 5»; tick 20'],
        ['no-effect', 'repeat 3 times; «heal»; tick; end'],
        ['already-true', '«eventually one leader»'],
        ['cannot-fail', '«check all.term >= 0»'],
        ['cannot-fail', 'let $n = 0; «check 0.term is $n.term»'],
        ['cannot-fail', '«check at most 4 leaders»'],
        ['cannot-fail', '«check 1.state is leader or 1.state is not leader»'],
        ['cannot-fail', 'client a; tick until 1 has a; «check 1 has a»'],
        ['cannot-fail', '«never candidates.term > 1»; tick 50'],
      ],
      5,
    ),
  )('of kind %s is a note, and fails a strict run: %s', (kind, text) => {
    const [statement, lines] = marked(text);
    const result = run(lines);
    expect(result).toMatchObject({ verdict: 'passed', lineNotes: [{ kind, statement }] });
    expect(result.notes.join()).toContain(
      `line ${result.lineNotes?.[0]?.span.line ?? 0}: \`${statement}\``,
    );
    expect(run(`seed 1; ${LED}; ${lines}`, { strict: true }).verdict).toBe('failed');
    expect(run(lines, { plan: true, strict: true }).lineNotes).toBeUndefined();
    const better = lineIn(result.lineNotes?.[0]?.hint) || `${statement} # keep: on purpose`;
    expect(run(text.replace(/«.*»/, better))).toMatchObject({ verdict: 'passed', notes: [] });
  });

  slow.it.each(
    sampleOf(
      [
        ['no-effect', 'crash 0; «tick 2»; eventually one leader'],
        ['cannot-fail', '«never leader.term > 1000»; crash 0; tick 50'],
        ['cannot-fail', 'tick 5; «check 1.state is not down»'],
      ],
      2,
    ),
  )('of kind %s is found only by the reruns of a strict run: %s', (kind, text) => {
    const [statement, lines] = marked(text);
    expect(run(lines).lineNotes).toBeUndefined();
    expect(run(lines, { strict: true })).toMatchObject({
      failure: { statement },
      lineNotes: [{ kind }],
    });
  });

  it.each(
    sampleOf(
      [
        'always 3.state is follower; never all.term > 3; isolate 1; tick 50',
        'crash 0; tick 2; check no leader; eventually one leader',
        'repeat 2 times; heal; tick 5; isolate 1; tick 5; end',
        'drop next append-request; tick 5',
        'crash 1 before next sync; client a; tick 5',
        'isolate 1 for 5; isolate 2; tick 20',
        'wipe 2; add 2; tick 50',
        'transfer leadership to 1; settle',
        'client 1 sends a to 1 without redirects; eventually client 1 got not-leader',
        'for $loss in 0 50; cluster of 3; lose $loss%; tick 50',
        'cluster of 3; set 2.leaderTimeout to 100; eventually one leader',
        'run random 100 ticks; eventually one leader',
      ],
      3,
    ),
  )('is not raised about a good test: %s', (lines) => {
    const { verdict, lineNotes } = run(lines, { strict: true });
    expect([verdict, lineNotes]).toEqual(['passed', undefined]);
  });
});

it('a strict run says that no node can be down only if the test stops none', () => {
  const messageAfter = (line: string): string | undefined =>
    run(`cluster of 3; ${line}; check 1.state is not down`, { strict: true }).failure?.message;
  expect(messageAfter('elect 0')).toContain('nothing in this test stops a node');
  expect(messageAfter('crash 1; restart 1')).toBeUndefined();
});
