// The synchronous functions of `fs`, on a node's disk. Each takes the disk, and then Node's arguments.

/** @import { Disk, File, Item } from './disk.mjs' */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { posix, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileError } from './disk.mjs';
import { outsideNode, shown } from './running.mjs';

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY, S_IFDIR, S_IFREG } = fs.constants;
// Windows has no such flags.
const SYNCS = fs.constants.O_SYNC | fs.constants.O_DSYNC || 1 << 30;
const WRITES = O_WRONLY | O_RDWR;
/** @type {Record<string, number>} */
const FLAGS = {
  w: O_WRONLY | O_CREAT | O_TRUNC,
  a: O_WRONLY | O_CREAT | O_APPEND,
  '+': O_RDWR,
  x: O_EXCL,
  s: SYNCS,
};

/** @type {Record<string, (disk: Disk, ...values: any[]) => any>} */
export const CALLS = {
  open(disk, name, how) {
    const path = pathOf(name);
    const flags =
      typeof how === 'number' ? how : [...(how ?? 'r')].reduce((all, one) => all | FLAGS[one], 0);
    let item = flags & O_CREAT ? disk.find(path) : existing(disk, path, 'open');
    if (item !== 'missing' && flags & O_EXCL) throw fileError('EEXIST', 'open', path);
    if (flags & (WRITES | O_CREAT)) {
      if (item === 'folder') throw fileError('EISDIR', 'open', path);
      const mayOnlyRead = !(flags & (O_CREAT | O_TRUNC));
      const verb = item === 'missing' ? 'creating' : flags & O_TRUNC && 'truncating';
      if (item === 'missing' || (item.real !== undefined && !mayOnlyRead)) item = disk.create(path);
      if (flags & O_TRUNC) disk.change(item, '');
      if (verb) disk.noteChange(verb, path);
      disk.save(item);
    }
    disk.opened.set((disk.lastDescriptor += 1), { path, item, flags, position: 0 });
    return disk.lastDescriptor;
  },
  close(disk, descriptor) {
    opened(disk, descriptor, 'close');
    disk.opened.delete(descriptor);
  },
  read(disk, descriptor, buffer, ...rest) {
    const open = opened(disk, descriptor, 'read');
    const { bytes, position } = rangeOf(buffer, rest);
    const start = position ?? open.position;
    const count = bytes.write(contentOf(disk, open).slice(start, start + bytes.length), 'latin1');
    if (position === undefined) open.position += count;
    return count;
  },
  write(disk, descriptor, data, ...rest) {
    const { bytes, position } =
      typeof data === 'string'
        ? rangeOf(Buffer.from(data, rest[1]), [0, null, rest[0]])
        : rangeOf(data, rest);
    if (isOutput(descriptor)) {
      process.stderr.write(bytes);
      return bytes.length;
    }
    const open = opened(disk, descriptor, 'write');
    if (!(open.flags & WRITES)) throw fileError('EBADF', 'write', open.path);
    const file = fileToChange(disk, open, 'write');
    if (file.isLog) return bytes.length;
    if (disk.failing.delete('write')) throw fileError('ENOSPC', 'write', open.path);
    const { content } = file;
    const start = open.flags & O_APPEND ? content.length : (position ?? open.position);
    disk.change(
      file,
      resized(content, start) + bytes.toString('latin1') + content.slice(start + bytes.length),
    );
    if (position === undefined) open.position = start + bytes.length;
    disk.noteChange('writing to', open.path);
    if (open.flags & SYNCS) disk.sync(open, file);
    else disk.save(file);
    return bytes.length;
  },
  writev: (disk, descriptor, buffers, position) =>
    CALLS.write(disk, descriptor, Buffer.concat(buffers), { position }),
  fsync(disk, descriptor) {
    if (!isOutput(descriptor)) disk.sync(opened(disk, descriptor, 'fsync'));
  },
  fdatasync: (disk, descriptor) => CALLS.fsync(disk, descriptor),
  ftruncate(disk, descriptor, size = 0) {
    const open = opened(disk, descriptor, 'ftruncate');
    if (!(open.flags & WRITES)) throw fileError('EINVAL', 'ftruncate', open.path);
    const file = fileToChange(disk, open, 'ftruncate');
    disk.change(file, resized(file.content, size));
    disk.noteChange('truncating', open.path);
    disk.save();
  },
  truncate: (disk, name, size) =>
    withFile(disk, name, 'r+', (one) => CALLS.ftruncate(disk, one, size)),

  readFile(disk, name, options) {
    const { encoding, flag = 'r' } = optionsOf(options);
    return withFile(disk, name, flag, (descriptor) => {
      const open = opened(disk, descriptor, 'read');
      const bytes = Buffer.from(contentOf(disk, open).slice(open.position), 'latin1');
      open.position += bytes.length;
      return encoding ? bytes.toString(encoding) : bytes;
    });
  },
  writeFile(disk, name, data, options) {
    const { bytes, flag, flush } = writeOf(data, options);
    if (skipsRewrite(disk, name, { bytes, flag, flush })) return;
    withFile(disk, name, flag, (descriptor) => {
      CALLS.write(disk, descriptor, bytes);
      if (flush) CALLS.fsync(disk, descriptor);
    });
  },
  appendFile: (disk, name, data, options) =>
    CALLS.writeFile(disk, name, data, { flag: 'a', ...optionsOf(options) }),
  copyFile(disk, from, to, mode) {
    CALLS.writeFile(disk, to, CALLS.readFile(disk, from), {
      flag: mode & fs.constants.COPYFILE_EXCL ? 'wx' : 'w',
    });
  },

  rename(disk, oldName, newName) {
    const [from, to] = [pathOf(oldName), pathOf(newName)];
    const item = existing(disk, from, 'rename');
    if (from === to) return;
    if (disk.find(to) === 'folder' && item !== 'folder') throw fileError('EISDIR', 'rename', to);
    if (disk.find(to) === 'folder' && disk.list(to).length > 0)
      throw fileError('ENOTEMPTY', 'rename', to);
    disk.maybeFail('rename', 'rename', from);
    const paths = treeAt(disk, from);
    for (const path of paths) disk.put(to + path.slice(from.length), disk.find(path), 'rename');
    disk.skipTemporary(from);
    remove(disk, paths, 'renaming');
  },
  unlink: (disk, name) => CALLS.rm(disk, name),
  rm(disk, name, { force = false, recursive = false } = {}) {
    const path = pathOf(name);
    if (force && disk.find(path) === 'missing') return;
    if (existing(disk, path, 'unlink') === 'folder' && !recursive)
      throw fileError('EISDIR', 'unlink', path);
    remove(disk, treeAt(disk, path));
  },
  rmdir(disk, name, options) {
    if (CALLS.readdir(disk, name).length > 0 && !options?.recursive)
      throw fileError('ENOTEMPTY', 'rmdir', pathOf(name));
    remove(disk, treeAt(disk, pathOf(name)));
  },
  mkdir(disk, name, options) {
    const path = pathOf(name);
    if (options?.recursive && disk.find(path) === 'folder') return;
    if (disk.find(path) !== 'missing') throw fileError('EEXIST', 'mkdir', path);
    if (options?.recursive) CALLS.mkdir(disk, posix.dirname(path), options);
    disk.put(path, 'folder', 'mkdir');
    disk.noteChange('creating', path);
    disk.save();
  },
  mkdtemp(disk, prefix) {
    const name = prefix + Math.random().toString(36).slice(2, 8);
    CALLS.mkdir(disk, name);
    return name;
  },
  readdir(disk, name, options) {
    const path = pathOf(name);
    if (existing(disk, path, 'scandir') !== 'folder') throw fileError('ENOTDIR', 'scandir', path);
    const names = options?.recursive
      ? treeAt(disk, path)
          .slice(1)
          .map((one) => posix.relative(path, one))
      : disk.list(path);
    if (!options?.withFileTypes) return names;
    return names.map((one) => {
      const place = {
        name: posix.basename(one),
        parentPath: posix.join(String(name), posix.dirname(one)),
      };
      return Object.assign(statsOf(disk.find(posix.join(path, one))), place);
    });
  },

  stat(disk, name, options) {
    if (options?.throwIfNoEntry === false && disk.find(pathOf(name)) === 'missing') return;
    return statsOf(existing(disk, pathOf(name), 'stat'));
  },
  lstat: (disk, name, options) => CALLS.stat(disk, name, options),
  fstat: (disk, descriptor) => statsOf(opened(disk, descriptor, 'fstat').item),
  realpath(disk, name) {
    const path = pathOf(name);
    existing(disk, path, 'realpath');
    return outsideNode(() => (fs.existsSync(path) ? fs.realpathSync(path) : resolve(path)));
  },
  // Files have no permissions or owners, and only one time.
  access: (disk, name) => void existing(disk, pathOf(name), 'access'),
  chmod: (disk, name) => CALLS.access(disk, name),
  chown: (disk, name) => CALLS.access(disk, name),
  fchmod: (disk, descriptor) => void opened(disk, descriptor, 'fchmod'),
  fchown: (disk, descriptor) => void opened(disk, descriptor, 'fchown'),
  utimes: (disk, name, ...times) =>
    withFile(disk, name, 'r', (one) => CALLS.futimes(disk, one, ...times)),
  futimes(disk, descriptor, _, time) {
    const { item } = opened(disk, descriptor, 'futime');
    if (typeof item === 'object')
      disk.touch(item, time instanceof Date ? Number(time) : time * 1000);
    disk.save();
  },
};

