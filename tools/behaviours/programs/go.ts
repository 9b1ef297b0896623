import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { type Program, row } from '../row.ts';
import { COMMON } from '../rows/index.ts';

const SOURCE = join(packageRoot(), 'fixtures/behaviours/go');
const CRASH = { fault: 'crash peer' } as const;
const REBOOT = { fault: 'reboot' } as const;
const DOWN = ['refused', 'timeout'];

export const PROGRAM: Program = {
  title: 'Go',
  common: COMMON,
  own: [
    row('request-tls', 'Sends itself a request over TLS.', ['answered']),
    row('rpc', 'Connects with `rpc.DialHTTP`, and makes a call.', ['answered']),
    row(
      'rpc-crashed',
      'Connects like that, without a timeout, while the peer is down.',
      DOWN,
      CRASH,
      'rpc',
    ),
    row('dial-expired', 'Dials with a context that has expired.', ['timeout']),
    row(
      'dial-just-crashed',
      'Dials a peer before its crash, and right after it.',
      DOWN,
      'try-dial',
      CRASH,
      'try-dial',
    ),
    row(
      'dial-crashed-again',
      'Dials once more, 400 ms later.',
      DOWN,
      'try-dial',
      CRASH,
      'try-dial',
      'dial-later',
    ),
    row(
      'dial-restarted',
      'Dials a peer while it is down, and after its restart.',
      ['connected'],
      CRASH,
      'try-dial',
      { fault: 'restart peer' },
      'try-dial',
    ),
    row(
      'stream-keep-alive',
      'Waits without a timeout for a peer that has gone down.',
      ['error', 'timeout'],
      'open-stream',
      CRASH,
      'use-stream-patiently',
    ),
    row('stream-reset', 'Reads from a peer that closes after `SetLinger(0)`.', [
      'read: connection reset by peer',
    ]),
    row('stream-closed', 'Uses a connection that it has closed.', ['ErrClosed']),
    row('stream-full', 'Writes 32 MB with a deadline, to a peer that does not read.', ['timeout']),
    row('stream-descriptor', 'Sets an option and reads through `SyscallConn`.', ['answered']),
    row('stream-file', 'Gets the `File` of a connection.', ['opened']),
    row('direct-socket', 'Opens a socket with `x/sys/unix`.', ['opened']),
    row('dns-records', 'Looks up the SRV, TXT, MX and NS records of a malformed name.', [
      'not found',
    ]),
    row('named-port', 'Looks up the port of `http`.', ['80']),
    row('interfaces', 'Lists the network interfaces.', ['listed']),
    row('file-chtimes', 'Sets the time of a file, and reads it.', ['5']),
    row('file-lock', 'Locks a file twice with `flock`.', ['ok EAGAIN']),
    {
      ...row(
        'power-order',
        'Creates and syncs `a` and then `b`, but does not sync the folder.',
        ['missing missing', 'a missing', 'missing b', 'a b'],
        'create-two',
        REBOOT,
        'read-two',
      ),
      powerCuts: true,
    },
    row(
      'kill-bolt',
      'Is killed during a transaction of bbolt.',
      ['old', 'new'],
      'bolt-old',
      { rebootDuring: 'bolt-new' },
      'bolt-new',
    ),
    {
      ...row(
        'power-bolt',
        'Loses power during one.',
        ['old', 'new'],
        'bolt-old',
        { rebootDuring: 'bolt-new' },
        'bolt-new',
      ),
      powerCuts: true,
    },
    row(
      'initializers',
      'Initializes package variables with random numbers and the time, and compares that with the clock.',
      ['recent'],
      'initial-values',
      'initializers',
    ),
    row(
      'grpc-streams-max',
      'Counts the handlers that three calls run at once, with `MaxConcurrentStreams(1)`.',
      ['1'],
    ),
    row('grpc-wait-for-ready', 'Calls with `WaitForReady` before the port opens.', ['OK']),
    row('grpc-cancel', "Cancels a call, and watches its handler's context.", ['told']),
    row('random-seeded', 'Draws from two generators with fixed seeds.', ['5 60']),
    row('random-device', 'Opens `/dev/urandom`.', ['opened']),
  ],
  refused: [
    'datagram',
    'unix-socket',
    'file-symlink',
    'sqlite-file',
    'child-process',
    'stream-full',
    'stream-file',
    'direct-socket',
    'random-device',
  ],
  differs: {
    'real-earlier-run': ['missing'],
    'dial-just-crashed': ['connected'],
    'grpc-streams-max': ['3'],
    'grpc-wait-for-ready': ['Unavailable'],
    'grpc-cancel': ['not told'],
  },
  prepare(folder) {
    // SQLite and gRPC each take a minute to compile. Without them, their rows are `unavailable`.
    const tags = ['sqlite', 'grpc']
      .filter((tag) => process.env[`WITHOUT_GO_${tag.toUpperCase()}`] !== '1')
      .join();
    const native = join(folder, 'native');
    const adapter = join(folder, 'adapter');
    go('build', '-tags', tags, '-o', native);
    go('run', 'whitewater/goroutines/simgo', 'build', '-tags', `simgo,${tags}`, '-o', adapter);
    return { native: [native], adapter: [adapter] };
  },
};

function go(...words: string[]): void {
  execFileSync('go', words, { cwd: SOURCE, stdio: 'inherit' });
}
