// Defaults for the fields that an adapter omits from its `hello` response. The checks, `check-adapter`, the
// protocol's schema and the manual all read them from here.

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
    // `contractOf` overrides this default if there is a `firstEntry`: a node with an empty log then cannot know
    // the configuration.
    joiners: 'first-members',
    firstEntry: 'none',
    firstLeader: 'elected',
    snapshots: 'host',
    terms: 'plain',
    // 0 means "does not apply". It is only a default, which an adapter cannot declare.
    rpcTimeout: 0,
    heartbeatsPerTimeout: 0,
  },
} as const;
