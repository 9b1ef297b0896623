// Stored input from older and newer versions gives the same run, or says why not.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { formatSource, parseFile, Session, TestRun } from '../../dsl/index.ts';
import { readReplayId, type RunSpec, formatReplayId } from '../../fuzz/index.ts';
import { createCluster } from '../../index.ts';
import { EDITION_NAMES, NEWEST_EDITION } from '../../sim/index.ts';
import { decodeLink } from '../../apps/page-data/index.ts';
import { objectsIn } from '../cli/fuzz/local-workers.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';
import { fuzz, newProgress, OLD_PROGRESS, released, traceOf, VERSION } from './samples.ts';

const SPEC: RunSpec = { seed: '1', profile: 'clients', overrides: { ticks: 5 } };

describe('an edition', () => {
  test('holds below its line, and the option holds above it', () => {
    const { tests } = parseFile('a', 'cluster of 1\nedition 0.6\ncluster of 1\ncluster of 1');
    const editions = (edition?: '0.1') =>
      tests.map((each) => new TestRun(each, { edition }).scope.world.edition);
    expect(editions()).toEqual([NEWEST_EDITION, '0.6', '0.6']);
    expect(editions('0.1')).toEqual(['0.1', '0.6', '0.6']);
  });

  test('holds for later clusters at the prompt', () => {
    const session = new Session({ name: 'prompt', edition: '0.5' });
    for (const line of ['edition 0.6', 'cluster of 1', 'tick', 'cluster of 2', 'cluster of 3']) {
      expect(session.offer(line).kind).toBe('taken');
      while (!session.advance(10)) continue;
    }
    expect(session.currentRun.scope.world.edition).toBe('0.6');
    expect(session.scenario()?.match(/edition .*/g)).toEqual(['edition 0.6']);
  });

  test('that is newer is refused with the version that it needs', async () => {
    const { diagnostics } = parseFile('a', 'edition 9.10\ncluster of 1\nteleport 0');
    expect(diagnostics.map(({ message }) => message)).toMatchInlineSnapshot(`
      [
        "edition 9.10 needs Whitewater 9.10.0 or newer",
      ]
    `);
    expect(() => createCluster({ edition: '9.10' as never })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: a cluster cannot have these options: edition 9.10 needs Whitewater 9.10.0 or newer]`,
    );
    expect((await whitewater(folderWith({}), ['fuzz', '--edition', '9.10'])).err)
      .toMatchInlineSnapshot(`
      "whitewater: edition 9.10 needs Whitewater 9.10.0 or newer
      hint: the newest that this version knows is --edition <newest>
      "
    `);
  });

  test.each(['elect', 'edition', 'stage'])('leaves an older definition of %s alone', (word) => {
    const text = `edition 0.5\nuse "b"\ncluster of 3\n${word} Foo 2\n`;
    const { tests } = parseFile('a', text, { read: () => `define ${word} $a $b\nend` });
    expect(tests[0].statements[0].action.kind).toBe('call');
    expect(formatSource('a', text)).toEqual({ ok: true, text });
  });
});

describe('a replay id', () => {
  test.each(EDITION_NAMES)('keeps edition %s, also in its plan', async (edition) => {
    const folder = folderWith({});
    await whitewater(folder, [
      'replay',
      formatReplayId(VERSION, { ...SPEC, edition }),
      '--save',
      'a.raft',
    ]);
    expect(readFileSync(join(folder, 'a.raft'), 'utf8')).toContain(`\nedition ${edition}\n`);
  });

  test('of 0.5.0 runs, and says that its run may have changed', async () => {
    const spec = { ...SPEC, edition: '0.5' } as const;
    const ticket = formatReplayId('0.5.0', spec);
    expect(readReplayId(ticket)).toEqual({ ok: true, version: '0.5.0', spec });
    expect(await whitewater(folderWith({}), ['replay', ticket])).toMatchObject({
      status: 0,
      err: expect.stringMatching(/this run may differ.*since edition 0\.5/s) as unknown,
    });
  });

  test.each(['0.1.0', '9.10.0'])(
    'of %s is refused, also with an unknown profile',
    async (version) => {
      const refusals = new Set<string>();
      for (const profile of ['clients', 'calm']) {
        const ticket = formatReplayId(version, { ...SPEC, profile: profile as never });
        for (const command of ['replay', 'view', 'diagram']) {
          const { status, out, err } = await whitewater(folderWith({}), [command, ticket]);
          refusals.add(err);
          expect([status, out]).toEqual([2, '']);
        }
      }
      expect([...refusals]).toMatchSnapshot();
    },
  );

  test('says that its planted bug is missing, in JSON too', async () => {
    const ticket = formatReplayId(VERSION, SPEC, undefined, 'a-bug');
    const { out, err } = await whitewater(folderWith({}), ['replay', ticket, '--json']);
    expect(err).toContain('--bug fixtures/bugs/a-bug');
    expect((JSON.parse(out) as { warnings: string[] }).warnings).toMatchInlineSnapshot(`
      [
        "this replay id was made with the planted bug a-bug, so this is another run; name its folder, as in --bug fixtures/bugs/a-bug",
      ]
    `);
  });
});

describe('a session', () => {
  const interrupted = (): string =>
    folderWith({ [OLD_PROGRESS]: released(`campaign/${OLD_PROGRESS}`) });

  slow.test(
    'of 1.2.0 opens only in its edition, and starts again where a correction has changed its runs',
    async () => {
      const name = 'everything-1-2dfa899b.progress.json';
      const text = readFileSync(`fixtures/released/1.2.0/campaign/${name}`, 'utf8');
      const { runs } = (JSON.parse(text) as { totals: { runs: number } }).totals;
      const folder = folderWith({ [name]: text });
      expect((await fuzz(folder, { edition: '0.6' })).err).toMatchInlineSnapshot(`
      "whitewater: the fuzz session in everything-1-<sum>.progress.json was interrupted in edition 1.2
      hint: to continue it, leave out --edition
      or start the fuzz session again with --fresh, or name another folder with --out
      "
    `);
      const { err } = await fuzz(folder, { runs: runs + 1 });
      expect(err).toContain(`another hash since the upgrade from Whitewater 1.2.0 to ${VERSION}`);
    },
  );

  slow.test('continues in the edition in which it began', async () => {
    const { name, text } = await newProgress('1.2');
    const { runs } = (JSON.parse(text) as { totals: { runs: number } }).totals;
    const folder = folderWith({ [name]: text });
    const [head] = objectsIn(await fuzz(folder, { runs: runs + 1, json: true }));
    expect(head).toMatchObject({ edition: '1.2', resumed: runs });
    expect(readdirSync(folder)).toEqual([]);
  });

  slow.test('of 0.5.0 starts again, and names the upgrade that has changed its runs', async () => {
    const { err } = await fuzz(interrupted(), { runs: 32 });
    expect(err).toContain(`another hash since the upgrade from Whitewater 0.5.0 to ${VERSION}`);
  });

  test('says that it does not continue one with other options', async () => {
    const folder = interrupted();
    const [head] = objectsIn(await fuzz(folder, { ticks: '5', json: true }));
    expect(head).toMatchObject({
      edition: NEWEST_EDITION,
      warnings: [expect.stringContaining(OLD_PROGRESS)],
    });
    expect(readdirSync(folder)).toEqual([OLD_PROGRESS]);
  });

  test('continues after a tool has rewritten its JSON', async () => {
    const { name, text } = await newProgress();
    const reversed = Object.fromEntries(Object.entries(JSON.parse(text) as object).reverse());
    const folder = folderWith({ [name]: `\uFEFF${JSON.stringify(reversed, null, 2)}` });
    expect(await fuzz(folder)).toMatchObject({ status: 0, err: '' });
  });

  test('of a newer version is refused', async () => {
    const { name, text } = await newProgress();
    const { err } = await fuzz(folderWith({ [name]: text.replace(VERSION, '9.1.0') }));
    expect(err).toMatchInlineSnapshot(`
      "whitewater: the fuzz session in everything-1-<sum>.progress.json needs Whitewater 9.1.0 or newer, and this is <version>
      hint: upgrade Whitewater
      or start the fuzz session again with --fresh, or name another folder with --out
      "
    `);
  });

  test('of 0.1.0 is refused, and --fresh leaves it alone', async () => {
    const folder = folderWith({
      'campaign.jsonl': readFileSync('fixtures/stored/0.1.0.campaign.jsonl'),
    });
    expect((await fuzz(folder)).err).toMatchInlineSnapshot(`
      "whitewater: the fuzz session in campaign.jsonl is from version 0.1.0, whose random runs <version> cannot repeat
      hint: commit 0be6c9f runs it: in a clone, type git checkout 0be6c9f, then npm ci
      its recorded run still works: whitewater run FILE.plan.raft
      or start the fuzz session again with --fresh, or name another folder with --out
      "
    `);
    expect((await fuzz(folder, { fresh: true })).status).toBe(0);
    expect(readdirSync(folder)).toEqual(['campaign.jsonl']);
  });
});

test('a saved failure may be commented and get other line ends, but not lose a line', async () => {
  const text = withStatementChecksum('edition 0.6\ncluster of 1\ntick 5\n');
  const folder = folderWith({
    'a.raft': `# mine\n${text}`.replaceAll('\n', '\r\n'),
    'b.raft': text.slice(0, -7),
  });
  const { out, err } = await whitewater(folder, ['run']);
  expect((out + err).match(/^\w+(?=.*cut off or changed)/gm)).toEqual(['b']);
});

