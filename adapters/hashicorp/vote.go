package main

import "github.com/hashicorp/raft"

type vote struct {
	Term      uint64
	Candidate raft.ServerAddress
}

func (v vote) in(term uint64) int {
	if v.Term != term {
		return -1
	}
	return numberOf(v.Candidate)
}

// voteWrites finds the vote for a node's status. The library stores a vote in several writes, and
// begins each as soon as the one before it is durable. So whatever their number and order, the
// stored vote is complete if no such write is in progress or has just failed.
type voteWrites struct {
	complete   vote
	isComplete bool
}

func (w *voteWrites) do(write func() error) error {
	w.isComplete = false
	err := write()
	w.isComplete = err == nil
	return err
}

// last is the last vote that the library has stored completely, or has found as it started. Call it
// whenever all goroutines are blocked.
func (w *voteWrites) last(stored vote) vote {
	if w.isComplete {
		w.complete = stored
	}
	return w.complete
}
