// Finds, reads and compiles modules. Each step is done once for all nodes.

import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import vm from 'node:vm';
import { watchGlobals } from './global-variables.mjs';
import { fail, isOfPackage, outsideNode, programFor, refuse, shown } from './running.mjs';

/**
 * `body` is the function of a CommonJS module.
 * @typedef {{ kind: 'json' | 'module', text: string } | { kind: 'commonjs', body: Function }} Source
 */

/** In a module's scope, this function reads and writes the module's variables. */
const ACCESS = 'function () { return eval(arguments[0]); }';
const PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname'];

/** The file of a module. Of a package for both kinds of modules, it is the one for CommonJS. */
export const fileOf = remembered((specifier, parent) => {
  const { resolve } = createRequire(parent);
  try {
    return resolve(specifier.startsWith('file:') ? fileURLToPath(specifier) : specifier);
  } catch (error) {
    return importOnly(specifier, resolve.paths(specifier) ?? []) ?? /** @type {Error} */ (error);
  }
});

/** @type {(file: string) => Source} */
const read = (file) => {
  const text = fs
    .readFileSync(file, 'utf8')
    .replace(/^\uFEFF/, '')
    .replace(/^#!/, '//');
  if (extname(file) === '.json') return { kind: 'json', text };
  const access = isOfPackage(file) ? 'undefined' : ACCESS;
  /** @type {Source} */
  const module = { kind: 'module', text: `import.meta.expose(${access});${text}` };
  const type =
    { '.mjs': 'module', '.cjs': 'commonjs' }[extname(file)] ?? manifestIn(dirname(file)).type;
  if (type !== 'module' || text.includes('global')) watchGlobals();
  if (type === 'module') return module;
  try {
    const body = vm.compileFunction(`${text}\n;return ${access};`, PARAMETERS, {
      filename: file,
      importModuleDynamically: (specifier) =>
        programFor('`import`').modules.import(specifier, file),
    });
    return { kind: 'commonjs', body };
  } catch {
    // As Node does, try the other kind. A syntax error is reported then.
    return module;
  }
};
const readOnce = remembered(read);

/** @param {string} file */
export function sourceIn(file) {
  if (extname(file) === '.node')
    refuse('a native module', 'the kit cannot see its files, sockets and threads');
  if (/\.[cm]?tsx?$/.test(file))
    fail(`${shown(file)} is TypeScript: compile it with source maps, and run the result`);
  return readOnce(file);
}

/**
 * The error of a module that does not compile has no line, so Node is asked for it.
 * @param {string} file
 * @param {unknown} error
 * @returns {never}
 */
export function failToCompile(file, error) {
  const { stderr } = outsideNode(() => spawnSync(process.execPath, ['--check', file]));
  const [line = ''] = /:\d+$/m.exec(String(stderr)) ?? [];
  const [message = String(error)] = /^SyntaxError.*/m.exec(String(stderr)) ?? [];
  return fail(`${shown(file)}${line} throws as it loads: ${message}`);
}

/**
 * The nearest package.json.
 * @type {(folder: string) => { type?: string, exports?: any }}
 */
export const manifestIn = remembered((folder) => {
  const file = join(folder, 'package.json');
  if (fs.existsSync(file)) return createRequire(file)(file);
  return dirname(folder) === folder ? {} : manifestIn(dirname(folder));
});

/**
 * The file of a package whose `exports` have nothing for `require`.
 * @param {string} specifier
 * @param {string[]} folders
 */
function importOnly(specifier, folders) {
  const [, name, rest] = /^((?:@[^/]+\/)?\w[^/]*)(.*)/.exec(specifier) ?? [];
  const root =
    name && folders.map((folder) => join(folder, name)).find((one) => fs.existsSync(one));
  if (!root) return undefined;
  const { exports } = manifestIn(root);
  let target = exports?.[`.${rest}`] ?? (rest === '' ? exports : undefined);
  while (target && typeof target === 'object')
    target = target.node ?? target.import ?? target.default;
  return target ? fs.realpathSync(join(root, target)) : undefined;
}

/**
 * @template Result
 * @param {(...keys: string[]) => Result} compute It runs outside any node.
 * @returns {(...keys: string[]) => Result}
 */
function remembered(compute) {
  const results = new Map();
  return (...keys) => {
    const key = keys.join('\0');
    if (!results.has(key))
      results.set(
        key,
        outsideNode(() => compute(...keys)),
      );
    return results.get(key);
  };
}
