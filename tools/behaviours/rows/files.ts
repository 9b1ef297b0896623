// Each row begins in a folder with only the real files `seed.txt`, `term.txt`, `settings.env` and `data/log`.

import { row, type Row, type RowStep } from '../row.ts';

export const FILES = [
  row('file-append', 'Writes `a`, reopens the file to append `b`, and reads it.', ['ab']),
  row('file-position', 'Writes `abcd`, and then `X` at offset 1.', ['aXcd']),
  row('file-truncate', 'Opens `abcd` to append, truncates it to 2 bytes, and writes `X`.', ['abX']),
  row('file-touch', 'Creates a file without writing, and reads its size.', ['0']),
  row(
    'file-errors',
    'Opens a missing file, creates an existing one exclusively, and removes a full folder.',
    ['ENOENT EEXIST ENOTEMPTY'],
  ),
  row('file-replaced', 'Reads from an open file, after another was renamed over it.', ['old']),
  row('file-temporary', 'Writes `new` to a temporary file, renames it, and syncs the folder.', [
    'new',
  ]),
  row('file-list', 'Creates `a` and `b` in a nested folder, renames the folder, and lists it.', [
    'a b',
  ]),
  row('file-mtime', 'Compares the times of two files written 50 ms apart, and the clock.', [
    'ordered and recent',
  ]),
  row(
    'file-private',
    'Looks for a file that the peer has written.',
    ['missing'],
    'count',
    'file-private',
  ),
  row('file-symlink', 'Reads `new` through a symbolic link.', ['new']),
  row('real-read', 'Reads the real file `seed.txt`.', ['content']),
  row('real-open-for-update', 'Opens `seed.txt` to read and write, and only reads.', ['content']),
  row('real-earlier-run', 'Reads `term.txt`, which a real run has left, and overwrites it.', [
    '42',
  ]),
  row('real-wipe', 'Removes the real folder `data`, and writes `new` to a new `data/log`.', [
    'new',
  ]),
  row('sqlite-memory', 'Inserts and counts a row, with SQLite in memory.', ['1']),
  row('sqlite-file', 'Inserts and counts a row, with SQLite in a file.', ['1']),
  row('child-process', 'Runs the program `true`.', ['ran']),
];

const REBOOT = { fault: 'reboot' } as const;

// `save-old` writes `old` to the file `state`, and syncs the file and its folder.
// `read-state` returns the content if that is `old`, `new` or `oldnew`, and otherwise `missing`, `empty` or `torn`.
const kill = (id: string, does: string, outcomes: string[], ...steps: RowStep[]): Row =>
  row(id, does, outcomes, 'save-old', ...steps, 'read-state');
const cut = (...values: Parameters<typeof kill>): Row => ({ ...kill(...values), powerCuts: true });

export const KILLS = [
  // `overwrite` opens with truncation, writes `new`, and syncs.
  kill('kill-overwrite', 'Is killed while it overwrites a file.', ['old', 'empty', 'new'], {
    rebootDuring: 'overwrite',
  }),
  // `replace` writes `new` to `state.new`, syncs it, renames it, and syncs the folder.
  kill('kill-replace', 'Is killed while it writes a new file and renames it.', ['old', 'new'], {
    rebootDuring: 'replace',
  }),
  kill(
    'kill-unsynced',
    'Is killed after an append without a sync.',
    ['oldnew'],
    'append-unsynced',
    REBOOT,
  ),
  row(
    'kill-mtime',
    'Compares the times of the two files of `file-mtime` after a restart.',
    ['ordered and recent'],
    'file-mtime',
    REBOOT,
    'compare-mtimes',
  ),
];

export const POWER_CUTS = [
  cut('power-synced', 'Overwrites a file, and syncs it.', ['new'], 'overwrite', REBOOT),
  cut('power-overwrite', 'Loses power while it does that.', ['old', 'empty', 'torn', 'new'], {
    rebootDuring: 'overwrite',
  }),
  cut(
    'power-append',
    'Appends without a sync.',
    ['old', 'torn', 'oldnew'],
    'append-unsynced',
    REBOOT,
  ),
  cut(
    'power-replaced',
    'Writes a new file, syncs it, renames it, and syncs the folder.',
    ['new'],
    'replace',
    REBOOT,
  ),
  cut('power-replace', 'Loses power while it does that.', ['old', 'new'], {
    rebootDuring: 'replace',
  }),
  cut(
    'power-rename',
    'Replaces a file, and syncs the file but not the folder.',
    ['old', 'new'],
    'replace-without-folder-sync',
    REBOOT,
  ),
  cut(
    'power-rename-unsynced',
    'Replaces a file, and syncs the folder but not the file.',
    ['empty', 'torn', 'new'],
    'replace-without-file-sync',
    REBOOT,
  ),
  cut(
    'power-remove',
    'Removes a file, and does not sync the folder.',
    ['old', 'missing'],
    'remove',
    REBOOT,
  ),
  {
    ...cut('power-create', 'Creates a file, and syncs the file but not the folder.', [
      'missing',
      'new',
    ]),
    steps: ['overwrite', REBOOT, 'read-state'],
  },
];
