// Detects an adapter that reports less than it has declared, before a rule blames the library.

import { isReported } from '../../index.ts';
import { adapterCodeFailure } from '../check-answer.ts';
import { adapterFault } from '../connection.ts';
import type { AdapterOutput } from '../messages.ts';
import { missingMembersIn, undeclaredIn } from '../reports.ts';
import type { Mirror, MirroredNode } from './mirror.ts';
import { withLastLines } from './diagnostics.ts';

/** Errors: throws if an answer has a field that is not declared, or says that the adapter has failed. */
export function checkFields(node: MirroredNode, output: AdapterOutput): void {
  const { id } = node;
  const { adapter } = node.mirror;
  const problem =
    undeclaredIn(output, adapter.hello, adapter.about) ?? missingMembersIn(output, adapter.hello);
  if (problem !== undefined) throw adapter.fail(adapterFault(`an answer of n${id} ${problem}`));
  if (output.adapterError !== undefined)
    throw adapter.fail(
      withLastLines(adapterCodeFailure(`on n${id}`, output.adapterError), node, output),
    );
}

/**
 * Throws if an answer shows that the adapter omits a status, message kinds or entries. Call it before the
 * mirror is updated.
 */
export function checkComplete(node: MirroredNode, output: AdapterOutput): void {
  const { adapter } = node.mirror;
  const problem =
    missingStatus(node.mirror, output) ??
    missingKinds(node, output) ??
    missingEntries(node.mirror, output);
  if (problem !== undefined) throw adapter.fail(adapterFault(`n${node.id} ${problem}`));
}

function missingStatus(
  mirror: Mirror,
  { status, statusAfterWrite, write }: AdapterOutput,
): string | undefined {
  mirror.hasStatus ||= (status ?? statusAfterWrite) !== undefined;
  // A node that blocks in a write as it starts has no status until that has ended.
  const isWriting = write !== undefined || mirror.writesAsked > mirror.writesDurable;
  if (mirror.hasStatus || isWriting || !isReported(mirror.adapter.about, 'status'))
    return undefined;
  return 'has started without a `status`: report one in the answer to `start` and after each change, or answer `hello` with `"reports": []`';
}

/** Returns an error text if a node has won votes or pre-votes, although all its messages had the kind `other`. */
function missingKinds(node: MirroredNode, output: AdapterOutput): string | undefined {
  const { mirror, role, configuration } = node;
  if (mirror.hasSentKind || !isReported(mirror.adapter.about, 'messages')) return undefined;
  const sent = [...(output.messages ?? []), ...(output.messagesAfterWrite ?? [])];
  for (const { kind } of sent) {
    if (kind === 'other') mirror.hasSentOther = true;
    else mirror.hasSentKind = true;
  }
  const status = output.status ?? output.statusAfterWrite;
  const isElected = role.kind !== 'leader' && status?.role === 'leader';
  const hasWonPreVote =
    role.kind === 'pre-candidate' && status?.role === 'candidate' && sent.length > 0;
  if (
    !(isElected || hasWonPreVote) ||
    !mirror.hasSentOther ||
    mirror.hasSentKind ||
    configuration.voters.length < 2
  )
    return undefined;
  if (mirror.adapter.about.server !== undefined)
    return 'has won votes without any RPC that the adapter’s `rpcs` names: `check-adapter` lists the names that it sees';
  return (
    (isElected ? 'is elected' : 'campaigns after a pre-vote') +
    ', but all of its messages have the kind `other`: say which ones are a `vote-request`, an `append-request` or a response, or leave `messages` out of `reports` in `hello`'
  );
}

function missingEntries({ adapter, extent }: Mirror, output: AdapterOutput): string | undefined {
  const { write, committed, status } = output;
  if (extent.hasEntries || !isReported(adapter.about, 'writes')) return undefined;
  if (adapter.about.server !== undefined) return undefined;
  if (write?.snapshot !== undefined || (write?.entries ?? []).length > 0) return undefined;
  if ((output.memory ?? []).length > 0) return undefined;
  const acknowledges = [...(output.messages ?? []), ...(output.messagesAfterWrite ?? [])].some(
    ({ kind, refused, index = 0 }) => kind === 'append-response' && refused !== true && index > 0,
  );
  if (!acknowledges && (committed ?? []).length === 0 && (status?.commit ?? 0) === 0)
    return undefined;
  if (adapter.about.server !== undefined)
    return 'commits or acknowledges entries, but no view has had an entry in its `log`: `check-adapter` says which index or field is wrong';
  return 'commits or acknowledges entries, but no node has reported an entry in a `write`: report them in `write.entries`, or leave `writes` out of `reports` in `hello`';
}
