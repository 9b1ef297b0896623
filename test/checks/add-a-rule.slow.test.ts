// Follows "How to add a rule" in sim/checks/README.md in a separate build, and tests the example rule.

import { expect, it } from 'vitest';
import type { Exploration } from '../../sim/explore/index.ts';
import type * as Coverage from '../../sim/checks/coverage.ts';
import { CORE } from '../../sim/index.ts';
import { blocksOf } from '../../tools/docs/pages.ts';
import type * as Bugs from './bugs.ts';
import type * as Cases from './case.ts';
import { withRule } from './extended.ts';

const CODE = 'announces-beyond-log';

function blockFor(file: string): string {
  const [block] = blocksOf('sim/checks/README.md').filter(
    ({ word }) => word === `sim/checks/rules/${file}`,
  );
  return block.text.replace(/^ {3}/gm, '');
}

const line = blockFor('index.ts');
const { LED, missends, outcomeOf, ruleCoverage, rulesOff, runCase } = await withRule<
  typeof Bugs & typeof Cases & typeof Coverage
>(
  ['test/checks/case.ts', 'test/checks/bugs.ts', 'sim/checks/coverage.ts'],
  line,
  blockFor(`${CODE}.ts`),
);
const bug = missends('append-request', { leaderCommit: 9 });

it('registering the README’s example rule takes one line', () => {
  expect(line.trim().split('\n')).toHaveLength(1);
});

it.each(['fast', 'general', 'adapter'] as const)(
  'the example rule fails a Raft with the bug and passes one without it, on the %s path',
  (path) => {
    const outcomes = [{}, bug].map((one) =>
      outcomeOf(runCase({ given: LED, lines: 'client a; tick 4', bug: one }, path)),
    );
    expect(outcomes).toEqual(['passed', CODE]);
  },
);

it.each([
  [false, 'the core'],
  [true, 'whole worlds'],
])(
  '`explore` checks the example rule, which fires only with the bug (whole worlds: %s)',
  (worlds, over) => {
    const searches: Exploration[] = [];
    const explore = { worlds, onStart: (search: Exploration) => void searches.push(search) };
    const outcomes = [{}, bug].map((one) =>
      outcomeOf(
        runCase({ given: 'cluster of 2', lines: 'explore 1 campaign', bug: one }, 'fast', {
          explore,
        }),
      ),
    );
    expect(outcomes).toEqual(['passed', CODE]);
    expect(searches).toMatchObject([
      { over, status: 'exhausted' },
      { over, status: 'found' },
    ]);
  },
);

it('the rule coverage lists the example rule, and counts its exemption', () => {
  const given = `${LED}; disk 0 slow 9; client a; tick 2`;
  const { waived = [] } = runCase({ given, lines: 'tick 2; no convergence', bug });
  const lineOf = (names: readonly string[]) =>
    ruleCoverage({
      runs: 1,
      off: rulesOff(CORE.about),
      waived: Object.fromEntries(names.map((name) => [name, 1])),
      gaps: [],
    }).at(-1);
  expect(lineOf([])).toEqual({
    rule: CODE,
    evidence: 'act',
    property: 'commit-durability',
    status: 'checked',
  });
  expect(lineOf(waived)).toMatchObject({
    status: 'waived',
    waivers: [{ waiver: 'during-write', runs: 1 }],
  });
});
