// The answers of an adapter that does not report its writes. The mirror's log stays empty, and the commands
// that the node applies are handed out as entries that are numbered in that order.

import { type Entry, makeEntry, NO_REQUEST, NOBODY, type Output } from '../../../core/index.ts';
import { UNREPORTED_TERM } from '../../index.ts';
import type { AdapterEntry, AdapterOutput, Status } from '../messages.ts';
import { fromAdapterEntry } from '../translate.ts';
import type { MirroredNode } from './mirror.ts';

/** Matches the request id with which every command from Whitewater begins. */
const REQUEST_ID_PREFIX = /^\d+\.\d+ /;

/** An answer without the parts of its status that mean nothing without a log. */
export function withoutLog(output: AdapterOutput): AdapterOutput {
  const { status, statusAfterWrite } = output;
  if (statusAfterWrite !== undefined)
    return { ...output, statusAfterWrite: withoutVoteAndCommit(statusAfterWrite) };
  return status === undefined ? output : { ...output, status: withoutVoteAndCommit(status) };
}

function withoutVoteAndCommit(status: Status): Status {
  return { ...status, vote: NOBODY, commit: 0 };
}

/**
 * Processes `restored`, the commands of a loaded snapshot. It covers the entries that were waiting to be
 * applied.
 */
export function takeRestored(node: MirroredNode, commands: readonly string[], out: Output): void {
  const { mirror } = node;
  out.committed.clear();
  mirror.waiting = [];
  mirror.commandCount = node.handedOutIndex = commands.length;
  const entries = commands.map((data, offset) =>
    commandFrom({ index: offset + 1, term: UNREPORTED_TERM, data }),
  );
  mirror.notify({ kind: 'restored', entries });
}

/** Turns the commands of `applied` into entries with consecutive indexes. */
export function asNumberedEntries(
  { mirror }: MirroredNode,
  commands: readonly string[] = [],
): readonly AdapterEntry[] {
  return commands.map((data) => ({
    index: (mirror.commandCount += 1),
    term: UNREPORTED_TERM,
    data,
  }));
}

export function commandFrom(entry: AdapterEntry): Entry {
  const { index, term, data = '' } = entry;
  if (REQUEST_ID_PREFIX.test(data)) return fromAdapterEntry(0, entry, false);
  return makeEntry(0, index, term, {
    kind: 'command',
    command: data,
    configuration: null,
    request: NO_REQUEST,
  });
}
