// Package raft is a small Raft in the shape that university labs ask for: one mutex, goroutines that
// sleep, and calls that block. Replace this file with yours, and adjust inspect.go to your names.
// Numbers such as (5.2) are sections of the Raft paper (https://raft.github.io/raft.pdf).
package raft

import (
	"encoding/json"
	"math/rand"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/lab/harness"
)

const (
	electionTimeout   = 300 * time.Millisecond // up to twice as long
	heartbeatInterval = 60 * time.Millisecond
	nobody            = -1
)

type LogEntry struct {
	Term    int
	Command any
}

// persistent is what survives a crash. Entry 0 is the same in every log.
type persistent struct {
	CurrentTerm int
	VotedFor    int
	Log         []LogEntry
}

type Raft struct {
	mu        sync.Mutex
	peers     []*harness.ClientEnd
	me        int
	persister *harness.Persister
	isKilled  atomic.Bool

	persistent
	role        string
	leader      int
	commitIndex int
	committed   *sync.Cond
	deadline    time.Time // of the election timeout
	nextIndex   []int
	matchIndex  []int
}

// Make starts a server. It is peers[me], and sends each committed command to applyCh.
func Make(peers []*harness.ClientEnd, me int, persister *harness.Persister, applyCh chan harness.ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, role: "follower", leader: nobody}
	rf.persistent = decode(persister.ReadRaftState())
	rf.committed = sync.NewCond(&rf.mu)
	rf.resetDeadline()
	go rf.watchLeader()
	go rf.sendHeartbeats()
	go rf.apply(applyCh)
	return rf
}

// Start appends a command if this server is the leader. It does not wait until that is committed.
func (rf *Raft) Start(command any) (index, term int, isLeader bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != "leader" {
		return -1, rf.CurrentTerm, false
	}
	rf.Log = append(rf.Log, LogEntry{rf.CurrentTerm, command})
	rf.persist()
	rf.matched(rf.me, len(rf.Log)-1)
	rf.replicateToAll()
	return len(rf.Log) - 1, rf.CurrentTerm, true
}

func (rf *Raft) GetState() (term int, isLeader bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.CurrentTerm, rf.role == "leader"
}

// Kill ends the goroutines. A crash in Whitewater ends them where they are, without it.
func (rf *Raft) Kill() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.isKilled.Store(true)
	rf.committed.Signal()
}

func (rf *Raft) persist() { rf.persister.Save(encode(rf.persistent), nil) }

func encode(state persistent) []byte {
	data, err := json.Marshal(state)
	if err != nil {
		panic(err)
	}
	return data
}

func decode(data []byte) persistent {
	state := persistent{VotedFor: nobody, Log: []LogEntry{{}}}
	if err := json.Unmarshal(data, &state); len(data) > 0 && err != nil {
		panic(err)
	}
	return state
}

// see makes the server a follower if another one has a newer term (5.1).
func (rf *Raft) see(term int) {
	if term > rf.CurrentTerm {
		rf.CurrentTerm, rf.VotedFor, rf.role, rf.leader = term, nobody, "follower", nobody
		rf.persist()
	}
}

// Elections (5.2)

type RequestVoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) resetDeadline() {
	rf.deadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

func (rf *Raft) watchLeader() {
	for !rf.isKilled.Load() {
		rf.mu.Lock()
		if rf.role == "leader" {
			rf.resetDeadline()
		} else if !time.Now().Before(rf.deadline) {
			rf.campaign()
		}
		// A new deadline can be earlier than this one, but never less than a timeout away.
		pause := min(time.Until(rf.deadline), electionTimeout)
		rf.mu.Unlock()
		time.Sleep(pause)
	}
}

func (rf *Raft) campaign() {
	rf.CurrentTerm, rf.VotedFor, rf.role, rf.leader = rf.CurrentTerm+1, rf.me, "candidate", nobody
	rf.persist()
	rf.resetDeadline()
	last, votes := len(rf.Log)-1, 0
	args := RequestVoteArgs{rf.CurrentTerm, rf.me, last, rf.Log[last].Term}
	count := func() {
		if votes++; rf.role == "candidate" && 2*votes > len(rf.peers) {
			rf.becomeLeader()
		}
	}
	for peer := range rf.peers {
		go func() {
			var reply RequestVoteReply
			if peer == rf.me || !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.see(reply.Term); rf.CurrentTerm == args.Term && reply.VoteGranted {
				count()
			}
		}()
	}
	count()
}

// RequestVote gives one vote per term, for a log that is at least as up to date (5.4.1).
func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.see(args.Term)
	last := len(rf.Log) - 1
	isUpToDate := args.LastLogTerm > rf.Log[last].Term || args.LastLogTerm == rf.Log[last].Term && args.LastLogIndex >= last
	isFree := rf.VotedFor == nobody || rf.VotedFor == args.CandidateID
	reply.Term, reply.VoteGranted = rf.CurrentTerm, args.Term == rf.CurrentTerm && isFree && isUpToDate
	if reply.VoteGranted {
		rf.VotedFor = args.CandidateID
		rf.persist()
		rf.resetDeadline()
	}
}

