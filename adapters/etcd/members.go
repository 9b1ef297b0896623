package main

import (
	"fmt"
	"slices"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/protocol"
)

// change proposes what leads from the present members to others. Unless the call says so, the library
// decides whether that takes a joint configuration.
func (n *node) change(call *protocol.Call) error {
	if n.forwards && !n.leads() {
		return errNotLeader // the library would pass on a difference to members that may be old
	}
	change := &pb.ConfChangeV2{} // an empty one means the end of a joint configuration
	if call.Joint != "leave" {
		var err error
		change.Changes, err = pb.ConfChangesFromString(difference(membersFrom(n.members), call.Members))
		must(err)
		if len(change.Changes) == 0 {
			return errSame
		}
	}
	var proposal pb.ConfChangeI = change
	if call.Joint == "stay" {
		change.Transition = field(new(pb.ConfChangeTransitionJointExplicit))
	} else if n.usesOldChanges && len(change.Changes) == 1 {
		proposal = oldChange(change)
	}
	pending := *n.pendingChange
	err := n.ProposeConfChange(proposal)
	if err == nil && *n.pendingChange == pending {
		why := "the library replaced the membership change with an empty entry"
		n.failed = append(n.failed, protocol.Failed{Call: "change", Request: call.Request, Why: why})
	}
	return err
}

// difference is in the library's notation, such as "v4 l2 r3".
func difference(from, to protocol.Members) string {
	var changes []string
	add := func(kind string, ids, except []int) {
		for _, id := range ids {
			if !slices.Contains(except, id) {
				changes = append(changes, fmt.Sprint(kind, idOf(id)))
			}
		}
	}
	add("v", to.Voters, from.Voters)
	add("l", to.Learners, from.Learners)
	add("r", everyone(from), everyone(to))
	return strings.Join(changes, " ")
}

// changeIn reads an entry of either type.
func changeIn(e entry) pb.ConfChangeI {
	if value(e.Type) == pb.EntryConfChange {
		change := &pb.ConfChange{}
		must(decode(e.Data, change))
		return change
	}
	change := &pb.ConfChangeV2{}
	must(decode(e.Data, change))
	return change
}

func (n *node) transfer(to int) error {
	if !n.leads() && !n.forwards {
		return errNotLeader // the library would pass it on, whatever its settings are
	}
	n.TransferLeader(idOf(to))
	switch {
	case n.statusNow().Leader < 0:
		return errNoLeader
	case n.leads() && n.BasicStatus().LeadTransferee != idOf(to):
		return errIgnored
	}
	return nil
}

// hasAbortedTransfer says whether a leader has given up its transfer since it was last asked.
func (n *node) hasAbortedTransfer() bool {
	before := n.transferee
	n.transferee = n.BasicStatus().LeadTransferee
	return before != 0 && n.transferee == 0 && n.leads()
}

func (n *node) leads() bool { return n.statusNow().Leader == n.id }
