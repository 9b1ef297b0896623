import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../../apps/system/common/version.ts';
import { type Program, row } from '../row.ts';
import { SECTIONS } from '../rows/index.ts';

const inProject = (path: string) => join(packageRoot(), path);

const CRASH = { fault: 'crash peer' } as const;
const RESTART = { fault: 'restart peer' } as const;

const THREADS = [
  row('thread-first', 'Starts a thread, and sees who goes on first.', ['new thread', 'starter']),
  row(
    'thread-lock-gap',
    'Counts the votes of two threads that release their lock between checking and voting.',
    ['1', '2'],
  ),
  row(
    'thread-no-lock',
    'Counts the votes of two threads with no lock, wait or write between checking and voting.',
    ['1', '2'],
  ),
  row('thread-locks', 'Waits for a held `Lock` and `RLock`, and releases free ones.', [
    'False False RuntimeError RuntimeError',
  ]),
  row('thread-condition', 'Gathers three threads with a `Barrier` and a `Condition`.', [
    '[0, 1, 2] False',
  ]),
  row('thread-queue', 'Passes three numbers through a `Queue` of size 1.', ['[0, 1, 2] Empty']),
  row('thread-pool', 'Gives a failing job to a pool whose only worker is busy.', [
    'TimeoutError ZeroDivisionError',
  ]),
  row('thread-life', "Joins a thread that fails on another's `local`, and starts it again.", [
    'True AttributeError False RuntimeError',
  ]),
  row('thread-busy', 'Spins until a timer has fired and the clock has advanced.', ['ends']),
  row('thread-asyncio', 'Lets the event loops of two threads wait for each other.', [
    'answered False',
  ]),
];

const SOCKETS = [
  row('socket-select', 'Uses `select`, `poll` and `selectors` before and after data arrives.', [
    '0 0 0 1 1 1',
  ]),
  row(
    'socket-errors',
    'Reads too early, connects twice, writes after `close`, and reads before `connect`.',
    ['EAGAIN EISCONN EBADF ENOTCONN'],
  ),
  row('socket-forgotten', 'Reads from a socket whose other end has no reference left.', ['0']),
  row('socket-shutdown', 'Shuts down a socket that another thread reads.', ['0']),
  row('socket-tls', 'Wraps a socket in TLS.', ['wrapped']),
  row(
    'web-flask',
    'Calls Flask with requests: a good, a failing and a slow route, and a closed port.',
    ['4 500 ReadTimeout ConnectionError'],
  ),
  row('web-xmlrpc', 'Makes a good and a failing call with `xmlrpc`.', ['[3, 1] Fault']),
  row('web-urllib', 'Calls `http.server` with `urllib`.', ['answered']),
];

