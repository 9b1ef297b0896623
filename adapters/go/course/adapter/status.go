//go:build simgo

package adapter

import (
	"slices"

	"whitewater/course/student"
	"whitewater/protocol"
)

// A ballot is a server in a term.
type ballot struct {
	term uint64
	id   int
}

// roles is what a student's Raft need not keep in a field.
type roles struct {
	last       protocol.Status
	leader     ballot // the last one that has called
	adopted    ballot // a leader that votedFor may name without a vote
	asked      map[int]uint64
	campaigned uint64 // the term
	isAsking   bool   // GetState has not returned
	sentCommit uint64
}

// status reads the fields without the student's lock, because all goroutines are blocked.
func (n *node) status() protocol.Status {
	if !n.isMade() || !slices.Contains(n.Reports, "status") {
		return n.last
	}
	term, isLeader := n.termAndRole()
	s := protocol.Status{Role: "follower", Term: term, Vote: n.vote(term), Leader: -1}
	if n.leader.term == term && term > 0 {
		s.Leader = n.leader.id
	}
	if isLeader {
		s.Role, s.Leader = "leader", n.host.ID
	} else if n.isCandidate(s) {
		s.Role = "candidate"
	}
	s.Commit = max(n.Commit.Unsigned(n.memory()), n.snapshot.Index)
	if n.Commit.Path == "" {
		s.Commit = max(s.Commit, n.applied, n.sentCommit)
	}
	n.last = s
	return s
}

// isCandidate goes by the node's requests if no field tells a candidate from a follower.
func (n *node) isCandidate(s protocol.Status) bool {
	if n.Role.Candidate.Path != "" {
		// One that keeps the role in a later term does not stand in that term, so it is free to vote.
		stands := s.Vote == n.host.ID || n.campaigned == s.Term || n.HasPreVote
		return stands && n.Role.Candidate.In(n.memory())
	}
	return s.Term > 0 && n.campaigned == s.Term && s.Leader < 0
}

func (n *node) hasStateFields() bool { return n.Term.Path != "" && n.Role.Leader.Path != "" }

func (n *node) termAndRole() (term uint64, isLeader bool) {
	if n.hasStateFields() {
		return n.Term.Unsigned(n.memory()), n.Role.Leader.In(n.memory())
	}
	term, isLeader = n.last.Term, n.last.Role == "leader"
	if !n.isAsking {
		n.isAsking = true
		student.AtOnce(func() {
			given, leads := n.raft.GetState()
			term, isLeader, n.isAsking = uint64(max(given, 0)), leads, false
		})
	}
	return term, isLeader
}

// votedFor is the field, with -1 for whatever stands for nobody.
func (n *node) votedFor(term uint64) int {
	if vote := int(n.VoteIn(n.memory())); n.Vote.Path != "" && vote >= 0 && vote < n.size && int64(term) > n.FirstTerm {
		return vote
	}
	return -1
}

// vote leaves out that many set votedFor to the leader when they hear from it. That is no vote: the
// term has its leader already.
func (n *node) vote(term uint64) int {
	vote, before := n.votedFor(term), -1
	if n.last.Term == term {
		before = n.last.Vote
	}
	if n.adopted == (ballot{term, vote}) && (before >= 0 || n.asked[vote] != term) {
		return before
	}
	return vote
}
