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

/**
 * Begins a note or a snapshot that a host of 1.2 would misread. It is no JSON, so that host stops,
 * and its error quotes these words.
 */
const NEEDS_UPGRADE = 'needs 2.0 ';

export type OpenSession = readonly [client: number, sequence: number];

/** Ends the rules of 1.2, or changes a limit afterwards. */
export interface Rules {
  readonly chosenMax: number;
  /** The sessions of 1.2 that stay open, oldest first. Nodes may differ in those that they have. */
  readonly open: readonly OpenSession[];
}

/** Issues a session. */
export interface SessionNote {
  /** The leader's limit is in the log, so that all nodes expire the same sessions. */
  readonly capacity: number;
  /** A random part of its number. */
  readonly drawn: number;
}

export interface Note {
  readonly rules?: Rules;
  readonly session?: SessionNote;
  /** Issues a session as 1.2 does. */
  readonly sessionsMax?: number;
  /** Why the entry's request is refused. */
  readonly refused?: string;
  /** That of the refused command. A membership change has none. */
  readonly digest?: number;
}

export function textOf(value: object, needsUpgrade: boolean): string {
  return (needsUpgrade ? NEEDS_UPGRADE : '') + JSON.stringify(value);
}

/** The inverse of `textOf`. */
export function valueIn(text: string): unknown {
  return JSON.parse(text.startsWith(NEEDS_UPGRADE) ? text.slice(NEEDS_UPGRADE.length) : text);
}

export function proposeNote(
  node: Node,
  request: RequestId,
  note: Note,
  out: Output,
): ProposalOutcome {
  return appendNote(node, request, textOf(note, note.rules !== undefined), out);
}

export function noteIn({ kind, command }: Pick<Entry, 'kind' | 'command'>): Note {
  return kind === 'no-op' && command !== '' ? (valueIn(command) as Note) : {};
}
