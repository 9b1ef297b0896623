// The order in which a node's files are written and synced. It survives a power cut at any point.

import { FIRST_RECORD, type Store, type StoredRecord } from '../host/index.ts';
import type { Done, Files } from './files.ts';
import { logLineOf, type Mark, markLineOf, markOf, type Paths, pathsOf } from './format.ts';
import { type Found, inspect, type StoreSettings } from './inspect.ts';

export type { StoreSettings };

/** A host's store in files. After a failed write it refuses everything, until it is opened again. */
export interface FileStore extends Store {
  /** What opening it has repaired, in words. */
  readonly repairs: readonly string[];
}

/** Yields each operation for which it must wait. */
type Steps = Generator<(done: Done) => void, void, void>;

/**
 * Checks a node's files, and makes them durable. `done` gets the store, or an error if the node must
 * not start. No other store may have the same files open.
 */
export function openStore(
  files: Files,
  settings: StoreSettings,
  done: (opened: { store: FileStore } | { error: unknown }) => void,
): void {
  const store = new TwoFiles(files, settings);
  run(store.open(), (error) => done(error === undefined ? { store } : { error }));
}

class TwoFiles implements FileStore {
  readonly repairs: string[] = [];
  private readonly files: Files;
  private readonly settings: StoreSettings;
  private readonly paths: Paths;
  private mark: Mark = { length: 0, crc: 0 };
  /** The term and the vote of the last append. */
  private ballot = '';
  /** What `open` has found, until it is read or out of date. */
  private records: StoredRecord[] | null = null;
  /** Whether a write has begun, and not succeeded. */
  private isUnsettled = false;

  constructor(files: Files, settings: StoreSettings) {
    this.files = files;
    this.settings = settings;
    this.paths = pathsOf(settings.folder, settings.id);
  }

  /**
   * Rewrites both files. A sync alone would not do: what an earlier process has failed to sync is
   * still readable, but counts as written.
   */
  *open(): Steps {
    const { files, paths, settings } = this;
    const found = inspect(files, settings);
    files.makeFolder(paths.logFolder);
    files.makeFolder(paths.markFolder);
    yield (done) => files.syncFolder(settings.folder, done);
    // The copy comes first, so that each start on a full disk does not leave another torn write.
    yield* this.put(`${paths.log}.new`, found.sound);
    if (found.torn.length > 0) yield* this.keepTorn(found);
    yield* this.replace(paths.log, paths.logFolder);
    this.mark = markOf(found.sound);
    yield* this.put(`${paths.mark}.new`, markLineOf([this.mark]));
    yield* this.replace(paths.mark, paths.markFolder);
    this.records = found.records;
  }

  read(): readonly StoredRecord[] {
    this.checkSettled();
    const records = this.records ?? inspect(this.files, { ...this.settings, isNew: false }).records;
    this.records = null;
    // A log begins without a checkpoint.
    return records.at(0)?.kind === 'checkpoint' ? records : [FIRST_RECORD, ...records];
  }

  write(record: StoredRecord, done: Done): void {
    run(this.add(record), done);
  }

  private *add(record: StoredRecord): Steps {
    const { files, paths } = this;
    this.checkSettled();
    this.isUnsettled = true;
    this.records = null;
    const line = logLineOf(record);
    if (record.kind === 'checkpoint') {
      const next = markOf(line);
      yield* this.put(`${paths.log}.new`, line);
      // A crash may now leave either log, so both marks are valid for a moment.
      files.write(paths.mark, 0, markLineOf([this.mark, next]));
      yield (done) => files.sync(paths.mark, done);
      yield* this.replace(paths.log, paths.logFolder);
      this.mark = next;
    } else {
      files.write(paths.log, this.mark.length, line);
      yield (done) => files.sync(paths.log, done);
      this.mark = markOf(line, this.mark);
    }
    // The record is durable without its mark, which only exposes later damage. So the operating system
    // may take its time with the mark of mere entries, which saves every second sync.
    files.write(paths.mark, 0, markLineOf([this.mark]));
    const ballot = record.kind === 'append' ? `${record.term} ${record.votedFor}` : null;
    if (ballot !== this.ballot) yield (done) => files.sync(paths.mark, done);
    this.ballot = ballot ?? this.ballot;
    this.isUnsettled = false;
  }

  private checkSettled(): void {
    if (!this.isUnsettled) return;
    throw new Error(
      `a write to ${this.paths.log} has failed or is still in progress. Close the store, and open it again`,
    );
  }

  private *keepTorn({ torn }: Found): Steps {
    const { files, paths } = this;
    let number = 1;
    while (files.read(`${paths.log}.removed-${number}`) !== null) number += 1;
    const kept = `${paths.log}.removed-${number}`;
    yield* this.put(kept, torn);
    yield (done) => files.syncFolder(paths.logFolder, done);
    this.repairs.push(
      `removed an incomplete write of ${torn.length} bytes, and kept it in ${kept}`,
    );
  }

  private *put(path: string, bytes: Uint8Array): Steps {
    this.files.create(path);
    this.files.write(path, 0, bytes);
    yield (done) => this.files.sync(path, done);
  }

  private *replace(path: string, folder: string): Steps {
    yield (done) => this.files.rename(`${path}.new`, path, done);
    yield (done) => this.files.syncFolder(folder, done);
  }
}

/** Takes the steps in turn, up to the first that fails. What `done` throws is the caller's. */
function run(steps: Steps, done: Done): void {
  let step;
  try {
    step = steps.next();
  } catch (error) {
    return done(error);
  }
  if (step.done === true) return done();
  step.value((error) => (error === undefined || error === null ? run(steps, done) : done(error)));
}
