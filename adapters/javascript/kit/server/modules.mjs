// One node's copy of a program's modules. Packages are copied too, because many keep state, such as
// axios's interceptors, commander's options and uuid's random bytes.

import { Buffer } from 'node:buffer';
import Module, { createRequire, isBuiltin } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import vm from 'node:vm';
import { shareGlobals } from './global-variables.mjs';
import {
  fail,
  isOfPackage,
  loadShared,
  placeOf,
  redirect,
  runningProgram,
  shown,
  systemError,
} from './running.mjs';
import { failToCompile, fileOf, manifestIn, sourceIn } from './sources.mjs';
import { readerOf } from './variables.mjs';

/** Packages that are loaded once. They hold no state of a node, and are large or patch Node. */
const SHARED = [
  ...[
    'express',
    'body-parser',
    'depd',
    'iconv-lite',
    'mime-db',
    'mime-types',
    'form-data',
    'whatwg-url',
    'ajv',
  ],
  ...['graceful-fs', 'reflect-metadata', 'source-map-support'],
];

// V8 keeps each copy of a module in one bucket of its cache, so every start would be slower than the one before.
setFlagsFromString('--no-compilation-cache');

/** By file: the code that V8 has compiled for an ES module. @type {Map<string, Buffer>} */
const COMPILED = new Map();

const requireOnce = createRequire(import.meta.url);

redirect(Module, {
  createRequire: ({ modules }, file) =>
    modules.requireFor(String(file).startsWith('file:') ? fileURLToPath(file) : file),
});

// Node warns once that its interface for modules is experimental, which no node should print.
if (vm.SourceTextModule !== undefined) {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  new vm.SourceTextModule('');
  process.emitWarning = emitWarning;
}

export class Modules {
  /** By file. @type {Record<string, { exports: any }>} */
  #required = {};
  /** @type {Map<string, vm.Module>} */
  #imported = new Map();
  /** Each evaluates code in a module's scope. @type {Map<string, Function | undefined>} */
  #scopes = new Map();
  /** Graphs of modules may overlap, so they are linked one after the other. */
  #linking = Promise.resolve();
  #shared;

  /** @param {string[]} sharedPackages */
  constructor(sharedPackages = []) {
    this.#shared = [...SHARED, ...sharedPackages];
  }

  /** @param {string} path */
  async evaluate(path) {
    const file = fileOf(path, path);
    if (file instanceof Error)
      fail(`there is no file ${shown(path)}, at ${placeOf()}: the path is relative to the adapter`);
    if (sourceIn(file).kind === 'module') await this.import(file, file);
    else this.#require(file, file);
  }

