// What an error means, and whether it is the library's or the adapter's. If unsure, the library's.

/** @import { Output } from './messages.mjs' */

import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Throw it while a node starts, if the library cannot run with these options. */
export class Refusal extends Error {}

/** For your storage to throw after the call `failStorage`. */
export class StorageError extends Error {
  constructor() {
    super(STORAGE_FAILED);
  }
}

/** The adapter has used the kit wrongly. */
export class Mistake extends Error {}

const STORAGE_FAILED = 'the test made the storage fail';
/** What JavaScript itself throws. */
const ACCIDENTS = [TypeError, ReferenceError, RangeError, SyntaxError];
/** The files of the kit that call the adapter. Frames below them are not part of the call. */
const CALLERS = ['plain.mjs', 'promises.mjs'];
/** It is read from a stack, because source maps change the paths there. */
const KIT = dirname(framesOf(new Error()).at(0)?.file ?? '');

/**
 * The file that has called the kit, and others that the adapter names.
 * @param {(string | URL)[]} others
 */
export function adapterFilesOf(others) {
  const caller = framesOf(new Error()).find(({ file }) => dirname(file) !== KIT);
  return [...(caller ? [caller.file] : []), ...others.map((other) => pathOf(String(other)))];
}

/**
 * An error of the library is a panic, with where it happened. But it may give up after a `StorageError`.
 * @param {unknown} error
 * @param {string[]} [files] Those of the adapter, unless its protocol has no `adapterError`.
 * @returns {Output}
 */
export function answerToError(error, files) {
  if (error instanceof Refusal) return { refused: error.message };
  const causes = causesOf(error);
  if (causes.some((one) => String(one).includes(STORAGE_FAILED))) return { stopped: String(error) };
  const root = causes.at(-1);
  if (files !== undefined && root instanceof Error) {
    if (root instanceof Mistake) return { adapterError: root.message };
    const place = placeInAdapter(root, files);
    if (place !== undefined) return { adapterError: `${String(root)} at ${place}` };
  }
  const text = (error instanceof Error && error.stack) || String(error);
  return { panic: text.split('\n', 4).join('\n') };
}

/** @param {unknown} error */
function causesOf(error) {
  const causes = new Set([error]);
  for (const one of causes) if (one instanceof Error && 'cause' in one) causes.add(one.cause);
  return [...causes];
}

/**
 * @param {Error} error
 * @param {string[]} files
 */
function placeInAdapter(error, files) {
  const all = framesOf(error);
  const end = all.findIndex(
    ({ file }) => dirname(file) === KIT && CALLERS.includes(basename(file)),
  );
  const frames = (end < 0 ? all : all.slice(0, end)).filter(({ file }) => dirname(file) !== KIT);
  const own = frames.filter(({ file }) => files.some((start) => file.startsWith(start)));
  if (own.length === 0 || own[0] !== frames[0]) return undefined;
  // If the library has called the adapter, it may have asked for the error, as from a fatal logger.
  if (own.length < frames.length && !ACCIDENTS.some((kind) => error instanceof kind)) {
    return undefined;
  }
  return `${basename(own[0].file)}:${own[0].line}`;
}

/**
 * Innermost first, and without those of Node.
 * @param {Error} error
 */
function framesOf({ stack = '' }) {
  return [...stack.matchAll(/^ +at (?:.*? \(|async )?(.+):(\d+):\d+\)?$/gm)]
    .map(([, file, line]) => ({ file: pathOf(file), line }))
    .filter(({ file }) => !file.startsWith('node:'));
}

/** @param {string} file */
function pathOf(file) {
  return file.startsWith('file:///') ? fileURLToPath(file) : file;
}
