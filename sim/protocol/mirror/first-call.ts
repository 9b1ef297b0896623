// With version 1 of the protocol, the answer to `start` is processed with the node's next call, and the
// hashes of its runs depend on that. The checks must not take it for the effect of that call.

import type { Message, Output } from '../../../core/index.ts';
import type { AdapterOutput } from '../messages.ts';
import { processAnswers } from './answers.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * Processes the answer to a request with a stale term. As soon as `step` returns, the checks verify that such
 * a request changed nothing. So if the node has ignored it, but `earlierCount` older answers are still
 * queued, all answers wait for `processPostponedAnswers`. Otherwise their changes would be blamed on the stale request.
 */
export function processAnswersToStaleRequest(
  node: MirroredNode,
  out: Output,
  request: Message,
  earlierCount: number,
): void {
  const { waiting } = node.remote;
  const earlier = waiting.slice(0, earlierCount);
  if (isIgnored(node, earlier, waiting.at(earlierCount) ?? {}))
    node.mirror.postponed = { out, request };
  else processAnswers(node, out, request);
}

/**
 * Processes the answers that `processAnswersToStaleRequest` has postponed, before the host handles the call's
 * output.
 */
export function processPostponedAnswers(node: MirroredNode): void {
  const { postponed } = node.mirror;
  if (postponed === null) return;
  node.mirror.postponed = null;
  processAnswers(node, postponed.out, postponed.request);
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
