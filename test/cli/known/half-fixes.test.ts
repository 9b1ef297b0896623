// A bug is called fixed only if its scenarios also pass with one more fault, and only its own failures speak against that.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withStatementChecksum } from '../../../apps/system/files/seal.ts';
import { KNOWN_BUGS_FILE_FORMAT, type KnownBugCase } from '../../../apps/bugs/known/format.ts';
import type { KnownBugSummary } from '../../../apps/bugs/known/summary.ts';
import { findRule } from '../../../sim/checks/catalogue.ts';
import type { World } from '../../../sim/index.ts';
import { withoutThreads } from '../fuzz/local-workers.ts';
import { objectsOf } from '../odd-library.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { slow } from '../../setup/tier.ts';
import { inject, type Injected } from './injected.ts';

const [OWN, OTHER, CORRUPTING] = ['term-falls', 'commit-falls', 'vote-for-shorter-log'];
const SCENARIO = 'cluster of 1\nelect 0\nclient a\ntick 3\n';

function caseOf(rule: string, scenario: string, more: Partial<KnownBugCase> = {}): KnownBugCase {
  return { property: findRule(rule)?.property ?? '', rule, scenario, seenWith: '2.0.0', ...more };
}

/** The scenario of the first entry passes, and shows `afterRestart` with a crash. That of the second shows `inPair`. */
function breaks(afterRestart: readonly Injected[], inPair: readonly Injected[] = []): void {
  const hasRestarted = ({ nodes: [node], now }: World) =>
    node.life.incarnation > 1 && now === node.life.since + 1;
  inject(
    ({ nodes }) => (nodes.length === 2 ? inPair : afterRestart),
    (world) => (world.nodes.length === 2 ? world.now === 2 : hasRestarted(world)),
  );
}

function project(other: KnownBugCase[] = [], more: object = {}, scenario = SCENARIO) {
  const findings = [[caseOf(OWN, 'own.raft')], other]
    .filter((cases) => cases.length > 0)
    .map((cases, at) => ({ title: 'AB'[at], reason: 'a reason', cases }));
  const folder = folderWith({
    'own.raft': scenario,
    'pair.raft': 'cluster of 2\ntick 3\n',
    'k.json': JSON.stringify({
      ...KNOWN_BUGS_FILE_FORMAT,
      implementation: { name: 'whitewater' },
      findings,
      ...more,
    }),
  });
  const run = (...typed: string[]) =>
    whitewater(folder, ['run', 'own.raft', '--known', 'k.json', '--no-cause', ...typed]);
  const summary = async (...typed: string[]) =>
    objectsOf(await run('--json', ...typed)).at(-1)!.knownFindings as KnownBugSummary;
  return { folder, run, summary };
}

