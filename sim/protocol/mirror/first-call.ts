// With version 1 of the protocol, the answer to `start` is handed out with the node's next call, and
// the hashes of its runs depend on that. The checks must not take it for the effect of that call.

import type { Message, Output } from '../../../core/index.ts';
import type { AdapterOutput } from '../messages.ts';
import { handOut } from './answers.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * Hands out the answer to a request of an earlier term. Checks look at what such a request changed
 * as soon as `step` returns. So if only earlier answers change something, all waits for `finishCall`.
 * `earlierCount`: how many answers waited before the request came.
 */
export function handOutAfterOldRequest(
  node: MirroredNode,
  out: Output,
  request: Message,
  earlierCount: number,
): void {
  const { waiting } = node.remote;
  const earlier = waiting.slice(0, earlierCount);
  if (isIgnored(node, earlier, waiting.at(earlierCount) ?? {}))
    node.mirror.postponed = { out, request };
  else handOut(node, out, request);
}

/** Hands out what has waited, before the host looks at the call as a whole. */
export function finishCall(node: MirroredNode): void {
  const { postponed } = node.mirror;
  if (postponed === null) return;
  node.mirror.postponed = null;
  handOut(node, postponed.out, postponed.request);
}

function isIgnored(
  { commitIndex }: MirroredNode,
  earlier: readonly AdapterOutput[],
  { write, status, committed = [], messages = [], messagesAfterWrite = [] }: AdapterOutput,
): boolean {
  if (earlier.length === 0) return false;
  const known = Math.max(commitIndex, ...earlier.map((answer) => answer.status?.commit ?? 0));
  const acknowledges = [...messages, ...messagesAfterWrite].some(
    ({ kind, refused = false, index = 0 }) => kind === 'append-response' && !refused && index > 0,
  );
  const changesLog = write?.snapshot !== undefined || (write?.entries ?? []).length > 0;
  const commits = Math.max(status?.commit ?? 0, committed.at(-1)?.index ?? 0) > known;
  return !acknowledges && !changesLog && !commits;
}