/**
 * The arguments of `writeFile`.
 * @param {unknown} data
 * @param {unknown} options
 */
export function writeOf(data, options, usualFlag = 'w') {
  const { encoding, flag = usualFlag, flush } = optionsOf(options);
  const { bytes } = rangeOf(typeof data === 'string' ? Buffer.from(data, encoding) : data, []);
  return { bytes, flag, flush };
}

/**
 * Many Rafts save the same state on every heartbeat, and writes are costly. So that only sets the file's time.
 * @param {Disk} disk
 * @param {unknown} name
 * @param {ReturnType<typeof writeOf>} write
 */
export function skipsRewrite(disk, name, { bytes, flag, flush }) {
  const old = flag === 'w' && !flush && typeof name === 'string' && disk.find(pathOf(name));
  const isSame =
    typeof old === 'object' && old.real === undefined && old.content === bytes.toString('latin1');
  if (isSame) disk.touch(old);
  return isSame;
}

/** @param {fs.PathLike} name */
export function pathOf(name) {
  if (name instanceof URL) return pathOf(fileURLToPath(name));
  return shown(Buffer.isBuffer(name) ? name.toString() : /** @type {string} */ (name)) || '.';
}

/** @param {number} descriptor */
const isOutput = (descriptor) => descriptor === 1 || descriptor === 2;

