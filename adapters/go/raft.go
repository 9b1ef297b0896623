package main

// A small Raft that stands in for your library. It has no clock, network or disk: its host tells it
// what happens, and then stores, sends and applies what it asks for. Numbers such as (5.2) are
// sections of the Raft paper (https://raft.github.io/raft.pdf).

import (
	"slices"

	"whitewater/protocol"
)

const nobody = -1

// In a request, Index and LogTerm are the end of a candidate's log, or the position before Entries.
type message struct {
	Kind                         string
	From, To                     int
	Term, Index, LogTerm, Commit uint64
	Entries                      []protocol.Entry
	Refused                      bool
}

type server struct {
	id             int
	members        []int
	heartbeatTicks int
	drawTimeout    func() int

	term uint64
	vote int
	log  []protocol.Entry // entry 0 is the same in every log, so each later one has one before it

	role             string
	leader           int
	commit           uint64
	elapsed, timeout int
	votes            map[int]bool
	next, match      map[int]uint64

	// The host stores the entries, and then sends the messages. A server also sends its own vote
	// and its own confirmations to itself, so that they do not count before they are durable.
	unsaved []protocol.Entry
	outbox  []message
}

func (s *server) send(to int, m message) {
	m.From, m.To, m.Term = s.id, to, s.term
	s.outbox = append(s.outbox, m)
}

// receive takes a message, which may be late, arrive twice, or overtake others.
func (s *server) receive(m message) {
	if m.Term > s.term {
		s.term, s.vote, s.role, s.leader = m.Term, nobody, "follower", nobody
	}
	switch {
	case m.Kind == "vote-request":
		s.send(m.From, message{Kind: "vote-response", Refused: !s.grant(m)})
	case m.Kind == "append-request":
		index, isTaken := s.follow(m)
		s.send(m.From, message{Kind: "append-response", Index: index, Refused: !isTaken, Commit: s.commit})
	case m.Term < s.term: // a response to an earlier candidate or leader
	case m.Kind == "vote-response" && s.role == "candidate" && !m.Refused:
		s.count(m.From)
	case m.Kind == "append-response" && s.role == "leader":
		s.progress(m)
	}
}

func (s *server) tick() {
	s.elapsed++
	if s.role == "leader" && s.elapsed >= s.heartbeatTicks {
		s.replicate()
	} else if s.elapsed >= s.timeout {
		s.campaign()
	}
}

// Elections (5.2)

func (s *server) campaign() {
	if s.role == "leader" {
		return
	}
	s.term, s.vote, s.role, s.leader = s.term+1, s.id, "candidate", nobody
	s.elapsed, s.timeout, s.votes = 0, s.drawTimeout(), map[int]bool{}
	last := s.log[len(s.log)-1]
	for _, member := range s.members {
		if member != s.id {
			s.send(member, message{Kind: "vote-request", Index: last.Index, LogTerm: last.Term})
		}
	}
	s.send(s.id, message{Kind: "vote-response"})
}

// grant gives one vote per term, for a log that is at least as up to date (5.4.1).
func (s *server) grant(m message) bool {
	last := s.log[len(s.log)-1]
	isBehind := m.LogTerm < last.Term || m.LogTerm == last.Term && m.Index < last.Index
	if m.Term < s.term || isBehind || s.vote != nobody && s.vote != m.From {
		return false
	}
	s.vote, s.elapsed = m.From, 0
	return true
}

func (s *server) count(voter int) {
	if s.votes[voter] = true; 2*len(s.votes) <= len(s.members) {
		return
	}
	s.role, s.leader, s.next, s.match = "leader", s.id, map[int]uint64{}, map[int]uint64{}
	for _, member := range s.members {
		s.next[member], s.match[member] = uint64(len(s.log)), 0
	}
	// With an empty entry, older ones are committed without waiting for a client (8).
	s.append(protocol.Entry{Kind: "no-op"})
}

// Replication (5.3)

func (s *server) append(entry protocol.Entry) {
	entry.Index, entry.Term = uint64(len(s.log)), s.term
	s.store(entry)
	s.replicate()
	s.send(s.id, message{Kind: "append-response", Index: entry.Index})
}

// store replaces the log from this entry on.
func (s *server) store(entry protocol.Entry) {
	s.log, s.unsaved = append(s.log[:entry.Index], entry), append(s.unsaved, entry)
}

func (s *server) replicate() {
	s.elapsed = 0
	for _, member := range s.members {
		if member != s.id {
			s.sendEntries(member)
		}
	}
}

func (s *server) sendEntries(peer int) {
	before, rest := s.log[s.next[peer]-1], s.log[s.next[peer]:]
	entries := slices.Clone(rest[:min(len(rest), 64)])
	s.send(peer, message{Kind: "append-request", Index: before.Index, LogTerm: before.Term, Entries: entries, Commit: s.commit})
}

// follow makes the log equal to the leader's, and says up to where, or which index it refuses.
func (s *server) follow(m message) (index uint64, isTaken bool) {
	if m.Term == s.term {
		s.role, s.leader, s.elapsed = "follower", m.From, 0
	}
	if m.Term < s.term || !s.has(m.Index, m.LogTerm) {
		return m.Index, false
	}
	// Only a conflict removes entries, because the log may have grown since the request was sent.
	for _, entry := range m.Entries {
		if !s.has(entry.Index, entry.Term) {
			s.store(entry)
		}
	}
	index = m.Index + uint64(len(m.Entries))
	s.commit = max(s.commit, min(m.Commit, index))
	return index, true
}

func (s *server) has(index, term uint64) bool {
	return index < uint64(len(s.log)) && s.log[index].Term == term
}

// progress commits what a majority stores, if it ends with an entry of this term (5.4.2).
func (s *server) progress(m message) {
	if m.Refused {
		// What the follower has committed is in every leader's log.
		if m.Commit+1 < s.next[m.From] {
			s.next[m.From] = m.Commit + 1
			s.sendEntries(m.From)
		}
		return
	}
	s.match[m.From] = max(s.match[m.From], m.Index)
	s.next[m.From] = s.match[m.From] + 1
	stored := make([]uint64, 0, len(s.match))
	for _, index := range s.match {
		stored = append(stored, index)
	}
	slices.Sort(stored)
	if index := stored[(len(stored)-1)/2]; s.has(index, s.term) {
		s.commit = max(s.commit, index)
	}
}
