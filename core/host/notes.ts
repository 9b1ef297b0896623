// What a host tells the other hosts through the log: a no-op entry whose `command` is JSON. The
// state machine never sees it.

import {
  appendNote,
  type Entry,
  type Node,
  type Output,
  type ProposalOutcome,
  type RequestId,
} from '../index.ts';

export interface Note {
  /** Issues a session. The leader's limit is in the log, so that all nodes expire the same ones. */
  readonly sessionsMax?: number;
  /** Why the entry's request, a membership change, is refused. */
  readonly refused?: string;
}

export function proposeNote(
  node: Node,
  request: RequestId,
  note: Note,
  out: Output,
): ProposalOutcome {
  return appendNote(node, request, JSON.stringify(note), out);
}

export function noteIn({ kind, command }: Pick<Entry, 'kind' | 'command'>): Note {
  return kind === 'no-op' && command !== '' ? (JSON.parse(command) as Note) : {};
}
