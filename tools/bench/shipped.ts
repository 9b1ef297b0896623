// The adapters that `npm run adapters` has built.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Their names, which are a library and its version, in the checkout in `folder`. */
export function shippedAdapters(folder: string): string[] {
  const bin = join(folder, 'adapters/bin');
  const names = existsSync(bin) ? readdirSync(bin) : [];
  return names.filter((name) => /^[a-z-]+-\d.*\d$/.test(name)).sort();
}
