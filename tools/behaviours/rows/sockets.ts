// A request is the language's usual call on a new connection: HTTP, or a line and its answer.
// A stream is a raw TCP connection. `error` is any failure of the connection, or its end without an answer.

import { row } from '../row.ts';

const CRASH = { fault: 'crash peer' } as const;
const RESTART = { fault: 'restart peer' } as const;
const PAUSE = { fault: 'pause peer' } as const;
const RESUME = { fault: 'resume peer' } as const;

// `try-request` and `try-dial` wait for 1 s, and return `answered` or `connected`, `refused`, `timeout` or `error`.
export const REQUESTS = [
  row('request', 'Sends a request.', ['answered']),
  row('request-self', 'Listens, and sends a request to itself.', ['answered']),
  row('request-large', 'Has 100 kB with all byte values echoed.', ['intact']),
  row('request-closed-port', 'Calls a port on which the peer does not listen.', ['refused']),
  row(
    'request-crashed',
    'Calls a peer whose process or machine is down.',
    ['refused', 'timeout'],
    CRASH,
    'try-request',
  ),
  row('request-paused', 'Calls a paused peer.', ['timeout'], PAUSE, 'try-request'),
  row(
    'request-restarted',
    'Calls a peer before and after its restart.',
    ['answered'],
    'request',
    CRASH,
    RESTART,
    'request',
  ),
  row('request-timeout', 'Waits 200 ms for a handler that never answers.', ['timeout']),
  row('request-slow', 'Waits without a timeout for an answer that takes 12 election timeouts.', [
    'answered',
  ]),
  row('request-dropped', 'Calls a handler that closes the connection.', ['error']),
  // `count` makes the peer append a byte to a file. `counted` sleeps for 1.5 s, and asks for the file's size.
  row(
    'request-once',
    'Counts how often a request is served, if packets are duplicated and the peer restarts.',
    ['1'],
    { fault: 'duplicate' },
    'count',
    CRASH,
    RESTART,
    'counted',
  ),
  // `retry` repeats `try-request` without a pause, until the clock has advanced by 100 ms.
  row(
    'retry-crashed',
    'Retries without a pause while the peer is down.',
    ['time passes'],
    CRASH,
    'retry',
  ),
  row(
    'retry-cut-off',
    'Retries without a pause during a partition.',
    ['time passes'],
    { fault: 'cut off peer' },
    'retry',
  ),
  row(
    'await-race',
    'Asks twice at once for a vote. The handler checks, awaits a write without a lock, and then notes its vote.',
    ['one vote', 'two votes'],
  ),
  row('listen-twice', 'Listens twice on one port.', ['in use']),
  row('listen-again', 'Listens, closes, and listens on the same port.', ['listens']),
];

export const STREAMS = [
  row(
    'dial-crashed',
    'Only connects to a peer whose process or machine is down.',
    ['refused', 'timeout'],
    CRASH,
    'try-dial',
  ),
  row('dial-closed-port', 'Only connects to a port on which the peer does not listen.', [
    'refused',
  ]),
  row('stream-order', 'Writes 20 numbers one by one, and reads their echo.', ['in order']),
  row(
    'stream-split',
    "Writes 4,000 bytes at once, and asks what the peer's first read has returned.",
    ['all', 'a part'],
  ),
  // `open-stream` keeps a connection that the peer has answered once. `write-twice` sleeps 100 ms after each byte.
  row(
    'stream-merge',
    'Writes two single bytes to a paused peer, and asks what its next read has returned.',
    ['both', 'one'],
    'open-stream',
    PAUSE,
    'write-twice',
    RESUME,
    'stream-merge',
  ),
  row('stream-half-close', 'Writes, closes its writing side, and reads the answer to the end.', [
    'answered',
  ]),
  row('stream-read-timeout', 'Lets a read time out, and then uses the connection.', ['answered']),
  // `use-stream` writes, and waits 1 s for an answer.
  row(
    'stream-crashed',
    'Uses a connection to a peer whose process or machine has gone down.',
    ['error', 'timeout'],
    'open-stream',
    CRASH,
    'use-stream',
  ),
  row(
    'stream-restarted',
    "Uses a connection from before the peer's restart.",
    ['error'],
    'open-stream',
    CRASH,
    RESTART,
    'use-stream',
  ),
  row('datagram', 'Sends a UDP datagram to itself.', ['received']),
  row('unix-socket', 'Listens on a Unix socket.', ['listens']),
];
