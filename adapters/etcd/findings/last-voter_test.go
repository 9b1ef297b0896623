package repro

import (
	"fmt"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// The library commits a change that it cannot apply. Only the public interface is used.
func TestRemovalOfTheLastVoterPanics(t *testing.T) {
	storage := raft.NewMemoryStorage()
	node, err := raft.NewRawNode(&raft.Config{
		ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxSizePerMsg: 1024, MaxInflightMsgs: 8,
	})
	if err != nil {
		t.Fatal(err)
	}
	work := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
		for node.HasReady() {
			ready := node.Ready()
			_ = storage.Append(ready.Entries)
			for _, entry := range ready.CommittedEntries {
				if change := (&pb.ConfChange{}); entry.GetType() == pb.EntryConfChange {
					_ = proto.Unmarshal(entry.Data, change)
					node.ApplyConfChange(change)
				}
			}
			node.Advance(ready)
		}
	}
	work(node.Bootstrap([]raft.Peer{{ID: 1}}))
	work(node.Campaign())
	defer func() {
		if cause := fmt.Sprint(recover()); cause != "removed all voters" {
			t.Errorf("it ended with %s", cause)
		}
	}()
	work(node.ProposeConfChange(&pb.ConfChange{Type: pb.ConfChangeRemoveNode.Enum(), NodeId: new(uint64(1))}))
}
