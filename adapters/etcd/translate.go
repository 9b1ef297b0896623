package main

import (
	"cmp"
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/protocol"
)

// By raft.StateType.
var roles = [...]string{"follower", "candidate", "leader", "pre-candidate"}

// By pb.MessageType.
var kinds = map[string]string{
	"MsgApp":           "append-request",
	"MsgAppResp":       "append-response",
	"MsgVote":          "vote-request",
	"MsgVoteResp":      "vote-response",
	"MsgSnap":          "snapshot-request",
	"MsgHeartbeat":     "append-request",
	"MsgHeartbeatResp": "append-response",
	"MsgTimeoutNow":    "timeout-now",
	"MsgReadIndex":     "read-request",
	"MsgReadIndexResp": "read-response",
	"MsgPreVote":       "pre-vote-request",
	"MsgPreVoteResp":   "pre-vote-response",
}

// oldMark begins the data of an entry with a ConfChange, as opposed to a ConfChangeV2.
const oldMark = "old "

// idOf is a node's number in the library, which does not allow 0.
func idOf(id int) uint64 { return uint64(id + 1) }

func idsOf(ids []int) (list []uint64) {
	for _, id := range ids {
		list = append(list, idOf(id))
	}
	return list
}

func idsFrom(ids []uint64) (list []int) {
	for _, id := range ids {
		list = append(list, int(id)-1)
	}
	return list
}

func confStateOf(members *protocol.Members) *pb.ConfState {
	state := &pb.ConfState{
		Voters:         idsOf(members.Voters),
		VotersOutgoing: idsOf(members.Outgoing),
		AutoLeave:      field(new(len(members.Outgoing) > 0 && !members.StaysJoint)),
	}
	for _, id := range members.Learners {
		if slices.Contains(members.Outgoing, id) { // a voter until the end of the joint change
			state.LearnersNext = append(state.LearnersNext, idOf(id))
		} else {
			state.Learners = append(state.Learners, idOf(id))
		}
	}
	return state
}

func membersFrom(state confState) protocol.Members {
	return protocol.Members{
		Voters:     idsFrom(state.Voters),
		Outgoing:   idsFrom(state.VotersOutgoing),
		Learners:   idsFrom(slices.Concat(state.Learners, state.LearnersNext)),
		StaysJoint: len(state.VotersOutgoing) > 0 && !value(state.AutoLeave),
	}
}

// membersInUse asks the library, because n.members is only the application's copy.
func (n *node) membersInUse() *protocol.Members {
	config := n.Status().Config
	sorted := func(ids map[uint64]struct{}) []uint64 { return slices.Sorted(maps.Keys(ids)) }
	return &protocol.Members{
		Voters:   idsFrom(sorted(config.Voters[0])),
		Outgoing: idsFrom(sorted(config.Voters[1])),
		Learners: idsFrom(slices.Concat(sorted(config.Learners), sorted(config.LearnersNext))),
	}
}

func everyone(members protocol.Members) []int {
	return slices.Concat(members.Voters, members.Outgoing, members.Learners)
}

func (n *node) statusNow() protocol.Status {
	s := n.BasicStatus()
	return protocol.Status{
		Role:   roles[s.RaftState],
		Term:   value(s.Term),
		Vote:   int(value(s.Vote)) - 1,
		Leader: int(s.Lead) - 1,
		Commit: value(s.Commit),
	}
}

func messageFrom(m message) protocol.Message {
	body, err := encode(m)
	must(err)
	index, term := value(m.Index), value(m.LogTerm)
	name := value(m.Type).String()
	kind := cmp.Or(kinds[name], "other")
	if kind != "other" {
		name = ""
	}
	if kind == "snapshot-request" {
		index, term = value(m.Snapshot.Metadata.Index), value(m.Snapshot.Metadata.Term)
	}
	return protocol.Message{
		Kind:    kind,
		To:      int(value(m.To)) - 1,
		Term:    value(m.Term),
		Index:   index,
		LogTerm: term,
		Entries: len(m.Entries),
		Commit:  value(m.Commit),
		Refused: value(m.Reject),
		Forced:  string(m.Context) == "CampaignTransfer",
		Name:    name,
		Body:    body,
	}
}

// entryOf makes an entry of the library. Only the data of a configuration is binary.
func entryOf(e *protocol.Entry) entry {
	kind, data := pb.EntryNormal, []byte(e.Data)
	if e.Kind == "configuration" {
		text, isOld := strings.CutPrefix(e.Data, oldMark)
		if kind = pb.EntryConfChangeV2; isOld {
			kind = pb.EntryConfChange
		}
		var err error
		data, err = base64.StdEncoding.DecodeString(text)
		must(err)
	}
	return field(&pb.Entry{
		Index: field(&e.Index), Term: field(&e.Term), Type: field(&kind), Data: data,
	})
}

// entryFrom is the way back.
func entryFrom(e entry) protocol.Entry {
	result := protocol.Entry{Index: value(e.Index), Term: value(e.Term)}
	switch {
	case value(e.Type) == pb.EntryConfChangeV2:
		result.Kind = "configuration"
		result.Data = base64.StdEncoding.EncodeToString(e.Data)
	case value(e.Type) == pb.EntryConfChange:
		result.Kind = "configuration"
		result.Data = oldMark + base64.StdEncoding.EncodeToString(e.Data)
	case len(e.Data) == 0:
		result.Kind = "no-op"
	default:
		result.Data = string(e.Data)
	}
	return result
}

func entriesFrom(entries []entry) (list []protocol.Entry) {
	for _, e := range entries {
		list = append(list, entryFrom(e))
	}
	return list
}

// must is for errors that only a broken disk or a mistake in the adapter could cause.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
