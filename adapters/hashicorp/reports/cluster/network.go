package cluster

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// A Rule decides whether and when a request is delivered, and when its sender gets the response.
type Rule func(from, to int, request any, deliver func() error) error

var ErrLost = errors.New("lost")

// Is says whether a request has this type.
func Is[Request any](request any) bool {
	_, ok := request.(*Request)
	return ok
}

type network struct {
	rule  atomic.Pointer[Rule]
	sides atomic.Pointer[[][]int]
	// heartbeatHandlers has a func(raft.RPC) for each ServerID.
	heartbeatHandlers sync.Map
}

func (n *network) Intercept(rule Rule) { n.rule.Store(&rule) }

// Partition lets only nodes on the same side reach each other.
func (n *network) Partition(sides ...[]int) { n.sides.Store(&sides) }

type transport struct {
	raft.Transport
	*network
	from int
}

func (t *transport) send(peer raft.ServerID, request any, deliver func() error) error {
	time.Sleep(time.Millisecond)
	to := int(peer[0] - '0')
	hasBoth := func(side []int) bool { return slices.Contains(side, t.from) && slices.Contains(side, to) }
	if sides := t.sides.Load(); sides != nil && !slices.ContainsFunc(*sides, hasBoth) {
		return ErrLost
	}
	if rule := t.rule.Load(); rule != nil && *rule != nil {
		return (*rule)(t.from, to, request, deliver)
	}
	return deliver()
}

func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) AppendEntries(to raft.ServerID, at raft.ServerAddress, q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	sent := *q // the library reuses q
	return t.send(to, &sent, func() error {
		handle, hasStarted := t.heartbeatHandlers.Load(to)
		if !hasStarted || !IsHeartbeat(&sent) {
			return t.Transport.AppendEntries(to, at, &sent, r)
		}
		responses := make(chan raft.RPCResponse, 1)
		handle.(func(raft.RPC))(raft.RPC{Command: &sent, RespChan: responses})
		select {
		case response := <-responses:
			*r = *response.Response.(*raft.AppendEntriesResponse)
			return response.Error
		case <-time.After(time.Second):
			return ErrLost
		}
	})
}

// SetHeartbeatHandler adds the fast path that NetworkTransport has and InmemTransport lacks.
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	t.heartbeatHandlers.Store(id(t.from), handle)
}

// IsHeartbeat says whether NetworkTransport would take a request to that fast path.
func IsHeartbeat(request any) bool {
	q, ok := request.(*raft.AppendEntriesRequest)
	return ok && q.PrevLogEntry == 0 && len(q.Entries) == 0 && q.LeaderCommitIndex == 0
}

func (t *transport) RequestVote(to raft.ServerID, at raft.ServerAddress, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return t.send(to, q, func() error { return t.Transport.RequestVote(to, at, q, r) })
}

func (t *transport) RequestPreVote(to raft.ServerID, at raft.ServerAddress, q *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse) error {
	return t.send(to, q, func() error { return t.Transport.(raft.WithPreVote).RequestPreVote(to, at, q, r) })
}

func (t *transport) TimeoutNow(to raft.ServerID, at raft.ServerAddress, q *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	return t.send(to, q, func() error { return t.Transport.TimeoutNow(to, at, q, r) })
}

func (t *transport) InstallSnapshot(to raft.ServerID, at raft.ServerAddress, q *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse, file io.Reader) error {
	data, err := io.ReadAll(file)
	if err != nil {
		return err
	}
	return t.send(to, q, func() error { return t.Transport.InstallSnapshot(to, at, q, r, bytes.NewReader(data)) })
}
