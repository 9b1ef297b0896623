// Package harness has what a course gives to a student's Raft: connections to its peers, a place for
// its persistent state, and the messages of the apply channel. Here, Whitewater is behind them.
package harness

import "slices"

// ClientEnd is the connection to one peer.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewClientEnd is for the adapter.
func NewClientEnd(call func(method string, args, reply any) bool) *ClientEnd {
	return &ClientEnd{call}
}

// Call runs a method of the peer, such as "Raft.RequestVote", and blocks until reply is filled in. It
// returns false if no reply came in time, although the peer may have run the method, or still may.
// Only exported fields are sent.
func (e *ClientEnd) Call(method string, args, reply any) bool { return e.call(method, args, reply) }

// Persister keeps bytes across crashes.
type Persister struct {
	state []byte
	save  func(state []byte)
}

// NewPersister is for the adapter.
func NewPersister(state []byte, save func(state []byte)) *Persister {
	return &Persister{state, save}
}

// Save replaces the state, and blocks until that is durable. The adapter offers no snapshots, so pass
// nil for the snapshot.
func (p *Persister) Save(state, snapshot []byte) {
	if len(snapshot) > 0 {
		panic("this adapter stores no snapshots")
	}
	state = slices.Clone(state)
	p.save(state)
	p.state = state
}

// ReadRaftState returns what was saved last. It is empty on a new node.
func (p *Persister) ReadRaftState() []byte { return slices.Clone(p.state) }

// ApplyMsg hands a committed command to the state machine.
type ApplyMsg struct {
	CommandValid bool
	Command      any
	CommandIndex int
}
