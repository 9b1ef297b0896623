// What each stage tests: an unfinished Raft passes, and its bugs still fail.

import { describe, expect, it } from 'vitest';
import { checkPlantedFault } from '../../apps/cli/check-adapter/planted-fault.ts';
import { isInSuite } from '../../apps/cli/shared/suite/score.ts';
import { parseFile, type TestCase, type TestResult, TestRun } from '../../dsl/index.ts';
import { isInFaultModel } from '../../fuzz/generate/fault-kinds.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import { howToDeclare } from '../../sim/common/declared/declarations.ts';
import {
  atStage,
  CAPABILITIES,
  type Capability,
  CORE,
  type RaftFactory,
  rulesOff,
  type Stage,
  STAGES,
} from '../../sim/index.ts';
import { ObservedAbilities, checkConformance, connectionTo } from '../../sim/protocol/index.ts';
import { CAPABILITIES as DECLARABLE } from '../../sim/protocol/schema/hello.ts';
import { type Youth, youngAnswerer, youngRaft } from '../cli/young-raft.ts';
import { partialAdapter } from '../protocol/partial-adapter.ts';
import { slow } from '../setup/tier.ts';
import { scenarios } from './scenarios.ts';

const SUITE = scenarios.flatMap(({ tests }) => tests).filter(isInSuite);

function resultOf(test: TestCase, stage: Stage, raft?: RaftFactory): TestResult {
  const run = new TestRun(test, { raft, stage, random: createRandomPort(), staysInModel: true });
  while (!run.advance(10_000));
  return run.result();
}

function runText(text: string, stage: Stage, raft?: RaftFactory): TestResult {
  return resultOf(parseFile('a.raft', text.replaceAll('; ', '\n')).tests[0], stage, raft);
}

function inSuite(test: TestCase, stage: Stage, raft: RaftFactory): TestResult {
  return resultOf({ ...test, suite: { knownLines: [] } }, stage, raft);
}

slow.describe('the suite', () => {
  it('has at least 20 tests for a Raft that only elects, and reports only its status', () => {
    const raft = youngRaft();
    const results = SUITE.map((test) => inSuite(test, 'elections', raft));
    expect(results.filter(({ failure }) => failure).map(({ test }) => test)).toEqual([]);
    const passed = results.filter(({ verdict }) => verdict === 'passed');
    expect(new Set(passed.map(({ file }) => file)).size).toBeGreaterThanOrEqual(20);
  });

  it.each([
    ['elections', 'votes-twice', 'two candidates ask the same voter'],
    ['elections', 'never-steps-down', 'an isolated leader is replaced, and steps down'],
    ['elections', 'no-heartbeats', 'heartbeats prevent elections'],
    ['elections', 'half-is-enough', 'half of the votes elect nobody'],
    ['elections', 'counts-answers', 'repeated answers make no majority'],
    ['elections', 'counts-old-votes', 'answers to an earlier campaign elect nobody'],
    ['elections', 'keeps-its-vote', 'minorities elect nobody'],
    ['elections', 'obeys-old-leaders', 'a follower ignores the leader of an earlier term'],
    ['elections', 'campaigns-once', 'a candidate tries again after its requests are lost'],
  ] as const)('at the stage %s, fails with the bug %s', (stage, bug, name) => {
    const test = SUITE.find((one) => one.name === name)!;
    expect(inSuite(test, stage, youngRaft({ bug })).failure).toBeDefined();
  });
});

