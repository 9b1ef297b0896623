// Stored runs count only for the code that made them: in an interrupted fuzz session, in shards, and on a queue.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { serializeProgress } from '../../../apps/cli/shared/fuzzing/progress/progress-file.ts';
import { parseProgressFile } from '../../../apps/cli/shared/fuzzing/progress/read-progress.ts';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { ADAPTER_LAUNCHER } from '../../../apps/engine/load.ts';
import { PROJECT_FILE_NAME } from '../../../apps/system/files/users-work.ts';
import { builtProject, edit } from '../built-project.ts';
import { objectsOf, oddLibrary, useOddLibrary } from '../odd-library.ts';
import { folderWith, hostIn, whitewater } from '../surroundings.ts';
import { withoutThreads } from './local-workers.ts';

const FUZZ = 'fuzz -j 1 -n 4 --ticks 5 -p clients --out out --no-shrink --no-cause --json'.split(
  ' ',
);
const SAVED = 'test "saved"\ncluster of 1\ntick 1\n';

beforeEach(() => {
  withoutThreads();
  useOddLibrary('no-entry');
});

/** A project whose fuzz session was interrupted after two runs. */
async function interrupted(over: object = {}, library?: string): Promise<string> {
  const folder = builtProject({ build: undefined, ...over });
  if (library !== undefined) dependOn(library, folder);
  edit(folder, 'out/main.js', 'good');
  const host = hostIn(folder);
  const now = (): number => {
    if (storedIn(folder)?.progress.totals.runs === 2) host.interrupt();
    return 0;
  };
  expect(await runCommandLine(FUZZ, { ...host, now })).toBe(130);
  edit(folder, 'out/saved.raft', SAVED);
  return folder;
}

function dependOn(library: string, folder: string): void {
  edit(folder, 'go.mod', `replace example.com/raft => "${library}"\n`);
}

function storedIn(folder: string) {
  const name = readdirSync(join(folder, 'out')).find((one) => one.endsWith('.progress.json'));
  const { progress } = parseProgressFile(
    name ? readFileSync(join(folder, 'out', name), 'utf8') : '',
  );
  return progress && { file: join('out', name ?? ''), progress };
}

async function continued(folder: string) {
  const ended = await whitewater(folder, FUZZ);
  const objects = objectsOf(ended);
  expect(objects.at(-1)).toMatchObject({ runs: 4 });
  expect(readFileSync(join(folder, 'out/saved.raft'), 'utf8')).toBe(SAVED);
  const [{ resumed, warnings }] = objects;
  return { resumed, warnings: String(warnings), err: ended.err };
}

/** The same name and declarations, and other runs. */
function changeBehaviour(): void {
  vi.spyOn(ADAPTER_LAUNCHER, 'open').mockImplementation(async () => oddLibrary('hides-vote'));
}

describe('an interrupted fuzz session', () => {
  test('continues with the same sources', async () => {
    const folder = await interrupted();
    edit(folder, 'src/raft.txt', 'good');
    edit(folder, 'out/main.js', 'built again');
    expect(await continued(folder)).toMatchObject({ resumed: 2, warnings: '' });
  });

  test.each([
    ['src/raft.txt', 'new', {}],
    ['src/log.txt', '', {}],
    ['out/main.js', 'new', { sources: undefined }],
    [PROJECT_FILE_NAME, '{ "adapter": "node out/main.js --fast" }', { sources: undefined }],
  ])('starts again after %s was written, and says why', async (file, text, over) => {
    const folder = await interrupted(over);
    edit(folder, file, text);
    const { resumed, warnings, err } = await continued(folder);
    expect(resumed).toBe(0);
    expect(err).toContain(warnings);
    expect(warnings).toMatchSnapshot();
  });

  test('starts again after an edit of a library outside the folder', async () => {
    const library = folderWith({ 'raft.go': '' });
    const folder = await interrupted({}, library);
    edit(library, 'raft.go', 'new');
    const { resumed, warnings } = await continued(folder);
    expect([resumed, warnings]).toEqual([0, expect.stringContaining('raft.go has changed')]);
  });

  test('continues with a note if it has no checksum of that library, as in 0.9.0', async () => {
    const folder = await interrupted();
    dependOn(folderWith({ 'raft.go': '' }), folder);
    const { resumed, err } = await continued(folder);
    expect([resumed, err]).toEqual([2, expect.stringContaining('no checksum of the libraries')]);
  });

  describe.each(['this release', 'an earlier release'])('of %s, without `sources`', (release) => {
    const stored = async (): Promise<string> => {
      const folder = await interrupted({ sources: undefined });
      const { file, progress } = storedIn(folder)!;
      const { edition, totals, different, elapsedMs, earlier } = progress;
      if (release === 'an earlier release')
        edit(folder, file, serializeProgress({ edition, totals, different, elapsedMs, earlier }));
      return folder;
    };

    test('continues if repeated runs keep their hashes, and says what it compared', async () => {
      const { resumed, err } = await continued(await stored());
      expect(resumed).toBe(2);
      expect(/^note: .*/m.exec(err)?.[0]).toMatchSnapshot();
    });

    test('starts again if they do not', async () => {
      const folder = await stored();
      changeBehaviour();
      const { resumed, warnings } = await continued(folder);
      expect([resumed, warnings]).toEqual([0, expect.stringContaining('has another hash')]);
    });
  });
});

test.each(['sources', 'libraries'])('shards of other %s are not merged', async (part) => {
  const folder = builtProject({ build: undefined });
  const library = folderWith({ 'raft.go': '' });
  dependOn(library, folder);
  const [place, file] = part === 'sources' ? [folder, 'src/raft.txt'] : [library, 'raft.go'];
  const shard = (index: number) =>
    whitewater(folder, [...FUZZ, '--shard', `${index}/2`, '--out', `s${index}`]);
  const merge = () => whitewater(folder, ['merge', 's1', 's2', '--no-cause']);
  const refused = async (comparedWith: RegExp): Promise<void> => {
    const { status, err } = await merge();
    expect(err).toContain('other sources');
    expect(err).toMatch(comparedWith);
    expect(status).toBe(2);
  };
  await shard(1);
  edit(place, file, 'new');
  await shard(2);
  await refused(/than s1.*shard\.json/);
  await shard(1);
  expect((await merge()).out).toContain('4 runs');
  edit(place, file, 'newer');
  await refused(/than this project/);
});
