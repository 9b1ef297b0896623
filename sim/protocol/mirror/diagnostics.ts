// A node's diagnostics: log lines, its view, stacks and library-specific values. Reports and a test's
// conditions read them, but no rule does.

import { isServer, ownFramesFirst, RollingHash, topFrames } from '../../index.ts';
import { adapterFault, type AdapterFailure } from '../connection.ts';
import type { AdapterOutput } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';

/** The most lines and stacks of one answer that are passed on. */
const LOG_LINES_MAX = 100;
const STACKS_MAX = 100;
/** The most library-specific values (`own`) of a node, and the most characters in each. */
const VALUES_MAX = 32;
const VALUE_LENGTH_MAX = 200;
const VALUE_NAME_PATTERN = /^[A-Za-z]\w{0,39}$/;

/**
 * Passes on an answer's diagnostics and goroutine pauses.
 * Errors: throws an `AdapterFailure` if `own` has an invalid name, or too many names.
 */
export function processDiagnostics(node: MirroredNode, output: AdapterOutput): void {
  const { mirror } = node;
  const { log, view, own, stacks, paused } = output;
  if (paused !== undefined)
    for (const goroutine of paused) mirror.notify({ kind: 'paused', goroutine });
  if (log !== undefined) {
    for (const text of log.slice(0, LOG_LINES_MAX)) mirror.notify({ kind: 'log', text });
    const rest = log.length - LOG_LINES_MAX;
    if (rest > 0)
      mirror.notify({ kind: 'log', text: `(${rest} more: lower the library’s log level)` });
  }
  if (view !== undefined) mirror.notify({ kind: 'view', text: view });
  if (own !== undefined) for (const { name, value } of own) takeOwnValue(node, name, value);
  if (stacks === undefined) return;
  for (const { at, frames } of stacks.slice(0, STACKS_MAX)) {
    const ordered = isServer(mirror.adapter.about) ? ownFramesFirst(frames) : frames;
    if (frames.length > 0)
      mirror.notify({ kind: 'stack', stack: { at, frames: topFrames(ordered) } });
  }
}

/**
 * Attaches a node's last log lines to its failure, because the world never processes the notices of a failed
 * call.
 */
export function withLastLines(
  failure: AdapterFailure,
  { id, mirror }: MirroredNode,
  { log = [] }: AdapterOutput,
): AdapterFailure {
  const earlier = mirror.notices.flatMap((notice) => (notice.kind === 'log' ? notice.text : []));
  failure.lastLines = { node: id, lines: [...earlier, ...log].slice(-LOG_LINES_MAX) };
  return failure;
}

function takeOwnValue({ id, mirror }: MirroredNode, name: string, whole: string): void {
  const value = shortened(whole);
  if (mirror.own.get(name) === value) return;
  const problem = problemOf(name, mirror.own);
  if (problem !== undefined) throw mirror.adapter.fail(adapterFault(`n${id} reports ${problem}`));
  const isNews = value !== (mirror.own.get(name) ?? '');
  mirror.own = new Map(mirror.own).set(name, value);
  mirror.extent.ownNames.add(name);
  if (isNews) mirror.notify({ kind: 'own', text: `${name} is ${value || 'nothing'}` });
}

function problemOf(name: string, own: ReadonlyMap<string, string>): string | undefined {
  if (own.has(name)) return undefined;
  if (!VALUE_NAME_PATTERN.test(name))
    return `a value named ${JSON.stringify(name.slice(0, 60))} in \`own\`: use a letter, and then up to 39 letters, digits or underscores`;
  if (own.size < VALUES_MAX) return undefined;
  return `more than ${VALUES_MAX} names in \`own\`, the last being \`${name}\`: report fewer, or join several in one text`;
}

/** Truncates a long value and appends its hash, so that values with the same beginning still differ. */
function shortened(value: string): string {
  if (value.length <= VALUE_LENGTH_MAX) return value;
  const hash = new RollingHash();
  hash.addText(value);
  return `${[...value.slice(0, VALUE_LENGTH_MAX)].join('')}…${hash.toString().slice(0, 8)}`;
}
