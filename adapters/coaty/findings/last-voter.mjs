// Shows with the library alone that it applies the removal of the last voter.

import assert from 'node:assert/strict';
import { discardLogger as logger } from '@coaty/consensus.raft/ported/logger.js';
import { RaftConfig } from '@coaty/consensus.raft/ported/raft.js';
import pb from '@coaty/consensus.raft/ported/raftpb/raft.pb.js';
import { RawNode } from '@coaty/consensus.raft/ported/rawnode.js';
import { MemoryStorage } from '@coaty/consensus.raft/ported/storage.js';

const storage = MemoryStorage.NewMemoryStorage();
storage.snapshot.metadata.confState = new pb.ConfState({ voters: ['1'] });
const limits = { electionTick: 10, heartbeatTick: 1, maxSizePerMsg: 1024, maxInflightMsgs: 8 };
const node = RawNode.NewRawNode(new RaftConfig({ id: '1', storage, logger, ...limits }));
const removal = new pb.ConfChangeSingle({
  type: pb.ConfChangeType.ConfChangeRemoveNode,
  nodeId: '1',
});
assert.deepEqual(node.applyConfChange(new pb.ConfChangeV2({ changes: [removal] })).voters, []);
