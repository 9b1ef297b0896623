// With `--fail-on act`, a violation that shows only in a node's status is a warning. It fails the run once the node acts on it.

import { expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { becomeLeader } from '../../core/transitions.ts';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import type { EvidenceKind } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import type { AdapterOutput, HelloAnswer } from '../../sim/protocol/messages.ts';
import { answerer, coreAdapter } from '../protocol/core-adapter.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import {
  commitAll,
  DIVERGED,
  ELECT,
  instead,
  LED,
  misreads,
  truncateLast,
  onTick,
  PLAIN,
  takesSnapshotsWith,
  UNCONFIRMED,
  UNSENT,
  WRITTEN,
} from './bugs.ts';
import { type Case, outcomeOf, runCase } from './case.ts';
import { CASES } from './cases/index.ts';

function summaryOf(result: TestResult): string[] {
  const { failure, warnings = [] } = result;
  const end = failure === undefined ? 'passed' : `${outcomeOf(result)} (${failure.evidence ?? ''})`;
  return [end, ...warnings.map(({ rule, evidence }) => `warns of ${rule} (${evidence})`)];
}

function run(one: Case, failOn: EvidenceKind): string[] {
  const lines = `${one.lines ?? 'tick'}; no convergence`;
  return summaryOf(runCase({ ...one, lines }, 'fast', { failOn }));
}

/** A bug that changes a node's state, but sends and applies nothing. */
const silently = (id: number, deed: (node: core.Node, out: core.Output) => unknown) =>
  onTick(id, (node, out) => {
    deed(node, out);
    for (const list of [out.messages, out.messagesAfterWrite, out.committed]) list.clear();
  });

function usurps(node: core.Node, out: core.Output): void {
  becomeLeader(node);
  for (let tick = 0; tick < node.options.heartbeatTicks; tick++) core.tick(node, 20, out);
}

const ALONE = `${PLAIN}; isolate 0; campaign 0`;
const EARLY = `cluster of 1; ${ELECT}; disk 0 slow 9; client a; tick 2`;

it.each<[string, Case, Case]>([
  [
    'too-few-votes',
    { given: ALONE, bug: silently(0, becomeLeader) },
    { given: ALONE, bug: onTick(0, usurps) },
  ],
  ['no-quorum', { given: UNSENT, bug: silently(0, commitAll) }, CASES['no-quorum']],
  [
    'own-write-counted-early',
    { given: EARLY, bug: silently(0, commitAll) },
    CASES['own-write-counted-early'],
  ],
])(
  '%s counts as `convention` while only the status shows it, and as `act` once the node acts on it',
  (code, claims, acts) => {
    expect(run(claims, 'convention')).toEqual([`${code} (convention)`]);
    expect(run(claims, 'act')).toEqual(['passed', `warns of ${code} (convention)`]);
    expect(run(acts, 'convention')).toEqual([`${code} (act)`]);
    expect(run(acts, 'act')).toEqual([`${code} (act)`]);
    expect(run(acts, 'outcome').slice(0, 2)).toEqual(['passed', `warns of ${code} (act)`]);
  },
);

it.each<[string, Case, string]>([
  ['a second leader that sends entries', CASES['two-leaders'], 'two-leaders (act)'],
  [
    'a follower that applies what one disk has',
    {
      given: `${PLAIN}; ${ELECT}; isolate 0; client 1 sends a to 0; tick 2; step down 0`,
      bug: onTick(0, commitAll),
    },
    'no-quorum (act)',
  ],
  [
    'a follower that applies what a quorum has',
    { given: UNCONFIRMED, bug: onTick(1, commitAll) },
    'passed',
  ],
  [
    'a node that applies another entry',
    { given: DIVERGED, bug: onTick(0, commitAll) },
    'other-entry-applied (act)',
  ],
  [
    'an old entry that a rival can replace',
    CASES['earlier-term-counted'],
    'earlier-term-counted (act)',
  ],
  [
    'a change after one that no quorum has',
    CASES['earlier-change-open'],
    'earlier-change-open (act)',
  ],
  ['a term that falls only in the status', CASES['term-falls'], 'passed'],
  [
    'a candidate that votes for another, and does not win',
    {
      given: `${PLAIN}; isolate 2; hold vote-response; campaign 0; campaign 1`,
      lines: 'settle',
      bug: instead('vote-request', (node, request, out) =>
        core.step(Object.assign(node, { votedFor: core.NOBODY }), request, out),
      ),
    },
    'passed',
  ],
  [
    'a snapshot without voters',
    {
      given: WRITTEN,
      lines: 'snapshot 1',
      bug: takesSnapshotsWith({ configuration: core.NO_CONFIGURATION }),
    },
    'snapshot-has-other-members (act)',
  ],
])('with `--fail-on act`, a run fails only if a node acts unsafely: %s', (_name, one, end) => {
  expect(run(one, 'act')[0]).toBe(end);
});

