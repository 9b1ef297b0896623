package main

import (
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

const (
	electionTimeout = 300 * time.Millisecond
	heartbeat       = 60 * time.Millisecond
	nobody          = -1
)

// Request is RequestVote or AppendEntries. Index and LogTerm name the last entry, or the one before Entries.
type Request struct {
	Term, From, Index, LogTerm, Commit int
	Entries                            []Entry
}

// Reply answers a Request. After a rejected append, the leader goes back to the follower's Commit.
type Reply struct {
	Term, Commit int
	OK           bool
}

// Raft is Figure 2 of the paper.
type Raft struct {
	mu      sync.Mutex
	changed *sync.Cond // the role or the commit index
	id      int
	file    string
	peers   []*peer
	State
	role        string
	timer       *time.Timer
	commit      int
	applied     []string
	next, match []int
}

// NewRaft starts a node from its file.
func NewRaft(id int, addresses []string) *Raft {
	r := &Raft{id: id, file: fmt.Sprintf("raft-%d.json", id), role: "follower"}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.State, r.changed = load(r.file), sync.NewCond(&r.mu)
	for _, address := range addresses {
		r.peers = append(r.peers, &peer{address: address})
	}
	r.timer = time.AfterFunc(randomTimeout(), r.timeOut)
	return r
}

func randomTimeout() time.Duration { return electionTimeout + rand.N(electionTimeout) }

func (r *Raft) timeOut() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.role == "leader" {
		r.replicate()
		return
	}
	r.role, r.Term, r.Vote = "candidate", r.Term+1, r.id
	r.save(r.file)
	r.timer.Reset(randomTimeout())
	votes := 0
	count := func(reply Reply) {
		if reply.OK {
			votes++
		}
		if r.role == "candidate" && votes > len(r.peers)/2 {
			r.becomeLeader()
		}
	}
	for to := range r.peers {
		r.send(to, "Raft.RequestVote", Request{Index: r.last(), LogTerm: r.Log[r.last()].Term}, count)
	}
	count(Reply{OK: true})
}

func (r *Raft) becomeLeader() {
	log.Printf("leads in term %d", r.Term)
	r.role, r.next, r.match = "leader", make([]int, len(r.peers)), make([]int, len(r.peers))
	for to := range r.peers {
		r.next[to] = len(r.Log)
	}
	r.append("")
}

// RequestVote is called by a candidate.
func (r *Raft) RequestVote(request Request, reply *Reply) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(request.Term)
	lastTerm := r.Log[r.last()].Term
	isUpToDate := request.LogTerm > lastTerm || request.LogTerm == lastTerm && request.Index >= r.last()
	reply.Term = r.Term
	reply.OK = request.Term == r.Term && isUpToDate && (r.Vote == nobody || r.Vote == request.From)
	if reply.OK {
		r.Vote = request.From
		r.save(r.file)
		r.timer.Reset(randomTimeout())
	}
	return nil
}

// AppendEntries is called by a leader.
func (r *Raft) AppendEntries(request Request, reply *Reply) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(request.Term)
	reply.Term, reply.Commit = r.Term, r.commit
	if request.Term < r.Term {
		return nil
	}
	r.role = "follower"
	r.timer.Reset(randomTimeout())
	if reply.OK = r.has(request.Index, request.LogTerm); !reply.OK {
		return nil
	}
	for i, entry := range request.Entries {
		if index := request.Index + 1 + i; !r.has(index, entry.Term) {
			r.Log = append(r.Log[:index], request.Entries[i:]...)
			r.save(r.file)
		}
	}
	r.commitUpTo(min(request.Commit, request.Index+len(request.Entries)))
	return nil
}

// propose returns once the command is applied.
func (r *Raft) propose(command string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.role != "leader" {
		return errors.New("not the leader")
	}
	term, index := r.Term, len(r.Log)
	r.append(command)
	for r.Term == term && r.commit < index {
		r.changed.Wait()
	}
	if r.Term != term {
		return errors.New("the outcome is unknown")
	}
	return nil
}

// read commits a no-op first, because another node may lead by now.
func (r *Raft) read() ([]string, error) {
	err := r.propose("")
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.applied, err
}

func (r *Raft) append(command string) {
	r.Log = append(r.Log, Entry{r.Term, command})
	r.save(r.file)
	r.acknowledge(r.id, r.last())
	r.replicate()
}

func (r *Raft) replicate() {
	r.timer.Reset(heartbeat)
	for to, next := range r.next {
		request := Request{Index: next - 1, LogTerm: r.Log[next-1].Term, Commit: r.commit, Entries: slices.Clone(r.Log[next:])}
		r.send(to, "Raft.AppendEntries", request, func(reply Reply) {
			if reply.OK {
				r.acknowledge(to, request.Index+len(request.Entries))
			} else {
				r.next[to] = max(r.match[to], reply.Commit) + 1
			}
		})
	}
}

func (r *Raft) acknowledge(from, index int) {
	r.match[from] = max(r.match[from], index)
	r.next[from] = r.match[from] + 1
	sorted := slices.Clone(r.match)
	slices.Sort(sorted)
	// Only an entry of the leader's own term is committed by counting (5.4.2).
	if stored := sorted[(len(sorted)-1)/2]; r.has(stored, r.Term) {
		r.commitUpTo(stored)
	}
}

func (r *Raft) commitUpTo(index int) {
	for r.commit < index {
		r.commit++
		if command := r.Log[r.commit].Command; command != "" {
			r.applied = append(r.applied, command)
		}
		r.changed.Broadcast()
	}
}

// send calls another node in the background. The handler gets only a reply of the same term, and has the lock.
func (r *Raft) send(to int, method string, request Request, handle func(Reply)) {
	if to == r.id {
		return
	}
	request.Term, request.From = r.Term, r.id
	go func() {
		var reply Reply
		if !r.peers[to].call(method, request, &reply) {
			return
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.seeTerm(reply.Term); r.Term == request.Term {
			handle(reply)
		}
	}()
}

func (r *Raft) seeTerm(term int) {
	if term <= r.Term {
		return
	}
	if r.role == "leader" {
		r.timer.Reset(randomTimeout())
	}
	r.role, r.Term, r.Vote = "follower", term, nobody
	r.save(r.file)
	r.changed.Broadcast()
}

func (r *Raft) last() int { return len(r.Log) - 1 }

func (r *Raft) has(index, term int) bool { return index <= r.last() && r.Log[index].Term == term }
