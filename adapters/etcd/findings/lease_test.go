package repro

import (
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// Three ways to a stale read with ReadOnlyLeaseBased. All clocks tick together, and only the public
// interface is used. Node 1 is the first leader.

const electionTicks = 10

type leaseCluster struct {
	t       *testing.T
	nodes   map[uint64]*raft.RawNode
	disks   map[uint64]*raft.MemoryStorage
	passes  func(*pb.Message) bool
	answers []raft.ReadState
}

func newLeaseCluster(t *testing.T) *leaseCluster {
	c := &leaseCluster{t: t, nodes: map[uint64]*raft.RawNode{}, disks: map[uint64]*raft.MemoryStorage{}}
	c.passes = func(*pb.Message) bool { return true }
	for id := uint64(1); id <= 3; id++ {
		c.disks[id] = raft.NewMemoryStorage()
		c.start(id)
		c.do(c.nodes[id].Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}}))
	}
	c.do(c.nodes[1].Campaign())
	return c
}

func (c *leaseCluster) start(id uint64) {
	node, err := raft.NewRawNode(&raft.Config{
		ID: id, ElectionTick: electionTicks, HeartbeatTick: 1, Storage: c.disks[id], MaxSizePerMsg: 1024,
		MaxInflightMsgs: 8, CheckQuorum: true, PreVote: true, ReadOnlyOption: raft.ReadOnlyLeaseBased,
	})
	c.nodes[id] = node
	c.do(err)
}

// do checks the result of a call, and carries out all that follows from it.
func (c *leaseCluster) do(err error) {
	if err != nil {
		c.t.Fatal(err)
	}
	for isBusy := true; isBusy; {
		isBusy = false
		for id, node := range c.nodes {
			if node.HasReady() {
				isBusy = true
				c.handle(id, node)
			}
		}
	}
}

func (c *leaseCluster) handle(id uint64, node *raft.RawNode) {
	ready := node.Ready()
	_ = c.disks[id].Append(ready.Entries)
	if !raft.IsEmptyHardState(ready.HardState) {
		_ = c.disks[id].SetHardState(ready.HardState)
	}
	for _, entry := range ready.CommittedEntries {
		if entry.GetType() == pb.EntryConfChange {
			// The first three entries add the nodes 1 to 3.
			node.ApplyConfChange(&pb.ConfChange{Type: pb.ConfChangeAddNode.Enum(), NodeId: new(entry.GetIndex())})
		}
	}
	c.answers = append(c.answers, ready.ReadStates...)
	node.Advance(ready)
	for _, message := range ready.Messages {
		if c.passes(message) {
			_ = c.nodes[message.GetTo()].Step(message)
		}
	}
}

func (c *leaseCluster) tick(count int) {
	for range count {
		for _, node := range c.nodes {
			node.Tick()
		}
		c.do(nil)
	}
}

func without(id uint64) func(*pb.Message) bool {
	return func(message *pb.Message) bool { return message.GetFrom() != id && message.GetTo() != id }
}

// expectStaleRead fails unless node 1 allows a read at an index below what another leader has committed.
func (c *leaseCluster) expectStaleRead() {
	c.nodes[1].ReadIndex([]byte("read"))
	c.do(nil)
	committed := max(c.nodes[2].Status().GetCommit(), c.nodes[3].Status().GetCommit())
	if len(c.answers) != 1 || c.answers[0].Index >= committed {
		c.t.Errorf("the answers are %v, and entry %d is committed", c.answers, committed)
	}
}

func TestLeaseOutlastsThatOfTheVoters(t *testing.T) {
	c := newLeaseCluster(t)
	c.tick(1)
	c.passes = without(1)
	c.tick(electionTicks)
	if c.nodes[2].Status().GetTerm() == c.nodes[1].Status().GetTerm() {
		// No random timeout has ended yet, but that of node 2 could have.
		c.do(c.nodes[2].Campaign())
	}
	c.expectStaleRead()
}

func TestLeaseSurvivesAnOrderToCampaign(t *testing.T) {
	c := newLeaseCluster(t)
	c.passes = func(message *pb.Message) bool { return message.GetType() == pb.MsgTimeoutNow || without(1)(message) }
	c.nodes[1].TransferLeader(2)
	c.do(nil)
	c.expectStaleRead()
}

func TestRestartedVoterForgetsTheLease(t *testing.T) {
	c := newLeaseCluster(t)
	c.passes = without(3)
	c.tick(2 * electionTicks)
	c.passes = without(1)
	c.start(2)
	c.do(c.nodes[3].Campaign())
	c.expectStaleRead()
}