/** n1 has sent n0 its vote, and stores another. */
const changesVoteTo = (candidate: number): Case => ({
  given: `${PLAIN}; campaign 0; hold vote-response; settle`,
  bug: onTick(1, (node, out) => {
    node.votedFor = candidate;
    out.write.needed = true;
  }),
});

it.each<[string, Case]>([
  [
    'old-leader-obeyed',
    {
      given: `${PLAIN}; ${ELECT}; cut 2 -> {0 1}; campaign 2; settle`,
      lines: 'client 1 sends a to 0; tick 3',
      bug: misreads('append-request', (node, { term }) => ({ term: node.id === 2 ? 2 : term })),
    },
  ],
  ['vote-in-old-term', CASES['vote-in-old-term']],
  ['restart-loses-term', CASES['restart-loses-term']],
  ['restart-loses-vote', CASES['restart-loses-vote']],
  ['vote-changed', changesVoteTo(2)],
  [
    'leader-replaces-entries',
    {
      given: `cluster of 5; ${ELECT}; isolate 2 3 4; client 1 sends a to 0; tick 4`,
      bug: onTick(0, (node, out) => {
        truncateLast(node, out);
        core.propose(node, 'b', { client: 2, sequence: 1 }, out);
      }),
    },
  ],
])('%s fails by default where no correct Raft breaks it', (code, one) => {
  expect(run(one, 'act')[0]).toBe(`${code} (act)`);
});

it.each<[string, Case]>([
  ['old-leader-obeyed', CASES['old-leader-obeyed']],
  ['vote-changed', changesVoteTo(1)],
  ['restart-loses-vote', { ...CASES['restart-loses-vote'], lines: 'crash 0; restart 0' }],
  ...(
    [
      'leader-replaces-entries',
      'learner-campaigns',
      'match-not-acknowledged',
      'no-leader-committed',
      'non-member-campaigns',
      'not-acknowledged',
      'other-entry-committed',
      'uncommitted-entry-applied',
      'vote-cleared',
    ] as const
  ).map((code): [string, Case] => [code, CASES[code]]),
])('where a correct design may break it, %s is a warning, and not about safety', (rule, one) => {
  const { warnings } = runCase(one, 'fast', { failOn: 'act' });
  expect(warnings).toContainEqual(
    expect.objectContaining({ rule, evidence: 'convention', guardsSafety: false }),
  );
});

/** The built-in Raft behind an adapter that changes its answers. */
function runAdapter(
  lines: string,
  failOn: EvidenceKind,
  change: (answer: AdapterOutput, call: Call) => AdapterOutput,
  hello: Partial<HelloAnswer> = {},
): string[] {
  const create = () => {
    const answer = answerer(core, '1');
    return (call: Call) => {
      const given = answer(call) as object;
      return call.call === 'hello' ? { ...given, ...hello } : change(given, call);
    };
  };
  const [test] = parseFile('acts.raft', lines.replaceAll('; ', '\n')).tests;
  return summaryOf(runTest(test, { raft: new Adapter(() => connectionTo(create)), failOn }));
}

