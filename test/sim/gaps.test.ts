// A run says what it did not test, and an adapter turns no check of progress off.

import { describe, expect, test } from 'vitest';
import type { TestResult } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import {
  CORE,
  SITUATIONS,
  reachableCoveragePoints,
  uncheckableProperties,
} from '../../sim/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { runText } from '../designs/run-text.ts';
import { run } from '../dsl/helpers.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { long, slow } from '../setup/tier.ts';

const skeleton = () => new Adapter(() => connectionTo(createAdapter));
const design = (name: string) => new Adapter(() => connectionTo(() => createDesign(name)));
const codesOf = ({ gaps = [] }: TestResult) => gaps.map(({ kind, code }) => `${kind} ${code}`);
const LED = 'cluster of 3\nelect 0\ntick 10\n';

describe('the checks that a run lists as not made', () => {
  test.each([
    ['client a', []],
    ['no convergence', ['unchecked convergence/turned-off']],
    ['wipe 1 2', ['excused convergence/no-majority']],
    ['set network.latency to 30', ['excused convergence/slow-messages']],
    ['check {0} recover alone\ncheck {1} recover alone', ['excused recover-alone/no-majority']],
    ['wipe 1\ncheck {0 1} recover alone', ['excused recover-alone/lost-data']],
  ])('after `%s` are %j', (lines, codes) => {
    const result = run(LED + lines);
    expect([result.verdict, codesOf(result)]).toEqual(['passed', codes]);
  });

  test('include those that need a capability that the adapter lacks', () => {
    expect(codesOf(run(`plan\n${LED}step down 0\nremove 1`, { raft: skeleton() }))).toEqual([
      'unchecked replication-progress/needs-progress',
      'unchecked learner-catch-up/needs-automatic-promotion',
      'unchecked bounded-log/needs-exact-snapshots',
      'skipped statements/needs-step-down',
      'skipped statements/needs-changes',
    ]);
    expect(uncheckableProperties(CORE.about)).toEqual([]);
  });

  test('include a rule that is off because the adapter cannot control timers', () => {
    const gap = 'unchecked vote-restarts-no-timer/needs-timeouts';
    expect(codesOf(run(LED, { raft: design('no-timers') }))).toContain(gap);
    expect(codesOf(run(LED, { raft: design('paper') }))).not.toContain(gap);
  });

  test.each([
    ['fresh-ids', `${LED}remove 2\ntick 20\nadd 2`, 'needs-reused-ids'],
    ['first-entry', 'cluster of 2 with logs [1] [1]\ntick 1', 'needs-given-logs'],
  ])('say why a test is skipped on the design %s', (name, text, code) => {
    expect(codesOf(run(text, { raft: design(name) }))).toContain(`skipped test/${code}`);
  });
});

long.describe('random runs', () => {
  function runsOn(raft: Adapter): readonly RandomRun[] {
    return Array.from({ length: 25 }, (_, number) => {
      const spec = { seed: `1.${number}`, profile: 'everything', edition: '0.6' } as const;
      const random = new RandomRun({ ...spec, overrides: { ticks: 20 } }, { raft });
      while (!random.advance(1000));
      return random;
    });
  }

  test('count only the faults that the adapter supports, and always check that a majority recovers alone', () => {
    const runs = runsOn(skeleton());
    const faults = runs.flatMap((random) => [...random.faults]);
    expect(faults).toContain('crashes');
    expect(faults).not.toContain('reconfigurations');
    const codes = runs.flatMap((random) => codesOf(random.result()));
    expect(codes).toContain('skipped statements/needs-changes');
    expect(runs.filter((random) => !random.planText().includes('recover alone'))).toEqual([]);
  });

  test('still vary the election timeout, as T..2T, if the adapter lets only its minimum be set', () => {
    const create = () => {
      const answer = createAdapter();
      return (call: Call) =>
        call.call === 'hello' ? { ...(answer(call) as object), options: [] } : answer(call);
    };
    const plans = runsOn(new Adapter(() => connectionTo(create))).map((random) =>
      random.planText(),
    );
    const ranges = [...plans.join('').matchAll(/electionTimeout (\d+)\.\.(\d+)/g)];
    expect(ranges.length).toBeGreaterThan(3);
    for (const [, least, most] of ranges) expect(Number(most)).toBe(2 * Number(least));
  });

  test('pass without initial logs if the design does not support them, and list them as skipped', () => {
    const results = runsOn(design('first-entry')).map((random) => random.result());
    expect(new Set(results.map(({ verdict }) => verdict))).toEqual(new Set(['passed']));
    expect(results.flatMap(codesOf)).toContain('skipped options/needs-given-logs');
  });
});

