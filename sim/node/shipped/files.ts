// The files of one node, with a page cache in front of the disk, as on Linux. A change can be read at once,
// and survives the process. It survives a power cut only once it is synced.

import type { Done, Files } from '../../../core/store/index.ts';

/** The writes to a file, newest first. Never changed, so copies share them. */
interface Writes {
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly earlier: Writes | null;
}

interface File {
  /** What a process reads. */
  readonly cached: Writes | null;
  /** The part of `cached` that a sync no longer writes. After a failed sync, that is more than is durable. */
  readonly clean: Writes | null;
  readonly durable: Writes | null;
}

/** Draws a whole number below `limit`. */
export type Draw = (limit: number) => number;

/** What becomes of an operation that waits for the disk. `dies`: the process ends before it. */
export type Fate = 'works' | 'fails' | 'fails-after-storing' | 'dies';

export const DISK_ERROR = new Error('EIO: i/o error');

const SECTOR_BYTES = 512;
const FOLDER = -1;
const EMPTY: File = { cached: null, clean: null, durable: null };

export class SimulatedFiles implements Files {
  /** Decides on each operation that waits for the disk. A copy has none. */
  fate: (() => Fate) | null = null;
  private files: File[] = [];
  /** By path: the place in `files`, or `FOLDER`. */
  private names = new Map<string, number>();
  private durableNames = new Map<string, number>();

  read(path: string): Uint8Array | null {
    const place = this.names.get(path);
    return place === undefined ? null : contentOf(this.files[place].cached);
  }

  makeFolder(path: string): void {
    this.names.set(path, FOLDER);
  }

  create(path: string): void {
    this.names.set(path, this.files.push(EMPTY) - 1);
  }

  write(path: string, offset: number, bytes: Uint8Array): void {
    const place = this.placeOf(path);
    const { cached, clean, durable } = this.files[place];
    this.files[place] = { cached: { offset, bytes, earlier: cached }, clean, durable };
  }

  rename(from: string, to: string, done: Done): void {
    this.carryOut(done, () => {
      this.names.set(to, this.placeOf(from));
      this.names.delete(from);
    });
  }

  sync(path: string, done: Done): void {
    const place = this.placeOf(path);
    const file = this.files[place];
    const { cached, clean, durable } = file;
    const store = (): void => {
      const stored = durable === clean ? cached : added(durable, dirtyIn(file));
      this.files[place] = { cached, clean: cached, durable: stored };
    };
    this.carryOut(done, store, () => (this.files[place] = { cached, clean: cached, durable }));
  }

  syncFolder(folder: string, done: Done): void {
    this.carryOut(done, () => {
      for (const path of this.paths()) if (parentOf(path) === folder) this.storeName(path);
    });
  }

  /** Loses what is not durable. With `draw`, any part of that has reached the disk by chance. */
  cutPower(draw: Draw | null): void {
    for (const path of this.paths()) if (draw?.(2) === 1) this.storeName(path);
    const hasFolder = (path: string): boolean =>
      !this.names.has(parentOf(path)) || this.durableNames.has(parentOf(path));
    this.durableNames = new Map([...this.durableNames].filter(([path]) => hasFolder(path)));
    this.names = new Map(this.durableNames);
    for (const place of new Set(this.names.values())) {
      if (place === FOLDER) continue;
      const file = this.files[place];
      const left = added(file.durable, draw === null ? [] : remainsOf(dirtyIn(file), draw));
      this.files[place] = { cached: left, clean: left, durable: left };
    }
  }

  copy(): SimulatedFiles {
    const copy = new SimulatedFiles();
    copy.files = this.files.slice();
    copy.names = new Map(this.names);
    copy.durableNames = new Map(this.durableNames);
    return copy;
  }

  private carryOut(done: Done, work: () => void, onFailure?: () => void): void {
    const fate = this.fate?.() ?? 'works';
    if (fate === 'dies') return;
    if (fate === 'fails') onFailure?.();
    else work();
    if (fate === 'works') done();
    else done(DISK_ERROR);
  }

  private paths(): Set<string> {
    return new Set([...this.names.keys(), ...this.durableNames.keys()]);
  }

  private storeName(path: string): void {
    const place = this.names.get(path);
    if (place === undefined) this.durableNames.delete(path);
    else this.durableNames.set(path, place);
  }

  private placeOf(path: string): number {
    const place = this.names.get(path);
    if (place === undefined) throw new Error(`ENOENT: no such file: ${path}`);
    return place;
  }
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** The writes after `until`, oldest first. */
function listOf(writes: Writes | null, until: Writes | null): Writes[] {
  const list: Writes[] = [];
  for (let one = writes; one !== null && one !== until; one = one.earlier) list.push(one);
  return list.reverse();
}

function dirtyIn({ cached, clean }: File): Writes[] {
  return listOf(cached, clean);
}

function added(writes: Writes | null, more: readonly Writes[]): Writes | null {
  return more.reduce((earlier, { offset, bytes }) => ({ offset, bytes, earlier }), writes);
}

/** Each write is lost, whole, or without its start or its end. One within the first sector never tears. */
function remainsOf(writes: readonly Writes[], draw: Draw): Writes[] {
  return writes.flatMap((write) => {
    const { offset, bytes } = write;
    const manner = draw(offset === 0 && bytes.length <= SECTOR_BYTES ? 2 : 4);
    if (manner < 2) return manner === 0 ? [] : write;
    const cut = draw(bytes.length);
    if (manner === 2) return { ...write, bytes: bytes.subarray(0, cut) };
    return { ...write, offset: offset + cut, bytes: bytes.subarray(cut) };
  });
}

/** A hole reads as zeros. */
function contentOf(writes: Writes | null): Uint8Array {
  const list = listOf(writes, null);
  const size = list.reduce((most, { offset, bytes }) => Math.max(most, offset + bytes.length), 0);
  const content = new Uint8Array(size);
  for (const { offset, bytes } of list) content.set(bytes, offset);
  return content;
}
