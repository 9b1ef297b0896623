package protocol

import (
	"cmp"
	"slices"
)

// StoreSync adds a write that blocks the node. What is added afterwards, and all further calls, wait
// until it is durable. A write without Term or Vote keeps the one that was stored last.
func (o *Output) StoreSync(write Write) {
	// The library goes on, and may change what these point to.
	write.Entries, write.Term, write.Vote = slices.Clone(write.Entries), clone(write.Term), clone(write.Vote)
	raft := RaftAtSync()
	before := *o
	before.earlier, before.Refused, before.Panic = nil, "", ""
	if before.Write != nil {
		panic(mixedWrites)
	}
	before.Write, before.Raft = &write, raft
	*o = Output{earlier: append(o.earlier, before), Refused: o.Refused, Panic: o.Panic}
}

// Restore says that the library has loaded a snapshot of its own, which holds these commands.
func (o *Output) Restore(commands []string) {
	restored := append([]string{}, commands...)
	o.Restored, o.Committed, o.Applied = &restored, nil, nil
}

// Fail refuses a call that has been answered. Nobody waits for calls other than these three.
func (o *Output) Fail(call *Call, why string) {
	switch call.Call {
	case "propose":
		o.Failed = append(o.Failed, Failed{Call: call.Call, Request: call.Data, Why: why})
	case "read", "change":
		o.Failed = append(o.Failed, Failed{Call: call.Call, Request: call.Request, Why: why})
	}
}

// AllLog is Log, with the lines from before each StoreSync.
func (o *Output) AllLog() (lines []string) {
	for i := range o.earlier {
		lines = append(lines, o.earlier[i].Log...)
	}
	return append(lines, o.Log...)
}

// add appends what a later call has led to. The receiver has no write.
func (o *Output) add(later *Output) {
	if later.Restored != nil {
		o.Restore(*later.Restored)
	}
	o.Write, o.Status, o.View = later.Write, cmp.Or(later.Status, o.Status), cmp.Or(later.View, o.View)
	if later.Progress != nil {
		o.Progress = later.Progress
	}
	o.Messages = append(o.Messages, later.Messages...)
	o.MessagesAfterWrite = append(o.MessagesAfterWrite, later.MessagesAfterWrite...)
	o.Committed = append(o.Committed, later.Committed...)
	o.Applied = append(o.Applied, later.Applied...)
	o.Confirmed = append(o.Confirmed, later.Confirmed...)
	o.Raft, o.Answers = cmp.Or(later.Raft, o.Raft), append(o.Answers, later.Answers...)
	o.KillStates = append(o.KillStates, later.KillStates...)
	o.Reads = append(o.Reads, later.Reads...)
	o.Failed = append(o.Failed, later.Failed...)
	o.Log = append(o.Log, later.Log...)
	o.Stacks = append(o.Stacks, later.Stacks...)
	o.Paused = append(o.Paused, later.Paused...)
	o.Raised = append(o.Raised, later.Raised...)
	o.Returned = append(o.Returned, later.Returned...)
	o.Violations = append(o.Violations, later.Violations...)
	o.Memory = append(o.Memory, later.Memory...)
	o.StoredMembers = cmp.Or(later.StoredMembers, o.StoredMembers)
	o.ShutDown = cmp.Or(later.ShutDown, o.ShutDown)
	o.WantsSnapshot = o.WantsSnapshot || later.WantsSnapshot
	o.TransferAborted = o.TransferAborted || later.TransferAborted
}

// fit gives the answer the form for what the adapter reports.
func (o *Output) fit(about *About) {
	if about.Reports == nil {
		return
	}
	if !about.Has("status") {
		o.Status = nil
	}
	if !about.Has("messages") {
		for _, messages := range [][]Message{o.Messages, o.MessagesAfterWrite} {
			for i := range messages {
				messages[i].Kind = cmp.Or(messages[i].Kind, "other")
			}
		}
	}
	if about.Has("writes") {
		return
	}
	if s := o.Status; s != nil {
		o.Status = &Status{Role: s.Role, Term: s.Term, Vote: -1, Leader: s.Leader, Members: s.Members}
	}
	for _, entry := range o.Committed {
		if entry.Kind == "" {
			o.Applied = append(o.Applied, entry.Data)
		}
	}
	o.Committed = nil
}

func (o *Output) hasEnded() bool { return o.Panic != "" || o.Stopped != "" || o.AdapterError != "" }

func (o *Output) isEmpty() bool {
	return o.Status == nil && o.StatusAfterWrite == nil && o.Write == nil && !o.WantsSnapshot &&
		o.Refused == "" && o.View == "" && !o.hasEnded() && !o.TransferAborted && o.Restored == nil &&
		len(o.Messages)+len(o.MessagesAfterWrite)+len(o.Committed)+len(o.Reads)+len(o.Confirmed) == 0 &&
		len(o.Failed)+len(o.Progress)+len(o.Log)+len(o.Applied)+len(o.Stacks)+len(o.Paused) == 0 &&
		len(o.Memory)+len(o.Raised)+len(o.Own)+len(o.Returned)+len(o.Violations) == 0 &&
		o.StoredMembers == nil && o.ShutDown == nil && o.Raft == nil && len(o.Answers)+len(o.KillStates) == 0 &&
		o.Unnamed == nil && o.Slow == ""
}

func clone[T any](pointer *T) *T {
	if pointer == nil {
		return nil
	}
	value := *pointer
	return &value
}
