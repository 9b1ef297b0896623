// What an error means, and whether it is the library's or the adapter's. If unsure, the library's.

/** @import { Output } from './messages.mjs' */

import { basename } from 'node:path';
import { sourceOf } from './source-maps.mjs';
import { foreignFramesOf, isOfAdapter, placeInKit, stackAt } from './stacks.mjs';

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

/**
 * An error of the library is a panic, with where it happened. But it may give up after a `StorageError`.
 * @param {unknown} error
 * @param {string[]} files Those of the adapter.
 * @returns {Output}
 */
export function answerToError(error, files) {
  if (error instanceof Refusal) return { refused: error.message };
  const causes = causesOf(error);
  if (causes.some((one) => String(one).includes(STORAGE_FAILED))) return { stopped: String(error) };
  const root = causes.at(-1);
  if (root instanceof Error) {
    if (root instanceof Mistake) return { adapterError: root.message };
    const place = placeInAdapter(root, files);
    if (place !== undefined) return { adapterError: `${String(root)} at ${place}` };
    const inKit = ACCIDENTS.some((kind) => root instanceof kind) && placeInKit(root);
    if (inKit) return /** @type {Output} */ ({ adapterError: `${root} at ${inKit}`, inKit: true });
  }
  const text = (error instanceof Error && error.stack) || String(error);
  // The root cause is the most exact, unless only the adapter or Node has a part in it.
  const stacks = causes
    .map((cause) => (cause instanceof Error ? stackAt('panic', files, cause) : undefined))
    .findLast((found) => found !== undefined);
  const lines = text.split('\n', 4);
  if (stacks === undefined) return { panic: lines.join('\n') };
  return { panic: lines.filter((line) => !/^ +at /.test(line)).join('\n'), stacks };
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
  const frames = foreignFramesOf(error);
  const own = frames.filter((frame) => isOfAdapter(frame, files));
  if (own.length === 0 || own[0] !== frames[0]) return undefined;
  // If the library has called the adapter, it may have asked for the error, as from a fatal logger.
  if (own.length < frames.length && !ACCIDENTS.some((kind) => error instanceof kind)) {
    return undefined;
  }
  const { file, line } = sourceOf(own[0]);
  return `${basename(file)}:${line}`;
}
