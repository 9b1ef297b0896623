// The parts of `whitewater lab` that need no Go. test/install/lab.ts runs the whole command.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { BuiltLabAdapter } from '../../apps/cli/lab/build.ts';
import { EXTRA_LAB_SCENARIOS } from '../../apps/cli/lab/drills.ts';
import { SUPPORTED_GO_MINOR } from '../../apps/cli/lab/options.ts';
import { LabResultsFolder } from '../../apps/cli/lab/results.ts';
import { COURSE_RULES_BY_TOPIC } from '../../apps/cli/lab/topics.ts';
import { StudentWording } from '../../apps/cli/lab/wording.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { findRule, LAB_TOPIC_CODES } from '../../sim/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';
import { type Change, CHANGES } from './changes.ts';
import { layOut } from './course.ts';

const BUILT = { rpcs: { 'append-request': 'Replicate' }, timing: { timeoutMs: 300 } };

function wordingFor(cluster: string): StudentWording {
  return new StudentWording(
    BUILT as unknown as BuiltLabAdapter,
    parseFile('a.raft', cluster).tests[0],
  );
}

test.each([
  ['n1 refuses the append-request in tick 12', 'n1 rejects the Replicate at 360 ms'],
  ['no vote-response within 1,000 ticks', 'no RequestVote reply within 30,000 ms'],
  [
    'n0 commits 3@2, but no quorum has it on disk',
    'n0 commits entry 3 (term 2), but no majority has saved it',
  ],
])('a student reads “%s” in other words', (ours, theirs) => {
  expect(wordingFor('cluster of 3').sentence(ours)).toBe(theirs);
});

test('a tick is a share of the election timeout that the scenario names', () => {
  expect(wordingFor('cluster of 3 with electionTimeout 20..40').ms(2)).toBe('30 ms');
});

test('each topic names a figure or the course, and only rules and facts that exist', () => {
  const facts = ['sim/liveness', 'sim/checks/facts'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(`${folder}/${file}`, 'utf8')),
  );
  expect(Object.keys(COURSE_RULES_BY_TOPIC)).toEqual(Object.keys(LAB_TOPIC_CODES));
  for (const [id, { rule }] of Object.entries(COURSE_RULES_BY_TOPIC)) {
    expect(rule).toMatch(/Figures? (2|13)|course/);
    const codes = LAB_TOPIC_CODES[id].filter(
      (code) => code.includes('-') && findRule(code) === undefined,
    );
    for (const code of codes) expect(facts.join()).toContain(`'${code}'`);
  }
});

test('the built-in Raft passes each drill', () => {
  for (const text of EXTRA_LAB_SCENARIOS)
    expect(runTest(parseFile('a.raft', text).tests[0]).verdict, text).toBe('passed');
});

test('the version of Go is that of the kit', () => {
  expect(readFileSync('adapters/go/goroutines/simgo/edits.go', 'utf8')).toContain(
    `\nvar supported = ${SUPPORTED_GO_MINOR}\n`,
  );
});

test('results are beside src, from wherever the command is typed', () => {
  const root = folderWith({ 'src/labrpc/labrpc.go': '', 'src/raft/raft.go': '' });
  const paths = ['.', 'src', 'src/raft'].map(
    (folder) => new LabResultsFolder(folder, undefined, root).path,
  );
  expect(new Set(paths)).toEqual(new Set([`${root}/whitewater-out/lab`]));
});

test.each([
  [['nowhere'], 'nowhere is not a folder'],
  [['--part', 'E'], 'Use A (elections)'],
  [['--hint', 'votedFor'], 'votedFor=myField'],
])('lab %j is a mistake, and writes nothing', async (words, said) => {
  const folder = folderWith({});
  const { status, err } = await whitewater(folder, ['lab', ...words]);
  expect([status, readdirSync(folder)]).toEqual([2, []]);
  expect(err).toContain(said);
});

slow.test('every change applies to the fixture', () => {
  const folder = folderWith({});
  for (const change of Object.keys(CHANGES) as Change[])
    expect(() => layOut(folder, '2021', [change]), change).not.toThrow();
});
