// `check-adapter` fails an adapter that declares what it does not do, and says what to declare.

import { expect, test } from 'vitest';
import {
  type Call,
  connectionTo,
  type HelloAnswer,
  checkConformance,
} from '../../sim/protocol/index.ts';
import { HelloAnswerSchema } from '../../sim/protocol/messages.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { answering } from '../protocol/mistakes.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

type Value = string | number | boolean | undefined;

/** For each field of `hello`, its true value in some designs. */
const TRUTHS: Readonly<Record<string, Readonly<Record<string, Value>>>> = {
  'contract.configuration': {
    paper: 'append',
    'always-joint': 'append',
    'members-on-apply': 'apply',
  },
  'contract.applies': {
    paper: 'after-write',
    'status-after-write': 'after-write',
    'applies-during-write': 'during-write',
  },
  'contract.removedLeader': {
    paper: 'steps-down',
    'steps-down-later': 'steps-down-later',
    'keeps-leading': 'keeps-leading',
  },
  'contract.removedNodes': { paper: 'not-told', 'tells-removed': 'told' },
  'contract.ids': { paper: 'reusable', 'fresh-ids': 'never-reused' },
  'contract.demotions': { paper: 'possible', 'no-demotions': 'impossible' },
  'contract.commitQuorum': { paper: 'majority', 'half-commits': 'half' },
  'contract.joiners': { paper: 'first-members', 'empty-joiners': 'empty' },
  'contract.firstEntry': { paper: 'none', 'first-entry': 'members' },
  'contract.firstLeader': { paper: 'elected', founder: 'founder' },
  'contract.snapshots': { paper: 'host', 'own-snapshots': 'library' },
  'contract.terms': { paper: 'plain', 'mapped-terms': 'mapped' },
  'contract.rpcTimeout': { paper: undefined, rpc: 2, 'lost-messages': 2 },
  'contract.heartbeatsPerTimeout': { paper: undefined, 'derived-heartbeat': 5 },
  'fixed.preVote': { 'never-pre-vote': false, 'always-pre-vote': true },
  'fixed.checkQuorum': { 'never-check-quorum': false, 'always-check-quorum': true },
  'fixed.noOp': { paper: true, 'no-no-op': false },
  'fixed.jointConsensus': { paper: false, 'always-joint': true },
};

test('every field that can be declared is tested', () => {
  const fields = (['contract', 'fixed'] as const).flatMap((group) =>
    Object.keys(HelloAnswerSchema.properties[group].properties).map((field) => `${group}.${field}`),
  );
  expect(Object.keys(TRUTHS).sort()).toEqual(fields.sort());
});

slow.describe.each(Object.entries(TRUTHS))('the conformance check of `%s`', (name, truths) => {
  test.each(sampleOf(Object.entries(truths), 1))(
    'on the design %s accepts the true value %s, and suggests it in place of a wrong one',
    (design, truth) => {
      const advice =
        truth === undefined
          ? `leave out \`${name}\``
          : `declare \`${name}: ${JSON.stringify(truth)}\``;
      for (const value of new Set(Object.values(truths))) {
        // `never-reused` may be a rule for hosts, which a library does not enforce.
        const isTrue = value === truth || value === 'never-reused';
        const { outcome, advice: given } = declaring(design, name, value);
        expect(outcome, String(value)).toBe(isTrue ? 'passed' : 'failed');
        if (isTrue) continue;
        expect(given).toContain(advice);
        expect(given).toMatch(/a bug that looks the same: (?!undefined)/);
      }
    },
  );
});

slow.test.each([
  ['rpc', 'contract.rpcTimeout', 1, 2],
  ['rpc', 'contract.rpcTimeout', 10, 2],
  ['derived-heartbeat', 'contract.heartbeatsPerTimeout', 10, 5],
  ['derived-heartbeat', 'contract.heartbeatsPerTimeout', 2, 5],
])(
  'the conformance check suggests the true value if the design %s declares %s as %i',
  (design, name, value, truth) => {
    expect(declaring(design, name, value).advice).toContain(`declare \`${name}: ${truth}\``);
  },
);

test('a library may leave it to its host to stop a removed node, which skips the test of that', () => {
  expect(declaring('paper', 'contract.removedNodes', 'stopped-by-host').outcome).toBe('passed');
  const create = greeting('paper', (hello) => ({
    ...hello,
    contract: { ...hello.contract, removedNodes: 'stopped-by-host' },
  }));
  const results = runSuite(create as () => Answerer, suiteTests(/removed-node-keeps-running/));
  expect(results.map(({ verdict }) => verdict)).toEqual(['skipped', 'skipped']);
});

test.each(Object.entries(TRUTHS).filter(([name]) => name.startsWith('fixed.')))(
  'the conformance check suggests `%s` if an adapter lists that fixed setting as an option',
  (name, truths) => {
    const option = name.slice('fixed.'.length);
    for (const [design, truth] of Object.entries(truths)) {
      const create = greeting(design, (hello) => ({ ...hello, fixed: {}, options: [option] }));
      const [{ advice }] = checkConformance(connectionTo(create), `options.${option}`);
      expect(advice).toContain(`declare \`${name}: ${String(truth)}\``);
    }
  },
);

test.each([
  [
    'contract.configuration',
    answering(({ write }) => write?.entries?.forEach((entry) => delete entry.members)),
  ],
  ['the progress of peers', answering((output) => delete output.progress)],
])('the conformance check "%s" notices a field that the adapter omits', (name, mistake) => {
  const [result] = checkConformance(
    connectionTo(() => mistake(createDesign('paper'))),
    name,
  );
  expect(result.answered).toMatchSnapshot();
});

slow.test('the conformance checks ignore the order of JSON keys in answers', () => {
  let answers = 0;
  const reversed = <T extends object>(value: T): T =>
    Object.fromEntries(Object.entries(value).reverse()) as T;
  const reordering = answering((output) => {
    if (output.status && ++answers % 7 === 0) output.status = reversed(output.status);
    if (output.write?.snapshot) output.write.snapshot = reversed(output.write.snapshot);
  });
  const results = [...checkConformance(connectionTo(() => reordering(createDesign('paper'))))];
  expect(results.filter(({ outcome }) => outcome !== 'passed')).toEqual([]);
});

/** The result of a field's conformance check, if a design declares this value. */
function declaring(design: string, name: string, value: Value) {
  const [group, field] = name.split('.') as ['contract' | 'fixed', string];
  const create = greeting(design, (hello) => ({
    ...hello,
    [group]: { ...hello[group], [field]: value },
  }));
  const [{ outcome, advice }] = checkConformance(connectionTo(create), name);
  return { outcome, advice };
}

/** A design with another answer to `hello`. */
function greeting(design: string, change: (hello: HelloAnswer) => object) {
  return () => {
    const answer = createDesign(design);
    const hello = JSON.stringify(change(answer({ call: 'hello', protocol: 5 }) as HelloAnswer));
    return (call: Call): unknown => (call.call === 'hello' ? JSON.parse(hello) : answer(call));
  };
}