test('a trace of 0.1.0 opens whole, and a newer one is refused', async () => {
  const text = readFileSync('fixtures/stored/0.1.0.trace.jsonl', 'utf8');
  expect(text).toContain('"node":"judge"');
  const { notices, recorded } = await traceOf(text);
  expect([notices, recorded.result.verdict]).toEqual([[], 'passed']);
  expect(recorded.events).toHaveLength(text.trim().split('\n').length - 2);
  expect((await traceOf(text.replaceAll('\n', '\r'))).recorded).toEqual(recorded);
  await expect(traceOf(text.replace('0.1.0', '9.1.0'))).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: This trace needs Whitewater 9.1.0 or newer, and this is <version>. Upgrade to open it.]`,
  );
});

test('a link of 0.5.0 says that its run may have changed, and a newer one is refused', async () => {
  const link = released('link.txt').trim();
  expect(await decodeLink(link, VERSION)).toMatchObject({
    link: { scenario: { seed: '7' } },
    problem: { kind: 'other-version', sentence: expect.stringContaining('may differ') as unknown },
  });
  const { err } = await whitewater(folderWith({}), ['play', link.replace('0.5.0', '9.1.0')]);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: This link needs Whitewater 9.1.0 or newer, and this is <version>. Upgrade to open it.
    "
  `);
});
