// Redirects `fs`, in its three forms, to the running node's disk. Streams use the form with callbacks.

/** @import { Disk } from './disk.mjs' */
/** @import { Program } from './program.mjs' */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { parseEnv } from 'node:util';
import { CALLS, pathOf, skipsRewrite, writeOf } from './file-calls.mjs';
// Its functions must lie beneath those of this file.
import './outside.mjs';
import { redirect, refuse } from './running.mjs';

/** @typedef {Parameters<typeof redirect>[1]} Functions */

/** @type {(disk: Disk, name: fs.PathLike) => boolean} */
const exists = (disk, name) => Boolean(name) && disk.find(pathOf(name)) !== 'missing';

const [plain, promised] = [refusals(fs), refusals(fs.promises)];
for (const [name, call] of Object.entries(CALLS)) {
  plain[`${name}Sync`] = ({ disk }, ...values) => call(disk, ...values);
  promised[name] = (program, ...values) => later(program, name, ...values);
  plain[name] = (program, ...values) => {
    const done = typeof values.at(-1) === 'function' ? values.pop() : () => {};
    const buffer = /^(read|writev?)$/.test(name) ? [values[1]] : [];
    later(program, name, ...values).then(
      (result) => process.nextTick(done, null, result, ...buffer),
      (error) => process.nextTick(done, error),
    );
  };
}
redirect(fs, {
  ...plain,
  existsSync: ({ disk }, name) => exists(disk, name),
  exists: ({ disk }, name, done) => setImmediate(() => done(exists(disk, name))),
});
redirect(fs.promises, {
  ...promised,
  open: async (program, ...values) => handleOf(program, await later(program, 'open', ...values)),
});
redirect(process, {
  loadEnvFile({ disk }, name = '.env') {
    const values = parseEnv(CALLS.readFile(disk, name, 'utf8'));
    for (const [key, value] of Object.entries(values)) process.env[key] ??= value;
  },
});

/**
 * A function that is not simulated must not reach the real disk.
 * @param {object} owner
 * @returns {Functions}
 */
function refusals(owner) {
  const names = Object.keys(owner).filter((name) => /^(?!create\w+Stream)[a-z]/.test(name));
  const limit = 'a node has only plain files and folders';
  return Object.fromEntries(names.map((name) => [name, () => refuse(`\`fs.${name}\``, limit)]));
}

/**
 * @param {Program} program
 * @param {string} name
 * @param {any[]} values
 */
async function later(program, name, ...values) {
  const { disk, io } = program;
  await io.turn();
  const [file, data, options] = values;
  if (io.interleaves && /^(write|append)File$/.test(name) && typeof (file?.fd ?? file) !== 'number')
    return writeInSteps(program, file, writeOf(data, options, name === 'writeFile' ? 'w' : 'a'));
  return CALLS[name](disk, ...values);
}

/**
 * Node's `writeFile` is several system calls. So a reader can find the file empty, and two writers can mix
 * their texts.
 * @param {Program} program
 * @param {fs.PathLike} name
 * @param {ReturnType<typeof writeOf>} write
 */
async function writeInSteps({ disk, io }, name, write) {
  if (io.isIdle && skipsRewrite(disk, name, write)) return;
  const descriptor = CALLS.open(disk, name, write.flag);
  await io.turn();
  CALLS.write(disk, descriptor, write.bytes);
  if (write.flush) CALLS.fsync(disk, descriptor);
  CALLS.close(disk, descriptor);
}

/**
 * A `FileHandle`.
 * @param {Program} program
 * @param {number} fd
 * @returns {{ fd: number }}
 */
function handleOf(program, fd) {
  /** `close` waits for these. @type {Set<Promise<unknown>>} */
  const underWay = new Set();
  /** @type {(name: string) => (...values: unknown[]) => Promise<any>} */
  const call =
    (name) =>
    (...values) => {
      const result = later(program, name, fd, ...values);
      if (!program.io.interleaves) return result;
      underWay.add(result);
      return result.finally(() => underWay.delete(result));
    };
  /** @type {Record<string, (...values: any[]) => unknown>} */
  const methods = {
    readFile: call('readFile'),
    writeFile: call('writeFile'),
    appendFile: call('appendFile'),
    truncate: call('ftruncate'),
    stat: call('fstat'),
    sync: call('fsync'),
    datasync: call('fsync'),
    chmod: call('fchmod'),
    chown: call('fchown'),
    utimes: call('futimes'),
    async close() {
      while (underWay.size > 0) await Promise.allSettled(underWay);
      return program.disk.opened.has(fd) ? call('close')() : undefined;
    },
    write: async (buffer, ...rest) => ({
      bytesWritten: await call('write')(buffer, ...rest),
      buffer,
    }),
    writev: async (buffers, position) => ({
      bytesWritten: await call('writev')(buffers, position),
      buffers,
    }),
    async read(first = {}, ...rest) {
      const values = ArrayBuffer.isView(first)
        ? [first, ...rest]
        : [first.buffer ?? Buffer.alloc(16384), first];
      return { bytesRead: await call('read')(...values), buffer: values[0] };
    },
    createReadStream: (options) => fs.createReadStream('', { ...options, fd }),
    createWriteStream: (options) => fs.createWriteStream('', { ...options, fd }),
    readLines: (options) =>
      createInterface({ input: fs.createReadStream('', { ...options, fd }), crlfDelay: Infinity }),
  };
  for (const name of ['readv', 'readableWebStream'])
    methods[name] = () => refuse(`\`FileHandle.${name}\``, 'use `read` or `createReadStream`');
  return Object.assign({ fd, [Symbol.asyncDispose]: methods.close }, methods);
}
