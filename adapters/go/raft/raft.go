// Package raft is a small Raft that stands in for your library. It knows nothing of Whitewater.
// Numbers such as (5.2) are sections of the Raft paper (https://raft.github.io/raft.pdf).
package raft

import (
	"errors"
	"slices"
)

// Nobody is the vote or the leader of a server that has none.
const Nobody = -1

// Entry is a log entry. Each leader begins its term with a no-op.
type Entry struct {
	Index, Term uint64
	Command     string
	IsNoOp      bool
}

// State is what a server keeps across a crash.
type State struct {
	Term uint64
	Vote int
	Log  []Entry
}

// Message is a vote-request, vote-response, append-request or append-response. In a request, Index
// and LogTerm are the end of a candidate's log, or the position before Entries.
type Message struct {
	Kind                         string
	From, To                     int
	Term, Index, LogTerm, Commit uint64
	Entries                      []Entry
	Refused                      bool
}

// Config has a server's settings and callbacks.
type Config struct {
	ID             int
	Members        []int
	HeartbeatTicks int
	ElectionTicks  func() int
	// Save returns once the state is durable. The new entries are the end of its log.
	Save  func(state State, news []Entry)
	Send  func(Message)
	Apply func(Entry)
}

// Server is one member of a cluster.
type Server struct {
	State
	Role   string
	Leader int
	Commit uint64

	config           Config
	elapsed, timeout int
	votes            map[int]bool
	next, match      map[int]uint64
}

// New starts a server with the state that it saved last.
func New(config Config, state State) *Server {
	return &Server{State: state, Role: "follower", Leader: Nobody, config: config, timeout: config.ElectionTicks()}
}

// Tick moves the clock.
func (s *Server) Tick() {
	s.elapsed++
	if s.Role == "leader" && s.elapsed >= s.config.HeartbeatTicks {
		s.replicate()
	} else if s.Role != "leader" && s.elapsed >= s.timeout {
		s.campaign()
	}
}

// Receive handles a message, which may be delayed, duplicated or reordered.
func (s *Server) Receive(m Message) {
	if m.Term > s.Term {
		s.Term, s.Vote, s.Role, s.Leader = m.Term, Nobody, "follower", Nobody
		s.config.Save(s.State, nil)
	}
	switch {
	case m.Kind == "vote-request":
		s.send(m.From, Message{Kind: "vote-response", Refused: !s.grant(m)})
	case m.Kind == "append-request":
		index, isTaken := s.follow(m)
		s.send(m.From, Message{Kind: "append-response", Index: index, Refused: !isTaken, Commit: s.Commit})
	case m.Term < s.Term: // a response to an earlier candidate or leader
	case m.Kind == "vote-response" && s.Role == "candidate" && !m.Refused:
		s.count(m.From)
	case m.Kind == "append-response" && s.Role == "leader" && !m.Refused:
		s.matched(m.From, m.Index)
	case m.Kind == "append-response" && s.Role == "leader" && m.Commit+1 < s.next[m.From]:
		// What the follower has committed is in every leader's log.
		s.next[m.From] = m.Commit + 1
		s.sendEntries(m.From)
	}
}

// Propose adds a command to the log.
func (s *Server) Propose(command string) error {
	if s.Role != "leader" {
		return errors.New("only a leader takes commands")
	}
	s.append(Entry{Command: command})
	return nil
}

func (s *Server) send(to int, m Message) {
	m.From, m.To, m.Term = s.config.ID, to, s.Term
	s.config.Send(m)
}

// Members are the voters, which never change.
func (s *Server) Members() []int { return s.config.Members }

func (s *Server) peers() []int {
	return slices.DeleteFunc(slices.Clone(s.config.Members), func(id int) bool { return id == s.config.ID })
}

func (s *Server) lastIndex() uint64 { return uint64(len(s.Log)) }

func (s *Server) termAt(index uint64) uint64 {
	if index == 0 {
		return 0
	}
	return s.Log[index-1].Term
}

