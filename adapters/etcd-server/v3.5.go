//go:build simgo && v3.5.2

package main

// What differs between the releases of etcd. v3.7.go has the same names.

import (
	"errors"
	"net/url"
	"time"

	"go.etcd.io/etcd/raft/v3/quorum"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/mvcc"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"whitewater/sockets"
)

type (
	entry        = raftpb.Entry
	message      = raftpb.Message
	snapshot     = raftpb.Snapshot
	confChange   = raftpb.ConfChange
	rangeOptions = mvcc.RangeOptions
	voters       = quorum.JointConfig
)

const votersField = "prs.Config.Voters"

var newClient = grpc.Dial

func unmarshal(data []byte, into interface{ Unmarshal([]byte) error }) error {
	return into.Unmarshal(data)
}

// value reads a field of a protobuf message, which is no pointer in this release.
func value[T any](field T) T { return field }

func prepareProcess() { wal.SegmentSizeBytes = segmentBytes }

func setPeerURLs(config *embed.Config, urls []url.URL) { config.LPUrls, config.APUrls = urls, urls }

// forceSnapshot lowers the threshold until Raft's next output, because this release has no call for it.
func forceSnapshot(n *node) {
	n.server.Cfg.SnapshotCount = 0
	time.Sleep(heartbeat)
	n.server.Cfg.SnapshotCount = snapshotEvery
}

func storedSnapshot(log any) *snapshot { return new(sockets.Field[snapshot](log, "storage.snapshot")) }

func snapshotIn(m *message) *snapshot { return &m.Snapshot }

func positionOf(s *snapshot) (index, term uint64) { return s.Metadata.Index, s.Metadata.Term }

func changedNode(change *confChange) uint64 { return change.NodeID }

const snapshotFolder = dataFolder + "/member/snap"

var recoveryFiles = []string{walFolder, snapshotFolder + "/*.snap"}

func hasWAL() bool { return wal.Exist(walFolder) }

// newestSnapshot needs both a record in the WAL and a file.
func newestSnapshot() walpb.Snapshot {
	found, err := snap.New(zap.NewNop(), snapshotFolder).LoadNewestAvailable(must(wal.ValidSnapshotEntries(zap.NewNop(), walFolder)))
	if errors.Is(err, snap.ErrNoSnapshot) {
		return walpb.Snapshot{}
	}
	index, term := positionOf(must(found, err))
	return walpb.Snapshot{Index: index, Term: term}
}

func openWAL(start walpb.Snapshot) (*wal.WAL, error) {
	return wal.OpenForRead(zap.NewNop(), walFolder, start)
}
