package main

import (
	"go.etcd.io/raft/v3"

	"whitewater/protocol"
)

// Take hands out what the library wants done, up to the next write. Without asynchronous writes, it
// must not be asked again before that write is durable.
func (n *node) Take(out *protocol.Output) {
	out.Status = &n.status
	n.apply(out)
	for out.Write == nil && (n.isAsync || len(n.writes) == 0) && n.HasReady() {
		n.take(out)
	}
	if !n.HasReady() {
		out.Progress = n.progress()
	}
	out.TransferAborted = n.hasAbortedTransfer()
	out.Raised, n.raised = n.raised, nil
	out.Failed, n.failed = n.failed, nil
	out.Violations, n.broken.Violations = n.broken.Violations, nil
	if n.isVerbose {
		out.Log, n.logged = n.logged, nil
		out.View = n.view()
	}
	if hasDrawn {
		n.drawTimeout()
	}
}

func (n *node) take(out *protocol.Output) {
	before := n.status
	n.ready = n.Ready()
	n.checkReady()
	n.status = n.statusNow()
	n.status.Members = n.membersInUse()
	// Whitewater stores the term and the vote of the status, so those are what the library hands out.
	n.status.Term, n.status.Vote = before.Term, before.Vote
	if state := n.stateToStore(); !raft.IsEmptyHardState(state) {
		n.status.Term, n.status.Vote = value(state.Term), int(value(state.Vote))-1
	}
	out.Progress = n.progress()

	write := &protocol.Write{Entries: entriesFrom(n.ready.Entries)}
	if s := n.ready.Snapshot; !raft.IsEmptySnap(s) {
		must(n.ApplySnapshot(s))
		n.members = s.Metadata.ConfState
		n.skipUnapplied()
		write.Snapshot = &protocol.Snapshot{
			Index:   value(s.Metadata.Index),
			Term:    value(s.Metadata.Term),
			Members: membersFrom(n.members),
			Data:    string(s.Data),
		}
	}
	must(n.Append(n.ready.Entries))
	messages, afterWrite, afterApply := split(n.ready.Messages)
	// An asynchronous write with responses must be durable first, even if only the commit index is new.
	isAwaited := len(afterWrite) > 0 && n.status.Commit != before.Commit
	mustWrite := n.ready.MustSync || write.Snapshot != nil || isAwaited
	if mustWrite {
		out.Write = write
	}

	// A leader may send while it writes (thesis, section 10.2.1). Others may not, and neither may a
	// leader whose own vote is not durable yet.
	isLeader := before.Role == "leader" && n.status.Role == "leader" && before.Term == n.status.Term
	if mustWrite && !isLeader && !n.isAsync {
		messages, afterWrite = nil, messages
	}
	for _, m := range messages {
		out.Messages = append(out.Messages, messageFrom(m))
	}
	var toItself []message
	for _, m := range afterWrite {
		if value(m.To) == idOf(n.id) {
			toItself = append(toItself, m)
		} else {
			out.MessagesAfterWrite = append(out.MessagesAfterWrite, messageFrom(m))
		}
	}

	if len(n.ready.CommittedEntries) > 0 {
		n.unapplied = append(n.unapplied, batch{n.ready.CommittedEntries, afterApply})
		n.apply(out)
	}
	for _, read := range n.ready.ReadStates {
		out.Reads = append(out.Reads, protocol.Read{Request: string(read.RequestCtx), Index: read.Index})
	}

	switch last := len(n.writes) - 1; {
	case mustWrite:
		n.writes = append(n.writes, toItself)
	case last >= 0:
		n.writes[last] = append(n.writes[last], toItself...)
	default:
		n.written(toItself)
	}
}

func (n *node) written(toItself []message) {
	if !n.isAsync {
		n.Advance(n.ready)
	}
	n.stepAll(toItself)
}

func (n *node) stepAll(messages []message) {
	for _, m := range messages {
		_ = n.Step(m) // an error says that the message came too late
	}
	if n.compactTo > 0 {
		_ = n.compact(n.compactTo) // an error says that a snapshot has replaced those entries
	}
}
