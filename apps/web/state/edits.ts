// The page's store of edits.

import { VERSION } from '../common/host.ts';
import { EditStore } from '../engine/edit-store.ts';
import { notifyOnce } from './notices.ts';
import { isEmbedded } from './preferences.ts';

function storage(): Storage {
  if (isEmbedded.peek()) throw new Error('an embedded viewer uses no storage');
  return localStorage;
}

export const edits = new EditStore(storage, VERSION, () =>
  notifyOnce(
    isEmbedded.peek()
      ? 'An embedded viewer saves nothing. To keep your changes, copy the link.'
      : 'The storage of this browser is full or forbidden, so your changes last only as long as this tab. Download them, or delete some of “Your edits”.',
  ),
);

/** Lets the browser ask before the page is left with typed text that is not saved. */
export function guardUnsavedText(): void {
  addEventListener('beforeunload', (event) => {
    // A sandboxed frame may not ask.
    if (edits.hasUnsavedText && self === top) event.preventDefault();
  });
}
