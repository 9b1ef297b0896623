// Package model says what the fields and RPCs of a student's Raft mean. ../infer makes a Model, and
// ../adapter reads a running Raft with it.
package model

import (
	"cmp"
	"reflect"
	"time"

	"whitewater/protocol"
)

// CallTimeouts is how many shortest election timeouts an RPC waits for its reply.
const CallTimeouts = 4

// Model is stored beside the adapter.
type Model struct {
	Part    string // the last one to test
	Reports []string

	Timeout, Longest, Heartbeat time.Duration
	WaitsForReplies             bool
	HasPreVote, HasNoOp         bool

	Term, Vote, Commit Field
	FirstTerm          int64
	Role               Role
	Log                Log
	RPCs               map[string]*RPC
	// VoteTerm is for a Raft that keeps the term of its vote, and so need not clear the vote.
	VoteTerm Field
}

// VoteIn is the number in votedFor, or -1 if that is of an earlier term.
func (m *Model) VoteIn(raft Values) int64 {
	if m.VoteTerm.Path != "" && m.VoteTerm.Of(raft) < m.Term.Of(raft) {
		return -1
	}
	return m.Vote.Of(raft)
}

// Field is a number in a struct, with what must be added to it. Without a Path, it is 0.
type Field struct {
	Path   string
	Offset int64
}

// Of is -1 for a nil pointer.
func (f Field) Of(values Values) int64 {
	if f.Path == "" {
		return 0
	}
	if leaf, ok := values.Get(f.Path); ok {
		return leaf.Number + f.Offset
	}
	return -1
}

// Unsigned is for the protocol, which has no negative terms or indexes.
func (f Field) Unsigned(values Values) uint64 { return uint64(max(f.Of(values), 0)) }

// Is says that a field has a certain value.
type Is struct {
	Path  string
	Value int64
}

func (is Is) In(values Values) bool {
	leaf, ok := values.Get(is.Path)
	return ok && leaf.Number == is.Value
}

// Role lacks Candidate if no field tells a candidate from a follower.
type Role struct{ Leader, Candidate Is }

// Entry is the shape of an entry, in the log or in a request.
type Entry struct {
	Command string
	Term    Field
	Indexes []Field
}

// Log is where the entries are, and how to tell their indexes.
type Log struct {
	Path string
	Entry
	// Origin says what Start is added to, for the index of the first row.
	Origin Origin
	Start  Field
	// While Start has the value Fresh, the first row has the index FreshFirst. A placeholder for index
	// 0 may go with the first snapshot.
	Fresh, FreshFirst int64
	// The first row only stands for what the snapshot covers.
	HasPlaceholder bool
	// End is the last index, if there can be rows after it.
	End Field
}

// Origin is where a log keeps the index of its first row.
type Origin string

const (
	Fixed      Origin = "fixed"
	InKey      Origin = "key"
	InFirstRow Origin = "row"
	InField    Origin = "field"
	FromEnd    Origin = "end" // the field has the last index
	InSnapshot Origin = "snapshot"
)

// Anchor is the number from which the index of the first row follows.
func (l *Log) Anchor(raft Values, list List, snapshot int64) int64 {
	start := Field{Path: l.Start.Path}
	switch {
	case l.Origin == InKey:
		return list.FirstKey
	case l.Origin == InFirstRow && len(list.Rows) > 0:
		return start.Of(list.Rows[0])
	case l.Origin == InField:
		return start.Of(raft)
	case l.Origin == FromEnd:
		return start.Of(raft) - int64(len(list.Rows))
	case l.Origin == InSnapshot:
		return snapshot
	}
	return 0
}

// First is the index of the first row.
func (l *Log) First(raft Values, list List, snapshot int64) int64 {
	anchor := l.Anchor(raft, list, snapshot)
	if anchor == l.Fresh {
		return l.FreshFirst
	}
	return anchor + l.Start.Offset
}

// Entries returns those of a list, and the index with which they begin or would begin.
func (l *Log) Entries(raft Values, list List, snapshot uint64) (entries []protocol.Entry, first uint64) {
	if len(list.Rows) == 0 && l.Origin != InField {
		return nil, snapshot + 1
	}
	index, rows := l.First(raft, list, int64(snapshot)), list.Rows
	if len(rows) > 0 && (index < 1 || l.HasPlaceholder && l.Anchor(raft, list, int64(snapshot)) != l.Fresh) {
		index, rows = index+1, rows[1:]
	}
	if l.End.Path != "" {
		rows = rows[:min(max(l.End.Of(raft)+1-index, 0), int64(len(rows)))]
	}
	first = uint64(max(index, 1))
	entries = make([]protocol.Entry, len(rows))
	for i, row := range rows {
		command, _ := row.Get(l.Command)
		entries[i] = protocol.Entry{Index: first + uint64(i), Term: l.Term.Unsigned(row), Data: command.Text}
		if command.Text == "" {
			entries[i].Kind = "no-op"
		}
	}
	return entries, first
}

// Read is Entries for a running Raft.
func (l *Log) Read(raft reflect.Value, snapshot uint64) (entries []protocol.Entry, first uint64) {
	rows, firstKey := Rows(At(raft, l.Path))
	return l.Entries(Live{raft}, List{Rows: rows, FirstKey: firstKey}, snapshot)
}

// RPC is what the arguments and the reply of one method mean.
type RPC struct {
	Kind                                 string // vote, append or snapshot
	Term, Sender, Index, LogTerm, Commit Field
	Entries                              string
	Entry                                Entry
	ReplyTerm, Match                     Field
	Yes                                  Is
	// Example has the arguments of a request that a new server accepts, for making up a disk.
	Example []byte
}

// Request says what the arguments mean.
func (r *RPC) Request(args reflect.Value) protocol.Message {
	values := Live{args}
	message := protocol.Message{
		Kind: r.Kind + "-request", Term: r.Term.Unsigned(values),
		Index: r.Index.Unsigned(values), LogTerm: r.LogTerm.Unsigned(values), Commit: r.Commit.Unsigned(values),
	}
	if entries := inside(At(args, r.Entries)); entries.IsValid() {
		message.Entries = entries.Len()
	}
	return message
}

// Response says what the reply to a request means.
func (r *RPC) Response(request protocol.Message, reply reflect.Value) protocol.Message {
	values := Live{reply}
	// Some reply with the term that they had before the request. The caller learns nothing from either.
	message := protocol.Message{Kind: r.Kind + "-response", Term: max(r.ReplyTerm.Unsigned(values), request.Term)}
	if message.Refused = message.Term > request.Term; r.Yes.Path != "" {
		message.Refused = !r.Yes.In(values)
	}
	if r.Kind != "vote" {
		message.Index = request.Index
	}
	if r.Kind == "append" && !message.Refused {
		message.Index += uint64(request.Entries)
		message.Index = min(message.Index, cmp.Or(r.Match.Unsigned(values), message.Index))
	}
	return message
}
