// A replay id with `run=` tells exactly whether it still names the same run. An older one says that it may not.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readReplayId, type RunSpec, formatReplayId } from '../../fuzz/index.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { inject } from '../cli/known/injected.ts';
import { objectsOf, useOddLibrary } from '../cli/odd-library.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';
import { runIn } from '../web/carried.ts';
import { isCorrected, released, releasesWith, VERSION, warningsOf } from './samples.ts';

const SPEC: RunSpec = { seed: '1.0', profile: 'clients', overrides: { nodes: 3, ticks: 5 } };
const SHAPE = '-p clients --nodes 3 --ticks 5';
const OTHER_RUN = formatReplayId(VERSION, SPEC, undefined, undefined, '000000');
const OLD_RUN = formatReplayId('1.1.0', { ...SPEC, edition: '1.1' });

const typed = (line: string, folder = folderWith({})) => whitewater(folder, line.split(' '));

/** Makes every run fail. */
const breakRuns = (): void => inject(() => ['term-falls']);

async function idOfSeed(more = ''): Promise<string> {
  return String(objectsOf(await typed(`replay 1.0 ${SHAPE} --json${more}`)).at(-1)?.ticket);
}

describe('a new replay id', () => {
  test('begins the hash of its run, in the report of `fuzz` and in the saved run', async () => {
    breakRuns();
    withoutThreads();
    const folder = folderWith({});
    const ended = await typed(`fuzz -n 1 ${SHAPE} --no-shrink --no-cause --json`, folder);
    const objects = objectsOf(ended);
    const { ticket, hash } = objects.find(({ type }) => type === 'run')!;
    expect(readReplayId(String(ticket))).toMatchObject({ hash: String(hash).slice(0, 6) });
    expect(new Set(ended.out.match(/\d+\.\d+\.\d+:clients:[\w.:=-]+/g))).toEqual(new Set([ticket]));
    const { plan } = objects.find(({ type }) => type === 'bug')!;
    const saved = readFileSync(join(folder, String(plan)), 'utf8');
    expect(saved).toContain(`# replay id ${String(ticket)}\n`);
    expect(await typed(`replay ${String(ticket)} --no-cause`)).toMatchObject({
      status: 1,
      err: '',
    });
  });

  test.each(['replay', 'replay --trace', 'diagram'])(
    'of the same run is silent in `%s`',
    async (line) => {
      expect(await typed(`${line} ${await idOfSeed()}`)).toMatchObject({ status: 0, err: '' });
    },
  );

  test.each(['replay', 'diagram'])('of another run says so once in `%s`', async (command) => {
    const { status, err } = await typed(`${command} ${OTHER_RUN}`);
    expect([status, err]).toEqual([
      0,
      'warning: this is another run than the replay id names, whose hash begins with 000000, so a pass shows no fix; the Raft, the checks or the list of known bugs must have changed\n',
    ]);
  });

  test('of another run says so in JSON', async () => {
    expect(objectsOf(await typed(`replay ${OTHER_RUN} --json`))).toMatchObject([
      { warnings: [expect.stringContaining('another run')] },
    ]);
  });

  test('tells exactly on another version of its library', async () => {
    useOddLibrary('no-entry', { name: 'odd', version: '1' });
    const id = await idOfSeed(' --adapter odd --no-cause');
    useOddLibrary('no-entry', { name: 'odd', version: '2' });
    const warnings = async (one: string) =>
      objectsOf(await typed(`replay ${one} --adapter odd --no-cause --json`)).at(-1)?.warnings;
    const otherVersion: unknown = expect.stringContaining('made with odd-1, and this is odd-2');
    expect(await warnings(id)).toEqual([otherVersion]);
    expect(await warnings(formatReplayId(VERSION, SPEC, 'odd 1', undefined, '000000'))).toEqual([
      otherVersion,
      expect.stringContaining('another run'),
    ]);
  });
});

