// An invariant violation is reported when it happens, even if no user-visible failure follows. That
// holds for the built-in Raft, directly and behind an adapter.

import { expect, it } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import * as fuzz from '../../fuzz/index.ts';
import { type Bug, plantBug, plantInCore } from '../../tools/detection/planting/index.ts';
import { falseSentences } from '../explanations/planted-runs.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { runText } from './planted.ts';
import { sampleOf } from '../setup/sweep.ts';

const LED = 'cluster of 3 with preVote off, checkQuorum off; campaign 0; settle';

/** n2's request of term 1 reaches n1 in term 2, in which n1 has not voted. */
const LATE_REQUEST =
  'cluster of 3 with preVote off, checkQuorum off; drop all vote-request from 2 to 0; ' +
  'drop all vote-request from 0 to 1; hold vote-request from 2 to 1; campaign 2; settle; ' +
  'campaign 0; campaign 0; settle; release; settle';

/** By finding: the file, its text, what replaces that, and the scenario. */
const CASES: Record<string, [string, string, string, string]> = {
  'not-acknowledged': [
    'commit',
    'const index = quorumIndex(node.configuration, leader.matchIndex);',
    'const index = quorumIndex(node.configuration, leader.nextIndex.map((next) => (next ?? 1) - 1));',
    `${LED}; disk 0 slow 4; hold append-response to 0; client 1 sends a to 0; tick 8`,
  ],
  'earlier-term-counted': [
    'commit',
    'if (node.log.termAt(index) !== node.currentTerm) return;',
    '',
    'cluster of 3 with preVote off, checkQuorum off, noOp off; campaign 0; settle; crash 2; ' +
      'hold append-response to 0; client 1 sends a to 0; settle; campaign 1; settle',
  ],
  'match-not-acknowledged': [
    'replication',
    'if (recordMatch(node, leader, progress, response))',
    'if (recordMatch(node, leader, progress, { ...response, matchIndex: node.log.lastIndex }))',
    'cluster of 5; campaign 0; settle; hold append-response to 0; client 1 sends a to 0; settle; ' +
      'client 2 sends b to 0; settle; deliver next append-response from 1 to 0',
  ],
  'acknowledged-entry-removed': [
    'append',
    '  const corruptIndex = takeEntries(',
    '  if (request.prevLogIndex < node.log.lastIndex) cutOffFrom(node, request.prevLogIndex + 1, out);\n  const corruptIndex = takeEntries(',
    `${LED}; hold append-response to 0; delay 6 on 0 -> 1; tick 3; delay 1 on 0 -> 1; client 1 sends a to 0; tick 8`,
  ],
  'votes-not-arrived': [
    'election',
    '  recordBallot(role.ballots, response.from, response.granted);\n  countVotes(',
    '  for (const id of votersBesides(node)) recordBallot(role.ballots, id, true);\n  countVotes(',
    'cluster of 5 with preVote off; campaign 0; settle',
  ],
  'vote-for-shorter-log': [
    'election',
    "return isUpToDate(node, request.lastLogTerm, request.lastLogIndex) ? null : 'log-behind';\n}\n\n/**\n * Whether to ignore",
    'return null;\n}\n\n/**\n * Whether to ignore',
    `${LED}; isolate 2; client 1 sends a to 0; settle; heal; hold vote-response; campaign 2; settle`,
  ],
  'vote-not-asked-for': [
    'election',
    "  if (request.term < node.currentTerm) return 'stale-term';\n  if ((node.withheldTicks",
    '  if (request.term < node.currentTerm) return null;\n  if ((node.withheldTicks',
    LATE_REQUEST,
  ],
  'vote-in-old-term': [
    'election',
    '  const refusal = checkVote(node, request) ?? checkPromise(node, request);',
    `  if (request.term < node.currentTerm)
      return out.messages.push({ ...request, kind: 'vote-response', from: node.id, to: request.from, granted: true });
    const refusal = checkVote(node, request) ?? checkPromise(node, request);`,
    LATE_REQUEST,
  ],
  'vote-restarts-no-timer': [
    'transitions',
    '    out.hardStateChanged();\n  }\n  restartElectionTimer(node);',
    '    out.hardStateChanged();\n  }',
    'cluster of 3 with preVote off, electionTimeout 20..20; hold vote-request; hold vote-response; ' +
      'tick 15; campaign 0; deliver next vote-request from 0 to 1; tick 10',
  ],
  'candidate-stays': [
    'append',
    '  becomeFollower(node, request.term, request.from, out);\n  node.electionElapsed',
    "  if (node.role.kind !== 'candidate') becomeFollower(node, request.term, request.from, out);\n  node.electionElapsed",
    'cluster of 3 with preVote off; drop all vote-response to 1; nominate 0 1; settle',
  ],
  'claims-better-log': [
    'election',
    'lastLogTerm: node.log.lastTerm,\n      force,',
    'lastLogTerm: node.currentTerm,\n      force,',
    LED,
  ],
  'too-few-pre-votes': [
    'election',
    "if (tally === 'won') startElection(",
    'if (role.ballots.filter(Boolean).length > 1) startElection(',
    'cluster of 5; tick until one leader',
  ],
  'old-leader-obeyed': [
    'receive',
    '      refuseStaleAppend(node, message, out);\n      return false;',
    '      return true;',
    `${LED}; hold append-request from 0 to 1; client 1 sends a to 0; settle; ` +
      'hold vote-request; campaign 1; deliver next append-request from 0 to 1',
  ],
  'read-before-commit-in-term': [
    'reads',
    '  if (!hasCommittedInTerm(node)) return;\n',
    '',
    'cluster of 3 with preVote off, checkQuorum off, noOp off; campaign 0; settle; ' +
      'hold append-response to 0; client 1 sends a to 0; settle; campaign 1; settle; tick 1; client 2 reads x from 1; settle',
  ],
};

const engine = { ...dsl, ...fuzz };

slow.it.each(sampleOf(Object.entries(CASES), 2, 'long'))(
  'a planted violation of %s is reported before any user-visible failure, also behind an adapter',
  async (rule, [file, find, replace, lines]) => {
    const text = `${lines.replaceAll('; ', '\n')}\nno convergence`;
    const bug = { id: rule, edits: [{ file: `core/${file}.ts`, find, replace }] } as unknown as Bug;
    expect(runText(engine, text).failure?.message).toBeUndefined();
    const planted = await plantBug(bug);
    expect(runText(planted, text, { lenient: true }).failure?.finding?.rule).toBe(rule);
    expect(falseSentences(planted, text)).toEqual([]);
    const raft = coreAdapter(await plantInCore(bug));
    expect(runText(engine, text, { raft }).failure?.finding?.rule).toBe(rule);
  },
);

it('a retried read may be answered by the ReadIndex response to its first attempt, without a violation', () => {
  const lines =
    `${LED}; hold read-response; client 1 reads x from 1; tick 90; ` +
    'hold append-response; client 1 retries; deliver next read-response; tick 2';
  expect(runText(engine, lines.replaceAll('; ', '\n')).failure?.message).toBeUndefined();
});
