// A server that relies on ext4 fails by POSIX, and the report must say that this is the only cause.

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { buildProject, whitewater } from './project.ts';
import type { Edit } from './variants.ts';

/** With a bug, the server appends each state to one file, and never syncs that file's folder. */
const EDITS: readonly Edit[] = [
  [
    'disk.go',
    'check(json.Unmarshal(text, &state))',
    `for line := range bytes.Lines(text) {
			if json.Valid(line) { state = State{}; check(json.Unmarshal(line, &state)) }
		}`,
  ],
  ['disk.go', '"encoding/json"', '"bytes"; $&'],
  [
    'disk.go',
    'file, err := os.Create(name + ".new")',
    `if bug != "" {
		log, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
		check(err)
		check(errors.Join(json.NewEncoder(log).Encode(s), log.Sync(), log.Close()))
		return
	}
	$&`,
  ],
];

export function checkPosixCause(): void {
  const folder = resolve('.whitewater/go-servers/posix');
  buildProject(folder, { files: {}, edits: EDITS });
  const report = (bug: string): string =>
    whitewater(folder, 'suite commit/no-quorum-no-commit.raft --jobs 1', bug).replace(/\s+/g, ' ');
  report('');
  assert.match(
    report('unsynced-folder'),
    /only POSIX’s stricter rule fails this test: n\d has synced /,
  );
  // This bug of variants.ts fails on any file system.
  assert.match(
    report('unsaved-vote'),
    /also keeps its name, the test fails in another way: n\d sends n\d its vote/,
  );
  console.log('posix: the report blames POSIX’s rule only if that is the only cause');
}
