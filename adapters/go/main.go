// An adapter for a library that leaves time, messages and storage to its host. It connects the small
// Raft in raft.go. To connect your library, change this file: wherever it uses a server, call yours.
package main

import (
	"encoding/json"
	"errors"
	"math/rand/v2"

	"whitewater/protocol"
)

func main() {
	// What the library is, what it can do, and which settings it follows.
	protocol.Run(protocol.About{
		Protocol: 2,
		Name:     "raft.go",
		Version:  "1",
		Can:      []string{"campaign", "timeouts"},
		Options:  []string{"electionTimeoutTicksMax"},
		Contract: &protocol.Contract{Applies: "during-write"},
	}, start)
}

type node struct {
	server     server
	storedTerm uint64
	storedVote int
	applied    uint64
	// For each write that is under way: what the server has sent to itself.
	ownMessages [][]message
}

// start makes a node from what its disk holds. Random choices must depend on nothing but the seed.
func start(call *protocol.Call) (protocol.Node, error) {
	random := rand.New(rand.NewPCG(call.Seed, 0))
	least, most := call.Options.ElectionTimeoutTicksMin, call.Options.ElectionTimeoutTicksMax
	draw := func() int { return least + random.IntN(most-least+1) }
	return &node{storedTerm: call.Term, storedVote: call.Vote, server: server{
		id: call.ID, members: call.Members.Voters, role: "follower", leader: nobody,
		heartbeatTicks: call.Options.HeartbeatTicks, drawTimeout: draw, timeout: draw(),
		term: call.Term, vote: call.Vote, log: append([]protocol.Entry{{}}, call.Entries...),
	}}, nil
}

// Do makes a call to the library. An error says that the library refuses it, and has changed nothing.
func (n *node) Do(call *protocol.Call) error {
	s := &n.server
	switch call.Call {
	case "tick":
		s.tick()
	case "step":
		var m message
		if err := json.Unmarshal(call.Body, &m); err != nil {
			panic(err)
		}
		s.receive(m)
	case "written":
		if len(n.ownMessages) > 0 {
			for _, m := range n.ownMessages[0] {
				s.receive(m)
			}
			n.ownMessages = n.ownMessages[1:]
		}
	case "propose":
		if s.role != "leader" {
			return errors.New("only a leader takes commands")
		}
		s.append(protocol.Entry{Data: call.Data})
	case "campaign":
		s.campaign()
	case "timeout":
		s.timeout = call.Ticks
	default:
		panic("the adapter does not know the call " + call.Call)
	}
	return nil
}

// Take says what the library wants done. The kit leaves out a status that has not changed.
func (n *node) Take(out *protocol.Output) {
	s := &n.server
	out.Status = &protocol.Status{Role: s.role, Term: s.term, Vote: s.vote, Leader: s.leader, Commit: s.commit}
	if len(s.unsaved) > 0 || s.term != n.storedTerm || s.vote != n.storedVote {
		out.Write = &protocol.Write{Entries: s.unsaved}
		n.storedTerm, n.storedVote, n.ownMessages = s.term, s.vote, append(n.ownMessages, nil)
	}
	for _, m := range s.outbox {
		switch last := len(n.ownMessages) - 1; {
		case m.To == s.id:
			n.ownMessages[last] = append(n.ownMessages[last], m)
		case m.Kind == "append-request": // a leader may send entries while it stores them
			out.Messages = append(out.Messages, describe(m))
		default:
			out.MessagesAfterWrite = append(out.MessagesAfterWrite, describe(m))
		}
	}
	out.Committed = s.log[n.applied+1 : s.commit+1]
	s.unsaved, s.outbox, n.applied = nil, nil, s.commit
}

// describe adds what the checks and diagrams need to know. Only Body is delivered.
func describe(m message) protocol.Message {
	body, _ := json.Marshal(m)
	described := protocol.Message{Kind: m.Kind, To: m.To, Term: m.Term, Index: m.Index, LogTerm: m.LogTerm, Refused: m.Refused, Body: body}
	if m.Kind == "append-request" {
		described.Entries, described.Commit = len(m.Entries), m.Commit
	}
	return described
}
