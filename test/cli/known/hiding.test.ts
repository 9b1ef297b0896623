// A list of version 2 hides nothing new, reports what is fixed, and runs only the scenarios that it needs.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadEngine } from '../../../apps/engine/load.ts';
import { withStatementChecksum } from '../../../apps/system/files/seal.ts';
import {
  KNOWN_BUGS_FILE_FORMAT,
  type KnownBugCase,
  type KnownBugEntry,
  type KnownBugListFile,
} from '../../../apps/bugs/known/format.ts';
import { findRule } from '../../../sim/checks/catalogue.ts';
import { FIRST_EXTRA_PROBE } from '../../../sim/common/endpoint.ts';
import type { World } from '../../../sim/index.ts';
import { fuzzSession, localSetup, objectsIn } from '../fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { slow } from '../../setup/tier.ts';
import { inject, type Injected } from './injected.ts';
import { withFewFaults } from './few-faults.ts';

withFewFaults();

/** Defects tell the scenarios apart by their sizes. */
const scenarioOf = (size: number) => `test "a"\ncluster of ${size}\nelect 0\ntick 3\n`;
const SCENARIOS = {
  'two.raft': scenarioOf(2),
  'four.raft': scenarioOf(4),
  // A saved failure, which a list accepts by its signature, without naming it.
  'six.raft': withStatementChecksum(`edition 2.0\n${scenarioOf(6)}`),
};
const ALONE = 'requirements/alone.raft';
const ALONE_NAME = `${ALONE}: a cluster of one elects itself`;
const [VOTE, LACKS, TIMING] = ['vote-for-shorter-log', 'leader-lacks-entry', 'quorum-is-ready'];
const HARM = 'other-entry-applied';
const AFTER_VOTE = { after: [`leader-completeness/${VOTE}`] };

function caseOf(
  rule: string,
  scenario = 'two.raft',
  more: Partial<KnownBugCase> = {},
): KnownBugCase {
  const facts = rule === HARM && { facts: ['other-term'] };
  const property = findRule(rule)?.property ?? '';
  return { property, rule, ...facts, scenario, edition: '2.0', ...more };
}

function entry(title: string, ...cases: KnownBugCase[]): KnownBugEntry {
  return { title, reason: 'a reason', cases };
}

function bySize(defects: Partial<Record<number, readonly Injected[]>>): void {
  inject(({ nodes }) => defects[nodes.length] ?? []);
}

function project(version: 1 | 2 | 3, ...findings: KnownBugEntry[]) {
  const list = {
    ...KNOWN_BUGS_FILE_FORMAT,
    version,
    implementation: { name: 'whitewater' },
    findings,
  };
  const folder = folderWith({ ...SCENARIOS, 'k.json': JSON.stringify(list) });
  return {
    folder,
    list: () => JSON.parse(readFileSync(join(folder, 'k.json'), 'utf8')) as KnownBugListFile,
    type: (...words: string[]) => whitewater(folder, [...words, '--known', 'k.json', '--no-cause']),
  };
}

