// What both kinds of adapters do to their answers.

/** @import { About, Call, OperateCall, Output } from './messages.mjs' */

import { Mistake } from './errors.mjs';

/**
 * @param {Pick<About, 'reports'>} about
 * @param {'status' | 'messages' | 'writes'} report
 */
export const isReported = ({ reports }, report) => reports?.includes(report) ?? true;

/**
 * Gives an answer the form for what the adapter reports.
 * @param {Output} output
 * @param {Pick<About, 'reports'>} about
 * @returns {Output}
 */
export function fitted(output, about) {
  if (isReported(about, 'writes')) return output;
  const { status, committed = [], applied = [], ...rest } = output;
  const commands = committed.filter(({ kind }) => kind === undefined).map(({ data = '' }) => data);
  return {
    ...(status && isReported(about, 'status') && { status: { ...status, vote: -1, commit: 0 } }),
    ...rest,
    applied: [...applied, ...commands],
  };
}

/**
 * Refuses a call that has been answered. Nobody waits for calls other than these three.
 * @param {Output} out
 * @param {Call} call
 * @param {string} why
 */
export function refuseLate(out, call, why) {
  if (call.call !== 'propose' && call.call !== 'read' && call.call !== 'change') return;
  const request = call.call === 'propose' ? call.data : (call.request ?? '');
  (out.failed ??= []).push({ call: call.call, request, why });
}

/**
 * @param {Output} out
 * @param {OperateCall} call
 * @param {unknown} result A text is the operation's error.
 */
export function endOperation(out, { request }, result) {
  const returned = { request, ...(typeof result === 'string' && { error: result }) };
  out.returned = [...(out.returned ?? []), returned];
}

/** What a node has reported last. It lets the node report everything after every call. */
export class Reported {
  status = '';
  progress = '[]';
  view = '';

  /**
   * Leaves out empty lists, and the status, progress and view if they have not changed.
   * @param {Output} output
   * @returns {Output}
   */
  news({ status, progress, view, ...rest }) {
    const filled = Object.entries(rest).filter(
      ([name, part]) =>
        part !== undefined && (name === 'restored' || !Array.isArray(part) || part.length > 0),
    );
    /** @type {Output} */
    let news = Object.fromEntries(filled);
    if (status !== undefined && this.changes('status', JSON.stringify(status))) {
      news = { status, ...news };
      // A new leader may begin with the numbers of its last term.
      this.progress = '[]';
    }
    // Which of the two counts now depends on the disk.
    if (rest.statusAfterWrite !== undefined) this.status = '';
    if (progress?.length && this.changes('progress', JSON.stringify(progress))) {
      news.progress = progress;
    }
    if (view !== undefined && this.changes('view', view)) news.view = view;
    return news;
  }

  /**
   * @param {'status' | 'progress' | 'view'} part
   * @param {string} text
   */
  changes(part, text) {
    const isNew = this[part] !== text;
    this[part] = text;
    return isNew;
  }
}

/**
 * Finds the method of a node that is named like a call.
 * @param {object} node
 * @param {string} name
 * @returns {(...values: unknown[]) => unknown}
 */
export function methodOf(node, name) {
  const method = Reflect.get(node, name);
  if (typeof method === 'function') return method.bind(node);
  throw new Mistake(`the adapter has no method \`${name}\`: write it, or list less in \`can\``);
}