describe('an entry of a list', () => {
  slow.test('is fixed if nothing shows it, and the report says what was checked', async () => {
    const { fixed } = await project().summary();
    expect(fixed).toMatchObject([{ entry: 0, checked: { scenarios: 1, seeds: 11 } }]);
    expect(fixed?.[0].checked?.faults).toBeGreaterThan(5);
  });

  slow.test(
    'is not fixed if one more fault shows it, and an update keeps that run as its scenario',
    async () => {
      breaks([OWN]);
      const { run, summary } = project();
      expect((await run()).out.split('\n').slice(2, 6)).toMatchInlineSnapshot(`
        [
          "not fixed: A (own.raft still shows it with \`disk 0 fails next write\` in tick 18)",
          "to see that run, type whitewater run whitewater-out/not-fixed/own-2273bca7.raft",
          "to add such a run to k.json as a scenario, add --update-known",
          "",
        ]
      `);
      expect(await summary('--update-known')).toMatchObject({ added: 1, fixed: [] });
      const { unfixed, ...again } = await summary('--update-known');
      expect([unfixed, again]).toMatchObject([undefined, { added: 0, fixed: [] }]);
    },
  );

  slow.test(
    'is undecided if one more fault leads to a failure that no entry has, which the command then shows',
    async () => {
      breaks([OTHER]);
      withoutThreads();
      const { folder, summary } = project();
      const { fixed, undecided } = await summary();
      const command = 'whitewater fuzz own.raft --known k.json';
      expect([fixed, undecided]).toMatchObject([[], [{ entry: 0, command }]]);
      const words = [
        ...command.split(' ').slice(1),
        '--no-shrink',
        '--no-cause',
        '--bail',
        '--json',
      ];
      const bugs = objectsOf(await whitewater(folder, words)).filter(({ type }) => type === 'bug');
      expect(bugs).toMatchObject([{ key: expect.stringContaining(OTHER) as string }]);
    },
  );

  slow.test.each<[string, KnownBugCase, Injected[], Injected[]]>([
    ['another entry has its signature', caseOf(OTHER, 'pair.raft'), [OTHER], [OTHER]],
    [
      'another entry that still shows has the same signature',
      caseOf(OWN, 'pair.raft'),
      [OWN],
      [OWN],
    ],
    [
      'another entry names more of its circumstances',
      caseOf(OWN, 'pair.raft', { details: ['a-detail'] }),
      [[OWN, 'a-detail']],
      [[OWN, 'a-detail']],
    ],
    [
      'another entry has made the nodes disagree before',
      caseOf(CORRUPTING, 'pair.raft'),
      [CORRUPTING, OWN, OTHER],
      [CORRUPTING],
    ],
  ])('is fixed in spite of a failure if %s', async (_, other, afterRestart, inPair) => {
    breaks(afterRestart, inPair);
    expect((await project([other]).summary()).fixed).toMatchObject([{ entry: 0 }]);
  });

  slow.test('is fixed if another entry fits by other circumstances, even by fewer', async () => {
    breaks([[OWN, 'one', 'two', 'three']], [[OWN, 'three']]);
    const findings = [
      { reason: 'A', cases: [caseOf(OWN, 'own.raft', { details: ['one', 'two'] })] },
      { reason: 'B', cases: [caseOf(OWN, 'pair.raft', { details: ['three'] })] },
    ];
    expect((await project([], { findings }).summary()).fixed).toMatchObject([{ entry: 0 }]);
  });

  slow.test(
    'is not fixed if the scenario of another entry shows it with one more fault',
    async () => {
      breaks([OTHER]);
      const summary = await project([caseOf(OTHER, 'pair.raft')]).summary('--update-known');
      const command = 'whitewater fuzz own.raft --known k.json';
      expect(summary).toMatchObject({ fixed: [{ entry: 0 }], undecided: [{ entry: 1, command }] });
    },
  );

  slow.test(
    'is undecided, like another with its signature, if that shows although both seem fixed',
    async () => {
      breaks([OWN]);
      const summary = await project([caseOf(OWN, 'pair.raft')]).summary('--update-known');
      expect(summary).toMatchObject({ fixed: [], undecided: [{ entry: 0 }, { entry: 1 }] });
    },
  );

  test.each([
    [
      '--profile clients',
      'whitewater fuzz --edition 0.8 --profile clients --runs 116 --known k.json',
    ],
    ['--profile clients --adapter other', 'whitewater fuzz own.raft --known k.json'],
  ])('that needs its seed names a search, if its rates are for `%s`', async (options, command) => {
    const signatures = { [`${findRule(OWN)?.property ?? ''}/${OWN}`]: 5 };
    const rates = [{ edition: '0.8', options, runs: 100, signatures }];
    const { undecided } = await project([], { rates }, `seed 7\n${SCENARIO}`).summary();
    expect(undecided).toMatchObject([{ command }]);
  });
});

describe('a saved failure', () => {
  function session() {
    withoutThreads();
    const key = `${findRule(OWN)?.property ?? ''}/${OWN}`;
    const folder = folderWith({
      'out/bug.raft': withStatementChecksum(`edition 0.8\n${SCENARIO}# Bug: ${key}\n`),
    });
    const words =
      'fuzz --out out -p clients --nodes 3 --ticks 5 --pace steady -n 1 --no-cause --json';
    return async () => {
      const ended = await whitewater(folder, words.split(' '));
      const found = objectsOf(ended).find(({ type }) => type === 'recheck');
      return { folder, status: ended.status, ...found };
    };
  }

  test('is not fixed if one more fault shows its bug, and that run is saved', async () => {
    breaks([OWN]);
    const { folder, ...ended } = await session()();
    const scenario = join('out', 'bug-with-a-fault.raft');
    expect(ended).toMatchObject({ status: 1, answer: 'still-fails', scenario });
    expect(readFileSync(join(folder, scenario), 'utf8')).toContain('# the added fault');
    expect((await whitewater(folder, ['run', scenario, '--no-cause'])).status).toBe(1);
  });

  slow.test('is undecided if one more fault leads to a failure that nothing explains', async () => {
    breaks([OTHER]);
    const command = `whitewater fuzz ${join('out', 'bug.raft')}`;
    expect(await session()()).toMatchObject({ status: 0, answer: 'cannot-tell', command });
  });
});