describe('in the suite', () => {
  slow.test.each([HARM, VOTE])('%s is known only in the tests that name it', async (rule) => {
    bySize({ 1: [rule], 2: [rule] });
    const listed = entry('A', caseOf(rule));
    expect((await project(1, listed).type('suite', ALONE)).status).toBe(0);
    const { type, list } = project(2, listed);
    const unnamed = await type('suite', ALONE);
    expect(unnamed.status).toBe(1);
    expect(unnamed.out).toMatch(/signature of “A”[^]*--update-known/);
    expect((await type('run', join(process.cwd(), 'scenarios', ALONE))).status).toBe(1);
    expect((await type('suite', ALONE, '--update-known')).out).toContain('1 more test for: A');
    expect(list().findings).toEqual([entry('A', { ...caseOf(rule), alsoIn: [ALONE_NAME] })]);
    expect((await type('suite', ALONE)).status).toBe(0);
    bySize({ 2: [rule] });
    await type('suite', ALONE, '--update-known');
    expect(list().findings).toEqual([listed]);
  });

  test.each([
    [1, 20, 0],
    [1, 19, 1],
    [0, 20, 1],
  ] as const)(
    'a list with %i rates and %i other tests gives status %i',
    async (count, tests, status) => {
      bySize({ 1: [VOTE], 2: [VOTE] });
      const alsoIn = Array.from({ length: tests }, (_, at) => `commit/other.raft: ${at}`);
      const { type, list, folder } = project(3, entry('A', { ...caseOf(VOTE), alsoIn }));
      const rates = Array(count).fill({ edition: '0.8', options: 'any', runs: 9, signatures: {} });
      writeFileSync(join(folder, 'k.json'), JSON.stringify({ ...list(), rates }));
      expect((await type('suite', ALONE)).status).toBe(status);
    },
  );

  test('the conversion keeps the details that all tests of a case share', async () => {
    bySize({ 1: [[VOTE, 'a', 'b']], 2: [[VOTE, 'a', 'c']] });
    const { type, list } = project(1, entry('A', caseOf(VOTE)));
    await type('suite', ALONE, '--update-known');
    const converted = caseOf(VOTE, 'two.raft', { details: ['a'], alsoIn: [ALONE_NAME] });
    expect(list().findings).toEqual([entry('A', converted)]);
  });

  test('a listed scenario fails by an unlisted outcome, and is undecided after any other change', async () => {
    const { type } = project(2, entry('A', caseOf(VOTE)));
    bySize({ 2: [VOTE, HARM] });
    const red = await type('suite', ALONE, '--reporter', 'tap');
    expect(red.status).toBe(1);
    expect(red.out).toContain('not ok 2 - two.raft: a');
    bySize({ 2: [LACKS] });
    const stale = await type('suite', ALONE);
    expect(stale.status).toBe(0);
    expect(stale.out).toMatch(/^cannot tell: A \(two.raft: it now fails by/m);
    expect(stale.out).not.toContain('fixed:');
  });

  slow.test.each(['text', 'tap', 'junit', 'markdown'])(
    '%s says once what is fixed',
    async (name) => {
      bySize({ 6: [LACKS] });
      const { type } = project(
        2,
        entry('Torn vote', caseOf(VOTE), caseOf(HARM, 'four.raft')),
        entry('Lost write', caseOf(LACKS, 'six.raft'), caseOf(HARM, 'four.raft')),
      );
      const { out, status } = await type('suite', ALONE, '--reporter', name);
      expect(status).toBe(0);
      expect(out.match(/(partly )?fixed: \w+ \w+|stale:/g)).toEqual(['fixed: Torn vote']);
    },
  );
});

describe('a finding in the reads of the final check, which run in a copy of the world,', () => {
  const isReading = ({ clients }: World): boolean => clients.has(FIRST_EXTRA_PROBE + 1);

  test('stays known after --update-known', async () => {
    inject(() => [VOTE], isReading);
    const { type, list } = project(2, entry('A', caseOf(VOTE, 'four.raft')));
    expect((await type('suite', ALONE)).status).toBe(1);
    await type('suite', ALONE, '--update-known');
    expect(list().findings[0].cases).toMatchObject([{ alsoIn: [ALONE_NAME] }]);
    const { out, status } = await type('suite', ALONE);
    expect(status).toBe(0);
    expect(out).toContain('known in 1 run: A');
  });

  slow.test('is not accepted by a case that is fixed', async () => {
    inject(({ nodes }) => (nodes.length === 6 ? [VOTE] : []), isReading);
    const { out, status } = await project(2, entry('A', caseOf(VOTE))).type('run', 'six.raft');
    expect(status).toBe(1);
    expect(out).toContain('cannot tell: A (its scenarios pass, but');
  });
});

describe('a chain', () => {
  const split = [
    entry('A', caseOf(VOTE)),
    entry('B', caseOf(VOTE, 'four.raft'), caseOf(HARM, 'four.raft', AFTER_VOTE)),
  ];

  test('stays within its entry, and a case needs its details', async () => {
    bySize({ 2: [[VOTE, 'a']], 4: [[VOTE, 'b'], HARM], 6: [[VOTE, 'a', 'c'], HARM] });
    const { type, list } = project(1, ...split);
    expect((await type('run', 'six.raft')).status).toBe(0);
    await type('run', 'two.raft', '--update-known');
    expect(list().findings.map(({ cases }) => cases[0].details)).toEqual([['a'], ['b']]);
    expect((await type('run', 'four.raft')).status).toBe(0);
    const { out, status } = await type('run', 'six.raft', '--json');
    expect(status).toBe(1);
    expect(JSON.parse(out.split('\n')[0])).toMatchObject({
      known: ['A'],
      property: 'state-machine-safety',
    });
    bySize({ 2: [[VOTE, 'a']], 6: [[VOTE, 'c']] });
    expect((await type('run', 'six.raft')).status).toBe(1);
  });

  test.each([1, 2] as const)('has the title of its own entry in version %i', async (version) => {
    bySize({ 2: [HARM], 4: [VOTE, HARM], 6: [VOTE, HARM] });
    const { type } = project(version, split[1], entry('A', caseOf(HARM)));
    expect((await type('run', 'six.raft')).out).toContain('known user-visible failure: B\n');
  });

  test('that crosses entries is made whole by the conversion', async () => {
    bySize({ 2: [VOTE], 4: [VOTE, HARM] });
    const late = caseOf(HARM, 'four.raft', AFTER_VOTE);
    const { type, list } = project(1, split[0], entry('B', late));
    expect((await type('run', 'four.raft')).out).toContain('k.json has version 1');
    expect((await type('run', 'two.raft', '--update-known')).out).toContain('must name its suite');
    expect(list()).toMatchObject({
      version: 3,
      findings: [split[0], entry('B', late, caseOf(VOTE, 'four.raft'))],
    });
    expect((await type('run', 'four.raft')).status).toBe(0);
  });

  test('that is new gets an entry of its own, with its beginning', async () => {
    bySize({ 2: [VOTE], 4: [VOTE, LACKS, HARM] });
    const { type, list } = project(2, split[0]);
    await type('run', 'four.raft', '--update-known');
    const rules = list().findings.map(({ cases }) => cases.map(({ rule }) => rule));
    expect(rules).toEqual([[VOTE], [VOTE, LACKS, HARM]]);
    expect((await type('run', 'four.raft')).status).toBe(0);
  });

  test.each([
    [0, 'too-few-votes', TIMING],
    [1, 'too-few-votes', 'no-leader'],
    [1, 'term-not-durable', TIMING],
  ])('has status %i if a known %s is followed by %s', async (status, known, next) => {
    bySize({ 2: [known], 6: [known, next] });
    const { type } = project(2, entry('A', caseOf(known)));
    expect((await type('run', 'six.raft')).status).toBe(status);
  });
});

slow.describe('a case is verified when a result relies on it', () => {
  const findings = [entry('A', caseOf(VOTE)), entry('B', caseOf(LACKS, 'four.raft'))];

  test.each([1, 2] as const)('by run, in version %i', async (version) => {
    const { type } = project(version, ...findings);
    const sizes = new Set<number>();
    inject(({ nodes }) => (sizes.add(nodes.length), []));
    expect((await type('run', 'six.raft')).status).toBe(0);
    expect([...sizes]).toEqual([6]);
    bySize({ 4: [LACKS], 6: [VOTE] });
    for (const more of [[], ['--trace']]) {
      const { out, status } = await type('run', 'six.raft', ...more);
      expect(status).toBe(1);
      expect(out).toContain('cannot tell: A (its scenarios pass, but');
      expect(out).not.toContain('known violation');
    }
  });

  test('by fuzz, with any number of threads', async () => {
    const { folder } = project(2, ...findings);
    const setup = { ...localSetup(undefined, true), loadEngine };
    const fuzz = async (jobs: number, out: string) => {
      const options = { known: 'k.json', json: true, cause: false, shrink: false };
      const small = { runs: 3, ticks: '5', nodes: '3', jobs, out };
      const summary = objectsIn(await fuzzSession(hostIn(folder), { ...options, ...small }, setup));
      const { status, hash, knownFindings } = summary.at(-1)!;
      return { status, hash, knownFindings };
    };
    inject(({ nodes }) => (nodes.length === 4 ? [] : [VOTE]));
    expect(await fuzz(1, 'a')).toMatchObject({ status: 0, knownFindings: { fixed: [] } });
    inject(({ nodes }) => (nodes.length === 4 ? [] : nodes.length === 2 ? [VOTE] : [LACKS]));
    const one = await fuzz(1, 'b');
    expect(one).toMatchObject({
      status: 1,
      knownFindings: { seen: [], undecided: [{ entry: 1 }] },
    });
    expect(await fuzz(3, 'c')).toEqual(one);
  });
});
