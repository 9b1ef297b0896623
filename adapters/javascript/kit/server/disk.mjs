// A node's files. It can read the real ones, such as its configuration, but all that it changes stays
// in memory, and goes to Whitewater as the node's `state`.

/** @import { Host } from '../host.mjs' */
/** @import { Settings } from '../server.mjs' */

import fs from 'node:fs';
import { posix, resolve } from 'node:path';
import { isInAdapter, readOutside } from './outside.mjs';
import { fail, isOfPackage, outsideNode, placeOf, shown, systemError } from './running.mjs';

/**
 * Contents have one character for each byte. `real` is the path of a file that the node has not changed.
 * @typedef {{ content: string, synced: string, real?: string, isLog?: boolean }} File
 * @typedef {File | 'folder' | 'missing'} Item
 */

const MOVE_AWAY =
  'move that file away, because a node must not start with the state of an earlier run';

const MEANINGS = {
  ENOENT: 'no such file or directory',
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EBADF: 'bad file descriptor',
};

/**
 * @param {keyof typeof MEANINGS} code
 * @param {string} syscall
 * @param {string} path
 */
export const fileError = (code, syscall, path) =>
  systemError(code, `${code}: ${MEANINGS[code]}, ${syscall} '${path}'`, { syscall, path });

/** All paths are relative to the working directory, with `/`. */
export class Disk {
  /** By descriptor. @type {Map<number, { path: string, item: Item, flags: number, position: number }>} */
  opened = new Map();
  /** Far above the real descriptors. */
  lastDescriptor = 1_000_000;
  /** What differs from the real disk. @type {Map<string, Item>} */
  #changed = new Map();
  /** @type {Map<string, Item>} */
  #real = new Map();
  /** The real files that the node has read. @type {Set<string>} */
  #read = new Set();
  /** Those that it has read without `fs`. @type {Set<string>} */
  #loaded = new Set();
  /** The paths that files were renamed from. @type {Set<string>} */
  #temporary = new Set();
  /** The file that the last writes have changed, and their number. @type {{ file?: File, count: number }} */
  #last = { count: 0 };
  #host;
  #state;
  #settings;

  /**
   * @param {Host} host
   * @param {string | undefined} state
   * @param {Settings} settings
   */
  constructor(host, state = '[]\n', settings) {
    this.#host = host;
    this.#state = state;
    this.#settings = settings;
    let end = state.indexOf('\n') + 1;
    for (const [path, size] of JSON.parse(state.slice(0, end))) {
      const content = typeof size === 'number' ? state.slice(end, (end += size)) : undefined;
      this.#changed.set(path, content === undefined ? size : { content, synced: content });
      if (content === '') host.log(`(${path} is empty after the crash)`);
    }
    for (const [path, place] of readOutside)
      host.log(`(${place} has read ${shown(path)} from the real disk)`);
  }

  /**
   * @param {string} path
   * @returns {Item}
   */
  find(path) {
    const known = this.#changed.get(path) ?? this.#real.get(path);
    if (known !== undefined) return known;
    const item = outsideNode(() => realItem(path));
    this.#real.set(path, item);
    return item;
  }

  /**
   * The names in a folder, sorted.
   * @param {string} path
   */
  list(path) {
    const real = outsideNode(() => (realItem(path) === 'folder' ? fs.readdirSync(path) : []));
    const own = [...this.#changed.keys()].filter((one) => posix.dirname(one) === path);
    const names = new Set([...real, ...own.map((one) => posix.basename(one))]);
    return [...names].filter((name) => this.find(posix.join(path, name)) !== 'missing').sort();
  }

  /**
   * @param {string} path
   * @param {Item} item
   * @param {string} syscall
   */
  put(path, item, syscall) {
    const parent = this.find(posix.dirname(path));
    if (parent !== 'folder')
      throw fileError(parent === 'missing' ? 'ENOENT' : 'ENOTDIR', syscall, path);
    const isLoaded =
      this.#loaded.has(path) || (readOutside.size > 0 && readOutside.has(resolve(path)));
    if (this.#read.has(path) || (isLoaded && !isInAdapter()))
      fail(`${placeOf()} changes ${path}, which it has read from the real disk: ${MOVE_AWAY}`);
    this.#changed.delete(path);
    if (item !== 'missing' || this.find(path) !== 'missing') this.#changed.set(path, item);
  }

  /**
   * @param {string} path
   * @returns {File}
   */
  create(path) {
    const { logFiles } = this.#settings;
    const file = {
      content: '',
      synced: '',
      isLog: logFiles !== undefined && path.search(logFiles) >= 0,
    };
    this.put(path, file, 'open');
    return file;
  }

  /** @param {string} path Of a real file that the node reads without `fs`, as with `require`. */
  noteLoaded(path) {
    if (isOfPackage(`/${path}`)) return;
    this.#loaded.add(path);
    this.#host.log(`(reads ${path} from the real disk)`);
  }

  /** @param {File} file */
  contentOf(file) {
    const { real } = file;
    if (real === undefined || this.#read.has(real)) return file.content;
    this.#read.add(real);
    if (!isOfPackage(`/${real}`)) this.#host.log(`(reads ${real} from the real disk)`);
    return (file.content = outsideNode(() => fs.readFileSync(real, 'latin1')));
  }

  /**
   * Makes one write of filling a temporary file and renaming it, because writes are costly.
   * A crash can still leave that file behind the first time, and always with `powerCuts`.
   * @param {string} path It is about to be renamed.
   */
  skipTemporary(path) {
    const { file, count } = this.#last;
    if (this.#temporary.has(path) && file === this.find(path) && !this.#settings.powerCuts)
      this.#host.withdrawWrites(count);
    this.#temporary.add(path);
  }

  /**
   * Stores what would survive a crash now, if that has changed.
   * @param {File} [file] The only file that has changed.
   */
  save(file) {
    // The first line lists each path with its size or its kind. The contents follow.
    const index = [];
    let contents = '';
    for (const path of [...this.#changed.keys()].sort()) {
      const item = this.find(path);
      if (typeof item === 'string') {
        index.push([path, item]);
      } else if (!item.isLog) {
        const content = this.#settings.powerCuts ? item.synced : item.content;
        index.push([path, content.length]);
        contents += content;
      }
    }
    const state = `${JSON.stringify(index)}\n${contents}`;
    if (state === this.#state) return;
    this.#host.storeSync({ state });
    this.#last = { file, count: file === this.#last.file ? this.#last.count + 1 : 1 };
    this.#state = state;
  }
}

/**
 * @param {string} path
 * @returns {Item}
 */
function realItem(path) {
  if (!fs.existsSync(path)) return 'missing';
  return fs.statSync(path).isDirectory() ? 'folder' : { content: '', synced: '', real: path };
}
