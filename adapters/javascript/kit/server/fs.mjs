// Redirects `fs`, in its three forms, to the running node's disk. Streams use the form with callbacks.

/** @import { Disk } from './disk.mjs' */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { CALLS, pathOf } from './file-calls.mjs';
// Its functions must lie beneath those of this file.
import './outside.mjs';
import { redirect, refuse } from './running.mjs';

/** @typedef {Parameters<typeof redirect>[1]} Functions */

/** @type {(disk: Disk, name: fs.PathLike) => boolean} */
const exists = (disk, name) => Boolean(name) && disk.find(pathOf(name)) !== 'missing';

const [plain, promised] = [refusals(fs), refusals(fs.promises)];
for (const [name, call] of Object.entries(CALLS)) {
  plain[`${name}Sync`] = ({ disk }, ...values) => call(disk, ...values);
  promised[name] = ({ disk }, ...values) => later(disk, name, ...values);
  plain[name] = ({ disk }, ...values) => {
    const done = typeof values.at(-1) === 'function' ? values.pop() : () => {};
    const buffer = /^(read|writev?)$/.test(name) ? [values[1]] : [];
    later(disk, name, ...values).then(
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
  open: async ({ disk }, ...values) => handleOf(disk, await later(disk, 'open', ...values)),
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
 * The call comes after all that does not wait for it, so a response can overtake a write.
 * @param {Disk} disk
 * @param {string} name
 * @param {unknown[]} values
 */
async function later(disk, name, ...values) {
  await new Promise((go) => setImmediate(go));
  return CALLS[name](disk, ...values);
}

/**
 * A `FileHandle`.
 * @param {Disk} disk
 * @param {number} fd
 * @returns {{ fd: number }}
 */
function handleOf(disk, fd) {
  /** @type {(name: string) => (...values: unknown[]) => Promise<any>} */
  const call =
    (name) =>
    (...values) =>
      later(disk, name, fd, ...values);
  /** @type {Record<string, (...values: any[]) => unknown>} */
  const methods = {
    readFile: call('readFile'),
    writeFile: call('writeFile'),
    appendFile: call('appendFile'),
    truncate: call('ftruncate'),
    stat: call('fstat'),
    sync: call('fsync'),
    datasync: call('fsync'),
    close: async () => (disk.opened.has(fd) ? call('close')() : undefined),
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
  };
  return { ...methods, fd };
}
