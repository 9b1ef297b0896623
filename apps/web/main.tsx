// The entry point of the page. The same script runs in the worker, so no module may touch the document as it loads.

import { render } from 'preact';
import { start } from './state/address.ts';
import { followTheme } from './state/preferences.ts';
import { App } from './ui/app.tsx';
import { onKey } from './ui/keys.ts';
import './worker.ts';

if ('document' in self) {
  followTheme();
  start();
  addEventListener('keydown', onKey);
  // The worker can only start while this thread is free, so it goes first.
  setTimeout(() => render(<App />, document.getElementById('app') ?? document.body));
}
