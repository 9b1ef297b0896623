import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { formatReplayId } from '../../fuzz/index.ts';
import type { CommandOutput } from '../../apps/system/common/host.ts';
import { packageVersion } from '../../apps/system/common/version.ts';
import { type CapturedHost, folderWith, hostIn } from './surroundings.ts';
import { linesWith } from '../excerpts.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const ELECTION =
  'test "an election"\ncluster of 2\nset 0.leaderTimeout to 0\ntick until one leader\n';
const FAILS = 'test "in vain"\ncluster of 2\ntick 50\ncheck 0.state is leader\n';
const LONG = 'test "long"\ncluster of 3\nset 0.leaderTimeout to 0\ntick 2500\n';

interface Drawn {
  readonly status: number;
  readonly out: string;
  readonly err: string;
  readonly folder: string;
}

/** Draws from a folder with these files. */
async function draw(
  files: Readonly<Record<string, string>>,
  words: readonly string[],
  over: { readonly out?: Partial<CommandOutput>; readonly host?: Partial<CapturedHost> } = {},
): Promise<Drawn> {
  const folder = folderWith(files);
  const host = { ...hostIn(folder, over.out), ...over.host };
  const status = await runCommandLine(['diagram', ...words], host);
  return { status, out: host.out.text(), err: host.err.text(), folder };
}