it.each(['act', 'convention'] as const)(
  'a stale role that a node reports during a blocking write passes with `--fail-on %s`',
  (failOn) => {
    let after: AdapterOutput['status'];
    const storesFirst = (answer: AdapterOutput, call: Call): AdapterOutput => {
      if (!('node' in call) || call.node !== 1) return answer;
      const { status, write } = answer;
      if (call.call === 'written' && after !== undefined) return { status: after, ...answer };
      after = undefined;
      if (status?.term !== 2 || write === undefined) return answer;
      after = status;
      return { ...answer, status: { ...status, role: 'leader', leader: 0, commit: 1 } };
    };
    const lines = `${PLAIN}; ${ELECT}; isolate 0; campaign 1; settle; heal; tick 4; check 0.term is 2`;
    expect(
      runAdapter(lines, failOn, storesFirst, {
        can: ['campaign', 'reported-configuration'],
        contract: {},
      }),
    ).toEqual(['passed']);
  },
);

it('a library that restarts without the vote that it has sent fails by default', () => {
  const forgets = (answer: AdapterOutput, call: Call): AdapterOutput =>
    call.call === 'start' && call.term > 0
      ? {
          ...answer,
          status: { role: 'follower', term: call.term, vote: -1, leader: -1, commit: 0 },
        }
      : answer;
  const after = (node: number): string[] =>
    runAdapter(`${LED}; crash ${node}; restart ${node}; no convergence`, 'act', forgets);
  expect(after(1)).toEqual(['vote-cleared (act)']);
  // Nobody else counts on a vote for itself.
  expect(after(0)).toEqual(['passed', 'warns of vote-cleared (convention)']);
});

it('a call that both acknowledges and truncates an entry is reported as `acknowledged-entry-removed`', () => {
  let seen = 0;
  const cuts = (answer: AdapterOutput, { call }: Call): AdapterOutput => {
    // The second run of the failure must do the same.
    if (call === 'start') seen = 0;
    const all = [...(answer.messages ?? []), ...(answer.messagesAfterWrite ?? [])];
    const isRepeated =
      answer.write === undefined &&
      all.some(({ kind, index }) => kind === 'append-response' && index === 2);
    return isRepeated && seen++ === 0 ? { messages: all, write: { truncate: 2 } } : answer;
  };
  const lines = `${LED}; hold append-response; client 1 sends a to 0; tick 9`;
  expect(runAdapter(lines, 'act', cuts)).toEqual(['acknowledged-entry-removed (act)']);
});

it('a call that both applies and truncates an entry is reported as `entry-removed`, not as applying an uncommitted entry', () => {
  let seen = 0;
  const cuts = (answer: AdapterOutput): AdapterOutput => {
    const isFollowing = answer.status?.role === 'follower' && answer.committed?.[0]?.index === 2;
    return isFollowing && seen++ === 0 ? { ...answer, write: { truncate: 2 } } : answer;
  };
  const found = runAdapter(`${WRITTEN}; no convergence`, 'outcome', cuts);
  expect(found[1]).toBe('warns of entry-removed (act)');
  expect(found.join()).not.toContain('uncommitted-entry-applied');
});

it('applying an entry that was never written is an invariant violation, not an error in the adapter protocol', () => {
  const hasty = (answer: AdapterOutput, { call }: Call): AdapterOutput => {
    if (call !== 'propose') return answer;
    const status = { role: 'leader', term: 1, vote: 0, leader: 0, commit: 2 } as const;
    return {
      status: { ...status, members: { voters: [0] } },
      committed: answer.write?.entries ?? [],
    };
  };
  const found = runAdapter(`cluster of 1; ${ELECT}; client a; tick 2`, 'act', hasty);
  expect(found[0]).toBe('own-write-counted-early (act)');
});

slow.it.each([undefined, coreAdapter()])(
  'random runs of a correct Raft have the same hash with `--fail-on act` and `convention`, and no warnings',
  (raft) => {
    for (let index = 0; index < sweep(25, 1); index++) {
      const [strict, lenient] = (['convention', 'act'] as const).map((failOn) => {
        const run = new RandomRun(
          { seed: `acts.${index}`, profile: 'everything', overrides: {}, failOn },
          { raft },
        );
        while (!run.advance(1000));
        return run.result();
      });
      expect([index, summaryOf(lenient), lenient.hash]).toEqual([index, ['passed'], strict.hash]);
    }
  },
);