describe('an older replay id', () => {
  test.each(releasesWith('tickets.txt'))(
    'of %s says which correction may have changed its run',
    async (release) => {
      for (const id of released('tickets.txt', release).trim().split('\n')) {
        const read = readReplayId(id);
        const edition = read.ok ? (read.spec.edition ?? '') : read.problem;
        const raft = id.includes(':on=') ? '' : 'the built-in Raft, ';
        const warning = `this run may differ from the one that ${release} made, because ${raft}the simulated host and some statements have been corrected since edition ${edition}, so a pass shows no fix`;
        const later: unknown[] = raft === '' ? [] : [expect.stringContaining('snapshot-sent')];
        const before = Number(edition) >= 1.2 ? later : [warning];
        const since: unknown[] =
          raft === '' ? [] : [expect.stringContaining('a transfer now ends')];
        expect(await warningsOf(id), id).toEqual(isCorrected(release) ? since : before);
      }
    },
  );

  test('says so in `replay`, in its JSON and in `diagram`', async () => {
    const warning: unknown = expect.stringMatching(/may differ .* since edition 1\.1/);
    for (const command of ['replay', 'diagram'])
      expect(await typed(`${command} ${OLD_RUN}`)).toMatchObject({ status: 0, err: warning });
    expect(objectsOf(await typed(`replay ${OLD_RUN} --json`))[0].warnings).toEqual([warning]);
  });

  test('passes its doubt on to a saved run that passes, but not to one that fails', async () => {
    const notesOfSavedRun = async () => {
      const folder = folderWith({});
      await typed(`replay ${OLD_RUN} --no-cause --save a.raft`, folder);
      return objectsOf(await typed('run a.raft --no-cause --json', folder))[0].notes;
    };
    expect(await notesOfSavedRun()).toEqual([expect.stringContaining('may differ')]);
    breakRuns();
    expect(await notesOfSavedRun()).toBeUndefined();
  });

  test('that still fails gets a new id for bug reports', async () => {
    breakRuns();
    const { out } = await typed(`replay ${OLD_RUN} --no-cause --verbose`);
    const id = /for bug reports: (\S+)/.exec(out)?.[1] ?? '';
    expect(id).toContain(':edition=1.1:run=');
    expect(await typed(`replay ${id} --no-cause`)).toMatchObject({ status: 1, err: '' });
  });
});

slow.describe('a page', () => {
  test.each([
    ['another run', OTHER_RUN, /^This is another run than the replay id names/],
    ['an older run', OLD_RUN, /^This run may differ from the one that 1\.1\.0 made/],
  ])('of %s repeats the warning, which `view` prints once', async (_, id, notice) => {
    const folder = folderWith({});
    const ended = await typed(`view ${id} --no-open --out a.html --json`, folder);
    expect(ended.err).toMatch(/^warning: .*\n$/);
    expect(objectsOf(ended)[0].warnings).toHaveLength(1);
    expect((await runIn(folder, 'a.html')).notices).toEqual([expect.stringMatching(notice)]);

    breakRuns();
    const { out } = await typed(`replay ${id} --no-cause --html pages`, folder);
    const page = /pages\S+\.html/.exec(out)?.[0] ?? '';
    expect((await runIn(folder, page)).notices).toEqual([expect.stringMatching(notice)]);
  });

  test('of the same run has no notice, and is not viewed again', async () => {
    const folder = folderWith({});
    const line = `view ${await idOfSeed()} --no-open --out a.html`;
    expect(await typed(line, folder)).toMatchObject({ status: 0, err: '' });
    expect((await runIn(folder, 'a.html')).notices).toEqual([]);
    const { status, err } = await typed('view a.html --no-open', folder);
    expect(status).toBe(2);
    expect(err).toMatchInlineSnapshot(`
      "whitewater: a.html is a page already
      hint: open it in a browser: it contains the release that wrote it, so its run has not changed
      to make the run with this release, type the command that the page shows
      "
    `);
  });
});
