// Random runs that fail in the middle of their faults, at a check that asks about everything.

import { type Failure, parseFile, TestRun, withoutLacks } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { specText } from '../../fuzz/run/spec.ts';
import { type RaftFactory, stepsTo } from '../../sim/index.ts';
import { judgeReason, judgeRow, judgeStep, type Judgement } from './oracle.ts';
import { Witness } from './witness.ts';

const QUESTIONS = [
  'one leader',
  '2 leaders',
  'all.state is leader',
  'all.term is 0',
  'all.votedFor is 0',
  'all.lastIndex is 0',
  'all.commitIndex is 0',
  'all.config is {0}',
  'all.stateMachine.x is 0',
  'all.data is 0',
  'all has "x = v1"',
];

/** Each part is false whatever the answer is, so each question is explained. */
const CHECK = QUESTIONS.map((question) => `(${question} and not (${question}))`).join(' or ');

/** The scenario of one run. */
export function failingText(number: number): string {
  const tick = 8 + ((number * 37) % 150);
  const text = specText({
    seed: `explain-${number}`,
    profile: 'everything',
    overrides: { ticks: tick + 1 },
  });
  return text.replace(/^run random/m, `at tick ${tick}: check ${CHECK}\n$&`);
}

export interface Failed {
  readonly failure: Failure;
  readonly witness: Witness;
}

/** Runs a scenario that must fail. */
export function failed(text: string, raft?: RaftFactory): Failed {
  const { tests, diagnostics } = parseFile('a.raft', text);
  if (diagnostics.length > 0) throw new Error(diagnostics[0].message);
  const test = raft === undefined ? tests[0] : withoutLacks(tests[0], raft.about);
  const run = new TestRun(test, { raft, trace: true, random: createRandomPort() });
  const members = run.scope.world.initialConfiguration;
  while (!run.advance(1_000));
  const { failure, verdict, skipped } = run.result();
  if (failure === undefined) throw new Error(`the test is ${verdict} ${skipped?.reason ?? ''}`);
  return { failure, witness: new Witness(failure.events, members, raft === undefined) };
}

/** The clauses of each reason. Hints claim nothing. */
export function sentencesOf({ reasons = [] }: Failure): string[][] {
  return reasons
    .filter(([{ code }]) => code !== 'remark')
    .map((reason) => reason.map(({ text }) => text));
}

export function judge({ failure, witness }: Failed): Judgement[] {
  // A violation stops a node in the middle of a call, of which the trace then has only a part.
  const isWhole = failure.property === undefined || failure.property.name === 'convergence';
  return [
    ...sentencesOf(failure).flatMap((reason) => judgeReason(witness, reason)),
    ...stepsTo(failure).map((step) => judgeStep(witness, step)),
    ...(isWhole ? failure.state.map((row) => judgeRow(witness, row)) : []),
  ];
}
