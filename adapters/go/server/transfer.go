package main

// Leadership transfer, from section 3.10 of the thesis.

import (
	"errors"
	"time"
)

// TimeoutRequest asks a follower to campaign at once.
type TimeoutRequest struct{ Term int }

// transfer makes the leader reject writes for an election timeout, so that its successor can catch up.
func (r *Raft) transfer(to int) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.role != "leader" || r.isTransferring() || to == r.id || to < 0 || to >= len(r.peers) {
		return errors.New("cannot transfer")
	}
	r.successor, r.transferEnd = to, time.Now().Add(electionTimeout)
	r.maybeHandOver(to)
	return nil
}

func (r *Raft) isTransferring() bool { return r.role == "leader" && time.Now().Before(r.transferEnd) }

func (r *Raft) maybeHandOver(to int) {
	if r.isTransferring() && to == r.successor && r.match[to] == r.last() {
		r.send(to, "TimeoutNow", TimeoutRequest{r.Term}, func(Reply) {})
	}
}

// TimeoutNow is called by a leader that hands over.
func (r *Raft) TimeoutNow(request TimeoutRequest, reply *Reply) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.follow(request.Term, reply) {
		r.campaign()
	}
	return nil
}
