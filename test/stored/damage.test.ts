// Every stored format is emptied, cut off and overwritten at places drawn from a seed. The answer says what to do, nothing is
// deleted, and there is no internal error. Without a checksum, damage that leaves a valid file may go unnoticed.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { formatReplayId } from '../../fuzz/index.ts';
import { drawBetween, saltOf } from '../../sim/index.ts';
import { decodeLink, encodeLink, packRun, unpackRun } from '../../apps/page-data/index.ts';
import { start } from '../cli/built-command.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { fuzz, newProgress, OLD_PROGRESS, released, traceOf, VERSION } from './samples.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { long, slow } from '../setup/tier.ts';
import { lastLines } from '../excerpts.ts';

const PLACES = Number(process.env.DAMAGE_PLACES ?? sweep(20, 3));

/** Damaged copies of a text. Those that are `isSubtle` differ in one printable character. */
function damaged(whole: string, places = PLACES): { text: string; isSubtle: boolean }[] {
  const salt = saltOf('1', 'damage');
  const copies = [{ text: '', isSubtle: false }];
  for (let place = 0; place < places; place += 1) {
    const at = drawBetween(salt, place, 0, 1, whole.length - 3);
    const over = (by: string): string => whole.slice(0, at) + by + whole.slice(at + by.length);
    copies.push(
      { text: whole.slice(0, at), isSubtle: false },
      { text: over('\0'.repeat(drawBetween(salt, place, 1, 1, 64))), isSubtle: false },
      { text: over('7x"{,-'[drawBetween(salt, place, 2, 0, 5)]), isSubtle: true },
    );
  }
  return copies.filter(({ text }) => text !== whole);
}

test('a damaged replay id is refused', async () => {
  const folder = folderWith({});
  const whole = formatReplayId(
    VERSION,
    { seed: '1.7', profile: 'disk', overrides: { nodes: 3 } },
    undefined,
    'a-bug',
  );
  // A part of its version is a number, or the seed of a run.
  for (const { text } of damaged(whole).filter((one) => !/^\d+(\.\d+)*$/.test(one.text))) {
    const { status, err } = await whitewater(folder, ['replay', text]);
    expect(lastLines(err)).toContain('copy the whole replay id');
    expect(status).toBe(2);
  }
});

test.each([1, 2])('a damaged campaign of format %d is refused, and kept', async (format) => {
  const { name, text: whole } =
    format === 2
      ? await newProgress()
      : { name: OLD_PROGRESS, text: released(`campaign/${OLD_PROGRESS}`) };
  const others = ['{}', 'null', '[]', '{"totals":{}}', whole.replace('"bugs":[]', '"bugs":[{}]')];
  for (const { text, isSubtle } of [
    ...damaged(whole),
    ...others.map((text) => ({ text, isSubtle: false })),
  ]) {
    const folder = folderWith({ [name]: text });
    const { status, err } = await fuzz(folder, { runs: 32 });
    if (format === 1 && isSubtle && status === 0) continue;
    expect(err, text).toMatch(isSubtle ? /--fresh/ : /it is damaged\n.*--fresh/);
    expect(status).toBe(2);
    expect(readFileSync(join(folder, name), 'utf8')).toBe(text);
  }
});

slow.test('a damaged saved failure never counts as fixed, and is kept', async () => {
  const whole = withStatementChecksum(
    'edition 0.6\nplan\ncluster of 3\ntick 30\ncrash 0\ncrash 1\ntick 50\ncheck one leader\n',
  );
  for (const { text } of damaged(whole)) {
    const folder = folderWith({ 'saved.raft': text });
    const { status, out } = await fuzz(folder, { ticks: '1' });
    expect(out, text).toMatch(/still fails|cannot run: .*restore the file/);
    expect([1, 2]).toContain(status);
    expect(readFileSync(join(folder, 'saved.raft'), 'utf8')).toBe(text);
  }
});

test('a damaged trace says so, also in the first line of a later test', async () => {
  const [passing, failing] = [released('passing.trace.jsonl'), released('failing.trace.jsonl')];
  const later = { text: passing + failing.replace('trace', 'trice'), isSubtle: false };
  for (const { text, isSubtle } of [...damaged(failing), later]) {
    const said = await traceOf(text).then(({ notices }) => notices.join(), String);
    if (!isSubtle || said !== '') expect(said).toMatch(/--trace-out|Upgrade|Open it with/);
  }
});

test('a damaged link says so, or opens the same run', async () => {
  const scenario = {
    file: 'a.raft',
    text: released('failing.raft'),
    used: [],
    test: 1,
    seed: '4711',
  };
  const whole = await encodeLink({ scenario, bug: 'a-bug' }, VERSION);
  // An empty link is the first page.
  for (const { text } of [...damaged(whole).slice(1), { text: whole.replace('4711', '4712') }]) {
    const { link, problem } = await decodeLink(text, VERSION);
    if (problem === null) expect(link, text).toMatchObject({ scenario, bug: 'a-bug' });
    else expect(problem.sentence, text).toMatch(/Copy the whole link|Upgrade/);
  }
});

test('a damaged page says so', async () => {
  const run = await traceOf(released('failing.trace.jsonl'));
  for (const { text } of damaged(await packRun(run)).filter(({ isSubtle }) => !isSubtle)) {
    await expect(unpackRun(text)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: This file is cut off or damaged. Write it again with \`whitewater view\`.]`,
    );
  }
});

long.test('a damaged code cache is replaced', async () => {
  const folder = folderWith({ 'a.raft': 'cluster of 1\n' });
  const { child, ended } = start(folder, ['run']);
  await ended;
  const home = join(dirname(child.spawnargs.at(-2)!), '../dist/command');
  const [cache] = readdirSync(home)
    .filter((name) => /\.run\..*\.cache$/.test(name))
    .map((name) => join(home, name));
  const bytes = readFileSync(cache);
  const middle = bytes.length >> 1;
  const zeroed = {
    text: Buffer.from(bytes)
      .fill(0, middle, middle + 4096)
      .toString('latin1'),
  };
  for (const { text } of sampleOf([zeroed, ...damaged(bytes.toString('latin1'), 1)], 1, 'long')) {
    writeFileSync(cache, text, 'latin1');
    expect(await start(folder, ['run']).ended).toMatchObject({ status: 0, err: '' });
    expect(readFileSync(cache, 'latin1') === text).toBe(false);
  }
});
