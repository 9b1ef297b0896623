// A new bug with the signature of a listed one shows as a rise of that signature's rate.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { KNOWN_BUGS_FILE_FORMAT, type KnownBugListFile } from '../../../apps/bugs/known/format.ts';
import { significantRateRisesIn } from '../../../apps/bugs/known/rates.ts';
import type { KnownBugSummary } from '../../../apps/bugs/known/summary.ts';
import { withoutThreads } from '../fuzz/local-workers.ts';
import { objectsOf } from '../odd-library.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { inject } from './injected.ts';

describe('the threshold', () => {
  const KIND = { edition: '0.8', options: '' } as const;

  /** With so many signatures in the list. */
  function isRed(count: number, runs: number, recorded: number, of = 1000, all = 1): boolean {
    const others = Array.from({ length: all - 1 }, (_, at) => [`other-${at}`, 0] as const);
    const signatures = { ...Object.fromEntries(others), a: recorded };
    const sample = { ...KIND, runs, signatures: { a: { runs: count, first: 0 } } };
    return significantRateRisesIn(sample, { ...KIND, runs: of, signatures }).length > 0;
  }

  /** The chance of each count. */
  function binomial(runs: number, rate: number): number[] {
    let log = runs * Math.log1p(-rate);
    return Array.from({ length: runs + 1 }, (_, count) => {
      const chance = Math.exp(log);
      log += Math.log(((runs - count) / (count + 1)) * (rate / (1 - rate)));
      return chance;
    });
  }

  /** Over both counts, the recorded one and that of the session. What is too unlikely to try counts as red. */
  function falseAlarmChance(rate: number, runs: number, of: number, all: number): number {
    const now = binomial(runs, rate);
    let least = 0;
    return binomial(of, rate).reduce((sum, chance, recorded) => {
      if (chance < 1e-12) return sum + chance;
      while (least <= runs && !isRed(least, runs, recorded, of, all)) least += 1;
      return sum + chance * now.slice(least).reduce((tail, one) => tail + one, 0);
    }, 0);
  }

  test.each([
    [12, 1000, 1],
    [200, 1000, 1],
    [200, 1000, 40],
    [1000, 1000, 15],
    [2000, 50, 15],
  ])(
    'chance trips under 1 in 1,000 sessions of %i runs, against %i, with %i signatures',
    (runs, of, all) => {
      for (const rate of [0.0003, 0.001, 0.003, 0.01, 0.03, 0.1, 0.5, 0.9])
        expect(all * falseAlarmChance(rate, runs, of, all)).toBeLessThan(0.001);
    },
  );

  test('a push of 200 runs notices 6 runs instead of none, and 19 instead of 5', () => {
    const least = (recorded: number) =>
      [...Array(200).keys()].find((count) => isRed(count, 200, recorded, 1000, 40));
    expect([0, 25].map(least)).toEqual([6, 19]);
  });

  test('a small rise is no failure, however well it is proved', () => {
    expect(isRed(150_000, 1_000_000, 10_000, 100_000)).toBe(false);
    expect(isRed(250_000, 1_000_000, 10_000, 100_000)).toBe(true);
  });
});

