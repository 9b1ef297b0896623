package protocol

// What the package sockets tells Whitewater about a server with a view. Whitewater derives the rest.

import (
	"maps"
	"slices"
)

// Server is the part of About that describes such a server.
type Server struct {
	Reads        string                       `json:"reads"`
	Functions    []string                     `json:"functions"`
	Sessions     bool                         `json:"sessions,omitempty"`
	InMemory     bool                         `json:"inMemory,omitempty"`
	AnyValues    bool                         `json:"anyValues,omitempty"`
	FormsWithAll bool                         `json:"formsWithAll,omitempty"`
	FailingCalls []string                     `json:"failingCalls"`
	FirstIndex   int                          `json:"firstIndex"`
	IDs          [][]string                   `json:"ids"`
	RPCs         map[string]map[string]string `json:"rpcs,omitempty"`
}

// ServerCall is the call `request`. Unlike that of a Call, its Value is a text.
type ServerCall struct {
	Node     int          `json:"node"`
	Request  string       `json:"request"`
	Op       string       `json:"op"`
	Key      string       `json:"key"`
	Value    string       `json:"value"`
	Client   int          `json:"client"`
	Sequence int          `json:"sequence"`
	Term     int          `json:"term"`
	Log      []GivenEntry `json:"log"`
	ID       int          `json:"id"`
	Voters   []int        `json:"voters"`
	Adds     bool         `json:"adds"`
}

// GivenEntry is a put in a log with which a test begins. A no-op has no Key.
type GivenEntry struct {
	Term  int    `json:"term"`
	Key   string `json:"key"`
	Value string `json:"value"`
}

// Answer ends a `request`.
type Answer struct {
	Request string `json:"request"`
	Value   string `json:"value,omitempty"`
	Error   string `json:"error,omitempty"`
}

// KillState is what kill -9 leaves of a node's files, right After one of their changes.
type KillState struct {
	State  string `json:"state"`
	Digest string `json:"digest"`
	After  string `json:"after"`
	// IsWhole asks for a twin that starts the server, although the adapter can read its files without that.
	IsWhole bool `json:"isWhole,omitempty"`
}

// RPC describes a message that is a whole request or response. Fields is a JSON object.
type RPC struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Fields   string `json:"fields"`
	Response bool   `json:"response,omitempty"`
	Failed   bool   `json:"failed,omitempty"`
	// Position counts the messages of one side of a bare stream. ID is then the connection.
	Position *int `json:"position,omitempty"`
}

// Raft is a view of a server. A node reports it whole, and the kit sends only what has changed.
type Raft struct {
	RaftState
	Kept  int                `json:"kept"`
	Log   []RaftEntry        `json:"log"`
	Store *map[string]string `json:"store,omitempty"`
	// Members has the voters in use. It is nil only if the adapter does not report them.
	Members  []string `json:"members,omitzero"`
	Outgoing []string `json:"outgoing,omitempty"`
	Learners []string `json:"learners,omitempty"`
}

// RaftState has the server's own indexes. Each number is an int64, or nil.
type RaftState struct {
	Role          string `json:"role"`
	Term          any    `json:"term"`
	Vote          string `json:"vote"`
	Commit        any    `json:"commit"`
	Applied       any    `json:"applied,omitempty"`
	SnapshotIndex any    `json:"snapshotIndex,omitempty"`
	SnapshotTerm  any    `json:"snapshotTerm,omitempty"`
	LogStart      any    `json:"logStart,omitempty"`
	// IsStoreUnknown says that the last Store no longer counts.
	IsStoreUnknown bool `json:"isStoreUnknown,omitempty"`
}

// RaftEntry is one item of a server's log.
type RaftEntry struct {
	Term int `json:"term"`
	// Value is any text that contains the value of a put, such as "SET k v", or string(bytes).
	Value string `json:"value,omitempty"`
	// Values takes the place of Value if the server puts several commands into one entry.
	Values []string `json:"values,omitempty"`
	// Deletes is the key of a delete.
	Deletes string `json:"deletes,omitempty"`
	// A membership change has all voters, or the one that it adds or removes.
	Members []string `json:"members,omitempty"`
	Adds    string   `json:"adds,omitempty"`
	Removes string   `json:"removes,omitempty"`
	// With Members: the old voters of a joint configuration, and the learners.
	Outgoing []string `json:"outgoing,omitempty"`
	Learners []string `json:"learners,omitempty"`
}

// RaftAtSync returns the view of the node that calls StoreSync, or nil.
var RaftAtSync = func() *Raft { return nil }

// since returns nil if nothing has changed.
func (r Raft) since(last *Raft) *Raft {
	for r.Kept < min(len(r.Log), len(last.Log)) && r.Log[r.Kept].equals(&last.Log[r.Kept]) {
		r.Kept++
	}
	if r.IsStoreUnknown {
		r.Store = nil
	} else if r.Store != nil && last.Store != nil && !last.IsStoreUnknown && (r.Store == last.Store || maps.Equal(*r.Store, *last.Store)) {
		r.Store = nil
	}
	hasSameMembers := slices.Equal(r.Members, last.Members) && slices.Equal(r.Outgoing, last.Outgoing) &&
		slices.Equal(r.Learners, last.Learners)
	if r.RaftState == last.RaftState && hasSameMembers && r.Kept == max(len(r.Log), len(last.Log)) && r.Store == nil {
		return nil
	}
	changes := r
	changes.Log = append([]RaftEntry{}, r.Log[r.Kept:]...)
	return &changes
}

func (e *RaftEntry) equals(other *RaftEntry) bool {
	return e.Term == other.Term && e.Value == other.Value && slices.Equal(e.Values, other.Values) && e.Deletes == other.Deletes &&
		e.Adds == other.Adds && e.Removes == other.Removes && slices.Equal(e.Members, other.Members) &&
		slices.Equal(e.Outgoing, other.Outgoing) && slices.Equal(e.Learners, other.Learners)
}
