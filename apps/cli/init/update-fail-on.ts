// Some older kits named version 1 or 2 of the protocol for an adapter that named none, which gave it
// `failOn: convention`. Today's kits name 5, so after an update such an adapter is checked less.

import { join } from 'node:path';
import type { InstalledKit } from './installed.ts';
import { readTextIfPossible } from './write.ts';

interface OlderDefault {
  /** The kit's file that set the default, and the code that did so. */
  readonly file: string;
  readonly code: RegExp;
  /** What an adapter does that got the default. */
  readonly condition: string;
  readonly declaration: string;
}

/** By the kit's folder in adapters/. The other kits had no default. */
const OLDER_DEFAULTS: Partial<Record<string, OlderDefault>> = {
  go: {
    file: 'protocol/run.go',
    code: /about\.Protocol = (1|max\(about\.Protocol, 1\))/,
    condition: 'calls `protocol.Run` or `goroutines.Run` without `Protocol` in its `About`',
    declaration: '`FailOn: "convention"` to its `About`',
  },
  javascript: {
    file: 'kit/promises.mjs',
    code: /\{ protocol: 2, \.\.\.about \}/,
    condition: 'calls `adapterFor` of kit/promises.mjs without `protocol`',
    declaration: "`failOn: 'convention'` beside its `name`",
  },
  rust: {
    file: 'kit/src/protocol/hello.rs',
    code: /protocol: 2,/,
    condition: 'calls `Hello::new` without setting `protocol`',
    declaration: '`fail_on: Some(Evidence::Convention)` to its `Hello`',
  },
};

/** Warns if replacing this kit can weaken an adapter's `failOn`. Call it while the old kit is in place. */
export function weakerFailOnWarning({ root, language }: InstalledKit): string | undefined {
  const older = OLDER_DEFAULTS[language.folder];
  if (!older?.code.test(readTextIfPossible(join(root, older.file)) ?? '')) return undefined;
  return (
    `if your adapter ${older.condition}, it now names version 5 of the protocol, where a broken convention only warns; ` +
    `to keep failing on those, add ${older.declaration}`
  );
}
