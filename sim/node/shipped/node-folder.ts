// The file store that ships, on simulated files, and what the faults of a node do to both. The store gets a
// write only when the disk has got to it, and then takes all of its steps at once. So it is idle between two
// events, and can be copied.

import type { StoredRecord } from '../../../core/host/index.ts';
import type { DurableState, NodeId } from '../../../core/index.ts';
import { type FileStore, openStore, pathsOf } from '../../../core/store/index.ts';
import { type Draw, type Fate, SimulatedFiles } from './files.ts';

const FOLDER = 'data';

/** Whether the store opens for a node that has run before, and whose files are gone. */
export function startsWithoutFiles(id: NodeId): boolean {
  let isOpen = false;
  openStore(new SimulatedFiles(), { folder: FOLDER, id }, (opened) => (isOpen = 'store' in opened));
  return isOpen;
}

export class NodeFolder {
  private readonly id: NodeId;
  private files = new SimulatedFiles();
  /** Null while no process has it open. */
  private store: FileStore | null = null;
  private isNew = true;
  /** While the node is down: the files as they would be if the power had stayed on. Never changed. */
  private uncut: SimulatedFiles | null = null;

  /** The folder of a node that has never run, or that a test has given this state. */
  constructor(id: NodeId, state?: DurableState) {
    this.id = id;
    if (state === undefined || (state.term === 0 && state.entries.length === 0)) return;
    this.open();
    this.write({ kind: 'checkpoint', state });
  }

  /** Opens the store, and returns its records. Errors: throws the store's refusal. */
  open(): readonly StoredRecord[] {
    const { files, id, isNew } = this;
    this.store = null;
    this.uncut = null;
    openStore(files, { folder: FOLDER, id, isNew }, (opened) => {
      if ('error' in opened) throw opened.error;
      this.store = opened.store;
    });
    this.isNew = false;
    return this.openStore.read();
  }

  /** Returns the store's error, if it has one. */
  write(record: StoredRecord): unknown {
    let outcome: unknown = UNFINISHED;
    this.openStore.write(record, (error) => (outcome = error));
    return outcome;
  }

  /** Like `write`, but one of its steps has this fate. */
  writeUntil(record: StoredRecord, fate: Fate, draw: Draw): unknown {
    return this.interrupt(fate, draw, (folder) => folder.write(record));
  }

  /** Opens the store, but one step of that fails. The process then ends. */
  failToOpen(draw: Draw): void {
    if (this.copy().tryToOpen() !== null) this.interrupt('fails', draw, (one) => one.tryToOpen());
    this.store = null;
  }

  /** With `draw`, parts of what is not synced survive. */
  cutPower(draw: Draw | null): void {
    this.uncut = this.files.copy();
    this.files.cutPower(draw);
  }

  /** Whether the next start will find this record. */
  has({ checksum }: StoredRecord): boolean {
    return this.copy().tryToOpen()?.at(-1)?.checksum === checksum;
  }

  /**
   * A copy in which a bit of the log is changed, or its last record is gone. The operating system has
   * had the time to write its cache back: the store does not claim to notice a loss that meets a power cut.
   */
  damaged(isCutShort: boolean, draw: Draw): NodeFolder {
    const copy = this.copy();
    copy.files = (this.uncut ?? this.files).copy();
    copy.tryToOpen();
    const { log } = pathsOf(FOLDER, this.id);
    const bytes = copy.files.read(log) ?? new Uint8Array();
    if (!isCutShort) bytes[draw(bytes.length)] ^= 1 << draw(8);
    copy.files.create(log);
    copy.files.write(log, 0, isCutShort ? bytes.subarray(0, bytes.lastIndexOf(10, -2) + 1) : bytes);
    return copy;
  }

  copy(): NodeFolder {
    const files = this.files.copy();
    const { store } = this;
    const prototype = Object.getPrototypeOf(store ?? {}) as object;
    return Object.assign(new NodeFolder(this.id), this, {
      files,
      store: store && Object.assign(Object.create(prototype) as FileStore, store, { files }),
    });
  }

  private get openStore(): FileStore {
    if (this.store === null) throw new Error('the store is not open');
    return this.store;
  }

  private tryToOpen(): readonly StoredRecord[] | null {
    try {
      return this.open();
    } catch {
      return null;
    }
  }

  /** Counts the steps of `work` in a copy, and then gives one of them this fate. */
  private interrupt(fate: Fate, draw: Draw, work: (folder: NodeFolder) => unknown): unknown {
    const trial = this.copy();
    let steps = 0;
    trial.files.fate = () => (steps++, 'works');
    work(trial);
    let left = draw(steps);
    this.files.fate = () => (left-- === 0 ? fate : 'works');
    const outcome = work(this);
    this.files.fate = null;
    return outcome;
  }
}

const UNFINISHED = new Error('the store has not finished a write');
