// What nodes send each other, and how the protocol describes it.

import type { AdapterOutput } from '../../../sim/protocol/index.ts';
import type { Entry, Position, Snapshot } from './log.ts';

/** A response has the `serial` of its request. A node never uses one twice while it leads a term. */
export type Content = { readonly serial: number } & Readonly<
  | { kind: 'pre-vote-request' | 'vote-request'; last: Position; forced: boolean }
  | { kind: 'pre-vote-response' | 'vote-response'; refused: boolean }
  | { kind: 'append-request'; previous: Position; entries: readonly Entry[]; commit: number }
  // If it is refused, the logs may match up to `hint`.
  | { kind: 'append-response'; refused: boolean; index: number; hint: number; commit: number }
  | { kind: 'log-end'; last: Position; commit: number }
  // The `data` of the snapshot is only the part from `offset` on.
  | { kind: 'snapshot-request'; snapshot: Snapshot; offset: number; isLast: boolean }
  // `index` is 0 until the snapshot is installed. `offset` is the one that the follower needs next.
  | { kind: 'snapshot-response'; index: number; offset: number }
  | { kind: 'timeout-now' }
  | { kind: 'greeting' }
>;

export type Message<Kind = Content['kind']> = Content &
  Readonly<{ kind: Kind; from: number; to: number; term: number }>;

export function describe(body: Message): NonNullable<AdapterOutput['messages']>[number] {
  const common = { to: body.to, term: body.term, body };
  const at = ({ index, term }: Position) => ({ index, logTerm: term, ...common });
  const { kind } = body;
  switch (kind) {
    case 'pre-vote-request':
    case 'vote-request':
      return { kind, forced: body.forced, ...at(body.last) };
    case 'pre-vote-response':
    case 'vote-response':
      return { kind, refused: body.refused, ...common };
    case 'append-request':
      return { kind, entries: body.entries.length, commit: body.commit, ...at(body.previous) };
    case 'append-response':
      return { kind, refused: body.refused, index: body.index, ...common };
    case 'log-end':
      return { kind: 'append-response', logEnd: true, ...at(body.last) };
    case 'snapshot-request':
      return { kind, ...at(body.snapshot) };
    case 'snapshot-response':
      return { kind, ...(body.index > 0 && { index: body.index }), ...common };
    case 'timeout-now':
      return { kind, ...common };
    case 'greeting':
      return { kind: 'other', name: kind, ...common };
  }
}
