package main

// The calls that an operator makes on a live node, besides those of Whitewater's protocol, and the
// promises of the library's manual that Whitewater cannot see.

import (
	"fmt"

	pb "go.etcd.io/raft/v3/raftpb"
)

func (n *node) operate(name string) error {
	switch name {
	case "updateMember":
		return n.updateMember()
	case "status":
		n.checkStatus()
		return nil
	}
	panic("unknown operation " + name)
}

// updateMember proposes a ConfChangeUpdateNode, as for a new address. It changes no member.
func (n *node) updateMember() error {
	changes, err := pb.ConfChangesFromString(fmt.Sprint("u", idOf(n.id)))
	must(err)
	change := &pb.ConfChangeV2{Changes: changes}
	if n.usesOldChanges {
		return n.ProposeConfChange(oldChange(change))
	}
	return n.ProposeConfChange(change)
}

func (n *node) checkStatus() {
	status := n.Status()
	members := status.Config.Voters.IDs()
	for id := range status.Config.Learners {
		members[id] = struct{}{}
	}
	isWrong := status.Progress != nil && len(status.Progress) != len(members)
	for id := range status.Progress {
		if _, isMember := members[id]; !isMember {
			isWrong = true
		}
	}
	if isWrong {
		n.broken.Violate("progress-of-others", "Status has the progress of %d nodes, which are not those of %s", len(status.Progress), status.Config)
	}
}

func (n *node) checkReady() {
	if n.ready.SoftState != nil {
		n.soft = *n.ready.SoftState
	}
	if now := n.BasicStatus().SoftState; now != n.soft {
		n.broken.Violate("stale-soft-state", "the last SoftState of a Ready is %+v, but the node has %+v", n.soft, now)
	}
	size := 0
	for _, e := range n.ready.CommittedEntries {
		size += len(e.Data)
	}
	// One entry may always exceed the limit.
	if n.committedSize > 0 && size > n.committedSize && len(n.ready.CommittedEntries) > 1 {
		n.broken.Violate("ready-too-large", "a Ready has %d bytes of committed entries, but MaxCommittedSizePerReady is %d", size, n.committedSize)
	}
}
