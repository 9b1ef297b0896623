// What the kit does not simulate fails at once, before it reaches the real machine.

import childProcess from 'node:child_process';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import http2 from 'node:http2';
import net from 'node:net';
import tls from 'node:tls';
import v8 from 'node:v8';
import workerThreads from 'node:worker_threads';
import zlib from 'node:zlib';
import { redirect, refuse } from './running.mjs';

// Sockets are refused even outside a node, where a server that the adapter imports would open them.
net.Socket.prototype.connect = () => refuse('a TCP connection');
net.Server.prototype.listen = () => refuse('a server for TCP, TLS or HTTP/2');
dgram.Socket.prototype.bind = () => refuse('a UDP socket');

const ONE_THREAD = 'a node is one thread of one process';
export const ONLY_FS = 'the kit sees only the files of `fs`';
const POOL = 'it runs on another thread, unlike its `Sync` form';

forbid(tls, /^connect$/, 'TLS');
forbid(http2, /^(connect|create)/, 'HTTP/2 or gRPC');
forbid(globalThis, /^(WebSocket|EventSource)$/, 'a WebSocket or an event stream');
for (const owner of [dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype]) {
  forbid(owner, /^(lookup|resolve|reverse)/, 'a DNS query');
}
forbid(childProcess, /^(exec|fork|spawn)/, 'a child process', ONE_THREAD);
// `cluster` and `promisify(exec)` do not use the functions above.
forbid(childProcess.ChildProcess.prototype, /^spawn$/, 'a child process', ONE_THREAD);
forbid(process, /^kill$/, 'a signal', ONE_THREAD);
forbid(process, /^chdir$/, '`process.chdir`', 'all nodes have the same working directory');
forbid(process, /^execve$/, '`process.execve`', ONE_THREAD);
forbid(v8, /^writeHeapSnapshot$/, 'a heap snapshot', ONLY_FS);
forbid(process.report, /^writeReport$/, 'a diagnostic report', ONLY_FS);
forbid(workerThreads, /^Worker$/, 'a worker thread', ONE_THREAD);
forbid(
  zlib,
  /^(gzip|gunzip|unzip|(de|in)flate(Raw)?|(brotli|zstd)\w+press)$/,
  'asynchronous zlib',
  POOL,
);
for (const name of Object.keys(zlib).filter((key) => key.startsWith('create')))
  Object.defineProperty(zlib, name, { writable: true });
forbid(zlib, /^create/, 'a stream of zlib', POOL);
forbid(
  Object.getPrototypeOf(crypto.subtle),
  /^(digest|sign|verify|(en|de)crypt|derive\w+|generateKey|(un)?wrapKey|(en|de)capsulate\w+)$/,
  '`crypto.subtle`',
  'it runs on another thread, unlike `crypto.createHash` and the like',
);
forbid(
  crypto,
  /^(argon2|pbkdf2|scrypt|hkdf|generate(Key|KeyPair|Prime)|checkPrime|randomFill)$/,
  'asynchronous crypto',
  POOL,
);

/**
 * @param {object} owner
 * @param {RegExp} names
 * @param {string} what
 * @param {string} [limit]
 */
function forbid(owner, names, what, limit) {
  const found = Object.getOwnPropertyNames(owner).filter((name) => names.test(name));
  redirect(owner, Object.fromEntries(found.map((name) => [name, () => refuse(what, limit)])));
}
