// What a node tells a peer about its state, as a message carries it.

import type { Message } from '../index.ts';

export type StateStamp = Pick<Message, 'state' | 'statePiece'>;

/** What a node has found in the receiver's sample. */
export const [UNEXAMINED, DIFFERENT, INCOMPARABLE] = [0, 1, 2];

const FIELDS = [
  /** 1 if the machine is durable. Such a node takes no samples. */
  'isDurable',
  /** From a leader: the index of the next or the current sample. Otherwise 0. */
  'due',
  /** The sender waits for a sample of at least this index. */
  'wanted',
  /** Those of its newest sample. The index is 0 if it has none. */
  'index',
  'origin',
  'digest',
  'size',
  /** 1 if a quorum has that digest. */
  'isShared',
  /** 1 if the leader should not name another index yet. */
  'isBusy',
  /** The verdict on the receiver's sample of that index, and the digest that this had. */
  'verdict',
  'judged',
  /** From where the sender needs the receiver's sample, or -1. */
  'asks',
  /** Where `piece` begins in the sender's sample. */
  'offset',
] as const;

export type StateReport = Readonly<Record<(typeof FIELDS)[number], number> & { piece: string }>;

export function stampOf(report: StateReport): StateStamp {
  const state = FIELDS.map((field) => report[field]);
  return report.piece === '' ? { state } : { state, statePiece: report.piece };
}

export function reportIn({ state, statePiece = '' }: StateStamp): StateReport | undefined {
  if (state?.length !== FIELDS.length) return undefined;
  const numbers = Object.fromEntries(FIELDS.map((field, at) => [field, state[at]]));
  return { ...numbers, piece: statePiece } as StateReport;
}