test('all coverage points apply to the built-in Raft, but only the observable ones to an adapter', () => {
  expect(reachableCoveragePoints(CORE.about)).toHaveLength(SITUATIONS.length);
  const possible = reachableCoveragePoints(skeleton().about);
  expect(possible).toContain('split-vote');
  expect(possible).not.toContain('snapshot-to-empty-node');
  expect(possible).not.toContain('window-full');
});

slow.describe.each(['paper', 'blocking', 'rpc'])('behind an adapter with the design %s', (name) => {
  /** An implementation that silently ignores one kind of call. */
  function ignoring(kind: Call['call']): Adapter {
    const create = () => {
      const answer = createDesign(name);
      return (call: Call) => (call.call === kind ? {} : answer(call));
    };
    return new Adapter(() => connectionTo(create));
  }

  test.each([
    ['propose', 'client 1 sends a to 0', 'unanswered-command'],
    ['read', 'client 1 reads x from 0', 'unanswered-read'],
  ] as const)('an ignored `%s` is reported', (call, line, rule) => {
    const text = `plan\n${LED}${line}\ntick 150`;
    expect(run(text, { raft: ignoring(call) }).failure?.finding).toMatchObject({ rule });
    expect(run(text, { raft: design(name) }).verdict).toBe('passed');
  });

  test('a leader whose entries are lost while its heartbeats arrive is not blamed', () => {
    const text = `plan\n${LED}drop all append-request with entries\nclient a\ntick 150`;
    expect(run(text, { raft: design(name) }).verdict).toBe('passed');
  });
});

describe('a liveness check that depends on the library’s design', () => {
  type Change = (call: Call) => Call | undefined;
  const dropsReads: Change = (call) => (call.call === 'read' ? undefined : call);
  const dropsEntries: Change = (call) =>
    call.call === 'step' && JSON.stringify(call.body).includes('stuck')
      ? { ...call, body: { ...(call.body as object), entries: [] } }
      : call;

  slow.test.each([
    [
      'prompt-answers',
      dropsReads,
      'lose 20%\nclient 1 reads x from 1',
      'unanswered-read',
      'slow-answers/unseen-wait',
    ],
    [
      'probing-heartbeats',
      dropsEntries,
      'lose 20%\nclient stuck',
      'quorum-is-ready',
      'slow-commits/unseen-wait',
    ],
  ])(
    'runs if the adapter declares %s, and is otherwise listed as not checked',
    (capability, change, lines, rule, gap) => {
      const runWith = (...can: HelloAnswer['can']) =>
        runText(() => {
          const answer = createDesign('paper');
          return (call) => {
            const changed = change(call);
            const output = changed === undefined ? {} : answer(changed);
            if (call.call !== 'hello') return output;
            return { ...output, can: [...(output as HelloAnswer).can, ...can] };
          };
        }, `cluster of 3\nno convergence\nelect 0\ntick 10\n${lines}\ntick 200`);
      expect(runWith(capability as HelloAnswer['can'][number]).failure?.finding).toMatchObject({
        rule,
      });
      const result = runWith();
      expect([result.verdict, result.failure?.message]).toEqual(['passed', undefined]);
      expect(codesOf(result)).toContain(`unchecked ${gap}`);
    },
  );

  test('is listed as not checked for a removed leader that the host stops', () => {
    const result = run(`${LED}remove 0\ntick 50`, { raft: design('keeps-leading') });
    expect(codesOf(result)).toContain('unchecked removed-leader/left-to-host');
  });
});
