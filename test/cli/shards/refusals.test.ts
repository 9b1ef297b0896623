// Shards that cannot add up are refused with a sentence that says what to do.

import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { type ShardFile, shardFileText } from '../../../apps/cli/shared/fuzzing/shard-file.ts';
import { fuzzSession } from '../fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { slow } from '../../setup/tier.ts';
import { filesIn, merge, type Options, shards } from './sharded.ts';

const CLEAN = { edition: '0.8' as const, runs: 4, ticks: '10' };
const bug = resolve('fixtures/bugs/quorum-too-small');

test.each([
  '--shard 0/8',
  '--shard 9/8',
  '--shard 2',
  '--shard 1/0',
  '--shard 1/8 --runs 7',
  '--shard 1/8 --minutes 1',
  '--shard 1/8 --seed random',
  '--shard 1/8 --known k.json --update-known',
])('fuzz %s', async (words) => {
  const ended = await whitewater(folderWith({}), ['fuzz', ...words.split(' ')]);
  expect(ended).toMatchObject({ status: 2, out: '' });
  expect(ended.err).toMatchSnapshot();
});

slow.test('missing shards are named, with the command that makes the first', async () => {
  const folder = folderWith({ 'empty/x': '' });
  await shards(folder, 4, CLEAN);
  const { status, out, err } = await merge(folder, ['s1', 's3', 'gone']);
  expect([status, out]).toEqual([2, '']);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: shards 2/4, 4/4 are missing
    hint: add the folder of each, or make it: whitewater fuzz --shard 2/4 --profile everything --seed 1 --runs 4 --edition 0.8 --ticks 10
    cannot read gone: there is no such file or folder
    "
  `);
  expect(err).toMatch(/whitewater fuzz --shard 2\/4 .*--seed 1 --runs 4 .*--ticks 10\n/);
  expect((await merge(folder, ['empty'])).err).toMatchInlineSnapshot(`
    "whitewater: there are no shards in empty
    hint: name the folders that whitewater fuzz --shard 1/8 --out FOLDER has written
    "
  `);
});

slow.test.each<[Options]>([
  [{ seed: '2' }],
  [{ runs: 6 }],
  [{ shard: '2/3' }],
  [{ nodes: '3' }],
  [{ edition: '0.5' }],
  [{ bail: true }],
  [{ bug, runs: 2, shrink: false }],
])('a shard with other options is of another session: %#', async (other) => {
  const folder = folderWith({});
  await fuzzSession(hostIn(folder), { ...CLEAN, shard: '1/2', out: 'a' });
  await fuzzSession(hostIn(folder), { ...CLEAN, shard: '2/2', out: 'b', ...other });
  const { status, err } = await merge(folder, ['a', 'b']);
  expect(status).toBe(2);
  expect(err).toMatchSnapshot();
});

/** A folder with one shard, and a way to merge it with another text. */
async function oneShard(options: Options = CLEAN) {
  const folder = folderWith({});
  await shards(folder, 1, options);
  const [name, text] = Object.entries(filesIn(folder, 's1')).find(([one]) => /json$/.test(one))!;
  const {
    format: _format,
    version: _version,
    checksum: _sum,
    ...file
  } = JSON.parse(text) as ShardFile & Record<string, unknown>;
  const mergeWith = (other: string) => {
    writeFileSync(join(folder, 's1', name), other);
    return merge(folder, ['.']);
  };
  return { folder, text, file, mergeWith };
}

test.each(['sources', 'libraries'])('two shards with other %s are refused', async (part) => {
  const { folder, file } = await oneShard({ ...CLEAN, runs: 1 });
  const [name] = Object.keys(filesIn(folder, 's1')).filter((one) => one.endsWith('.json'));
  const withSum = (sum: string): string => shardFileText({ ...file, [part]: sum });
  const both = folderWith({ [`a/${name}`]: withSum('1'), [`b/${name}`]: withSum('2') });
  const { status, err } = await merge(both, ['a', 'b']);
  expect(status).toBe(2);
  expect(err).toMatch(/ b.\S+ was made from other sources .*than a.\S+\n/);
  expect(err.includes('of a library')).toBe(part === 'libraries');
});

slow.test('a merge with another implementation than that of the shards is refused', async () => {
  const { folder } = await oneShard();
  expect((await merge(folder, ['s1'], { bug })).err).toMatchInlineSnapshot(`
    "planting quorum-too-small …
    whitewater: the shards tested the core (<sum>) with Whitewater <version>, but this command tests the bug quorum-too-small (<sum>) with Whitewater <version>
    hint: give it what the shards had: no --adapter, --bug or --known
    "
  `);
});

slow.test(
  'a shard that is cut off or changed is refused, but not one that is only formatted',
  async () => {
    const { text, mergeWith } = await oneShard();
    const cuts = [0, 1, 40, text.length >> 1, text.length - 2].map((end) => text.slice(0, end));
    for (const other of [...cuts, text.replace('"failed":0', '"failed":1')]) {
      const refused = await mergeWith(other);
      expect(refused).toMatchObject({ status: 2, out: '' });
      expect(refused.err).toMatchSnapshot();
    }
    expect((await mergeWith('null')).err).toMatchInlineSnapshot(`
    "whitewater: s1/everything-1-shard-1-of-1-<sum>.shard.json is not a shard
    hint: name the --out folders of fuzz --shard
    "
  `);
    expect((await mergeWith(text.replace('"version":1', '"version":2'))).err).toContain('a newer');
    const pretty = JSON.stringify(JSON.parse(text), null, 2).replaceAll('\n', '\r\n');
    expect((await mergeWith(`\ufeff${pretty}`)).status).toBe(0);
  },
);

slow.test(
  'a shard with a right checksum must still make sense, and cannot name a file or a program',
  async () => {
    const { folder, file, mergeWith } = await oneShard({
      ...CLEAN,
      bug,
      runs: 2,
      ticks: '60',
      shrink: false,
    });
    const changed = (from: RegExp, to: string): string =>
      shardFileText(JSON.parse(JSON.stringify(file).replace(from, to)) as ShardFile);
    const cases = [
      changed(/"property":"[^"]*"/g, '"property":"../x"'),
      changed(/"seed":"1"/, '"seed":"../1"'),
      changed(/"ticket":"[^"]*"/g, '"ticket":"a:/../x"'),
      changed(/"bail":/, '"adapter":"./x","bail":'),
      changed(/"runs":2,"shards"/, '"runs":3,"shards"'),
      changed(/"version":"[\d.]+"/g, '"version":"9.0.0"'),
    ];
    for (const text of cases) expect((await mergeWith(text)).err).toMatchSnapshot();

    await mergeWith(shardFileText(file));
    cpSync(join(folder, 's1'), join(folder, 'copy'), { recursive: true });
    expect((await mergeWith(changed(/"digest":\[\d+/, '"digest":[1'))).err).toMatchSnapshot();
  },
);
