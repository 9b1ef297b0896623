//go:build simgo && !v3.5.2

package main

// What differs between the releases of etcd. v3.5.go has the same names.

//whitewater:places go.etcd.io/etcd/server/v3/etcdserver/apply

import (
	"net/url"
	_ "unsafe" // for go:linkname

	"github.com/grpc-ecosystem/go-grpc-middleware/providers/prometheus"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/quorum"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"whitewater/sockets"
)

type (
	entry        = *raftpb.Entry
	message      = raftpb.Message
	snapshot     = raftpb.Snapshot
	confChange   = raftpb.ConfChange
	rangeOptions = mvcc.RangeOptions
	voters       = quorum.JointConfig
)

const votersField = "trk.Config.Voters"

var (
	unmarshal = proto.Unmarshal
	newClient = grpc.NewClient
)

// value reads an optional field of a protobuf message.
func value[T any](field *T) (content T) {
	if field != nil {
		content = *field
	}
	return content
}

//go:linkname grpcMetrics go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc.metricsServerCached
var grpcMetrics *prometheus.ServerMetrics

func prepareProcess() {
	wal.SegmentSizeBytes = segmentBytes
	// Otherwise the first node that serves gRPC registers these, in a goroutine that its replay would lack.
	grpcMetrics = prometheus.NewServerMetrics()
}

func setPeerURLs(config *embed.Config, urls []url.URL) {
	config.ListenPeerUrls, config.AdvertisePeerUrls = urls, urls
}

// forceSnapshot takes effect with Raft's next output.
func forceSnapshot(n *node) { n.server.ForceSnapshot() }

func storedSnapshot(log any) *snapshot { return sockets.Field[*snapshot](log, "storage.snapshot") }

func snapshotIn(m *message) *snapshot { return m.Snapshot }

func positionOf(s *snapshot) (index, term uint64) {
	return s.GetMetadata().GetIndex(), s.GetMetadata().GetTerm()
}

func changedNode(change *confChange) uint64 { return change.GetNodeId() }

var recoveryFiles = []string{walFolder}

func hasWAL() bool { return wal.Exist(walFolder) }

func newestSnapshot() *walpb.Snapshot {
	all := must(wal.ValidSnapshotEntries(zap.NewNop(), walFolder))
	return all[len(all)-1]
}

func openWAL(start *walpb.Snapshot) (*wal.WAL, error) {
	return wal.OpenForRead(zap.NewNop(), walFolder, start)
}
