// The tab's history. Beside its link, which is compressed and therefore lags behind the editor, an
// entry has a state, which does not.

import type { Edit } from '../engine/edit-store.ts';
import { isEmbedded } from './preferences.ts';

/** Chromium drops an entry's state if the address changes as a reload begins, so the tab keeps a copy. */
const COPY_KEY = 'whitewater-entry';

export interface EntryState {
  /** It counts instead of the link's scenario. */
  readonly edit?: Edit;
  /** Whether the storage has refused that edit. */
  readonly isUnsaved?: boolean;
  /** The name of a trace file, which is too large to be kept. */
  readonly trace?: string;
}

/** Calls `open` with the current entry, and with each that the user goes to. */
export function followHistory(open: (fragment: string, state: EntryState) => void): void {
  const openWith = (given: unknown): void => {
    const state = (given ?? {}) as EntryState;
    keepCopy(state);
    open(location.hash.slice(1), state);
  };
  addEventListener('popstate', () => openWith(history.state));
  // A page that returns from the browser's cache finds the copy of a later page.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) keepCopy((history.state ?? {}) as EntryState);
  });
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  openWith((load?.type === 'reload' ? readCopy() : null) ?? history.state);
}

export function setEntry(
  how: 'pushState' | 'replaceState',
  state: EntryState,
  fragment = location.hash.slice(1),
): void {
  if (isEmbedded.peek()) return;
  keepCopy(state);
  try {
    history[how](state, '', `#${fragment}`);
  } catch {
    // A browser refuses for a few seconds after too many changes. A reload then finds the copy.
  }
}

function readCopy(): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(COPY_KEY) ?? 'null');
  } catch {
    return null;
  }
}

function keepCopy(state: EntryState): void {
  try {
    if (self !== top) return;
    sessionStorage.removeItem(COPY_KEY);
    sessionStorage.setItem(COPY_KEY, JSON.stringify(state));
  } catch {
    // Without storage, the entry's own state has to do.
  }
}
