// Package raft is version 3.5.4 under the import path that the library has now.
package raft

import "go.etcd.io/etcd/raft/v3"

type (
	Config        = raft.Config
	DefaultLogger = raft.DefaultLogger
	MemoryStorage = raft.MemoryStorage
	ProgressType  = raft.ProgressType
	RawNode       = raft.RawNode
	Ready         = raft.Ready
	SoftState     = raft.SoftState
)

const (
	ReadOnlyLeaseBased = raft.ReadOnlyLeaseBased
	SnapshotFinish     = raft.SnapshotFinish
	SnapshotFailure    = raft.SnapshotFailure
)

var (
	ErrSnapshotTemporarilyUnavailable = raft.ErrSnapshotTemporarilyUnavailable

	IsEmptySnap      = raft.IsEmptySnap
	IsEmptyHardState = raft.IsEmptyHardState
	NewMemoryStorage = raft.NewMemoryStorage
	NewRawNode       = raft.NewRawNode
)
