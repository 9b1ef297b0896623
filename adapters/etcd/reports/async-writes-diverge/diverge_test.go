// With AsyncStorageWrites, a candidate becomes leader before its new term is durable. See README.md.
package report

import (
	"io"
	"log"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

type peer struct {
	id       uint64
	node     *raft.RawNode
	storage  *raft.MemoryStorage
	slowDisk bool // MsgStorageAppend is not processed yet
	applied  map[uint64]string
}

// start gives a node what is durable.
func (p *peer) start(t *testing.T) {
	var err error
	p.node, err = raft.NewRawNode(&raft.Config{
		ID: p.id, ElectionTick: 10, HeartbeatTick: 1, Storage: p.storage, Applied: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 10, AsyncStorageWrites: true,
		Logger: &raft.DefaultLogger{Logger: log.New(logOf(t), "", 0)},
	})
	if err != nil {
		t.Fatal(err)
	}
}

func logOf(t *testing.T) io.Writer {
	if testing.Verbose() {
		return t.Output()
	}
	return io.Discard
}

// work does what doc.go asks for, and returns the messages to other nodes.
func (p *peer) work() (sent []*pb.Message) {
	for p.node.HasReady() {
		for _, m := range p.node.Ready().Messages {
			switch m.GetTo() {
			case raft.LocalAppendThread:
				if p.slowDisk {
					continue
				}
				if m.GetTerm() != 0 {
					p.storage.SetHardState(&pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit})
				}
				p.storage.Append(m.Entries)
			case raft.LocalApplyThread:
				for _, e := range m.Entries {
					p.applied[e.GetIndex()] = string(e.Data)
				}
			default:
				sent = append(sent, m)
				continue
			}
			for _, r := range m.Responses {
				if r.GetTo() == p.id {
					p.node.Step(r)
				} else {
					sent = append(sent, r)
				}
			}
		}
	}
	return sent
}

func TestNodesApplyTheSameCommands(t *testing.T) {
	peers := map[uint64]*peer{}
	for id := uint64(1); id <= 3; id++ {
		p := &peer{id: id, storage: raft.NewMemoryStorage(), applied: map[uint64]string{}}
		p.storage.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
			Index: new(uint64(1)), Term: new(uint64(1)), ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}},
		}})
		p.storage.SetHardState(&pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))})
		p.start(t)
		peers[id] = p
	}
	// deliver exchanges messages until there are none, but only between some nodes.
	deliver := func(among ...uint64) {
		for busy := true; busy; {
			busy = false
			for _, id := range among {
				for _, m := range peers[id].work() {
					for _, to := range among {
						if to == m.GetTo() {
							peers[to].node.Step(m)
							busy = true
						}
					}
				}
			}
		}
	}
	// Node 1 campaigns while its disk is slow, and both other nodes vote for it.
	one := peers[1]
	one.slowDisk = true
	one.node.Campaign()
	for _, m := range one.work() {
		peers[m.GetTo()].node.Step(m)
	}
	for _, id := range []uint64{2, 3} {
		for _, m := range peers[id].work() {
			one.node.Step(m)
		}
	}
	one.node.Propose([]byte("x"))
	deliver(1, 2)

	// It crashes before its first write has finished, restarts, and campaigns again.
	one.slowDisk = false
	one.start(t)
	one.node.Campaign()
	deliver(1, 2, 3)
	if err := one.node.Propose([]byte("y")); err != nil {
		t.Fatal(err)
	}
	deliver(1, 2, 3)

	for index, command := range one.applied {
		if other := peers[2].applied[index]; other != command {
			t.Errorf("at index %d, node 1 applied %q and node 2 applied %q", index, command, other)
		}
	}
	if len(one.applied) < 2 {
		t.Fatal("node 1 did not apply its proposal")
	}
}
