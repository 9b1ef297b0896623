// Where the library is in its own code.

/** @import { Frame, Output, Stack, Violation } from './messages.mjs' */

import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceOf } from './source-maps.mjs';

/** A framework can put many frames between a server's own code and the kit. */
const FRAMES_MAX = 48;
/** The files of the kit that call the adapter. Frames below them are not part of the call. */
const CALLERS = ['plain.mjs', 'promises.mjs', 'node.mjs'];
/** It is read from a stack, because source maps change the paths there. */
const KIT = dirname(framesOf(new Error()).at(0)?.file ?? '');

/** @param {string} file */
const isOfKit = (file) => [KIT, join(KIT, 'server')].includes(dirname(file));

/**
 * The file that has called the kit, and others that the adapter names.
 * @param {(string | URL)[]} others
 */
export function adapterFilesOf(others) {
  const caller = framesOf(new Error()).find(({ file }) => !isOfKit(file));
  return [...(caller ? [caller.file] : []), ...others.map((other) => pathOf(String(other)))];
}

/**
 * @param {Frame} frame
 * @param {string[]} files Those of the adapter.
 */
export const isOfAdapter = ({ file }, files) => files.some((start) => file.startsWith(start));

/**
 * The frames of the adapter and the library in the call that made an error, innermost first.
 * @param {Error} error
 */
export function foreignFramesOf(error) {
  const all = framesOf(error);
  const end = all.findIndex(
    ({ file }) => dirname(file) === KIT && CALLERS.includes(basename(file)),
  );
  return (end < 0 ? all : all.slice(0, end)).filter(({ file }) => !isOfKit(file));
}

/**
 * The line of an error whose stack has only the kit's frames. If the library has called the kit,
 * Node's own function might have thrown the same error.
 * @param {Error} error
 */
export function placeInKit(error) {
  const frames = framesOf(error);
  const count = error.stack?.match(/^ +at /gm)?.length ?? 0;
  const isWhole = count > 0 && count < Error.stackTraceLimit;
  if (!isWhole || !frames.every(({ file }) => isOfKit(file))) return undefined;
  // A system error has a code, and the kit makes those on purpose.
  return 'code' in error || !frames[0]
    ? undefined
    : `${basename(frames[0].file)}:${frames[0].line}`;
}

/**
 * For `stacks`. Undefined if no frame is the library's.
 * @param {Stack['at']} at
 * @param {string[]} files Those of the adapter.
 * @param {Error} error By default, one that is made here.
 * @returns {Output['stacks']}
 */
export function stackAt(at, files, error = deepError()) {
  const frames = foreignFramesOf(error).filter((frame) => !isOfAdapter(frame, files));
  const top = frames
    .slice(0, FRAMES_MAX)
    .map((one) => ({ function: one.function, ...sourceOf(one) }));
  return top.length === 0 ? undefined : [{ at, frames: top }];
}

/**
 * For `violations`, with the stack.
 * @param {string} rule A name such as `applies-in-order`.
 * @param {string} message
 * @returns {Violation}
 */
export function violation(rule, message) {
  return { rule, message, frames: stackAt('panic', [])?.[0].frames ?? [] };
}

/** The kit and the adapter alone can fill the ten frames that an error keeps. */
export function deepError() {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 2 * FRAMES_MAX;
  const error = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/**
 * Innermost first, and without those of Node.
 * @param {Error} error
 * @returns {(Frame & { column: number })[]}
 */
function framesOf({ stack = '', message }) {
  // A message can quote another stack.
  const start = stack.indexOf(message);
  const lines = start < 0 ? stack : stack.slice(start + message.length);
  return [...lines.matchAll(/^ +at (?:async )?(?:(.*?) \()?(.+):(\d+):(\d+)\)?$/gm)]
    .map(([, name = '<anonymous>', file, line, column]) => ({
      function: name.replace(/ \[as .*\]$/, ''),
      file: pathOf(file),
      line: Number(line),
      column: Number(column),
    }))
    .filter(({ file }) => !file.startsWith('node:'));
}

/** @param {string} file */
function pathOf(file) {
  return file.startsWith('file:///') ? fileURLToPath(file) : file;
}