describe('whitewater diagram', () => {
  test('draws the only test of a file as text by default', async () => {
    const { status, out, err } = await draw({ 'a.raft': ELECTION }, ['a.raft']);
    expect({ status, err }).toEqual({ status: 0, err: '' });
    expect(out.split('\n')[0]).toBe('an election');
    expect(linesWith(out, '◆')).toMatchInlineSnapshot(`
      "   1     ┆        ◆        │     n0 its election timer runs out
               ┆        ◆        │     n0 votes for itself in term 1
               ┆        ◆        │     n0 becomes leader in term 1"
    `);
  });

  slow.test(
    'suggests a window only if that helps, because nodes always have a column',
    async () => {
      const asking = Array.from({ length: 8 }, (_, client) => `client ${client} sends a\n`).join(
        '',
      );
      const words = ['a.raft', '--format', 'mermaid'];
      const crowded = await draw({ 'a.raft': `cluster of 38\n${asking}tick 5\n` }, words);
      expect(crowded.err).toMatchInlineSnapshot(`
      "whitewater: the diagram has 47 columns; mermaid can show 40
      hint: the 38 nodes fit: a window, such as --around failure, leaves out clients that do nothing in it; text shows any number: --format text
      "
    `);
      const large = await draw({ 'a.raft': `cluster of 50\n${asking}tick 5\n` }, words);
      expect(large.err).toMatchInlineSnapshot(`
      "whitewater: the diagram has 59 columns; mermaid can show 40
      hint: text shows any number: --format text
      "
    `);
    },
  );

  test.each([
    ['a.svg', /^<svg xmlns/],
    ['a.mmd', /^sequenceDiagram\n/],
    ['a.puml', /^@startuml\n/],
    ['a.log', /^\(\?<host>/],
    ['a.txt', /^an election\n/],
  ])('the extension of %s selects the format', async (name, begins) => {
    const drawn = await draw({ 'a.raft': ELECTION }, ['a.raft', '--out', name]);
    expect(drawn).toMatchObject({ status: 0, out: '', err: `wrote ${name}\n` });
    expect(readFileSync(join(drawn.folder, name), 'utf8')).toMatch(begins);
    expect(readdirSync(drawn.folder)).toHaveLength(2);
  });

  test('the same test always gives exactly the same diagram', async () => {
    const words = ['a.raft', '--format', 'svg'];
    const [one, other] = [
      await draw({ 'a.raft': ELECTION }, words),
      await draw({ 'a.raft': ELECTION }, words),
    ];
    expect(one.out).toBe(other.out);
  });

  test('a test from standard input can be drawn', async () => {
    const readInput = async (): Promise<{ ok: true; text: string }> => ({
      ok: true,
      text: ELECTION,
    });
    const { status, out } = await draw({}, ['-', '--title', 'From a <pipe>'], {
      host: { readInput },
    });
    expect(status).toBe(0);
    expect(out).toMatch(/^From a <pipe>\n/);
  });

  test('one of several tests must be selected, and the error lists them', async () => {
    const files = { 'two.raft': `${ELECTION}${FAILS}` };
    const several = await draw(files, ['two.raft']);
    expect(several.status).toBe(2);
    expect(several.err).toMatchInlineSnapshot(`
      "whitewater: two.raft has 2 tests, and a diagram is of one
      hint: name it by its line, or by --grep:
        two.raft:1  an election
        two.raft:5  in vain
      or the first that fails: --around failure
      "
    `);
    expect((await draw(files, ['two.raft:5'])).out).toMatch(/^in vain\n/);
    expect((await draw(files, ['two.raft', '--grep', 'VAIN'])).out).toMatch(/^in vain\n/);
    expect((await draw(files, ['two.raft', '--grep', 'x'])).err).toMatchInlineSnapshot(`
      "whitewater: no test's name contains "x"
      hint: the tests are:
        two.raft:1  an election
        two.raft:5  in vain
      "
    `);
  });

  test('--around failure draws the end of the first failed test', async () => {
    const files = { 'two.raft': `${ELECTION}${FAILS}` };
    const { status, out, err } = await draw(files, [
      'two.raft',
      '--around',
      'failure',
      '--margin',
      '12',
    ]);
    expect(status).toBe(0);
    expect(out).toMatch(/^in vain\n/);
    expect(out).toMatchSnapshot();
    expect(err).toMatchInlineSnapshot(`
      "in vain fails at two.raft:8: this is false
      "
    `);
    const holds = await draw({ 'a.raft': ELECTION }, ['a.raft', '--around', 'failure']);
    expect(holds.status).toBe(2);
    expect(holds.err).toMatchInlineSnapshot(`
      "whitewater: an election passes, so there is no failure to draw
      hint: try another --seed, or leave out --around to draw the whole test
      "
    `);
  });

  test.each([
    [['a.raft', '--from', '9', '--to', '4']],
    [['a.raft', '--from', 'x']],
    [['a.raft', '--from', '9000']],
    [['a.raft', '--around', 'lunch']],
    [['a.raft', '--around', '4', '--to', '9']],
    [['a.raft', '--margin', '4']],
    [['a.raft', '--out', 'a.png']],
    [['a.raft', '--out', 'nowhere/a.svg']],
    [['a.raft', '--format', 'png']],
    [['a.raft', '--width', '3']],
    [['a.raft:0']],
    [['b.raft']],
    [['bad.raft']],
    [['empty.raft']],
  ])('%j is refused with an explanation', async (words) => {
    const files = { 'a.raft': ELECTION, 'bad.raft': 'cluster of 3\ntock 4\n', 'empty.raft': '\n' };
    const { status, out, err, folder } = await draw(files, words);
    expect({ status, out }).toEqual({ status: 2, out: '' });
    expect(err).toMatchSnapshot();
    expect(readdirSync(folder)).toHaveLength(3);
  });

  slow.test.each(sampleOf(['mermaid', 'svg', 'plantuml'], 1))(
    '%s suggests a part of a long run that fits',
    async (format) => {
      const words = ['long.raft', '--heartbeats', '--format', format];
      const { status, out, err } = await draw({ 'long.raft': LONG }, words);
      expect({ status, out }).toEqual({ status: 2, out: '' });
      const [, line = ''] = /whitewater diagram (long\.raft .*)\n/.exec(err) ?? [];
      const part = await draw({ 'long.raft': LONG }, line.split(' '));
      expect(part.status, part.err).toBe(0);
    },
  );

  test('a replay id can be drawn, and a damaged one is refused with a reason', async () => {
    const spec = { seed: '1.7', profile: 'clients', overrides: { ticks: 60 } } as const;
    const ticket = formatReplayId(packageVersion(), spec);
    const { status, out } = await draw({}, [ticket, '--to', '40']);
    expect(status).toBe(0);
    expect(linesWith(out, '◆')).toMatchInlineSnapshot(`
      "        ┆      ┆      ┆      ┆      ┆      ┆      │      ◆      │    n1 its election timer runs out
              ┆      ┆      ┆      ┆      ┆      ┆      │      ┃      ◆    n2 its election timer runs out
              ┆      ┆      ┆      ┆      ┆      ┆      │      ◆      ┃    n1 votes for itself in term 1
              ┆      ┆      ┆      ┆      ┆      ┆      ◆      ┃      ┃    n0 its election timer runs out
              ┆      ┆      ┆      ┆      ┆      ┆      ◆      ┃      ┃    n0 votes for n1 in term 1
              ┆      ┆      ┆      ┆      ┆      ┆      │      ┃      ◆    n2 votes for n1 in term 1
              ┆      ┆      ┆      ┆      ┆      ┆      │      ◆      │    n1 becomes leader in term 1"
    `);
    expect((await draw({}, [`${ticket}0`])).err).toMatch(/replay id/);
    expect((await draw({}, [formatReplayId('0.0.9', spec)])).err).toMatchInlineSnapshot(`
      "whitewater: this replay id is from version 0.0.9, whose random runs <version> cannot repeat
      hint: run it with version 0.0.9
      its recorded run still works: whitewater run FILE.plan.raft
      "
    `);
  });

  test('a terminal of 20 columns gets lines of at most 20 characters', async () => {
    const words = ['a.raft', '--from', '2', '--to', '5', '--title', 'a title of more than 20'];
    const { out } = await draw({ 'a.raft': ELECTION }, words, {
      out: { terminal: true, columns: 20 },
    });
    expect(out.replaceAll('\n', ' ')).toMatchSnapshot();
    for (const line of out.split('\n')) expect([...line].length, line).toBeLessThanOrEqual(20);
    expect(out.replace(/\s+/g, ' ')).toMatch(/vote-request/);
  });

  slow.test('a closed pipe ends the command, and leaves no incomplete file', async () => {
    const stopped = hostIn(folderWith({ 'long.raft': LONG }));
    const ready = (): Promise<void> => {
      stopped.interrupt();
      return Promise.resolve();
    };
    const pipe = { ...stopped, out: { ...stopped.out, ready } };
    expect(await runCommandLine(['diagram', 'long.raft'], pipe)).toBe(130);
    const host = hostIn(folderWith({ 'long.raft': LONG }));
    host.interrupt();
    expect(await runCommandLine(['diagram', 'long.raft', '--out', 'a.svg'], host)).toBe(130);
    expect(existsSync(join(host.folder, 'a.svg'))).toBe(false);
    expect(readdirSync(host.folder)).toHaveLength(1);
  });
});