/** @param {any} options */
const optionsOf = (options) =>
  typeof options === 'string' ? { encoding: options } : (options ?? {});

/** @type {(content: string, size: number) => string} */
const resized = (content, size) => content.slice(0, size).padEnd(size, '\0');

/** @type {(disk: Disk, path: string, syscall: string) => Item} */
function existing(disk, path, syscall) {
  const item = disk.find(path);
  if (item === 'missing') throw fileError('ENOENT', syscall, path);
  return item;
}

/**
 * @param {Disk} disk
 * @param {number} descriptor
 * @param {string} syscall
 */
function opened(disk, descriptor, syscall) {
  const open = disk.opened.get(descriptor);
  if (open === undefined) throw fileError('EBADF', syscall, String(descriptor));
  return open;
}

/** @type {(open: { item: Item, path: string }, syscall: string) => File} */
function fileOf({ item, path }, syscall) {
  if (typeof item === 'string') throw fileError('EISDIR', syscall, path);
  return item;
}

/** @type {(disk: Disk, open: ReturnType<typeof opened>) => string} */
function contentOf(disk, open) {
  if ((open.flags & WRITES) === O_WRONLY) throw fileError('EBADF', 'read', open.path);
  return disk.contentOf(fileOf(open, 'read'));
}

/**
 * A real file gives way to an empty one, which is refused if the node has read it.
 * @type {(disk: Disk, open: ReturnType<typeof opened>, syscall: string) => File}
 */
function fileToChange(disk, open, syscall) {
  if (fileOf(open, syscall).real !== undefined) {
    open.item = disk.create(open.path);
    disk.save(open.item);
  }
  return fileOf(open, syscall);
}

/**
 * @param {Disk} disk
 * @param {any} name A path, a descriptor or a `FileHandle`.
 * @param {string} flag
 * @param {(descriptor: number) => unknown} use
 */
function withFile(disk, name, flag, use) {
  if (typeof (name?.fd ?? name) === 'number') return use(name.fd ?? name);
  const descriptor = CALLS.open(disk, name, flag);
  try {
    return use(descriptor);
  } finally {
    CALLS.close(disk, descriptor);
  }
}

/**
 * @param {unknown} view
 * @param {any[]} rest The offset, the length and the position, or an object with them.
 */
function rangeOf(view, [first, second, third]) {
  if (!ArrayBuffer.isView(view))
    throw new TypeError(
      `The "data" argument must be a string or a Buffer. Received ${typeof view}`,
    );
  const { offset, length, position } =
    Object(first) === first ? first : { offset: first, length: second, position: third };
  const bytes = Buffer.from(view.buffer, view.byteOffset, view.byteLength).subarray(offset ?? 0);
  return {
    bytes: bytes.subarray(0, length ?? undefined),
    position: (position ?? -1) >= 0 ? Number(position) : undefined,
  };
}

/**
 * A path and all below it, each folder before its content.
 * @type {(disk: Disk, path: string) => string[]}
 */
function treeAt(disk, path) {
  const names = disk.find(path) === 'folder' ? disk.list(path) : [];
  return [path, ...names.flatMap((name) => treeAt(disk, posix.join(path, name)))];
}

/** @type {(disk: Disk, tree: string[], verb?: 'removing' | 'renaming') => void} */
function remove(disk, tree, verb = 'removing') {
  for (const path of [...tree].reverse()) disk.put(path, 'missing', 'unlink');
  disk.noteChange(verb, tree[0]);
  disk.save();
}

/** @param {Item} item */
function statsOf(item) {
  const { content = '', real = undefined, time = 0 } = typeof item === 'string' ? {} : item;
  const size = real === undefined ? content.length : outsideNode(() => fs.statSync(real).size);
  const stats = Object.assign(Object.create(fs.Stats.prototype), {
    size,
    mode: (item === 'folder' ? S_IFDIR : S_IFREG) | 0o755,
  });
  for (const name of ['atime', 'mtime', 'ctime', 'birthtime'])
    Object.assign(stats, { [name]: new Date(time), [`${name}Ms`]: time });
  return stats;
}