const GRPC = [
  row('grpc-call', 'Makes a unary call with grpcio.', ['answered']),
  row(
    'grpc-crashed',
    'Calls a peer whose process or machine is down.',
    ['UNAVAILABLE', 'DEADLINE_EXCEEDED'],
    CRASH,
    'grpc-try',
  ),
  row(
    'grpc-paused',
    'Calls a paused peer.',
    ['DEADLINE_EXCEEDED'],
    { fault: 'pause peer' },
    'grpc-try',
  ),
  row(
    'grpc-restarted',
    "Uses a channel from before the peer's restart.",
    ['answered'],
    'grpc-call',
    CRASH,
    RESTART,
    'grpc-again',
  ),
  row(
    'grpc-interrupted',
    'Waits without a deadline while the peer crashes.',
    ['UNAVAILABLE'],
    'grpc-begin',
    CRASH,
    'grpc-end',
  ),
  row(
    'grpc-wait-for-ready',
    'Calls with `wait_for_ready` before the peer restarts.',
    ['answered'],
    CRASH,
    'grpc-begin-waiting',
    RESTART,
    'grpc-end',
  ),
  row(
    'grpc-once',
    'Counts how often a call is served if packets are duplicated.',
    ['1'],
    { fault: 'duplicate' },
    'grpc-count',
    'grpc-counted',
  ),
  row('grpc-closed-port', 'Calls a closed port, without and with `wait_for_ready`.', [
    'UNAVAILABLE DEADLINE_EXCEEDED',
  ]),
  row('grpc-backoff', 'Calls a closed port, opens it, and calls again at once.', [
    'UNAVAILABLE',
    'answered',
  ]),
  row('grpc-deadline', 'Gives a slow handler 200 ms.', ['DEADLINE_EXCEEDED']),
  row('grpc-slow', 'Waits 12 election timeouts without a deadline.', ['answered']),
  row('grpc-status', 'Calls handlers that abort, set a code, and raise.', [
    'NOT_FOUND no key, ABORTED deposed, UNKNOWN Exception calling application: bug',
  ]),
  row(
    'grpc-mistakes',
    'Uses a wrong method, request, response and metadata key, and a closed channel.',
    ['UNIMPLEMENTED INTERNAL INTERNAL INTERNAL ValueError'],
  ),
  row('grpc-too-large', "Sends 5 MiB, and gets a response above the channel's limit.", [
    'RESOURCE_EXHAUSTED RESOURCE_EXHAUSTED',
  ]),
  row('grpc-metadata', 'Has text and binary metadata echoed.', ['True OK']),
  row('grpc-context', "Asks the handler's context for its state, deadline and peer.", [
    'True True ipv4',
  ]),
  row('grpc-future', 'Waits for a `future` and cancels it, and gives another a callback.', [
    'FutureTimeoutError True FutureCancelledError answered',
  ]),
  row('grpc-abandoned', 'Cancels a call, and asks its handler whether it is active.', ['False']),
  row('grpc-ready', 'Waits with `channel_ready_future` for an open and a closed port.', [
    'None FutureTimeoutError',
  ]),
  row('grpc-interceptors', "Passes metadata from a client's interceptor to a server's.", [
    'answered /Peer/Ask n0',
  ]),
  row('grpc-workers', 'Calls a server whose only worker is busy, and stops it gracefully.', [
    'DEADLINE_EXCEEDED answered True',
  ]),
  row(
    'grpc-aio-client',
    'Makes a good, an aborted and a slow call with `grpc.aio` and an interceptor.',
    ['answered NOT_FOUND DEADLINE_EXCEEDED n0'],
  ),
  row(
    'grpc-aio-server',
    'Calls handlers of `grpc.aio` that answer, abort, raise, and are cancelled.',
    ['answered NOT_FOUND UNKNOWN cancelled'],
  ),
  row('grpc-aio-cancelled', 'Calls a handler of `grpc.aio` that awaits a cancelled future.', [
    'DEADLINE_EXCEEDED',
  ]),
  row('grpc-callback-waits', 'Waits in a done-callback for another future of its channel.', [
    'FutureTimeoutError',
  ]),
  row('grpc-callback-overlap', 'Counts the slow done-callbacks of one channel that run at once.', [
    '1 1 1',
  ]),
  row('grpc-callback-raises', 'Adds a done-callback after one that raises.', ['ran']),
  row(
    'grpc-call-limit',
    "Calls with `maximum_concurrent_rpcs=1` while a cancelled call's handler runs.",
    ['RESOURCE_EXHAUSTED'],
  ),
  row('grpc-headers', 'Sends 20 kB of metadata and a line end in it, and gets 20 kB of details.', [
    'RESOURCE_EXHAUSTED INTERNAL RESOURCE_EXHAUSTED',
  ]),
  row('grpc-user-agent', "Looks for `user-agent` in a call's metadata.", ['True']),
  row('grpc-start-twice', 'Starts a server again.', ['ValueError']),
  row('grpc-server-dropped', 'Calls a server to which no reference is left.', ['UNAVAILABLE']),
  row('grpc-stream', 'Reads a stream of two messages.', ['2']),
  row('grpc-tls', 'Makes a secure channel.', ['made']),
];

export const PROGRAM: Program = {
  title: 'Python, threads',
  common: [
    ...SECTIONS.Requests,
    ...SECTIONS['Raw sockets'],
    ...SECTIONS['Clocks and random numbers'],
  ],
  own: [...THREADS, ...SOCKETS, ...GRPC],
  refused: ['unix-socket', 'socket-tls', 'grpc-stream', 'grpc-tls'],
  differs: {
    'thread-no-lock': ['1'],
    'grpc-backoff': ['answered'],
    'grpc-user-agent': ['False'],
    'grpc-server-dropped': ['answered'],
  },
  prepare() {
    const install = inProject('fixtures/threaded-raft/python.sh');
    const python = execFileSync('bash', [install], { encoding: 'utf8' }).trim();
    return {
      native: [python, inProject('fixtures/behaviours/threads/program.py')],
      adapter: [python, inProject('fixtures/behaviours/threads/adapter.py')],
      env: { PYTHONPATH: inProject('adapters/python'), no_proxy: '127.0.0.1' },
    };
  },
};
