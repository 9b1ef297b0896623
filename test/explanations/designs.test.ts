// A report says what a library's design has to do with a failure, and shows the configurations.

import { describe, expect, test } from 'vitest';
import { CORE, type RaftFactory } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { inStandardRaftTerms, renderState } from '../../sim/view/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { runCase } from '../checks/case.ts';
import { failed, judge } from './failing-runs.ts';

const design = (name: string) => new Adapter(() => connectionTo(() => createDesign(name)));

const ELECT = 'elect 0; tick until all follow 0';
const LED = `cluster of 3; ${ELECT}`;

/** The failure of some lines, whose sentences the oracle must agree with. */
function failureOf(lines: string, raft?: RaftFactory) {
  const run = failed(lines.replaceAll('; ', '\n'), raft);
  expect(judge(run).filter(({ verdict }) => verdict === 'false')).toEqual([]);
  const { why, reasons = [], state, statement } = run.failure;
  const codes = reasons.flat().map(({ code }) => code);
  return { why, codes, table: renderState(state, { statement }).join('\n') };
}

test.each(['1.config is {0 1 2 3}', '4 not in 1.config'])(
  'a failed `check %s` is explained by a configuration entry that is not applied yet',
  (condition) => {
    const lines = `cluster of 5; ${ELECT}; partition 0 1 | 2 3 4; remove 4; tick 5; check ${condition}`;
    const { codes, table } = failureOf(lines, design('members-on-apply'));
    expect(codes[0]).toBe('change-not-applied');
    expect(table).toMatch(/^n1 .* \{0 1 2 3 4\} +2@1 not committed \(not applied\)$/m);
  },
);

test('a library that keeps more of its log than it was told to is not advised to compact', () => {
  const can = new Set([...CORE.about.can].filter((name) => name !== 'exact-snapshots'));
  const { failure } = runCase(
    {
      given: `${LED}; crash 2; client a b; tick 9`,
      lines: 'compact 0; restart 2; tick 20; check 2 received a snapshot',
      bug: { compactLog: () => undefined },
      declares: { can },
    },
    'fast',
    { plan: false },
  );
  expect(failure?.reasons?.[0].map(({ code }) => code)).toEqual([
    'caught-up-by-log',
    'compacts-inexactly',
  ]);
});

test('the explanation says that an accepted leadership transfer was later abandoned', () => {
  const { why } = failureOf(
    `${LED}; crash 2; allow error timed-out: transfer leadership to 2; tick 30; check 0.config is {0}`,
  );
  expect(why.find((reason) => reason.includes('transfer'))).toMatchInlineSnapshot(
    `"operator.1 (transfer leadership to n2) was accepted in tick 28, which means only that the transfer began; n0 gave up transferring leadership to n2 in tick 36"`,
  );
});

describe('the table of nodes in a failure report', () => {
  test('shows each configuration and its entry after a change, also of a node that is down', () => {
    const lines = `${LED}; isolate 2; reconfigure to {0 2 3}; tick until 1.oldConfig is {0 1 2}`;
    expect(failureOf(`${lines}; crash 0; check one leader`).table).toMatchInlineSnapshot(`
      "node  state     term  log  commit  configuration             its entry
      n0    down         1  2@1       -  joint {0 1 2} to {0 2 3}  2@1 on its disk
      n1    follower     1  2@1       1  joint {0 1 2} to {0 2 3}  2@1 not committed
      n2    follower     1  1@1       1  {0 1 2}                   -
      n3    follower     1  -         0  -                         -"
    `);
  });

  test('omits unchanged configurations unless the failed check is about them', () => {
    const titles = (check: string) => failureOf(`${LED}; ${check}`).table.split('\n')[0];
    expect(titles('check 0.config is {0}')).toMatch(/ configuration$/);
    expect(titles('check no leader')).not.toContain('configuration');
  });
});

test.each([
  ['n1 allows the read operator1986.1 early', 'n1 allows the final check’s read early'],
  ['n1 rejects the command probe.1', 'n1 rejects the final check’s write'],
  ['request probe.1 takes effect twice', 'the final check’s write takes effect twice'],
  ['n1 answers probe.1: done', 'n1 answers the final check’s write: done'],
  ['n1 answers operator2048.1: done', 'n1 answers the final check’s write: done'],
  ['n1 answers operator2.1: done', 'n1 answers operator2.1: done'],
])(
  'reports replace the final check’s internal request ids with plain words: %s',
  (inTrace, inReports) => {
    expect(inStandardRaftTerms(inTrace)).toBe(inReports);
  },
);
