// The user's edits, in the browser's storage. Each has a key of its own, and only the page that
// began an edit ever writes to it. So no other scenario, tab or visit can overwrite it.

import type { Subject } from './protocol.ts';

const KEY_PREFIX = 'whitewater-edit-';
/** Before 2.0, this key held the only edit, as the fragment of a link. */
const FORMER_KEY = 'whitewater-draft';

export interface Edit extends Subject {
  readonly key: string;
  /** When it was made, as from `Date.now`. */
  readonly time: number;
  /** The release that it was made in. */
  readonly version: string;
}

/** The part of `localStorage` that is used. */
interface Store {
  readonly length: number;
  key(at: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

export class EditStore {
  /** The edits that the storage has refused. They last as long as the page. */
  private readonly refused = new Map<string, Edit>();
  /** The keys of this page's edits that have typed text. */
  private readonly typed = new Set<string>();
  private key: string | undefined;
  private readonly storage: () => Store;
  private readonly version: string;
  private readonly onRefusal: () => void;

  /** `storage` throws if there is none. */
  constructor(storage: () => Store, version: string, onRefusal: () => void) {
    this.storage = storage;
    this.version = version;
    this.onRefusal = onRefusal;
  }

  /** Whether closing the page would lose typed text. */
  get hasUnsavedText(): boolean {
    return [...this.refused.keys()].some((key) => this.typed.has(key));
  }

  /** Makes the next `save` a new edit. */
  begin(): void {
    this.key = undefined;
  }

  /** Call this before the text is replaced by another one. If any of it was typed, it stays saved. */
  keepTyped(): void {
    if (this.key !== undefined && this.typed.has(this.key)) this.begin();
  }

  /** Updates the current edit. Unless its text `isChanged` from what was opened, it is not listed. */
  save({ scenario, bug }: Subject, { isTyped = false, isChanged = true } = {}): Edit {
    const key = (this.key ??= KEY_PREFIX + crypto.getRandomValues(new Uint32Array(2)).join('-'));
    const edit = { key, time: Date.now(), version: this.version, scenario, bug };
    if (isTyped) this.typed.add(key);
    if (isChanged) this.write(edit);
    else this.erase(key);
    return edit;
  }

  /** Saves a copy of an edit that the storage has refused, perhaps before a reload. */
  saveAgain(edit: Edit): void {
    this.begin();
    this.save(edit, { isTyped: true });
    this.begin();
  }

  isRefused({ key }: Edit): boolean {
    return this.refused.has(key);
  }

  /** Whether the storage has exactly this edit. */
  has({ key, time }: Edit): boolean {
    return !this.refused.has(key) && this.read(key)?.time === time;
  }

  /** The saved state of an edit, unless the given one is newer. */
  newest(edit: Edit): Edit {
    const saved = this.refused.get(edit.key) ?? this.read(edit.key);
    return saved !== undefined && saved.time >= edit.time ? saved : edit;
  }

  /** The edits of all tabs, newest first, each content once. */
  list(): Edit[] {
    const seen = new Set<string>();
    return this.all().filter((edit) => seen.size < seen.add(contentOf(edit)).size);
  }

  /** Deletes an edit, and those with the same content. */
  delete(edit: Edit): void {
    for (const each of this.all()) if (contentOf(each) === contentOf(edit)) this.erase(each.key);
    for (const waiting of this.refused.values()) this.write(waiting);
  }

  /** The fragment of the link that an earlier release has saved. */
  formerEdit(): string | undefined {
    return this.attempt((storage) => storage.getItem(FORMER_KEY)) ?? undefined;
  }

  deleteFormerEdit(): void {
    this.erase(FORMER_KEY);
  }

  private all(): Edit[] {
    const keys = this.attempt((storage) =>
      Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? ''),
    );
    const stored = (keys ?? [])
      .filter((key) => key.startsWith(KEY_PREFIX) && !this.refused.has(key))
      .flatMap((key) => this.read(key) ?? []);
    return [...this.refused.values(), ...stored].sort((one, other) => other.time - one.time);
  }

  private read(key: string): Edit | undefined {
    const value = this.attempt((storage): unknown => JSON.parse(storage.getItem(key) ?? 'null'));
    return isEdit(value) ? { ...value, key } : undefined;
  }

  private write(edit: Edit): void {
    try {
      this.storage().setItem(edit.key, JSON.stringify(edit));
      this.refused.delete(edit.key);
    } catch {
      this.refused.set(edit.key, edit);
      this.onRefusal();
    }
  }

  private erase(key: string): void {
    this.refused.delete(key);
    this.attempt((storage) => storage.removeItem(key));
  }

  private attempt<Value>(act: (storage: Store) => Value): Value | undefined {
    try {
      return act(this.storage());
    } catch {
      return undefined;
    }
  }
}

function contentOf({ scenario: { file, text, used, test, seed }, bug }: Edit): string {
  return JSON.stringify([file, text, used, test, seed, bug]);
}

/** Other pages of the same origin share the storage, and may have put anything there. */
function isEdit(value: unknown): value is Edit {
  const { time, version, scenario } = (value ?? {}) as Partial<Edit>;
  return (
    [version, scenario?.file, scenario?.text, scenario?.seed].every(
      (one) => typeof one === 'string',
    ) &&
    [time, scenario?.test].every(Number.isFinite) &&
    Array.isArray(scenario?.used)
  );
}
