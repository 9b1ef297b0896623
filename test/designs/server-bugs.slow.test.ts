// Mistakes that are common in servers, each with the file of the suite that shows it.

import { expect, test } from 'vitest';
import { ADAPTER_REPORTS } from '../../sim/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { inSuite, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { outcomeOf } from '../checks/case.ts';
import { type Habit, server } from '../checks/servers.ts';
import { type Edit, edited } from './planted.ts';

function findings(create: () => Answerer, file: string): string[] {
  return runSuite(create, suiteTests(new RegExp(file)).map(inSuite))
    .map((result) => result.warnings?.at(0)?.rule ?? outcomeOf(result))
    .filter((outcome) => outcome !== 'passed');
}

const goesBackIf = (condition: string): Edit => [
  'replication.ts',
  'const peer = peers.get(from);',
  `const peer = peers.get(from);
   if (response.refused && ${condition} && --peer.next < 1) throw new RangeError('no entry -1');`,
];

test.each<[string, string, Edit, string]>([
  [
    'a leader reads before its first commit',
    'reads/rejections-before-the-first-commit',
    ['leader.ts', 'if (node.commit < firstIndex) return;', ''],
    'read-before-commit-in-term',
  ],
  [
    'each rejection lowers nextIndex',
    'replication/more-rejections',
    goesBackIf('serial > 0'),
    'crash',
  ],
  [
    'a rejection of an old request lowers nextIndex',
    'replication/more-rejections',
    goesBackIf('serial === 0'),
    'crash',
  ],
  [
    'a rejection lowers nextIndex to matchIndex',
    'replication/rejection-before-any-match',
    goesBackIf('serial === 0 && (peer.next = peer.match + 1) > 0'),
    'crash',
  ],
  [
    'each later term restarts the timer',
    'elections/later-terms-restart-no-timer',
    ['node.ts', "if (hasChanged || role.kind !== 'follower') this", 'this'],
    'rejection-restarts-timer',
  ],
])('the suite finds the bug that %s, and passes without it', async (_, file, edit, rule) => {
  expect(findings(await edited('hobby', [edit]), file)).toContain(rule);
  expect(findings(() => createDesign('hobby'), file)).toEqual([]);
});

test('the suite finds a node whose own timeout renews its trust in a lost leader', async () => {
  const file = 'elections/own-timeout-ends-stickiness';
  const asks = "node.become({ kind: 'pre-candidate', votes: new Set([node.id]) });";
  const renews = `const { leader } = node; ${asks} [node.leader, node.heardAt] = [leader, node.now];`;
  const faulty = await edited('always-pre-vote', [['election.ts', asks, renews]]);
  expect(findings(faulty, file)).toEqual([expect.stringContaining('eventually client 9 got ok')]);
  expect(findings(() => createDesign('always-pre-vote'), file)).toEqual([]);
});

test('the suite finds a follower that hides a replaced tail, and matches it later', async () => {
  const file = 'replication/replaced-tail-stays-gone';
  const faulty = await edited('hobby', [
    [
      'follower.ts',
      'node.log.truncateFrom(index);',
      'node.hidden = node.log.after(index); node.log.truncateFrom(index);',
    ],
    [
      'follower.ts',
      'const { log, on } = node;',
      `const { log, on } = node;
       const hidden = (node.hidden ?? []).filter((one) => one.index > log.last.index);
       if (hidden.some((one) => one.index === previous.index && one.term === previous.term))
         node.append(hidden);`,
    ],
  ]);
  expect(findings(faulty, file)).toEqual(['term-falls-along-log']);
  expect(findings(() => createDesign('hobby'), file)).toEqual([]);
});

/** A leader answers the client that waits for an index. */
function waitsByIndex(comparesEntries: boolean): Habit {
  return () => {
    const waiting = new Map<number, string>();
    let role = '';
    return (output, call) => {
      role = output.status?.role ?? role;
      const appended = output.write?.entries?.at(-1);
      if (call.call === 'propose' && appended) waiting.set(appended.index, call.data);
      if (role !== 'leader' || output.committed === undefined) return output;
      const confirmed = output.committed
        .filter(({ index, data }) => !comparesEntries || data === waiting.get(index))
        .flatMap(({ index }) => waiting.get(index) ?? []);
      return { ...output, confirmed };
    };
  };
}

test('the suite catches a re-elected leader that confirms a write whose entry was replaced', () => {
  const file = 'clients/leads-again';
  expect(findings(server(waitsByIndex(false), ADAPTER_REPORTS), file)).toEqual([
    'uncommitted-write-confirmed',
  ]);
  expect(findings(server(waitsByIndex(true), ADAPTER_REPORTS), file)).toEqual([]);
});