func (s *Server) has(index, term uint64) bool {
	return index <= s.lastIndex() && s.termAt(index) == term
}

// Elections (5.2)

func (s *Server) campaign() {
	s.Term, s.Vote, s.Role, s.Leader = s.Term+1, s.config.ID, "candidate", Nobody
	s.elapsed, s.timeout, s.votes = 0, s.config.ElectionTicks(), map[int]bool{}
	s.config.Save(s.State, nil)
	for _, peer := range s.peers() {
		s.send(peer, Message{Kind: "vote-request", Index: s.lastIndex(), LogTerm: s.termAt(s.lastIndex())})
	}
	s.count(s.config.ID)
}

// grant gives one vote per term, for a log that is at least as up to date (5.4.1).
func (s *Server) grant(m Message) bool {
	lastTerm := s.termAt(s.lastIndex())
	isBehind := m.LogTerm < lastTerm || m.LogTerm == lastTerm && m.Index < s.lastIndex()
	if m.Term < s.Term || isBehind || s.Vote != Nobody && s.Vote != m.From {
		return false
	}
	s.Vote, s.elapsed = m.From, 0
	s.config.Save(s.State, nil)
	return true
}

func (s *Server) count(voter int) {
	if s.votes[voter] = true; 2*len(s.votes) <= len(s.config.Members) {
		return
	}
	s.Role, s.Leader, s.next, s.match = "leader", s.config.ID, map[int]uint64{}, map[int]uint64{}
	for _, member := range s.config.Members {
		s.next[member], s.match[member] = s.lastIndex()+1, 0
	}
	// The no-op commits entries of older terms without waiting for a client (8).
	s.append(Entry{IsNoOp: true})
}

// Replication (5.3)

func (s *Server) append(entry Entry) {
	entry.Index, entry.Term = s.lastIndex()+1, s.Term
	s.store([]Entry{entry})
	s.matched(s.config.ID, entry.Index)
	s.replicate()
}

// store replaces the log from the first of these entries on.
func (s *Server) store(entries []Entry) {
	s.Log = append(s.Log[:entries[0].Index-1], entries...)
	s.config.Save(s.State, entries)
}

func (s *Server) replicate() {
	s.elapsed = 0
	for _, peer := range s.peers() {
		s.sendEntries(peer)
	}
}

func (s *Server) sendEntries(peer int) {
	before := s.next[peer] - 1
	entries := slices.Clone(s.Log[before:min(s.lastIndex(), before+64)])
	s.send(peer, Message{Kind: "append-request", Index: before, LogTerm: s.termAt(before), Entries: entries, Commit: s.Commit})
}

// follow makes the log match the leader's, and returns the last matching or the rejected index.
func (s *Server) follow(m Message) (index uint64, isTaken bool) {
	if m.Term == s.Term {
		s.Role, s.Leader, s.elapsed = "follower", m.From, 0
	}
	if m.Term < s.Term || !s.has(m.Index, m.LogTerm) {
		return m.Index, false
	}
	// Only a conflict removes entries, because the log may have grown since the request was sent.
	if first := slices.IndexFunc(m.Entries, func(e Entry) bool { return !s.has(e.Index, e.Term) }); first >= 0 {
		s.store(m.Entries[first:])
	}
	index = m.Index + uint64(len(m.Entries))
	s.commit(min(m.Commit, index))
	return index, true
}

// matched commits the highest index that a majority stores, if it has this term (5.4.2).
func (s *Server) matched(member int, index uint64) {
	s.match[member] = max(s.match[member], index)
	s.next[member] = s.match[member] + 1
	stored := make([]uint64, 0, len(s.match))
	for _, index := range s.match {
		stored = append(stored, index)
	}
	slices.Sort(stored)
	if index := stored[(len(stored)-1)/2]; s.has(index, s.Term) {
		s.commit(index)
	}
}

func (s *Server) commit(index uint64) {
	for s.Commit < index {
		s.Commit++
		s.config.Apply(s.Log[s.Commit-1])
	}
}
