// Shards that cannot add up are refused with a sentence that says what to do.

import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { type ShardFile, shardFileText } from '../../../apps/cli/shards/format.ts';
import { campaign } from '../fuzz/local-workers.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { filesIn, merge, type Options, shards } from './sharded.ts';

const CLEAN = { runs: 4, ticks: '10' };
const bug = resolve('fixtures/bugs/quorum-too-small');

test.each([
  ['--shard 0/8', /there is no shard 0 of 8\nhint: .*--shard 1\/8 up to --shard 8\/8/],
  ['--shard 9/8', /there is no shard 9 of 8\nhint: .*--shard 1\/8 up to --shard 8\/8/],
  ['--shard 2', /--shard 2 is not possible\nhint: .*as in --shard 2\/8/],
  ['--shard 1/0', /--shard 1\/0 is not possible/],
  ['--shard 1/8 --runs 7', /7 runs cannot be divided into 8 shards\nhint: .*--runs 8 or more/],
  ['--shard 1/8 --minutes 1', /cannot have a time limit.*\nhint: .*--runs/],
  ['--shard 1/8 --seed random', /each shard would draw another campaign\nhint: give all/],
  ['--shard 1/8 --known k.json --update-known', /\nhint: add --update-known to .* merge/],
])('fuzz %s', async (words, sentence) => {
  const ended = await whitewater(folderWith({}), ['fuzz', ...words.split(' ')]);
  expect(ended).toEqual({ status: 2, out: '', err: expect.stringMatching(sentence) as unknown });
});

test('missing shards are named, with the command that makes the first', async () => {
  const folder = folderWith({ 'empty/x': '' });
  await shards(folder, 4, CLEAN);
  const { status, out, err } = await merge(folder, ['s1', 's3', 'gone']);
  expect([status, out]).toEqual([2, '']);
  expect(err).toMatch(/^whitewater: shards 2\/4, 4\/4 are missing\n[^]*cannot read gone: /);
  expect(err).toMatch(/whitewater fuzz --shard 2\/4 .*--seed 1 --runs 4 .*--ticks 10 /);
  expect((await merge(folder, ['empty'])).err).toContain('there are no shards in empty');
});

test.each<[Options, string]>([
  [{ seed: '2' }, '--seed 2 instead of --seed 1'],
  [{ runs: 6 }, '--runs 6 instead of --runs 4'],
  [{ shard: '2/3' }, '3 shards instead of 2 shards'],
  [{ nodes: '3' }, '--nodes 3 instead of no --nodes'],
  [{ edition: '0.5' }, '--edition 0.5 instead of --edition 0.7'],
  [{ bail: true }, '--bail instead of no --bail'],
  [{ bug, runs: 2, shrink: false }, 'the bug quorum-too-small'],
])('a shard with %j is of another campaign', async (other, difference) => {
  const folder = folderWith({});
  await campaign(hostIn(folder), { ...CLEAN, shard: '1/2', out: 'a' });
  await campaign(hostIn(folder), { ...CLEAN, shard: '2/2', out: 'b', ...other });
  const { status, err } = await merge(folder, ['a', 'b']);
  expect(status).toBe(2);
  expect(err).toMatch(/b\/\S+ belongs to another campaign than a\//);
  expect(err).toContain(`it has ${difference}`);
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

test('a merge with another implementation than that of the shards is refused', async () => {
  const { folder } = await oneShard();
  expect((await merge(folder, ['s1'], { bug })).err).toMatch(
    /the shards tested the core .*, but this command tests the bug quorum-too-small/,
  );
});

test('a shard that is cut off or changed is refused, but not one that is only formatted', async () => {
  const { text, mergeWith } = await oneShard();
  const cuts = [0, 1, 40, text.length >> 1, text.length - 2].map((end) => text.slice(0, end));
  for (const other of [...cuts, text.replace('"failed":0', '"failed":1')]) {
    expect(await mergeWith(other)).toEqual({
      ...{ status: 2, out: '' },
      err: expect.stringMatching(
        /s1\/\S+ is cut off or damaged: .*\nhint: copy it again/,
      ) as unknown,
    });
  }
  expect((await mergeWith('null')).err).toContain('is not a shard');
  expect((await mergeWith(text.replace('"version":1', '"version":2'))).err).toContain('a newer');
  const pretty = JSON.stringify(JSON.parse(text), null, 2).replaceAll('\n', '\r\n');
  expect((await mergeWith(`\ufeff${pretty}`)).status).toBe(0);
});

test('a shard with a right checksum must still make sense, and cannot name a file or a program', async () => {
  const { folder, file, mergeWith } = await oneShard({ bug, runs: 2, ticks: '60', shrink: false });
  const changed = (from: RegExp, to: string): string =>
    shardFileText(JSON.parse(JSON.stringify(file).replace(from, to)) as ShardFile);
  const cases = [
    [changed(/"property":"[^"]*"/g, '"property":"../x"'), 'first.property: expected string to'],
    [changed(/"seed":"1"/, '"seed":"../1"'), 'whole.campaign.seed: expected string to'],
    [changed(/"ticket":"[^"]*"/g, '"ticket":"a:/../x"'), 'a ticket of another campaign'],
    [changed(/"bail":/, '"adapter":"./x","bail":'), 'whole.adapter: unexpected property'],
    [changed(/"runs":2,"shards"/, '"runs":3,"shards"'), 'it has 2 runs instead of 3'],
    [changed(/"version":"[\d.]+"/g, '"version":"9.0.0"'), 'made by Whitewater 9.0.0'],
  ];
  for (const [text, sentence] of cases) expect((await mergeWith(text)).err).toContain(sentence);

  await mergeWith(shardFileText(file));
  cpSync(join(folder, 's1'), join(folder, 'copy'), { recursive: true });
  expect((await mergeWith(changed(/"digest":\[\d+/, '"digest":[1'))).err).toContain(
    'shard 1/1 has different results in',
  );
});