  /**
   * @param {string} path Of a module that was evaluated.
   * @returns {Record<string, any>}
   */
  variablesOf(path) {
    const file = resolved(path, path);
    const scope = this.#scopes.get(file);
    const read = scope && readerOf(file, scope);
    /** @type {(name: string) => unknown} */
    const get = (name) => {
      try {
        if (read !== undefined) return read(name);
      } catch (error) {
        // The module still waits at an earlier `await`.
        if (String(error).includes('before initialization')) return undefined;
      }
      const exports = Object(this.#required[file]?.exports ?? this.#imported.get(file)?.namespace);
      if (name in exports) return exports[name];
      return fail(
        `${shown(file)} has no top-level variable or export \`${name}\`, at ${placeOf()}`,
      );
    };
    return new Proxy(
      {},
      {
        get: (_, name) => (typeof name === 'symbol' || name === 'then' ? undefined : get(name)),
        set(_, name, value) {
          try {
            /** @type {Function} */ (scope)(
              `${String(name)}, ${String(name)} = arguments[1]`,
              value,
            );
            return true;
          } catch {
            return fail(
              `${shown(file)} has no top-level \`let\`, \`var\` or function \`${String(name)}\` to assign, at ${placeOf()}`,
            );
          }
        },
      },
    );
  }

  /** @param {string} parent */
  requireFor(parent) {
    const require = Object.assign((/** @type {string} */ name) => this.#require(name, parent), {
      resolve: (/** @type {string} */ name) => resolved(name, parent),
      cache: this.#required,
      extensions: {},
    });
    return Object.defineProperty(require, 'main', { get: () => this.#required[mainFile()] });
  }

  /**
   * @param {string} specifier
   * @param {string} parent
   * @returns {any}
   */
  #require(specifier, parent) {
    if (isBuiltin(specifier)) return requireOnce(specifier);
    const file = resolved(specifier, parent);
    if (file in this.#required) return this.#required[file].exports;
    if (this.#isShared(specifier)) return sharedExports(file);
    const own = ownJson(file);
    if (own !== undefined) return (this.#required[file] = { exports: JSON.parse(own) }).exports;
    const source = sourceIn(file);
    if (source.kind === 'json') {
      runningProgram()?.disk.noteLoaded(shown(file));
      return (this.#required[file] = { exports: JSON.parse(source.text) }).exports;
    }
    if (source.kind === 'commonjs') return this.#runCommonJs(file, source.body, parent);
    // Only Node itself can link an ES module synchronously.
    if (isOfPackage(file)) return sharedExports(file);
    const module = this.#moduleOf(file, file);
    if (module.status === 'evaluated') return module.namespace;
    return fail(`${placeOf()} requires the ES module ${shown(file)}: \`load\` that module first`);
  }

  /**
   * @param {string} file
   * @param {Function} body
   * @param {string} parent
   */
  #runCommonJs(file, body, parent) {
    const require = this.requireFor(file);
    const above = file === mainFile() ? null : (this.#required[parent] ?? {});
    const module = {
      id: file,
      filename: file,
      path: dirname(file),
      exports: {},
      parent: above,
      paths: [],
      require,
    };
    this.#required[file] = module;
    try {
      this.#scopes.set(
        file,
        body.call(module.exports, module.exports, require, module, file, module.path),
      );
    } catch (error) {
      Reflect.deleteProperty(this.#required, file);
      throw error;
    }
    return module.exports;
  }

  /**
   * @param {string} specifier
   * @param {string} parent
   * @returns {Promise<vm.Module>}
   */
  async import(specifier, parent) {
    const module = this.#moduleOf(specifier, parent);
    const linked = this.#linking.then(async () => {
      if (module.status === 'unlinked')
        await module.link((name, { identifier }) => this.#link(name, identifier));
    });
    this.#linking = linked.catch(() => {});
    await linked;
    await module.evaluate();
    return module;
  }

  /**
   * No stack leads to an `import` statement, so an error without a place gets the statement's.
   * @param {string} specifier
   * @param {string} parent
   */
  #link(specifier, parent) {
    const [file, source] = [fileOf(specifier, parent), sourceIn(parent)];
    if (!(file instanceof Error) || ownFileOf(specifier, parent) || source.kind !== 'module')
      return this.#moduleOf(specifier, parent);
    const line =
      source.text.split('\n').findIndex((text) => text.split(/['"]/).includes(specifier)) + 1;
    const error = systemError('ERR_MODULE_NOT_FOUND', `Cannot find module '${specifier}'`);
    throw Object.assign(error, { stack: `${error}\n    at ${parent}:${line}:1` });
  }

  /**
   * @param {string} specifier
   * @param {string} parent
   * @returns {vm.Module}
   */
  #moduleOf(specifier, parent) {
    if (vm.SourceTextModule === undefined)
      fail('to load ES modules, start the adapter with `node --experimental-vm-modules`');
    const file = resolved(specifier, parent);
    let module = this.#imported.get(file);
    if (module !== undefined) return module;
    const isRequired = isBuiltin(file) || this.#isShared(specifier) || file.endsWith('.json');
    const source = isRequired ? undefined : sourceIn(file);
    module =
      source?.kind === 'module'
        ? this.#compile(file, source.text)
        : wrapped(file, this.#require(specifier, parent));
    this.#imported.set(file, module);
    return module;
  }

  /**
   * @param {string} file
   * @param {string} text
   */
  #compile(file, text) {
    const meta = {
      url: pathToFileURL(file).href,
      filename: file,
      dirname: dirname(file),
      main: file === mainFile(),
      resolve: (/** @type {string} */ name) => pathToFileURL(resolved(name, file)).href,
      expose: (/** @type {Function | undefined} */ scope) => this.#scopes.set(file, scope),
    };
    try {
      const module = new vm.SourceTextModule(text, {
        cachedData: COMPILED.get(file),
        identifier: file,
        initializeImportMeta: (empty) => Object.assign(empty, meta),
        importModuleDynamically: (specifier) => this.import(specifier, file),
      });
      if (!COMPILED.has(file))
        COMPILED.set(file, Reflect.get(module, 'createCachedData').call(module));
      return module;
    } catch (error) {
      return failToCompile(file, error);
    }
  }

  /** @param {string} specifier */
  #isShared(specifier) {
    return this.#shared.some((name) => specifier === name || specifier.startsWith(`${name}/`));
  }
}

function mainFile() {
  const [, path] = process.argv;
  return path === undefined ? '' : String(fileOf(path, process.execPath));
}

/**
 * @param {string} specifier
 * @param {string} parent
 */
function resolved(specifier, parent) {
  const file = fileOf(specifier, parent);
  if (!(file instanceof Error)) return file;
  const own = ownFileOf(specifier, parent);
  if (own === undefined) throw systemError(Reflect.get(file, 'code'), file.message);
  return own;
}

/**
 * Finds a JSON file that is only on the node's disk.
 * @param {string} specifier
 * @param {string} parent
 */
function ownFileOf(specifier, parent) {
  const name = specifier.startsWith('file:') ? fileURLToPath(specifier) : specifier;
  if (!name.startsWith('.') && !isAbsolute(name)) return undefined;
  const path = resolve(dirname(parent), name);
  return [path, `${path}.json`].find((file) => ownJson(file) !== undefined);
}

/**
 * The text of a JSON file, if the node has written it.
 * @param {string} file
 */
function ownJson(file) {
  const item = file.endsWith('.json') && runningProgram()?.disk.findOwn(shown(file));
  return typeof item === 'object' ? Buffer.from(item.content, 'latin1').toString() : undefined;
}

/** @param {string} file */
function sharedExports(file) {
  return loadShared(() => {
    const exports = requireOnce(file);
    shareGlobals();
    return exports;
  });
}

/**
 * Makes an ES module of what `require` has returned.
 * @param {string} file
 * @param {any} exports
 */
function wrapped(file, exports) {
  // The program expects the default export of the package's ES build, if it has one.
  const [root] = /.*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(file) ?? [];
  const { type, exports: builds = {} } = root === undefined ? {} : manifestIn(root);
  const hasEsBuild = type === 'module' || JSON.stringify(builds).includes('"import"');
  const main = hasEsBuild && exports?.__esModule ? (exports.default ?? exports) : exports;
  const names = Object.keys(exports ?? {}).filter((name) => name !== 'default');
  return new vm.SyntheticModule(
    ['default', ...names],
    function () {
      this.setExport('default', main);
      for (const name of names) this.setExport(name, exports[name]);
    },
    { identifier: file },
  );
}
