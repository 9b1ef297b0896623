package raft

// What the checks need to know about this Raft. Adjust it to your own fields and messages.

import "whitewater/protocol"

// The minimum election timeout, and the maximum heartbeat interval.
const (
	ElectionTimeout   = electionTimeout
	HeartbeatInterval = heartbeatInterval
)

// Status runs while all goroutines are blocked. It takes no lock, because one of them may hold it.
func (rf *Raft) Status() protocol.Status {
	return protocol.Status{
		Role: rf.role, Term: uint64(rf.CurrentTerm), Vote: rf.VotedFor, Leader: rf.leader, Commit: uint64(rf.commitIndex),
	}
}

// ReadState says what the bytes in the persister mean. The vote is -1 for nobody.
func ReadState(data []byte) (term uint64, vote int, log []protocol.Entry) {
	state := decode(data)
	for offset, entry := range state.Log[1:] {
		log = append(log, protocol.Entry{Index: uint64(offset + 1), Term: uint64(entry.Term), Data: entry.Command.(string)})
	}
	return uint64(state.CurrentTerm), state.VotedFor, log
}

// WriteState makes such bytes, for tests that begin with a given log or corrupt a disk.
func WriteState(term uint64, vote int, log []protocol.Entry) []byte {
	state := persistent{int(term), vote, []LogEntry{{}}}
	for _, entry := range log {
		state.Log = append(state.Log, LogEntry{int(entry.Term), entry.Data})
	}
	return encode(state)
}

// DescribeRequest says what the arguments of an RPC mean.
func DescribeRequest(args any) protocol.Message {
	switch args := args.(type) {
	case *RequestVoteArgs:
		return protocol.Message{
			Kind: "vote-request", Term: uint64(args.Term), Index: uint64(args.LastLogIndex), LogTerm: uint64(args.LastLogTerm),
		}
	case *AppendEntriesArgs:
		return protocol.Message{
			Kind: "append-request", Term: uint64(args.Term), Index: uint64(args.PrevLogIndex), LogTerm: uint64(args.PrevLogTerm),
			Entries: len(args.Entries), Commit: uint64(args.LeaderCommit),
		}
	}
	panic("add the arguments of this RPC to DescribeRequest in inspect.go")
}

// DescribeReply says what the reply to a request means.
func DescribeReply(request protocol.Message, reply any) protocol.Message {
	switch reply := reply.(type) {
	case *RequestVoteReply:
		return protocol.Message{Kind: "vote-response", Term: uint64(reply.Term), Refused: !reply.VoteGranted}
	case *AppendEntriesReply:
		index := request.Index
		if reply.Success {
			index += uint64(request.Entries)
		}
		return protocol.Message{Kind: "append-response", Term: uint64(reply.Term), Index: index, Refused: !reply.Success}
	}
	panic("add the reply of this RPC to DescribeReply in inspect.go")
}
