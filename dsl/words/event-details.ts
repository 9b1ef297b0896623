// What a condition can say about an event besides its node: its peer after `to`, and its reason after `because`.

/** By event: what its peer is. */
export const EVENT_PEERS: ReadonlyMap<string, string> = new Map([
  ['vote-requested', 'the voter'],
  ['vote-granted', 'the candidate'],
  ['vote-refused', 'the candidate'],
  ['append-refused', 'the leader'],
  ['checksum-mismatch', 'the leader'],
  ['snapshot-sent', 'the receiver'],
  ['snapshot-refused', 'the sender'],
  ['transfer-started', 'the target'],
  ['timeout-now-sent', 'the target'],
  ['transfer-aborted', 'the target'],
  ['attached', 'the source'],
]);

/** By event: its reasons. Those of a rejection are in the order in which the built-in Raft checks them. */
export const EVENT_REASONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['vote-refused', ['stale-term', 'hears-leader', 'voted', 'log-behind']],
  ['append-refused', ['stale-term', 'log-mismatch', 'checksum-mismatch']],
  ['stepped-down', ['higher-term', 'lost-quorum', 'stalled-disk', 'requested', 'removed']],
]);

/** The reasons that a library's messages and state can prove. */
export const PROVABLE_REASONS: readonly string[] = [
  'stale-term',
  'voted',
  'log-behind',
  'log-mismatch',
];
