// A node's files. It can read the real ones, such as its configuration, but all that it changes stays
// in memory, and goes to Whitewater as the node's `state`.

/** @import { Node } from '../node.mjs' */
/** @import { Settings } from '../server.mjs' */
/** @import { Verb } from './kill-states.mjs' */

import fs from 'node:fs';
import { posix, resolve } from 'node:path';
import { digestOf, imageOf, itemsIn } from './disk-image.mjs';
import { KillStates } from './kill-states.mjs';
import { isInAdapter, readOutside } from './outside.mjs';
import { PowerCuts } from './power-cuts.mjs';
import { fail, isOfPackage, outsideNode, placeOf, shown, systemError } from './running.mjs';

/**
 * Contents have one character for each byte. `real` is the path of a file that the node has not changed.
 * `shortest` is the least size since the last sync, and `time` that of the last change.
 * @typedef {{ content: string, synced: string, shortest?: number, time?: number, real?: string, isLog?: boolean }} File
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
  EINVAL: 'invalid argument',
  EBADF: 'bad file descriptor',
  EIO: 'i/o error',
  ENOSPC: 'no space left on device',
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
  /** The calls that a test has made fail once. @type {Set<string>} */
  failing = new Set();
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
  /** @type {PowerCuts | undefined} */
  #cuts;
  /** @type {KillStates | undefined} */
  #kills;
  /** Whether the stored image is older than a change that is not synced. */
  #isStale = false;
  #node;
  #host;
  #state;
  #settings;

  /**
   * @param {Node} node
   * @param {string | undefined} state
   * @param {Settings} settings
   * @param {boolean} isTwin
   */
  constructor(node, state = '[]\n', settings, isTwin = false) {
    const { host } = node;
    this.#node = node;
    this.#host = host;
    this.#state = state;
    this.#settings = settings;
    for (const { path, item, loss } of itemsIn(state)) {
      this.#changed.set(path, item);
      if (loss !== undefined) host.log(`(in a power cut, ${path} ${loss})`);
      if (typeof item === 'object' && item.content === '')
        host.log(`(${path} is empty after the crash)`);
    }
    if (settings.powerCuts) this.#cuts = new PowerCuts(this.#changed, node.draw);
    if (settings.powerCuts && settings.hasView && !isTwin) this.#kills = new KillStates();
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
   * Undefined unless the node has changed the path.
   * @param {string} path
   */
  findOwn(path) {
    return this.#changed.get(path);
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
    this.#cuts?.noteName(path, this.#changed.get(path));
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
    this.touch(file);
    return file;
  }

  /**
   * @param {File} file
   * @param {string} content
   */
  change(file, content) {
    file.content = content;
    file.shortest = Math.min(file.shortest ?? file.synced.length, content.length);
    this.touch(file);
  }

  /** @param {File} file */
  touch(file, time = Date.now()) {
    file.time = time;
  }

  /**
   * @param {{ path: string, item: Item }} open
   * @param {File} [file] As for `save`.
   */
  sync({ path, item }, file) {
    this.maybeFail(typeof item === 'string' ? 'folder sync' : 'file sync', 'fsync', path);
    const during = this.#cuts?.drawImage();
    if (typeof item === 'string') this.#cuts?.syncFolder(path);
    else Object.assign(item, { synced: item.content, shortest: undefined });
    if (this.#cuts === undefined) this.save(file);
    // A twin must not find what only luck has saved, so with a view only a crash during the sync can leave that.
    else
      this.#store(
        this.#settings.hasView ? this.#cuts.syncedImage() : this.#cuts.drawImage(),
        during,
      );
  }

  /**
   * Throws the error that a test has injected into such a call, if any.
   * @param {string} call
   * @param {string} syscall
   * @param {string} path
   */
  maybeFail(call, syscall, path) {
    if (!this.failing.delete(call)) return;
    (this.#host.out.raised ??= []).push({ access: 'write' });
    throw fileError('EIO', syscall, path);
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
   * Follows each change, and comes before its `save` or `sync`.
   * @param {Verb} verb
   * @param {string} path
   */
  noteChange(verb, path) {
    const item = this.findOwn(path);
    if ((typeof item === 'object' && item.isLog) || !this.#kills?.isDue(verb, path)) return;
    const state = imageOf(this.#changed);
    const out = /** @type {{ killStates?: object[] }} */ (this.#host.out);
    (out.killStates ??= []).push({ state, digest: digestOf(state), after: `${verb} ${path}` });
  }

  /**
   * Stores what would survive a crash now, if that has changed.
   * @param {File} [file] The only file that has changed.
   */
  save(file) {
    const cuts = this.#cuts;
    if (cuts !== undefined) {
      cuts.endChange();
      if (this.#isStale || file?.isLog || this.#settings.hasView) return;
      // Nothing has to wait for changes without a sync, so one write at the end of the call has them all.
      this.#isStale = true;
      this.#node.atRest.push(() => this.#isStale && this.#store(cuts.drawImage()));
      return;
    }
    if (this.#store(imageOf(this.#changed)))
      this.#last = { file, count: file === this.#last.file ? this.#last.count + 1 : 1 };
  }

  /**
   * Returns whether that has taken a write.
   * @param {string} state
   * @param {string} partialState What a crash during the write leaves.
   */
  #store(state, partialState = this.#state) {
    this.#isStale = false;
    if (state === this.#state) return false;
    const digest = this.#settings.hasView && { digest: digestOf(state) };
    this.#host.storeSync({
      state,
      ...digest,
      ...(partialState !== this.#state && { partialState }),
    });
    this.#state = state;
    return true;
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
