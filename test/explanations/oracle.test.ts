// Explanations are true of the trace. measure.ts makes the same runs in large numbers, with any adapter.

import { expect, test } from 'vitest';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { stepsTo } from '../../sim/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { slow } from '../setup/tier.ts';
import { failed, failingText, judge, sentencesOf } from './failing-runs.ts';
import { judgeReason, judgeStep, judgeViolation } from './oracle.ts';
import { sweep } from '../setup/sweep.ts';

const javascript = (): Adapter => new Adapter(() => connectionTo(createAdapter));

slow.test.each([
  ['the core', sweep(40, 5), undefined],
  ['the JavaScript adapter', sweep(15, 2), javascript()],
  [
    'blocking storage',
    sweep(15, 2),
    new Adapter(() => connectionTo(() => createDesign('blocking'))),
  ],
])('no sentence of a failure’s explanation contradicts the trace, with %s', (_, runs, raft) => {
  for (let number = 0; number < runs; number++) {
    const judged = judge(failed(failingText(number), raft));
    expect(
      judged.filter(({ verdict }) => verdict === 'false'),
      `run ${number}`,
    ).toEqual([]);
    expect(judged.some(({ verdict }) => verdict === 'true')).toBe(true);
  }
});

const MINORITY =
  'cluster of 5\nelect 0\nclient 1 writes x = 1\ntick 20\ncrash 0 1 2\ntick 60\ncheck one leader';

test.each([
  'n3 is a pre-candidate in term 1 with 0 of 3 pre-votes',
  'n4 has not answered n3 yet',
  'n4 rejected n3’s pre-vote request for term 9 in tick 52',
  'no node has campaigned yet',
  'no key has been written at n3 yet',
  'n3 has been cut off from n4 since tick 20',
  'n3 is reachable and only needs to catch up',
])('the checker of explanations rejects the false reason "%s"', (sentence) => {
  expect(judgeReason(failed(MINORITY).witness, [sentence])[0].verdict).toBe('false');
});

test.each([
  'n3 commits a different entry at index 1 than n0 did in tick 1',
  'n3 follows n0 as the leader of term 1, but n0 was not elected in that term',
  'n3 sends a message of term 1, which is not on its disk',
  'n3 neither answers nor refuses the read c1.1, which it received in tick 5',
  'n3 does something new in tick 5',
])('the checker of explanations rejects the false violation "%s"', (message) => {
  const [{ verdict }] = judgeViolation(failed(MINORITY).witness, { message, observed: '' });
  expect(verdict).toBe('false');
});

test('the checker of explanations rejects a claim about a timer that the library does not report', () => {
  const { witness } = failed(MINORITY, javascript());
  expect(judgeReason(witness, ['its election timer is at 0 of 10'])[0].verdict).toBe('false');
});

test('the checker of explanations rejects each count, term and tick that is off by one', () => {
  const { failure, witness } = failed(MINORITY);
  const wrong = (text: string, pattern: RegExp): string[] =>
    [...text.matchAll(pattern)].map(
      ({ 0: digits, index }) =>
        text.slice(0, index) + String(Number(digits) + 1) + text.slice(index + digits.length),
    );
  const judged = [
    ...sentencesOf(failure)
      .flat()
      .flatMap((text) => wrong(text, /\b\d+/g))
      .flatMap((text) => judgeReason(witness, [text])),
    ...stepsTo(failure).flatMap((step) =>
      wrong(step.text, /\d+(?= times)/g).map((text) => judgeStep(witness, { ...step, text })),
    ),
  ];
  expect(judged.length).toBeGreaterThan(10);
  expect(judged.filter(({ verdict }) => verdict !== 'false')).toEqual([]);
});
