// A node that stored two membership changes, but not the commit index, is elected by the old voters. See README.md.
package report

import (
	"io"
	"log"
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type peer struct {
	id         uint64
	node       *raft.RawNode // nil after a crash
	storage    *raft.MemoryStorage
	tearsWrite bool // crashes after its next entries, before their HardState
	applied    map[uint64]string
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// start gives a node what is durable.
func (p *peer) start(t *testing.T) {
	output := io.Discard
	if testing.Verbose() {
		output = t.Output()
	}
	var err error
	p.node, err = raft.NewRawNode(&raft.Config{
		ID: p.id, ElectionTick: 10, HeartbeatTick: 1, Storage: p.storage, Applied: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 10, Logger: &raft.DefaultLogger{Logger: log.New(output, "", 0)},
	})
	must(err)
}

// work does what the library's README asks for, in its order, and returns the messages to other nodes.
func (p *peer) work() (sent []*pb.Message) {
	for p.node != nil && p.node.HasReady() {
		ready := p.node.Ready()
		must(p.storage.Append(ready.Entries))
		if p.tearsWrite && len(ready.Entries) > 0 {
			p.node, p.tearsWrite = nil, false
			break
		}
		if !raft.IsEmptyHardState(ready.HardState) {
			must(p.storage.SetHardState(ready.HardState))
		}
		sent = append(sent, ready.Messages...)
		for _, entry := range ready.CommittedEntries {
			p.applied[entry.GetIndex()] = string(entry.Data)
			if entry.GetType() == pb.EntryConfChange {
				change := &pb.ConfChange{}
				must(proto.Unmarshal(entry.Data, change))
				p.node.ApplyConfChange(change)
			}
		}
		p.node.Advance(ready)
	}
	return sent
}

func TestNodesApplyTheSameEntries(t *testing.T) {
	peers := map[uint64]*peer{}
	for id := uint64(1); id <= 5; id++ {
		p := &peer{id: id, storage: raft.NewMemoryStorage(), applied: map[uint64]string{}}
		must(p.storage.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
			Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}},
		}}))
		must(p.storage.SetHardState(&pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))}))
		p.start(t)
		peers[id] = p
	}
	// deliver exchanges messages until there are none, but only between some nodes.
	deliver := func(among ...uint64) {
		for busy := true; busy; {
			busy = false
			for _, id := range among {
				for _, m := range peers[id].work() {
					if to := peers[m.GetTo()]; slices.Contains(among, to.id) && to.node != nil {
						to.node.Step(m)
						busy = true
					}
				}
			}
		}
	}
	// Node 1 leads, and adds nodes 4 and 5, one after the other. Node 2 misses both changes.
	one, two := peers[1], peers[2]
	must(one.node.Campaign())
	deliver(1, 2, 3)
	for _, id := range []uint64{4, 5} {
		must(one.node.ProposeConfChange(&pb.ConfChange{Type: pb.ConfChangeAddNode.Enum(), NodeId: &id}))
		deliver(1, 3, 4, 5)
	}

	// Node 2 gets both in one message, stores the entries, and crashes.
	two.tearsWrite = true
	one.node.Tick()
	deliver(1, 2)
	if two.node != nil {
		t.Fatal("setup failed: node 2 got no entries")
	}
	two.start(t)
	deliver(2)

	// A partition separates two of the five voters.
	must(one.node.Propose([]byte("x")))
	deliver(1, 4, 5)
	must(two.node.Campaign())
	deliver(2, 3)

	if one.applied[5] != "x" {
		t.Fatal("setup failed: node 1 did not apply its proposal")
	}
	if other, ok := two.applied[5]; ok && other != "x" {
		t.Errorf("at index 5, node 1 applied %q and node 2 applied %q", "x", other)
	}
}