func (rf *Raft) becomeLeader() {
	rf.role, rf.leader = "leader", rf.me
	rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = len(rf.Log)
	}
	rf.replicateToAll()
}

// Replication (5.3)

type AppendEntriesArgs struct {
	Term, LeaderID, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []LogEntry
}

type AppendEntriesReply struct {
	Term    int
	Success bool
	// After a rejection, the leader retries from here, because it has every committed entry.
	CommitIndex int
}

func (rf *Raft) sendHeartbeats() {
	for !rf.isKilled.Load() {
		time.Sleep(heartbeatInterval)
		rf.mu.Lock()
		rf.replicateToAll()
		rf.mu.Unlock()
	}
}

func (rf *Raft) replicateToAll() {
	for peer := range rf.peers {
		if rf.role == "leader" && peer != rf.me {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	next := rf.nextIndex[peer]
	args := AppendEntriesArgs{rf.CurrentTerm, rf.me, next - 1, rf.Log[next-1].Term, rf.commitIndex, slices.Clone(rf.Log[next:])}
	go func() {
		var reply AppendEntriesReply
		if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		switch rf.see(reply.Term); {
		case rf.CurrentTerm != args.Term:
		case reply.Success:
			rf.matched(peer, args.PrevLogIndex+len(args.Entries))
		case reply.CommitIndex+1 < rf.nextIndex[peer]:
			rf.nextIndex[peer] = reply.CommitIndex + 1
			rf.replicate(peer)
		}
	}()
}

// matched commits the highest index that a majority stores, if it has this term (5.4.2).
func (rf *Raft) matched(peer, index int) {
	rf.matchIndex[peer] = max(rf.matchIndex[peer], index)
	rf.nextIndex[peer] = rf.matchIndex[peer] + 1
	stored := slices.Clone(rf.matchIndex)
	slices.Sort(stored)
	if index := stored[(len(stored)-1)/2]; rf.Log[index].Term == rf.CurrentTerm {
		rf.commit(index)
	}
}

// AppendEntries makes the log match the leader's, up to the last of these entries.
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.see(args.Term)
	reply.Term, reply.CommitIndex = rf.CurrentTerm, rf.commitIndex
	if args.Term < rf.CurrentTerm {
		return
	}
	defer rf.resetDeadline()
	rf.role, rf.leader = "follower", args.LeaderID
	if args.PrevLogIndex >= len(rf.Log) || rf.Log[args.PrevLogIndex].Term != args.PrevLogTerm {
		return
	}
	// Only a conflict removes entries, because the log may have grown since the request was sent.
	for offset, entry := range args.Entries {
		if index := args.PrevLogIndex + 1 + offset; index >= len(rf.Log) || rf.Log[index].Term != entry.Term {
			rf.Log = append(rf.Log[:index], args.Entries[offset:]...)
			rf.persist()
			break
		}
	}
	rf.commit(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
	reply.Success = true
}

func (rf *Raft) commit(index int) {
	rf.commitIndex = max(rf.commitIndex, index)
	rf.committed.Signal()
}

// apply sends without the lock, because the state machine may call Start before it takes more.
func (rf *Raft) apply(applyCh chan harness.ApplyMsg) {
	for index := 1; ; index++ {
		rf.mu.Lock()
		for index > rf.commitIndex && !rf.isKilled.Load() {
			rf.committed.Wait()
		}
		if rf.isKilled.Load() {
			rf.mu.Unlock()
			return
		}
		command := rf.Log[index].Command
		rf.mu.Unlock()
		applyCh <- harness.ApplyMsg{CommandValid: true, Command: command, CommandIndex: index}
	}
}
