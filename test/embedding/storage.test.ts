// The files of a real node, damaged in every way.

import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { crc32 } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { afterAll, describe, expect, it } from 'vitest';
import { FIRST_RECORD, type StateMachine, type StoredRecord } from '../../core/host/index.ts';
import { openFileStore } from '../../integrations/node/cluster/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';
import { command, Hosts } from './hosts.ts';

needsUnix('sockets');

const home = mkdtempSync(join(tmpdir(), 'whitewater-store-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

let folders = 0;

class Files {
  readonly cluster = join(home, `cluster-${++folders}`);
  readonly folder = join(this.cluster, 'n0');
  readonly log = join(this.folder, 'state.log');
  readonly mark = join(this.cluster, 'synced', 'n0');

  /** Opens the node's folder, and writes records. Returns those that it had before. */
  async open(
    records: readonly StoredRecord[] = [],
    isNew = false,
  ): Promise<readonly StoredRecord[]> {
    const storage = await openFileStore({ folder: this.cluster, id: 0, isNew });
    const before = storage.read();
    for (const record of records)
      expect(await new Promise((done) => storage.write(record, done))).toBeUndefined();
    await storage.close();
    return before;
  }

  contents(): string[] {
    return globSync('**', { cwd: this.cluster, absolute: true })
      .sort()
      .map((path) => `${path} ${readFileSync(path, 'latin1')}`);
  }

  async expectRefusal(): Promise<void> {
    const before = this.contents();
    await expect(this.open()).rejects.toThrow('remove n0 from the cluster');
    expect(this.contents()).toEqual(before);
  }
}

/** The records of a sole voter. It takes a snapshot after its second command. */
function recordsAfter(commands: string): StoredRecord[] {
  const cluster = new Hosts({ founders: [0], snapshotEvery: 3, snapshotKeep: 0 }).tick(30);
  for (const text of commands) cluster.ask(command(text));
  return cluster.tick(2).disks[0].filter(({ owner }) => owner !== undefined);
}

async function written(records = recordsAfter('abé')): Promise<Files> {
  const files = new Files();
  await files.open(records, true);
  return files;
}

/** The files as releases before 1.1 wrote them. */
async function withoutMark(records: StoredRecord[]): Promise<Files> {
  const files = await written(
    records.map(({ owner: _owner, checksum: _checksum, ...rest }) => rest),
  );
  rmSync(files.mark);
  return files;
}

const flipsOf = (bytes: Buffer) =>
  [...bytes].map((byte, at) => bytes.with(at, byte ^ (1 << (at % 8))));
const cutsOf = (bytes: Buffer) => [...bytes].map((_, length) => bytes.subarray(0, length));

describe.each([
  ['only appends', 'é'],
  ['only a checkpoint', 'aé'],
  ['a checkpoint and an append', 'abé'],
])('a log with %s', (_, commands) => {
  const records = recordsAfter(commands);

  it('returns what was durable', async () => {
    expect((await (await written(records)).open()).slice(-records.length)).toEqual(records);
  });

  slow.it(
    'is refused and left alone, with a flipped bit in any byte, or cut at any length',
    async () => {
      const files = await written(records);
      const whole = readFileSync(files.log);
      for (const bytes of sampleOf([...flipsOf(whole), ...cutsOf(whole)], 200)) {
        writeFileSync(files.log, bytes);
        await files.expectRefusal();
      }
    },
  );

  slow.it(
    'from before 1.1 is refused with a flipped bit in any byte, or a cut checkpoint',
    async () => {
      const files = await withoutMark(records);
      const whole = readFileSync(files.log);
      const end = records[0].kind === 'checkpoint' ? whole.indexOf(10) + 1 : 0;
      for (const bytes of sampleOf([...flipsOf(whole), ...cutsOf(whole).slice(1, end)], 200)) {
        writeFileSync(files.log, bytes);
        await files.expectRefusal();
      }
    },
  );
});

slow.it('with a damaged synced length, a node has all its records or is refused', async () => {
  const files = await written();
  const whole = readFileSync(files.mark);
  for (const bytes of [...flipsOf(whole), ...cutsOf(whole)]) {
    writeFileSync(files.mark, bytes);
    const records = await files.open().catch(() => null);
    if (records === null) expect(readFileSync(files.mark).equals(bytes)).toBe(true);
    else expect(records).toEqual(recordsAfter('abé'));
  }
});

slow.it.each([written, withoutMark])(
  'an incomplete write is moved aside, wherever it ends (%#)',
  async (make) => {
    const records = recordsAfter('abé').slice(0, 2);
    const whole = readFileSync((await make(records)).log);
    const line = whole.subarray(whole.indexOf(10) + 1);
    for (const torn of [...[1, 9, 40, -1].map((end) => line.subarray(0, end)), Buffer.alloc(512)]) {
      const files = await make(records.slice(0, 1));
      appendFileSync(files.log, torn);
      expect(await files.open(records.slice(1))).toHaveLength(1);
      expect(readFileSync(`${files.log}.removed-1`)).toEqual(torn);
      expect((await files.open()).slice(1)).toEqual(records.slice(1));
    }
  },
);

it('a crash between a write and its synced length loses nothing', async () => {
  const records = recordsAfter('abé');
  const files = await written(records.slice(0, 1));
  cpSync((await written(records)).log, files.log);
  expect(await files.open()).toEqual(records);
});

it.each(['before', 'after'])(
  'a crash %s a checkpoint gets its name loses nothing',
  async (when) => {
    const files = await written(recordsAfter('a'));
    const next = await written(recordsAfter('ab'));
    const expected = await (when === 'before' ? files : next).open();
    const marks = [files, next].map(({ mark }) => /\{.*\}/.exec(readFileSync(mark, 'utf8'))![0]);
    const both = `[${marks.join()}]`;
    writeFileSync(files.mark, `${crc32(both).toString(16).padStart(8, '0')} ${both}\n`);
    cpSync(next.log, when === 'before' ? `${files.log}.new` : files.log);
    expect(await files.open()).toEqual(expected);
    expect(existsSync(`${files.log}.new`)).toBe(false);
  },
);

it.each(['folder', 'log', 'mark'] as const)('a node whose %s is gone is refused', async (part) => {
  const files = await written();
  rmSync(files[part], { recursive: true });
  await files.expectRefusal();
});

it('an empty folder is refused and not created, unless the node is new', async () => {
  const files = new Files();
  await expect(files.open()).rejects.toThrow('If n0 has never run, start it once with `isNew`');
  expect(existsSync(files.cluster)).toBe(false);
  // The first start may have failed for another reason.
  for (const isNew of [true, true, false])
    expect(await files.open([], isNew)).toEqual([FIRST_RECORD]);
});

it('a node that has run is not new, even if its log is gone', async () => {
  const files = await written();
  await expect(files.open([], true)).rejects.toThrow('n0 is not new');
  rmSync(files.folder, { recursive: true });
  await expect(files.open([], true)).rejects.toThrow('shows that this node has run before');
});

it('only the owner can read the files, also those that an older release wrote', async () => {
  const files = await written();
  const paths = [files.folder, files.log, join(files.cluster, 'synced'), files.mark];
  const modes = (): number[] => paths.map((path) => statSync(path).mode & 0o777);
  expect(statSync(files.cluster).mode & 0o777).toBe(0o700);
  expect(modes()).toEqual([0o700, 0o600, 0o700, 0o600]);
  for (const path of paths) chmodSync(path, 0o755);
  await files.open();
  expect(modes()).toEqual([0o700, 0o600, 0o700, 0o600]);
});

it('a store returns its later records to the next host, and closes after its write', async () => {
  const files = new Files();
  const [record] = recordsAfter('aé');
  const store = await openFileStore({ folder: files.cluster, id: 0, isNew: true });
  await new Promise((done) => store.write(record, done));
  expect(store.read()).toEqual([record]);
  const outcomes: unknown[] = [];
  store.write(record, (error) => outcomes.push(error));
  await store.close();
  expect(outcomes).toEqual([undefined]);
  expect(() => store.read()).toThrow('the store is closed');
});

slow.it('of several that open a folder at once, one gets it', async () => {
  const { cluster: folder } = await written();
  for (let round = 0; round < 5; round++) {
    const all = await Promise.allSettled([1, 2, 3].map(() => openFileStore({ folder, id: 0 })));
    const opened = all.filter((each) => each.status === 'fulfilled');
    expect(opened).toHaveLength(1);
    await opened[0].value.close();
  }
});

it('an older copy of a log is refused, even if it is longer', async () => {
  const files = await written(recordsAfter('abcde'));
  cpSync((await written(recordsAfter('abcd'))).log, files.log);
  await files.expectRefusal();
});

slow.it.each(
  globSync('fixtures/released/*/server-data', {
    onlyDirectories: true,
    expandDirectories: false,
  }).sort(),
)('%s opens with its list and its sessions', async (source) => {
  const { Machine } = (await import(resolve('examples/embedding/machine.js'))) as {
    Machine: new () => StateMachine;
  };
  const files = new Files();
  cpSync(source, files.cluster, { recursive: true });
  const records = await files.open();
  const cluster = new Hosts();
  // Only the checkpoint, so that no later entry brings the session back.
  const [{ owner: _owner, checksum: _checksum, ...checkpoint }] = records;
  for (const id of [0, 1, 2]) {
    cluster.disks[id] = [checkpoint];
    cluster.start(id, { machine: new Machine() });
  }
  const client = Number(/"client":(-?\d+)/.exec(JSON.stringify(records))![1]);
  const repeated = cluster.tick(50).ask(command('["list","again"]'), { client, sequence: 1 });
  expect(repeated).toMatchObject({ reason: 'session-expired' });
  expect(cluster.ask({ kind: 'read', query: 'list', manner: 'index' })).toMatchObject({
    value: expect.stringMatching(/^é0 é1 .* é2\d$/) as string,
  });
  // An issued session that the cluster has lost would refuse this request too.
  const next = cluster.ask(command('["list","next"]'), { client, sequence: 100 });
  expect(next).toMatchObject({ kind: 'applied', result: { outcome: 'done' } });
});