describe('a fuzz session', () => {
  const RULE = { property: 'leader-completeness', rule: 'vote-for-shorter-log' };
  const SIGNATURE = `${RULE.property}/${RULE.rule}`;
  const SHAPE = '--nodes 3 --learners 0 --ticks 5 -p crash -j 1 --no-cause --shrink-runs 10';

  /** The bug shows in its scenario, and in the random runs whose number is a multiple of `every`. */
  function plant(every: number, rule = RULE.rule): void {
    inject(({ nodes, setup }) => {
      const index = Number(setup.seed.split('.')[1] ?? 0);
      if (nodes.length === 2) return every === Infinity ? [] : [RULE.rule];
      return every < Infinity && index % every === 0 ? [rule] : [];
    });
  }

  function project(scenario = 'cluster of 2\ntick 3\n', shape = SHAPE) {
    withoutThreads();
    const findings = [{ reason: 'A', cases: [{ ...RULE, scenario: 'a.raft' }] }];
    const given = {
      ...KNOWN_BUGS_FILE_FORMAT,
      version: 2,
      implementation: { name: 'whitewater' },
      findings,
    };
    const folder = folderWith({ 'a.raft': scenario, 'k.json': JSON.stringify(given) });
    const path = join(folder, 'k.json');
    const list = () => JSON.parse(readFileSync(path, 'utf8')) as KnownBugListFile;
    let outs = 0;
    const type = (line: string) => whitewater(folder, line.split(' '));
    const fuzzing = (line: string) => `fuzz ${shape} --known ${path} --out out-${++outs} ${line}`;
    const summaryOf = async (line: string) => {
      const { status, knownFindings } = objectsOf(await type(`${line} --json`)).at(-1)!;
      return { status, ...(knownFindings as KnownBugSummary) };
    };
    const counts = () => list().rates?.map(({ runs, signatures }) => [signatures[SIGNATURE], runs]);
    return {
      folder,
      path,
      list,
      counts,
      type,
      fuzzing,
      summaryOf,
      fuzz: (line: string) => summaryOf(fuzzing(line)),
    };
  }

  test('fails by a large rise, with an example, and raises a rate only aloud', async () => {
    const { fuzz, fuzzing, type, counts, folder, path } = project(
      undefined,
      `${SHAPE} --edition 0.8`,
    );
    plant(1);
    expect((await fuzz('-n 4')).status).toBe(0);
    plant(30);
    expect(await fuzz('-n 30 --update-known')).toMatchObject({
      version: 3,
      recorded: { runs: 30 },
    });
    expect(counts()).toEqual([[1, 30]]);
    expect((await fuzz('-n 8 --seed other')).status).toBe(0);
    plant(1);
    const red = await type(fuzzing('-n 8 --seed other'));
    expect(red.status).toBe(1);
    expect(red.out.replaceAll(folder, '.').replace(/-[0-9a-f-]+\.raft|\(seed.*/g, '…'))
      .toMatchInlineSnapshot(`
        "✗ A known signature has become more frequent, so a new bug may hide behind it
          leader-completeness/vote-for-shorter-log in 8 of 8 runs, up from 1 of 30
          for example: vote-for-shorter-log is violated
            seed "other.0"
            cluster of 1 with electionTimeout 6..14, heartbeatTicks 1
          whitewater run out-4/frequent-vote-for-shorter-log-other.0… --known ./k.json --trace

        known in 8 runs: A
        if that rise is harmless, record it: fuzz with --update-known and --runs 30

        ✗ 8 runs on the built-in Raft: 8 went on past known bugs, 1 known signature too frequent  …
        They had 31 faults, 5 elections, 0 membership changes, 12 acknowledged writes.
        "
      `);
    for (const other of ['--edition 0.7', '--clients 2', '--fail-on act'])
      expect((await fuzz(`-n 8 ${other}`)).status).toBe(0);
    expect(await fuzz('-n 8 --update-known')).toMatchObject({ status: 1, risen: [{ count: 8 }] });
    expect(counts()).toEqual([[1, 30]]);
    const raised = await type(fuzzing('-n 30 --update-known --no-shrink'));
    expect(raised.status).toBe(0);
    expect(raised.out).toMatch(/^raised a rate: .* in 30 of 30 runs, up from 1 of 30/m);
    expect(counts()).toEqual([[30, 30]]);
    // An entry that is deleted by hand leaves its rates behind.
    writeFileSync(
      path,
      JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), findings: [] }),
    );
    plant(Infinity);
    expect((await fuzz('-n 2 --update-known')).status).toBe(0);
    expect(counts()).toEqual([[undefined, 30]]);
  });

  test('has the rates of edition 1.2, which draws alike', async () => {
    const { fuzz } = project();
    plant(30);
    await fuzz('-n 2 --edition 1.2 --update-known');
    expect((await fuzz('-n 1')).whyUnrated).toBeUndefined();
    expect((await fuzz('-n 1 --edition 1.1')).whyUnrated).toBe('its rates are for edition 1.2');
  });

  test('says that no rates apply to it, with a command that records them', async () => {
    const { fuzz, fuzzing, type, summaryOf } = project();
    plant(30);
    expect((await fuzz('-n 1')).whyUnrated).toBe('it has no rates');
    await fuzz('-n 2 --edition 0.7 --update-known');
    expect((await fuzz('-n 1 --edition 0.7')).whyUnrated).toBeUndefined();
    expect((await fuzz('-n 1 --edition 0.7 --clients 2')).whyUnrated).toContain('--profile crash');
    const { whyUnrated, ratesCommand = '' } = await fuzz('-n 1');
    expect(whyUnrated).toBe('its rates are for edition 0.7');
    expect((await type(fuzzing('-n 1'))).out).toContain(ratesCommand);
    await fuzz('-n 1 --shard 1/1 --out shards');
    expect(await summaryOf('merge shards --out merged')).toMatchObject({
      whyUnrated,
      ratesCommand,
    });
    await type(`${ratesCommand.replace('whitewater ', '')} -n 2`);
    expect((await fuzz('-n 1')).whyUnrated).toBeUndefined();
  });

  test('gives the same verdict in shards, also without the list', async () => {
    const { fuzz, summaryOf, path } = project();
    plant(30);
    await fuzz('-n 30 --update-known');
    plant(1);
    const { status, risen = [] } = await fuzz('-n 8 --no-shrink');
    for (const shard of ['1/2', '2/2'])
      expect((await fuzz(`-n 8 --no-shrink --shard ${shard} --out shards`)).status).toBe(0);
    const { example: _example, command: _command, ...rise } = risen[0];
    expect(await summaryOf(`merge shards --out b --known ${path}`)).toMatchObject({
      status,
      risen: [rise],
    });
    // Without the list, the example run cannot be made, so its replay id has no hash.
    const [start, run] = rise.ticket.split(':run=');
    expect(run).toMatch(/^\w{6}:\w{4}$/);
    const alone = await summaryOf('merge shards --out a');
    const ticket = alone.risen?.[0].ticket ?? '';
    expect(alone).toMatchObject({ status, risen: [{ ...rise, ticket }] });
    expect(ticket.slice(0, -5)).toBe(start);
    expect(status).toBe(1);
  });

  test('records a new user-visible failure at once, and a new rule when the runs go past it', async () => {
    const { fuzz, list, counts } = project();
    plant(2, 'leader-lacks-entry');
    expect((await fuzz('-n 4 --update-known --no-shrink')).whyUnrecorded).toContain('repeat');
    expect(counts()).toBeUndefined();
    expect((await fuzz('-n 4 --update-known')).recorded).toEqual({ runs: 4, raised: [] });
    const other = project();
    plant(2, 'other-entry-applied');
    await other.fuzz('-n 4 --update-known --no-shrink');
    const recorded = [list(), other.list()].map(({ rates }) => Object.values(rates![0].signatures));
    expect(recorded.map((all) => all.toSorted((one, other) => one - other))).toEqual([
      [0, 2],
      [0, 2],
    ]);
  });

  test('whose shards leave an entry undecided names the merge that tells', async () => {
    const { fuzz, type, summaryOf, path } = project('seed 7\ncluster of 2\ntick 3\n');
    plant(2);
    await fuzz('-n 10 --update-known');
    plant(Infinity);
    for (const shard of ['1/2', '2/2']) await fuzz(`-n 12 --shard ${shard} --out shards`);
    const { out } = await type('merge shards --out merged');
    const command = /^\s*to find out, type whitewater (.*)$/m.exec(out)?.[1] ?? '';
    expect(command).toBe('merge shards --out merged --known FILE');
    expect((await summaryOf(command.replace('FILE', path))).fixed).toMatchObject([{ entry: 0 }]);
  });

  test('that is long enough shows that an entry is fixed whose scenario needs its seed', async () => {
    const { fuzz, list } = project('seed 7\ncluster of 2\ntick 3\n');
    plant(2);
    await fuzz('-n 10 --update-known');
    plant(Infinity);
    const short = await fuzz('-n 9 --update-known');
    expect(short).toMatchObject({ fixed: [], undecided: [{ entry: 0 }] });
    expect(short.undecided![0].why).toContain('it takes 12 runs');
    // A search that is too short must not use up the rate that a longer one needs.
    expect((await fuzz('-n 11 --update-known')).fixed).toEqual([]);
    expect((await fuzz('-n 12')).fixed).toMatchObject([{ entry: 0 }]);
    await fuzz('-n 12 --update-known');
    expect(list().findings).toEqual([]);
  });
});
