import { join } from 'node:path';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { type Program, row } from '../row.ts';
import { COMMON, SECTIONS } from '../rows/index.ts';

const source = (file: string) => join(packageRoot(), `fixtures/behaviours/javascript/${file}`);

export const PROGRAM: Program = {
  title: 'JavaScript',
  common: COMMON,
  own: [
    row('http-get', 'Sends a request with `http.get`.', ['answered']),
    row(
      'http-crashed',
      'Does that while the peer is down.',
      ['refused', 'timeout'],
      { fault: 'crash peer' },
      'http-crashed',
    ),
    row('request-chunks', 'Counts the `data` events of a request of 4,000 bytes.', [
      'one',
      'several',
    ]),
    row('response-chunks', 'Counts those of a response.', ['one', 'several']),
    row('fetch-chunks', "Counts the chunks of `fetch`'s `body`.", ['one', 'several']),
    row('fetch-response', 'Uses a response as a `Response`, and reads its `blob`.', [
      'true answered',
    ]),
    row(
      'overlapping-writes',
      'Writes a long and a short text to one file, without awaiting the first.',
      ['long', 'short', 'mixed'],
    ),
    row('read-during-write', 'Reads a file while `writeFile` replaces its content.', [
      'old',
      'empty',
      'new',
    ]),
    row('timer-during-write', 'Races a timer of 1 ms against an awaited write.', [
      'timer',
      'write',
    ]),
    row('require-own-json', 'Loads a JSON file that it has written, with `require`.', ['7']),
    row('read-lines', 'Reads a file with `FileHandle.readLines`.', ['ab']),
    row('file-streams', 'Appends with a stream, and reads with `readline`.', ['ab']),
    row('file-utimes', 'Sets the time of a file through its handle, and reads it.', ['5000']),
    row('file-wrong-mode', 'Reads a file opened to write, and truncates one opened to read.', [
      'EBADF EINVAL',
    ]),
    row('file-watch', 'Watches a file.', ['watches']),
    row('load-env-file', 'Calls `process.loadEnvFile`.', ['3']),
    row(
      'refresh-timers',
      'Refreshes a timer that was cleared, one that was closed, and one that has fired.',
      ['0 0 2'],
    ),
    row('timer-this', "Clears an interval through its callback's `this`.", ['1']),
    row('timer-overflow', 'Sets a timer of `Infinity`.', ['fires at once']),
    row(
      'promised-interval',
      'Iterates over `setInterval` of `timers/promises`, and looks at its clock and files.',
      ['clock agrees'],
    ),
    row('promised-abort', 'Aborts the three timers of `timers/promises`.', [
      'ABORT_ERR ABORT_ERR ABORT_ERR',
    ]),
    row('scheduler-wait', 'Waits with `scheduler.wait` and `scheduler.yield`.', ['clock agrees']),
    row('other-clocks', 'Compares `Date()`, `Intl` and `performance.timeOrigin` with `Date.now`.', [
      'true true true',
    ]),
    row('temporal', 'Compares `Temporal.Now` with `Date`, where Node has it.', ['0 true true']),
    row('uuid-v7', 'Compares the time in `randomUUIDv7` with `Date`, where Node has it.', [
      'true 7',
    ]),
    row('uptime', 'Sleeps for 500 ms, and sees whether `process.uptime` gains 450.', ['true']),
    row('zstd', 'Compresses with `zstdCompress`, on another thread.', ['done']),
    row('zlib-stream', 'Compresses with a stream, on another thread.', ['done']),
    row('web-crypto', 'Hashes with `crypto.subtle`, on another thread.', ['done']),
    row('random-callback', 'Calls `crypto.randomInt` with a callback.', ['5']),
  ],
  refused: [
    ...SECTIONS['Raw sockets'].map(({ id }) => id),
    'file-symlink',
    'file-watch',
    'real-earlier-run',
    'sqlite-file',
    'child-process',
    'zstd',
    'zlib-stream',
    'web-crypto',
  ],
  prepare: () => ({
    native: [process.execPath, source('program.cjs')],
    adapter: [process.execPath, '--experimental-vm-modules', source('adapter.mjs')],
  }),
};
