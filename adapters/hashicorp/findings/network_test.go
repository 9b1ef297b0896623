package findings

import (
	"errors"
	"io"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// A rule decides whether and when a request is delivered, and when its sender gets the response.
type rule func(from, to int, request any, deliver func() error) error

var errLost = errors.New("lost")

func (c *cluster) intercept(r rule) { c.rule.Store(&r) }

// partition lets only nodes on the same side reach each other.
func (c *cluster) partition(sides ...[]int) { c.sides.Store(&sides) }

func (c *cluster) heal() {
	c.sides.Store(nil)
	c.rule.Store(nil)
	c.candidate.Store(anyone)
}

type transport struct {
	raft.Transport
	cluster *cluster
	from    int
}

func (t *transport) send(peer raft.ServerID, request any, deliver func() error) error {
	time.Sleep(time.Millisecond)
	to := int(peer[0] - '0')
	hasBoth := func(side []int) bool { return slices.Contains(side, t.from) && slices.Contains(side, to) }
	if sides := t.cluster.sides.Load(); sides != nil && !slices.ContainsFunc(*sides, hasBoth) {
		return errLost
	}
	if rule := t.cluster.rule.Load(); rule != nil {
		return (*rule)(t.from, to, request, deliver)
	}
	return deliver()
}

func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) AppendEntries(to raft.ServerID, at raft.ServerAddress, q *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	sent := *q // the library uses q again
	return t.send(to, &sent, func() error { return t.Transport.AppendEntries(to, at, &sent, r) })
}

func (t *transport) RequestVote(to raft.ServerID, at raft.ServerAddress, q *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return t.send(to, q, func() error { return t.Transport.RequestVote(to, at, q, r) })
}

func (t *transport) RequestPreVote(to raft.ServerID, at raft.ServerAddress, q *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse) error {
	if candidate := int(t.cluster.candidate.Load()); candidate != anyone && candidate != t.from {
		return errLost
	}
	return t.send(to, q, func() error { return t.Transport.(raft.WithPreVote).RequestPreVote(to, at, q, r) })
}

func (t *transport) TimeoutNow(to raft.ServerID, at raft.ServerAddress, q *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	return t.send(to, q, func() error { return t.Transport.TimeoutNow(to, at, q, r) })
}

func (t *transport) InstallSnapshot(to raft.ServerID, at raft.ServerAddress, q *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse, data io.Reader) error {
	time.Sleep(100 * time.Millisecond)
	return t.send(to, q, func() error { return t.Transport.InstallSnapshot(to, at, q, r, data) })
}

func is[Request any](request any) bool {
	_, ok := request.(*Request)
	return ok
}
