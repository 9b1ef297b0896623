// Package raftpb is version 3.5.4 under the import path that the library has now.
package raftpb

import "go.etcd.io/etcd/raft/v3/raftpb"

type (
	ConfChangeV2     = raftpb.ConfChangeV2
	ConfState        = raftpb.ConfState
	Entry            = raftpb.Entry
	HardState        = raftpb.HardState
	Message          = raftpb.Message
	Snapshot         = raftpb.Snapshot
	SnapshotMetadata = raftpb.SnapshotMetadata
)

const (
	MsgTimeoutNow     = raftpb.MsgTimeoutNow
	EntryNormal       = raftpb.EntryNormal
	EntryConfChangeV2 = raftpb.EntryConfChangeV2
)

var ConfChangesFromString = raftpb.ConfChangesFromString