describe('random runs', () => {
  const runOf = (index: number, stage: Stage, raft?: RaftFactory): RandomRun => {
    const overrides = { pace: 'stepwise' } as const;
    const spec = { seed: `1.${index}`, profile: 'everything', overrides, edition: '0.9' } as const;
    const run = new RandomRun({ ...spec, stage }, { raft });
    while (!run.advance(10_000));
    return run;
  };
  const LATER = /^(snapshot|compact|add|remove|reconfigure|promote|attach|recover) |learner/m;
  const DISK = /^(crash|restart|shut down|wipe|disk|chaos) |disk\.latency| logs \[/m;
  const BEYOND = { elections: [LATER, DISK, /^(client|keep) /m], replication: [LATER, DISK] };

  slow.it.each(STAGES)('use no fault or request beyond the stage %s', (stage) => {
    const plans = Array.from({ length: 12 }, (_, index) => {
      const run = runOf(index, stage);
      expect(run.result().verdict).toBe('passed');
      return run.planText().replace(/#.*/g, '');
    }).join('');
    for (const beyond of stage === 'persistence' ? [LATER] : BEYOND[stage])
      expect(plans).not.toMatch(beyond);
    expect(plans).toMatch(
      { elections: /^isolate /m, replication: /^client /m, persistence: DISK }[stage],
    );
  });

  it('change the options of nodes only from the stage persistence on', () => {
    const isDrawn = STAGES.map((stage) =>
      isInFaultModel(atStage(CORE.about, stage), 'other-options'),
    );
    expect(isDrawn).toEqual([false, false, true]);
  });

  slow.it.each([
    ['elections', { bug: 'votes-twice' }],
    ['replication', { replicates: true, bug: 'commits-alone' }],
    ['replication', { replicates: true, bug: 'ignores-logs' }],
    ['persistence', { replicates: true }],
  ] as const)('at the stage %s, catch the faulty Raft %o', (stage, youth) => {
    const raft = youngRaft(youth);
    const indexes = Array.from({ length: 60 }, (_, index) => index);
    expect(indexes.some((index) => runOf(index, stage, raft).result().failure)).toBe(true);
  });
});

describe('a test at a stage of an unfinished Raft', () => {
  it.each([
    ['client a', 'elections', 'replication'],
    ['when one leader: client 1 reads x', 'elections', 'replication'],
    ['crash 0; restart 0', 'replication', 'persistence'],
    ['crash 0 for 5', 'replication', 'persistence'],
    ['crash 0; calm', 'replication', 'persistence'],
    ['set disk.latency to 2', 'replication', 'persistence'],
    ['snapshot 0', 'persistence', 'none'],
    ['remove 2', 'persistence', 'none'],
  ] as const)('with `%s` is skipped at the stage %s', (lines, stage, needed) => {
    const { verdict, gaps } = runText(`cluster of 3; ${lines}`, stage);
    expect(verdict).toBe('skipped');
    expect(gaps?.map(({ code }) => code)).toContain(`test/stage-${needed}`);
  });

  it('sends its reads through the log', () => {
    const raft = partialAdapter(['status', 'messages', 'writes']);
    const text = 'cluster of 3; client 1 reads x; tick until client 1 is answered';
    expect(runText(text, 'persistence', raft).verdict).toBe('passed');
  });

  it('may crash a node before the stage persistence, and the node then stays down', () => {
    const text = 'cluster of 3; client a; tick until all has applied a; crash leader';
    const raft = youngRaft({ replicates: true });
    expect(runText(text, 'replication', raft)).toMatchObject({ verdict: 'passed' });
    const { gaps } = runText('cluster of 3; crash 0 1', 'replication', raft);
    expect(gaps?.map(({ code }) => code)).toContain('convergence/no-majority');
  });

  it('is skipped at the stage elections if the adapter reports no status', () => {
    const raft = youngRaft({ declares: { reports: [] } });
    expect(runText('cluster of 3', 'elections', raft).skipped?.reason).toContain('`status`');
  });

  it('from the `requirements` scenarios passes at its stage, or names the capability that it needs', () => {
    const tests = SUITE.filter(({ file }) => file.includes('requirements'));
    const verdicts = (stage: Stage, youth: Youth) =>
      tests
        .map((test) => resultOf(test, stage, youngRaft(youth)))
        .map(({ verdict, skipped }) => skipped?.reason ?? verdict);
    const declares = { can: ['timeouts' as const] };
    expect(verdicts('replication', { replicates: true, declares })).toEqual(
      Array(3).fill('passed'),
    );
    expect(verdicts('elections', { declares }).filter((one) => one === 'passed')).toHaveLength(2);
    expect(verdicts('elections', {}).join()).toContain('`timeouts` in `can`');
  });
});

it('a skip reason advises adding a capability to `can` only if an adapter can declare it', () => {
  for (const name of Object.keys(CAPABILITIES) as Capability[])
    expect(howToDeclare(name)?.endsWith(`\`${name}\` in \`can\``) === true, name).toBe(
      name in DECLARABLE,
    );
});

it('durability is checked only from persistence on, and votes at every stage', () => {
  const isOff = (rule: string) =>
    STAGES.map((stage) => rule in rulesOff(atStage(CORE.about, stage)));
  expect(isOff('vote-not-durable')).toEqual([true, true, false]);
  expect(isOff('entry-removed')).toEqual([true, false, false]);
  expect(isOff('two-votes')).toEqual([false, false, false]);
});

slow.it.each([
  ['elections', {}],
  ['replication', { replicates: true }],
] as const)('conformance checks suggest the stage %s, and pass at it', (stage, youth) => {
  const resultsAt = (at?: Stage) => [
    ...checkConformance(
      connectionTo(() => youngAnswerer(youth)),
      '',
      undefined,
      undefined,
      at,
    ),
  ];
  const abilities = new ObservedAbilities();
  for (const { exchanges } of resultsAt()) abilities.see(exchanges);
  expect(abilities.suggestion(undefined)?.stage).toBe(stage);
  const results = resultsAt(stage);
  expect(results.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
  const outcomes = Object.fromEntries(results.map(({ name, outcome }) => [name, outcome]));
  expect(outcomes).toMatchObject({
    'the same history twice': 'passed',
    commands: stage === 'elections' ? 'skipped' : 'passed',
    'a restart': 'skipped',
  });
});

it('a fault model without crashes skips the conformance checks with restarts, and no stage is suggested', () => {
  const model = { excludes: ['crashes' as const] };
  const declares = { protocol: 5, unseenSyncs: "the node's own files", model } as const;
  const open = () => connectionTo(() => youngAnswerer({ replicates: true, declares }));
  const results = [...checkConformance(open(), '', undefined, open), checkPlantedFault(open)];
  expect(results.filter(({ outcome }) => outcome === 'failed').map(({ name }) => name)).toEqual([]);
  expect(Object.fromEntries(results.map((one) => [one.name, one]))).toMatchObject({
    'the same history twice': { outcome: 'passed' },
    'a restart': { outcome: 'skipped', excluded: 'crashes' },
    'a planted fault': { outcome: 'skipped', excluded: 'crashes' },
  });
  const abilities = new ObservedAbilities();
  for (const { exchanges } of results) abilities.see(exchanges);
  expect(abilities.suggestion(undefined, declares)).toBeUndefined();
});
