//go:build simgo

package main

// Reads Raft's messages from the three kinds of bodies in which etcd's package rafthttp sends them.

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"

	"whitewater/sockets"
)

var rpcs = sockets.RPCs{
	"vote":    {"name": "MsgVote", "reply": "MsgVoteResp", "lastLogIndex": "index", "lastLogTerm": "logTerm", "voteGranted": "ok"},
	"preVote": {"name": "MsgPreVote", "reply": "MsgPreVoteResp", "lastLogIndex": "index", "lastLogTerm": "logTerm", "voteGranted": "ok"},
	"append": {
		"name": "MsgApp", "reply": "MsgAppResp",
		"prevLogIndex": "index", "prevLogTerm": "logTerm", "leaderCommit": "commit", "success": "ok", "matchIndex": "index",
	},
	"snapshot":   {"name": "MsgSnap", "reply": "MsgAppResp", "lastIncludedIndex": "index", "lastIncludedTerm": "logTerm"},
	"timeoutNow": {"name": "MsgTimeoutNow"},
}

type fields struct {
	Type string `json:"type"`
	// ID ties a reply to the requests that it can answer.
	ID      string `json:"id"`
	Term    uint64 `json:"term"`
	Index   uint64 `json:"index"`
	LogTerm uint64 `json:"logTerm"`
	Entries []int  `json:"entries"` // Only their number counts.
	Commit  uint64 `json:"commit"`
	OK      bool   `json:"ok"`
}

func decodeBody(path string, body *sockets.Stream) (any, error) {
	r := &reader{Stream: body}
	var found *fields
	switch {
	case body.FromDialer && path == "/raft":
		found = r.message(r.rest())
	case body.FromDialer && path == "/raft/snapshot":
		found = r.message(r.sized())
		r.rest() // the database
	case body.Status != http.StatusOK: // another request, or an error such as "cluster ID mismatch"
	case strings.HasPrefix(path, "/raft/stream/msgapp/"):
		found = r.append()
	case strings.HasPrefix(path, "/raft/stream/message/"):
		found = r.message(r.sized())
	}
	if found == nil || r.err != nil {
		return nil, r.err
	}
	return json.Marshal(found)
}

// reader keeps its first error, and returns zeros from then on.
type reader struct {
	*sockets.Stream
	err error
}

func (r *reader) bytes(count uint64) []byte {
	data := make([]byte, count)
	if r.err == nil {
		_, r.err = io.ReadFull(r, data)
	}
	if r.err != nil {
		clear(data)
	}
	return data
}

func (r *reader) number() uint64 { return binary.BigEndian.Uint64(r.bytes(8)) }

func (r *reader) sized() []byte { return r.bytes(r.number()) }

func (r *reader) rest() (data []byte) {
	if r.err == nil {
		data, r.err = io.ReadAll(r)
	}
	return data
}

// message returns nil for one that only keeps a link alive.
func (r *reader) message(data []byte) *fields {
	var m message
	if r.err == nil {
		r.err = unmarshal(data, &m)
	}
	if r.err != nil || value(m.To) == 0 {
		return nil
	}
	f := &fields{
		Type: value(m.Type).String(), Term: value(m.Term), Index: value(m.Index), LogTerm: value(m.LogTerm),
		Entries: make([]int, len(m.Entries)), Commit: value(m.Commit), OK: !value(m.Reject),
	}
	switch f.Type {
	case "MsgSnap":
		f.Index, f.LogTerm = positionOf(snapshotIn(&m))
	case "MsgHeartbeat", "MsgHeartbeatResp":
		// As in the paper, it counts as an append without entries, here after index 0. Its context names a read.
		f.Type, f.ID = strings.Replace(f.Type, "Heartbeat", "App", 1), fmt.Sprintf("heartbeat %x", m.Context)
	}
	return f
}

// append reads the format msgappv2, in which a MsgApp that continues the last one has only its entries and its commit index.
func (r *reader) append() (f *fields) {
	const linkHeartbeat, onlyEntries, wholeMessage = 0, 1, 2
	switch kind := r.bytes(1)[0]; kind {
	case linkHeartbeat:
		return nil
	case wholeMessage:
		f = r.message(r.sized())
	case onlyEntries:
		last, _ := r.State.(fields)
		f = &fields{Type: "MsgApp", Term: last.Term, Index: last.Index + uint64(len(last.Entries)), LogTerm: last.Term, OK: true}
		f.Entries = make([]int, r.number())
		for range f.Entries {
			r.sized()
		}
		f.Commit = r.number()
	default:
		r.err = fmt.Errorf("msgappv2 has no message of the type %d", kind)
	}
	if f != nil {
		r.State = *f
	}
	return f
}
