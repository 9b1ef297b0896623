// A declaration makes the checks accept a behaviour, so it can hide a bug that shows in the same way. This
// file describes such a bug for every value that Whitewater can advise, and the compiler asks for one with
// each new design.

import type { Contract } from '../../hello.ts';
import type { Hello } from '../../messages.ts';

export type FixedOptionValues = Required<NonNullable<Hello['fixed']>>;
export type DeclarableFields = Contract & FixedOptionValues;

/** A field's possible values, as keys of a table. A number has two cases: declared, or left out (0). */
type ValueKeys<Value> = Value extends number
  ? 'declared' | 'left-out'
  : Value extends string | boolean
    ? `${Value}`
    : never;

/** For each value of each field, a bug with the same behaviour, worded to follow "a bug that looks the same:". */
const LOOKALIKE_BUGS: {
  readonly [Field in keyof DeclarableFields]: Record<ValueKeys<DeclarableFields[Field]>, string>;
} = {
  noOp: {
    true: 'a new leader may write old entries again under new indexes',
    false: 'a new leader may forget its no-op, or forget to store it',
  },
  preVote: {
    true: 'the adapter may describe a vote-request as a `pre-vote-request`',
    false: 'a timeout may start the election directly, and skip the pre-vote',
  },
  checkQuorum: {
    true: 'a leader may leave its election timer running',
    false: 'the quorum check may never run, or count old responses',
  },
  jointConsensus: {
    true: 'the adapter may report `outgoing` for a configuration that is not joint',
    false: 'a change may skip C-old,new, or the adapter may leave out `outgoing`',
  },
  configuration: {
    append: 'a change that is to take effect when it is applied may be counted too early',
    apply:
      'a leader or a follower may go on using the old configuration after it has appended the new one',
  },
  applies: {
    'during-write':
      'a node may not wait for its write, and so also count or acknowledge entries that are not durable',
    'after-write': 'a write may block the node, although it is meant to be asynchronous',
  },
  removedLeader: {
    'steps-down': 'a leader may step down before its removal is committed',
    'steps-down-later':
      'a leader may miss its own removal, and step down only because its followers fall silent',
    'keeps-leading':
      'a leader may not check whether it is in the committed configuration (paper section 6)',
  },
  removedNodes: {
    told: 'a leader may never drop a removed peer, and so still count it for a quorum',
    'not-told': 'a leader may drop a peer before it has sent the removal',
    'stopped-by-host': 'nodes may heed the vote requests of a removed node (paper section 6)',
  },
  ids: {
    reusable: 'the check that rejects a used id may be missing',
    'never-reused':
      'the leader’s matchIndex or nextIndex for the node may have survived its removal',
  },
  demotions: {
    possible: 'a leader may accept the change, and go on counting the node as a voter',
    impossible: 'a leader may take the demotion for a duplicate of a member, or for two changes',
  },
  commitQuorum: {
    majority: 'a leader may forget to count itself',
    half: 'the size of a majority may be off by one for an even number of voters, so that 2 of 4 can elect a leader too',
  },
  joiners: {
    empty: 'a node may lose the initial configuration, or never start its election timer',
    'first-members':
      'the adapter may ignore `joins`, and bootstrap a node that should wait for a leader',
  },
  firstEntry: {
    none: 'the entry of the bootstrap may never be stored',
    members: 'every node with an empty disk may bootstrap, even one that joins or was wiped',
  },
  firstLeader: {
    elected: 'the adapter may never tell the founding node to take the lead',
    founder: 'a candidate may count only its own vote, or start with itself as the sole voter',
  },
  snapshots: {
    host: 'the library may never store its snapshots, or the adapter may leave out `write.taken`',
    library:
      'the library may reject a valid snapshot, or the adapter may store one that Whitewater has stored already',
  },
  terms: {
    plain: 'the adapter may report the library’s own terms, and forget to map them',
    mapped: 'a candidate may increment its term twice, or campaign from two timers',
  },
  rpcTimeout: {
    declared:
      'a heartbeat may fail to resend lost entries, or a lost response may leave a peer marked as busy',
    'left-out':
      'the library may resend without waiting, although it is meant to have one request in flight',
  },
  heartbeatsPerTimeout: {
    declared: 'the adapter may not pass `heartbeatTicks` on, or pass it in the wrong unit',
    'left-out': 'a second timer may send heartbeats besides the one that the library derives',
  },
};

export function lookalikeBugOf<Field extends keyof DeclarableFields>(
  field: Field,
  value: DeclarableFields[Field],
): string {
  const bugs: Readonly<Record<string, string>> = LOOKALIKE_BUGS[field];
  if (typeof value !== 'number') return bugs[String(value)];
  return bugs[value === 0 ? 'left-out' : 'declared'];
}

/** Appends to an advice the warning that a bug could cause the same behaviour. */
export function withLookalikeBug(advice: string, lookalike: string): string {
  return `${advice}, but first rule out a bug that looks the same: ${lookalike}`;
}
