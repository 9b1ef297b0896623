// An adapter to start from. It already works, but only for a cluster of one, because that takes so
// little Raft that it fits in here. Give its place to your library: every comment that begins with
// LIBRARY says what belongs there. adapters/etcd is a complete example.
package main

import (
	"errors"
	"math/rand/v2"

	"whitewater/protocol"
)

func main() {
	// LIBRARY: its name and version, what it can do, and which settings it follows.
	protocol.Run(protocol.About{
		Protocol: 2,
		Name:     "my raft",
		Version:  "0.1.0",
		Can:      []string{"campaign"},
		Options:  []string{"electionTimeoutTicksMax"},
	}, start)
}

// LIBRARY: a node of the library, and the storage that it reads from.
type node struct {
	id      int
	status  protocol.Status
	ticks   int // until it campaigns
	log     []protocol.Entry
	applied int
	// Whether there is something to write, and up to where the log will be durable after the write
	// that is under way.
	mustWrite, isWriting bool
	writing              int
}

// LIBRARY: make a node from what its disk holds. Random choices must depend on nothing but the seed.
func start(call *protocol.Call) (protocol.Node, error) {
	if len(call.Members.Voters) != 1 || call.Members.Voters[0] != call.ID {
		return nil, errors.New("the example runs only clusters of one")
	}
	random := rand.New(rand.NewPCG(call.Seed, 0))
	least, most := call.Options.ElectionTimeoutTicksMin, call.Options.ElectionTimeoutTicksMax
	n := &node{id: call.ID, ticks: least + random.IntN(most-least+1), log: call.Entries, writing: len(call.Entries)}
	n.status = protocol.Status{
		Role: "follower", Term: call.Term, Vote: call.Vote, Leader: -1, Commit: call.Commit,
	}
	return n, nil
}

// Do makes a call to the library. Return an error if the library refuses it, which must not have
// changed anything. A panic is reported as well.
func (n *node) Do(call *protocol.Call) error {
	switch call.Call {
	case "tick": // LIBRARY: move the clock of this node by one tick
		if n.ticks--; n.ticks == 0 {
			n.campaign()
		}
	case "step": // LIBRARY: take call.Body, a message that another node put into Take's output
	case "written": // LIBRARY: the oldest write that was not confirmed yet is durable
		n.written()
	case "propose": // LIBRARY: a client sends the command call.Data
		if n.status.Role != "leader" {
			return errors.New("this node is not the leader")
		}
		n.append(protocol.Entry{Data: call.Data})
	case "campaign": // LIBRARY: start an election now
		n.campaign()
	default: // LIBRARY: the calls that belong to what you list in `Can`
		panic("unknown call " + call.Call)
	}
	return nil
}

// Take says what the library wants done. It is called after start and after every Do.
func (n *node) Take(out *protocol.Output) {
	// LIBRARY: the status that belongs to the entries below. Only changes are sent.
	out.Status = &n.status

	// LIBRARY: what must be stored. While a write is under way, this example waits with the next.
	if n.mustWrite && !n.isWriting {
		out.Write = &protocol.Write{Entries: n.log[n.writing:]}
		n.mustWrite, n.isWriting, n.writing = false, true, len(n.log)
	}

	// LIBRARY: messages to other nodes. What promises something that is not durable yet, such as a
	// vote, goes into out.MessagesAfterWrite, everything else into out.Messages:
	//
	//	protocol.Message{Kind: "vote-response", To: 2, Term: 7, Body: encoded}

	// LIBRARY: entries to apply, each of them once.
	out.Committed = n.log[n.applied:n.status.Commit]
	n.applied = int(n.status.Commit)
}

// From here on, it is Raft for a cluster of one. None of it remains in your adapter.

func (n *node) campaign() {
	if n.status.Role == "follower" {
		n.status = protocol.Status{
			Role: "candidate", Term: n.status.Term + 1, Vote: n.id, Leader: -1, Commit: n.status.Commit,
		}
		n.mustWrite = true
	}
}

func (n *node) written() {
	if !n.isWriting {
		return
	}
	n.isWriting = false
	if n.status.Role == "candidate" { // its own vote is durable, and no other is needed
		n.status.Role, n.status.Leader = "leader", n.id
		n.append(protocol.Entry{Kind: "no-op"})
	} else {
		n.status.Commit = uint64(n.writing)
	}
}

func (n *node) append(entry protocol.Entry) {
	entry.Index, entry.Term = uint64(len(n.log)+1), n.status.Term
	n.log = append(n.log, entry)
	n.mustWrite = true
}
