package main

// The library's Transport. It behaves like NetworkTransport with its defaults.

import (
	"bytes"
	"errors"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

const (
	rpcTimeout = 2 * time.Second
	// As in NetworkTransport, a snapshot gets one rpcTimeout for each so many bytes.
	timeoutScale = 2000
)

type transport struct {
	hasPipeline, hasFastPath bool
	host                     *goroutines.Host
	rpcs                     chan raft.RPC
	heartbeat                func(raft.RPC)
	heardTerm                uint64 // the highest of a heartbeat that was served beside the main loop
}

type (
	id      = raft.ServerID
	address = raft.ServerAddress

	// A request has one of the five commands.
	request struct {
		Append       *raft.AppendEntriesRequest
		Vote         *raft.RequestVoteRequest
		PreVote      *raft.RequestPreVoteRequest
		TimeoutNow   *raft.TimeoutNowRequest
		Snapshot     *raft.InstallSnapshotRequest
		SnapshotData []byte
	}
)

// The first byte of a response says what follows.
const (
	isResponse = iota
	isError
)

func (t *transport) Consumer() <-chan raft.RPC                  { return t.rpcs }
func (t *transport) LocalAddr() address                         { _, own := namesOf(t.host.ID); return own }
func (t *transport) EncodePeer(_ id, peer address) []byte       { return []byte(peer) }
func (t *transport) DecodePeer(peer []byte) address             { return address(peer) }
func (t *transport) SetHeartbeatHandler(handler func(raft.RPC)) { t.heartbeat = handler }

func (t *transport) AppendEntries(to id, _ address, q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	return await(t.send(to, request{Append: q}, nil), r)
}

func (t *transport) RequestVote(to id, _ address, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return await(t.send(to, request{Vote: q}, nil), r)
}

func (t *transport) RequestPreVote(to id, _ address, q *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse) error {
	return await(t.send(to, request{PreVote: q}, nil), r)
}

func (t *transport) TimeoutNow(to id, _ address, q *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	return await(t.send(to, request{TimeoutNow: q}, nil), r)
}

func (t *transport) InstallSnapshot(to id, _ address, q *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse, data io.Reader) error {
	sent := t.send(to, request{Snapshot: q, SnapshotData: must(io.ReadAll(data))}, nil)
	return awaitFor(rpcTimeout*time.Duration(max(1, q.Size/timeoutScale)), sent, r)
}

func (t *transport) send(to id, q request, previous *goroutines.Request) *goroutines.Request {
	_, message := q.open()
	message.To, message.Body = numberOf(to), encode(&q)
	return t.host.Send(message, previous)
}

func await(sent *goroutines.Request, response any) error {
	return awaitFor(rpcTimeout, sent, response)
}

func awaitFor(timeout time.Duration, sent *goroutines.Request, response any) error {
	body, err := sent.Wait(timeout)
	if err != nil {
		return err
	}
	if body[0] == isError {
		return errors.New(string(body[1:]))
	}
	decode(body[1:], response)
	return nil
}

func (t *transport) Serve(body []byte) protocol.Message {
	var q request
	decode(body, &q)
	command, asked := q.open()
	done := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: command, Reader: bytes.NewReader(q.SnapshotData), RespChan: done}
	if t.hasFastPath && q.Append != nil && asked.Index == 0 && asked.Entries == 0 && asked.Commit == 0 {
		t.heardTerm = max(t.heardTerm, asked.Term)
		t.heartbeat(rpc)
	} else {
		t.rpcs <- rpc
	}
	result := <-done
	if result.Error != nil {
		return protocol.Message{Kind: "other", Name: "error", Body: append([]byte{isError}, result.Error.Error()...)}
	}
	message := describeResponse(result.Response, asked)
	message.Body = append([]byte{isResponse}, encode(result.Response)...)
	return message
}

// open returns the command, and what it says in Whitewater's words.
func (r *request) open() (any, protocol.Message) {
	if q := r.Append; q != nil {
		return q, protocol.Message{
			Kind: "append-request", Term: q.Term, Index: q.PrevLogEntry, LogTerm: q.PrevLogTerm,
			Entries: len(q.Entries), Commit: q.LeaderCommitIndex,
		}
	}
	if q := r.Vote; q != nil {
		return q, protocol.Message{
			Kind: "vote-request", Term: q.Term, Index: q.LastLogIndex, LogTerm: q.LastLogTerm, Forced: q.LeadershipTransfer,
		}
	}
	if q := r.PreVote; q != nil {
		return q, protocol.Message{Kind: "pre-vote-request", Term: q.Term, Index: q.LastLogIndex, LogTerm: q.LastLogTerm}
	}
	if q := r.Snapshot; q != nil {
		return q, protocol.Message{Kind: "snapshot-request", Term: q.Term, Index: q.LastLogIndex, LogTerm: q.LastLogTerm}
	}
	return r.TimeoutNow, protocol.Message{Kind: "timeout-now"}
}

// describeResponse takes indexes from the request, as the leader does.
func describeResponse(response any, asked protocol.Message) protocol.Message {
	switch r := response.(type) {
	case *raft.AppendEntriesResponse:
		if r.Success {
			asked.Index += uint64(asked.Entries)
		}
		return protocol.Message{Kind: "append-response", Term: r.Term, Index: asked.Index, Refused: !r.Success}
	case *raft.RequestVoteResponse:
		return protocol.Message{Kind: "vote-response", Term: r.Term, Refused: !r.Granted}
	case *raft.RequestPreVoteResponse:
		return protocol.Message{Kind: "pre-vote-response", Term: r.Term, Refused: !r.Granted}
	case *raft.InstallSnapshotResponse:
		if !r.Success {
			asked.Index = 0
		}
		return protocol.Message{Kind: "snapshot-response", Term: r.Term, Index: asked.Index, Refused: !r.Success}
	}
	return protocol.Message{Kind: "other", Name: "TimeoutNowResponse"}
}
