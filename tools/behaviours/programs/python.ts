import { join } from 'node:path';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { type Program, row } from '../row.ts';
import { COMMON } from '../rows/index.ts';

const inProject = (path: string) => join(packageRoot(), path);

export const PROGRAM: Program = {
  title: 'Python, asyncio',
  common: COMMON,
  own: [
    row(
      'redial-crashed',
      'Only connects to a peer that has answered, and has just gone down.',
      ['refused', 'timeout'],
      'request',
      { fault: 'crash peer' },
      'try-dial',
    ),
    row(
      'redial-later',
      'Does that once more, after half a second.',
      ['refused', 'timeout'],
      'request',
      { fault: 'crash peer' },
      'redial-later',
    ),
    row(
      'later-request-once',
      'Does `request-once` after an earlier request.',
      ['1'],
      'request',
      { fault: 'duplicate' },
      'count',
      { fault: 'crash peer' },
      { fault: 'restart peer' },
      'counted',
    ),
    row('copy-and-glob', 'Copies, moves and finds files with `shutil`, `glob` and `pathlib`.', [
      '2 2 [1]',
    ]),
    row('file-vectors', 'Uses `os.writev` and `os.pread`, and reads the offset.', ['bc 4']),
    row('file-utime', 'Sets the time of a file, and reads it.', ['5000.5']),
    row(
      'file-wrong-kind',
      'Opens a folder, renames a file over it, writes below a file, and reads a write-only file.',
      ['EISDIR EISDIR ENOTDIR EBADF'],
    ),
    row('read-during-write', 'Reads a file while `to_thread` replaces its content.', [
      'old',
      'empty',
      'new',
    ]),
    row(
      'shelf',
      'Is killed after an update of an open `shelve`.',
      ['[1, 2, 3]'],
      'update-shelf',
      { fault: 'reboot' },
      'shelf',
    ),
    row('rotating-log', 'Logs through a `RotatingFileHandler`.', ['logged']),
    row('pickled-time', 'Pickles `datetime.now()`.', ['True']),
    row('today', 'Compares `date.today()` with `datetime.now()`.', ['True']),
    row('path-copy', 'Uses `Path.copy` and `Path.move`.', ['old']),
    row('task-group', 'Sends a request within `TaskGroup` and `asyncio.timeout`.', ['answered']),
    row('wait-coroutines', 'Gives `asyncio.wait` a coroutine.', ['TypeError']),
  ],
  refused: ['unix-socket', 'file-symlink', 'real-earlier-run', 'sqlite-file', 'child-process'],
  differs: { 'redial-crashed': ['connected'] },
  prepare: () => ({
    native: ['python3', inProject('fixtures/behaviours/python/program.py')],
    adapter: ['python3', inProject('fixtures/behaviours/python/adapter.py')],
    env: { PYTHONPATH: inProject('adapters/python') },
  }),
};
