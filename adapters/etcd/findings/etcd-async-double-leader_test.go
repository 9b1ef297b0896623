// With AsyncStorageWrites, a candidate sends MsgVote before its new term is durable, and becomes
// leader with the votes of the others alone. If it then crashes, it can lead the same term again,
// with other entries at the same indexes. Only the public interface is used.
package repro

import (
	"fmt"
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
	})
	if err != nil {
		t.Fatal(err)
	}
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

func TestLeaderOfTheSameTermTwice(t *testing.T) {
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
	lead := func() string {
		s := peers[1].node.BasicStatus()
		return fmt.Sprint(s.RaftState, " of term ", s.GetTerm())
	}

	one := peers[1]
	one.slowDisk = true
	one.node.Campaign()
	// Both others vote. Nothing of node 1 is durable.
	requests := one.work()
	for _, m := range requests {
		peers[m.GetTo()].node.Step(m)
	}
	for _, id := range []uint64{2, 3} {
		for _, m := range peers[id].work() {
			one.node.Step(m)
		}
	}
	t.Log("first: ", lead())
	one.node.Propose([]byte("x"))
	deliver(1, 2) // node 3 hears nothing
	hs, _, _ := one.storage.InitialState()
	t.Log("node 1 crashes. Its disk has term ", hs.GetTerm())

	one.slowDisk = false
	one.start(t)
	one.node.Campaign()
	deliver(1, 2, 3)
	t.Log("again: ", lead())
	one.node.Propose([]byte("y"))
	deliver(1, 2, 3)

	// Like the other reproductions, this passes for as long as the defect is there.
	if first, second := one.applied[3], peers[2].applied[3]; first != "y" || second != "x" {
		t.Errorf("nodes 1 and 2 applied %q and %q at index 3, so the defect did not show", first, second)
	}
}
