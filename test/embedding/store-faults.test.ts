// The order of the store's writes and syncs: a fault at each of its steps, and then a power cut.

import { crc32 as zlibCrc32 } from 'node:zlib';
import { expect, it } from 'vitest';
import { FIRST_RECORD, type StoredRecord } from '../../core/host/index.ts';
import { crc32 } from '../../core/store/crc32.ts';
import { type Done, type Files, type FileStore, openStore } from '../../core/store/index.ts';

interface File {
  cached: number[];
  durable: number[];
  /** The offsets that the next sync writes. As on Linux, a failed one forgets them. */
  dirty: number[];
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

class Disk implements Files {
  syncs = 0;
  /** The number of the sync that fails. */
  failsAt = -1;
  private names = new Map<string, File>();
  private durableNames = new Map<string, File>();

  read(path: string): Uint8Array | null {
    const file = this.names.get(path);
    return file === undefined ? null : Uint8Array.from(file.cached);
  }

  makeFolder(): void {}

  create(path: string): void {
    this.names.set(path, { cached: [], durable: [], dirty: [] });
  }

  write(path: string, offset: number, bytes: Uint8Array): void {
    const { cached, dirty } = this.names.get(path)!;
    for (const [at, byte] of bytes.entries()) {
      cached[offset + at] = byte;
      dirty.push(offset + at);
    }
  }

  rename(from: string, to: string, done: Done): void {
    this.names.set(to, this.names.get(from)!).delete(from);
    done();
  }

  sync(path: string, done: Done): void {
    const { cached, durable, dirty } = this.names.get(path)!;
    const offsets = dirty.splice(0);
    if (++this.syncs === this.failsAt) return done(new Error('EIO'));
    for (const at of offsets) durable[at] = cached[at];
    done();
  }

  syncFolder(folder: string, done: Done): void {
    if (++this.syncs === this.failsAt) return done(new Error('EIO'));
    this.durableNames = new Map([
      ...[...this.durableNames].filter(([path]) => folderOf(path) !== folder),
      ...[...this.names].filter(([path]) => folderOf(path) === folder),
    ]);
    done();
  }

  /** What is not synced is lost, except in the folder `lucky`. */
  cutPower(lucky: string): void {
    const kept = [...this.names].filter(([path]) => folderOf(path) === lucky);
    for (const [, file] of kept) for (const at of file.dirty) file.durable[at] = file.cached[at];
    this.names = new Map([...this.durableNames, ...kept]);
    for (const file of this.names.values())
      Object.assign(file, { cached: [...file.durable], dirty: [] });
  }
}

function open(disk: Disk, isNew = false): FileStore {
  let result: { store: FileStore } | { error: unknown } = { error: new Error('it has not ended') };
  openStore(disk, { folder: 'data', id: 0, isNew }, (opened) => (result = opened));
  if ('error' in result) throw result.error;
  return (result as { store: FileStore }).store;
}

function write(store: FileStore, record: StoredRecord): void {
  store.write(record, (error) => {
    if (error !== undefined) throw error as Error;
  });
}

/** The store does not look into records, so `checksum` can number them. */
const append = (checksum: number, term = 1): StoredRecord => ({
  kind: 'append',
  term,
  votedFor: 0,
  fromIndex: 0,
  entries: [],
  checksum,
});
const RECORDS = [append(1), append(2), { ...FIRST_RECORD, checksum: 3 }, append(4), append(5, 2)];
const lastIn = (store: FileStore): number => store.read().at(-1)?.checksum ?? 0;

it.each(['nothing', 'data/n0', 'data/synced'])(
  'after a failed sync at any step, a power cut that spares %s loses no record that was read or acknowledged',
  (lucky) => {
    let failures = 0;
    for (let failsAt = 1; failsAt <= 16; failsAt++) {
      for (const restarts of [false, true]) {
        const disk = new Disk();
        open(disk, true);
        disk.failsAt = disk.syncs + failsAt;
        let promised = 0;
        try {
          const store = open(disk);
          for (const record of RECORDS) {
            write(store, record);
            promised += 1;
          }
        } catch (error) {
          expect(error).toEqual(new Error('EIO'));
          failures += 1;
        }
        disk.failsAt = -1;
        if (restarts) promised = Math.max(promised, lastIn(open(disk)));
        disk.cutPower(lucky);
        expect(lastIn(open(disk)), `sync ${failsAt}`).toBeGreaterThanOrEqual(promised);
      }
    }
    // A start has 5 syncs, and the records 2, 1, 4, 1 and 2.
    expect(failures).toBe(2 * 15);
  },
);

it('after a failed write, a store refuses to read and to write', () => {
  const disk = new Disk();
  const store = open(disk, true);
  disk.failsAt = disk.syncs + 1;
  expect(() => write(store, append(1))).toThrow('EIO');
  expect(() => write(store, append(1))).toThrow('open it again');
  expect(() => store.read()).toThrow('open it again');
});

it("the checksum is zlib's, with which earlier releases wrote their files", () => {
  const bytes = Uint8Array.from({ length: 300 }, (_, at) => at * 37);
  for (let end = 3; end <= bytes.length; end++)
    expect(crc32(bytes, 3, end, 0xfedc_ba98)).toBe(zlibCrc32(bytes.subarray(3, end), 0xfedc_ba98));
});
