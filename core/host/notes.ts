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

/** Release 2.0 began some notes and snapshots with these words. */
const PREFIX_OF_2_0 = 'needs 2.0 ';

export type OpenSession = readonly [client: number, sequence: number];

/** Sets a limit, and in an old log also ends the rules of 1.2. */
export interface Rules {
  readonly chosenMax: number;
  /** The sessions of 1.2 that stay open, oldest first. A leader's first entry cannot tell yet. */
  readonly open?: readonly OpenSession[];
}

/** Issues a session. */
export interface SessionNote {
  /** The leader's limit is in the log, so that all nodes expire the same sessions. */
  readonly capacity: number;
  /** A random part of its number. */
  readonly drawn: number;
}

export interface Note {
  /** The id that the leader has drawn. Only the first one in the log counts. */
  readonly cluster?: string;
  /** The newest version of the leader's machine. A log begins with that of its first entry. */
  readonly firstVersion?: number;
  /** Switches the machine to this version. */
  readonly version?: number;
  readonly rules?: Rules;
  /** Follows the entries of a backup. */
  readonly endsSessions?: true;
  readonly session?: SessionNote;
  /** Issues a session as 1.2 does. */
  readonly sessionsMax?: number;
  /** Why the entry's request is refused. */
  readonly refused?: string;
  /** That of the refused command. A membership change has none. */
  readonly digest?: number;
}

export function valueIn(text: string): unknown {
  return JSON.parse(text.startsWith(PREFIX_OF_2_0) ? text.slice(PREFIX_OF_2_0.length) : text);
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
  return kind === 'no-op' && command !== '' ? (valueIn(command) as Note) : {};
}
