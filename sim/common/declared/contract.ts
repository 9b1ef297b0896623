// What a field of the answer to `hello` means if an adapter leaves it out. The checks, `check-adapter`, the
// descriptions in the protocol's schema and the manual all take it from here.

export const HELLO_DEFAULTS = {
  writeOrder: 'atomic',
  fixed: { noOp: true, preVote: false, checkQuorum: false, jointConsensus: false },
  contract: {
    configuration: 'apply',
    applies: 'after-write',
    removedLeader: 'steps-down',
    removedNodes: 'not-told',
    ids: 'reusable',
    demotions: 'possible',
    commitQuorum: 'majority',
    // With a `firstEntry`, a node with an empty log cannot know the members: see `contractOf`.
    joiners: 'first-members',
    firstEntry: 'none',
    firstLeader: 'elected',
    snapshots: 'host',
    terms: 'plain',
    // An adapter cannot declare 0, which stands for "does not apply".
    rpcTimeout: 0,
    heartbeatsPerTimeout: 0,
  },
} as const;
