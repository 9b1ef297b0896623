// The program that runs now, and how a function of Node is redirected to it or refused.

/** @import { Program } from './program.mjs' */

import { syncBuiltinESMExports } from 'node:module';
import { relative } from 'node:path';
import { Mistake } from '../errors.mjs';
import { runningNode, switchTo } from '../globals.mjs';
import { sourceOf } from '../source-maps.mjs';
import { deepError, foreignFramesOf } from '../stacks.mjs';

export const runningProgram = () => /** @type {Program | undefined} */ (runningNode()?.program);

/** @param {string} file */
export const isOfPackage = (file) => /[\\/]node_modules[\\/]/.test(file);

/** @param {string} path */
export const shown = (path) => relative('.', path).replaceAll('\\', '/');

/** @param {string} what What needs a node. */
export function programFor(what) {
  const advice = 'do not import the server, but `run` it in the function for `connect`';
  return runningProgram() ?? fail(`${what} is used outside a node, at ${placeOf()}: ${advice}`);
}

/**
 * Runs a function with the real clock, files and `process`.
 * @template Result
 * @param {() => Result} work
 */
export function outsideNode(work) {
  const node = runningNode();
  switchTo(undefined);
  try {
    return work();
  } finally {
    switchTo(node);
  }
}

/** The node for which a shared package loads. @type {ReturnType<typeof runningNode>} */
let loader;

export const isLoading = () => loader !== undefined;

/**
 * Like `outsideNode`, but what is refused in the meantime ends the node.
 * @template Result
 * @param {() => Result} load
 */
export function loadShared(load) {
  loader = runningNode();
  try {
    return outsideNode(load);
  } finally {
    loader = undefined;
  }
}

/**
 * Shows the arguments of a function or a class to `check` first, which may change them.
 * @param {any} owner
 * @param {string} name
 * @param {(values: any[]) => void} check
 */
export function before(owner, name, check) {
  if (typeof owner[name] !== 'function') return;
  const checked = new Proxy(owner[name], {
    apply(real, self, values) {
      check(values);
      return Reflect.apply(real, self, values);
    },
    construct(real, values, target) {
      check(values);
      return Reflect.construct(real, values, target);
    },
  });
  Reflect.set(owner, name, checked);
}

/**
 * Replaces functions while a program runs. Names that this version of Node lacks are left out.
 * @param {any} owner
 * @param {Record<string, (program: Program, ...values: any[]) => unknown>} simulated
 */
export function redirect(owner, simulated) {
  for (const [name, instead] of Object.entries(simulated)) {
    if (typeof owner[name] !== 'function') continue;
    owner[name] = new Proxy(owner[name], {
      apply(real, self, values) {
        const program = runningProgram();
        return program ? instead(program, ...values) : Reflect.apply(real, self, values);
      },
      construct(real, values, target) {
        const program = runningProgram();
        return program
          ? Object(instead(program, ...values))
          : Reflect.construct(real, values, target);
      },
    });
  }
  syncBuiltinESMExports();
}

/**
 * @param {string} what
 * @returns {never}
 */
export function refuse(what, limit = 'the JavaScript kit carries only HTTP') {
  return fail(`${what} is not simulated, at ${placeOf()}: ${limit} (see docs/connecting.md)`);
}

/**
 * Ends the node with an adapter error, even if the program catches the exception.
 * @param {string} message
 * @returns {never}
 */
export function fail(message) {
  const mistake = new Mistake(message);
  (runningNode() ?? loader)?.fail(mistake);
  throw mistake;
}

/** The innermost line of the program's own files, or else of a package. */
export function placeOf(error = deepError()) {
  const frames = foreignFramesOf(error);
  const frame = frames.find(({ file }) => !isOfPackage(file)) ?? frames.at(0);
  if (frame === undefined) return 'an unknown line';
  const { file, line } = sourceOf(frame);
  return `${shown(file)}:${line}`;
}

/**
 * An error as Node makes it for a failed system call.
 * @param {string} code
 * @param {string} message
 */
export const systemError = (code, message, fields = {}) =>
  Object.assign(new Error(message), { code }, fields);
