// The choices that this implementation can make, and what it declares for them. Without a switch, it
// follows the paper and the thesis.

import type { HelloAnswer } from '../../../sim/protocol/index.ts';

/**
 * Each switch, with those that it builds on. ../designs.ts sorts them by design. The first two are
 * only there to test `check-adapter` with the other value of a contract.
 */
const SWITCHES = {
  'members-on-apply': [],
  'applies-during-write': [],
  'always-pre-vote': [],
  'always-check-quorum': [],
  'never-pre-vote': [],
  'never-check-quorum': [],
  'never-joint': [],
  'always-joint': [],
  'no-no-op': [],
  'separate-vote': ['blocking'],
  'stored-state': [],
  'snapshot-extra': ['own-snapshots'],
  'vote-for-winner': ['stored-state'],
  'vote-cleared': ['stored-state', 'tells-removed'],
  'old-leader-hint': [],
  blocking: [],
  'status-after-write': ['blocking'],
  'separate-truncation': ['blocking'],
  'separate-purge': ['blocking', 'own-snapshots'],
  'own-snapshots': [],
  chunks: [],
  'keeps-log': ['rpc'],
  rpc: [],
  'lost-messages': ['rpc'],
  resumes: ['blocking', 'stored-state'],
  'mapped-terms': [],
  'half-commits': [],
  'steps-down-later': [],
  'keeps-leading': [],
  'tells-removed': [],
  'fresh-ids': ['snapshot-extra'],
  'no-demotions': [],
  'empty-joiners': [],
  'first-entry': ['empty-joiners'],
  founder: [],
  'log-end': ['blocking'],
  'silent-refusals': [],
  'sole-voter': ['stored-state'],
  'late-refusals': [],
  'other-messages': [],
  'no-timers': [],
  'derived-heartbeat': [],
  'pre-vote-at-start': ['always-pre-vote', 'no-timers'],
  'batch-1': [],
  'batch-8': [],
  'batch-64': [],
  'no-hints': [],
  'term-hints': [],
  resends: [],
  'required-calls': ['blocking', 'never-pre-vote', 'never-check-quorum'],
} as const;

export type Switch = keyof typeof SWITCHES;
export type Switches = ReadonlySet<Switch>;

/** With `rpc`: how long a leader waits for a response, in shortest election timeouts. */
export const RPC_TIMEOUT = 2;
/** With `derived-heartbeat`. */
export const HEARTBEATS_PER_TIMEOUT = 5;

/** The most entries that one AppendEntries has. No test can change that. */
export function batchOf(on: Switches): number {
  return ([1, 8, 64] as const).find((size) => on.has(`batch-${size}`)) ?? Infinity;
}

export function isSwitch(word: string): word is Switch {
  return Object.hasOwn(SWITCHES, word);
}

/** These switches, and all that they build on. */
export function switchesOf(chosen: readonly Switch[]): Switches {
  const all = new Set(chosen);
  for (const one of all) for (const needed of SWITCHES[one]) all.add(needed);
  return all;
}

export function helloOf(on: Switches, version: string): HelloAnswer {
  const can: HelloAnswer['can'] = ['changes', 'learners', 'transfer', 'reads', 'snapshots'];
  can.push('reported-configuration');
  if (!on.has('no-timers')) can.push('campaign', 'timeouts');
  if (!on.has('never-joint')) can.push('joint-consensus');
  if (!on.has('blocking')) can.push('concurrent-writes', 'progress');
  if (on.has('lost-messages')) can.push('lost-messages');
  const fixed = fixedOf(on);
  const options = (['electionTimeoutTicksMax', 'preVote', 'checkQuorum'] as const).filter(
    (option) => !(option in fixed),
  );
  const offers = on.has('required-calls') ? { can: [], options: [] } : { can, options };
  return {
    protocol: 5,
    name: 'design',
    version,
    failOn: 'convention',
    ...offers,
    fixed,
    contract: contractOf(on),
  };
}

export function fixedOf(on: Switches): NonNullable<HelloAnswer['fixed']> {
  return {
    ...(on.has('always-pre-vote') && { preVote: true }),
    ...(on.has('never-pre-vote') && { preVote: false }),
    ...(on.has('always-check-quorum') && { checkQuorum: true }),
    ...(on.has('never-check-quorum') && { checkQuorum: false }),
    ...(on.has('no-no-op') && { noOp: false }),
    ...(on.has('always-joint') && { jointConsensus: true }),
  };
}

function contractOf(on: Switches): NonNullable<HelloAnswer['contract']> {
  return {
    configuration: on.has('members-on-apply') ? 'apply' : 'append',
    ...(on.has('applies-during-write') && { applies: 'during-write' }),
    ...(on.has('steps-down-later') && { removedLeader: 'steps-down-later' }),
    ...(on.has('keeps-leading') && { removedLeader: 'keeps-leading' }),
    ...(on.has('tells-removed') && { removedNodes: 'told' }),
    ...(on.has('fresh-ids') && { ids: 'never-reused' }),
    ...(on.has('no-demotions') && { demotions: 'impossible' }),
    ...(on.has('half-commits') && { commitQuorum: 'half' }),
    ...(on.has('empty-joiners') && { joiners: 'empty' }),
    ...(on.has('first-entry') && { firstEntry: 'members' }),
    ...(on.has('founder') && { firstLeader: 'founder' }),
    ...(on.has('own-snapshots') && { snapshots: 'library' }),
    ...(on.has('mapped-terms') && { terms: 'mapped' }),
    ...(on.has('rpc') && { rpcTimeout: RPC_TIMEOUT }),
    ...(on.has('derived-heartbeat') && { heartbeatsPerTimeout: HEARTBEATS_PER_TIMEOUT }),
  };
}
