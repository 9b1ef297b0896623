// The files of the example server, damaged in every way.

import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { describe, expect, it } from 'vitest';
import type { StateMachine, Store, StoredRecord } from '../../core/host/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';
import { load } from './attacks.ts';
import { home, useExample } from './built-example.ts';
import { command, Hosts } from './hosts.ts';

needsUnix('sockets');
useExample();

type Storage = Store & { recover(): Promise<string[]>; close(): void };

let folders = 0;

class Files {
  readonly cluster = join(home, `cluster-${++folders}`);
  readonly folder = join(this.cluster, 'n0');
  readonly log = join(this.folder, 'state.log');
  readonly mark = join(this.cluster, 'synced', 'n0');

  /** Opens the node's folder, and writes records. Returns those that it had before. */
  async open(records: readonly StoredRecord[] = []): Promise<readonly StoredRecord[]> {
    const { openStorage } = await load<{ openStorage: (folder: string) => Promise<Storage> }>(
      'storage.js',
    );
    const storage = await openStorage(this.folder);
    await storage.recover();
    for (const record of records)
      expect(await new Promise((done) => storage.write(record, done))).toBeUndefined();
    storage.close();
    return storage.read();
  }

  contents(): string[] {
    return globSync('**', { cwd: this.cluster, absolute: true })
      .sort()
      .map((path) => `${path} ${readFileSync(path, 'latin1')}`);
  }

  async expectRefusal(): Promise<void> {
    const before = this.contents();
    await expect(this.open()).rejects.toThrow(`node operator.js ${this.cluster} remove 0`);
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
  await files.open(records);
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
    const records = recordsAfter('abé');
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
    expect(existsSync(`${files.log}.removed-1`)).toBe(when === 'before');
  },
);

it.each(['folder', 'log', 'mark'] as const)('a node whose %s is gone is refused', async (part) => {
  const files = await written();
  rmSync(files[part], { recursive: true });
  await files.expectRefusal();
});

it('so is one from before 1.1 that has left only its port', async () => {
  const files = await withoutMark(recordsAfter('a'));
  rmSync(files.folder, { recursive: true });
  writeFileSync(`${files.folder}.port`, '0');
  await files.expectRefusal();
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
  const { Machine } = await load<{ Machine: new () => StateMachine }>('machine.js');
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
  const client = Number(/"client":(\d+)/.exec(JSON.stringify(records))![1]);
  const repeated = cluster.tick(50).ask(command('["list","again"]'), { client, sequence: 1 });
  expect(repeated).toMatchObject({ reason: 'session-expired' });
  expect(cluster.ask({ kind: 'read', query: 'list', manner: 'index' })).toMatchObject({
    value: expect.stringMatching(/^é0 é1 .* é2\d$/) as string,
  });
});
