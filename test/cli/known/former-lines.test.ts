// Lists of known bugs outlast changes to the lines of the suite, and to the moments of rules.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { loadEngine } from '../../../apps/engine/load.ts';
import {
  KNOWN_BUGS_FILE_FORMAT,
  type KnownBugCase,
  type KnownBugListFile,
} from '../../../apps/bugs/known/format.ts';
import { loadRewordedStatements } from '../../../apps/bugs/known/former-lines.ts';
import { KnownBugList } from '../../../apps/bugs/known/list.ts';
import { TestRun } from '../../../dsl/index.ts';
import {
  findReplacementViolation,
  patternsOfRewordedStatement,
} from '../../../dsl/migrations/index.ts';
import { long, slow } from '../../setup/tier.ts';
import { breakTimers } from '../../sim/broken-timers.ts';
import { folderWith } from '../surroundings.ts';

const ALONE: KnownBugCase = {
  property: 'statement',
  rule: 'tick until 0.state is leader',
  after: ['responsiveness/unanswered-read'],
  scenario: 'whitewater:scenarios/requirements/alone.raft',
  seenWith: '2.0.0',
};

/** A list with one case, verified on a Raft that never campaigns. */
async function verified(one: KnownBugCase) {
  const findings = [{ reason: 'no timers', cases: [one] }];
  const list = {
    ...KNOWN_BUGS_FILE_FORMAT,
    version: 1,
    implementation: { name: 'whitewater' },
    findings,
  };
  const folder = folderWith({ 'known.json': JSON.stringify(list) });
  const engine = await loadEngine();
  class BrokenTimersRun extends TestRun {
    constructor(...given: ConstructorParameters<typeof TestRun>) {
      super(...given);
      breakTimers(this.scope.world);
    }
  }
  const known = new KnownBugList(
    'known.json',
    { updateKnown: true },
    { ...engine, runner: engine.runner.with({ build: { TestRun: BrokenTimersRun } }) },
    folder,
  );
  await known.verify();
  known.save();
  return {
    known,
    saved: JSON.parse(readFileSync(join(folder, 'known.json'), 'utf8')) as KnownBugListFile,
  };
}

test('a case follows its line, whatever broke before it, and is saved with the present text', async () => {
  const { known, saved } = await verified(ALONE);
  const rule = 'eventually 0.state is leader';
  expect(known.patterns).toMatchObject([{ rule, after: [] }]);
  expect(saved.findings[0].cases).toEqual([{ ...ALONE, rule, after: undefined }]);
});

slow.test('it accepts no other line', async () => {
  const { known } = await verified({ ...ALONE, rule: 'tick until one leader' });
  expect(known.patterns).toMatchObject([{ rule: 'tick until one leader' }]);
  expect(known.summary({})).toMatchObject({ fixed: [], undecided: [{ entry: 0 }] });
});

test('a case goes on counting if the rule before it is no longer reported', async () => {
  const folder = folderWith({ 'a.raft': 'cluster of 1\ncheck one leader\n' });
  const rule = 'check one leader';
  const { known, saved } = await verified({ ...ALONE, rule, scenario: join(folder, 'a.raft') });
  expect(known.patterns).toMatchObject([{ rule, after: [] }]);
  expect(saved.findings[0].cases[0].after).toBeUndefined();
});

test('a wrong acknowledgement can become a truncation, and nothing else', () => {
  const of = (rule: string) => ({ property: 'durable-promises', rule, facts: [], after: [] });
  const [listed, cut] = [of('acknowledges-other-entries'), of('acknowledged-entry-removed')];
  expect(findReplacementViolation(listed, [of('vote-not-durable'), cut])).toEqual(cut);
  expect(findReplacementViolation(listed, [of('vote-not-durable')])).toBeUndefined();
  expect(findReplacementViolation(cut, [{ ...cut, facts: ['by-snapshot'] }])).toBeUndefined();
});

test('the second of two equal lines can become the first, and a refusal stays', () => {
  const line = { property: 'statement', rule: 'check 2.votedFor is 0', after: [] };
  const listed = { ...line, facts: ['occurrence-2', 'refused'] };
  const reworded = loadRewordedStatements()['elections/one-vote-per-term.raft'];
  expect(patternsOfRewordedStatement(listed, reworded)).toEqual([
    listed,
    { ...line, facts: ['refused'] },
  ]);
});

/** For each test of a file, its lines as lists name them. */
function linesOf(path: string): string[][] {
  const tests = readFileSync(path, 'utf8').split(/^(?=test ")/m);
  return tests.map((text) => {
    const lines = text.split('\n').map((line) => line.split('#', 1)[0].trim());
    return lines.flatMap((line, at) => {
      const earlier = lines.slice(0, at).filter((other) => other === line).length;
      if (/^($|>|mark |tick \d)/.test(line)) return [];
      return earlier === 0 ? line : `${line} #${earlier + 1}`;
    });
  });
}

test('each successor is a line of its scenario', () => {
  for (const [name, pairs = []] of Object.entries(loadRewordedStatements())) {
    const lines = linesOf(`scenarios/${name}`).flat();
    expect(
      pairs.filter(([, line]) => !lines.includes(line)),
      name,
    ).toEqual([]);
  }
});

// Lists exist since that release.
long.test('each line of 0.6.0 is still there, or has a successor', () => {
  const folder = folderWith({});
  execFileSync('tar', ['xzf', 'fixtures/released/0.6.0/scenarios.tar.gz', '-C', folder]);
  const names = globSync('*/*.raft', { cwd: join(folder, 'scenarios') });
  expect(names.length).toBeGreaterThan(300);
  for (const name of names) {
    const present = linesOf(`scenarios/${name}`);
    const renamed = loadRewordedStatements()[name]?.map(([former]) => former) ?? [];
    const lost = linesOf(join(folder, 'scenarios', name)).flatMap((lines, at) => {
      // If one of several equal lines has gone, the others may have another number.
      const count = (all: readonly string[] = [], line: string): number =>
        all.filter((other) => other.split(' #')[0] === line.split(' #')[0]).length;
      return lines.filter((line) => count(lines, line) !== count(present.at(at), line));
    });
    expect(
      lost.filter((line) => !renamed.includes(line)),
      name,
    ).toEqual([]);
  }
});
