//go:build simgo

package sockets

// A deadline of 20 ms is generous on a real network, but a simulated round trip can take 60 ms. So the
// kit notes each short context, and postpones its deadline when an RPC to a peer turns out to have it.
//
// A deadline that is too long harms a server that waits for one peer after another. So it grows beyond
// the minimum only for a method that the peer has lately answered slowly, as it does with a slow disk.

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"time"
)

const (
	// The shortest deadline, in the times that a message usually takes.
	deadlineHopsMin = 5
	// In election timeouts: the longest deadline that the kit gives, and how long a slow response counts.
	deadlineTimeoutsMax, slowTimeouts = 2, 6
)

type deadlines struct {
	hop, electionTimeout time.Duration
	short                []*shortContext
	snapshotMethod       string // its end, in lower case
	slow                 map[target]slowResponse
}

type target struct {
	peer   int
	method string
}

type slowResponse struct {
	took        time.Duration
	countsUntil time.Time
}

type shortContext struct {
	begun, firstDeadline time.Time
	parent               context.Context
	// The context's own fields. Its timer is nil once it is done.
	deadline *time.Time
	timer    **time.Timer
}

func init() {
	context.SimDeadline = func(parent context.Context, deadline *time.Time, timer **time.Timer) {
		if !runtime.SimIsServer() {
			return
		}
		if d := &current.network.rpcs.deadlines; time.Until(*deadline) < deadlineTimeoutsMax*d.electionTimeout {
			d.short = slices.DeleteFunc(d.short, func(c *shortContext) bool { return *c.timer == nil })
			d.short = append(d.short, &shortContext{time.Now(), *deadline, parent, deadline, timer})
		}
	}
}

func newDeadlines(s *Server) deadlines {
	hops := 10
	if model := s.About.Model; model != nil {
		hops = max(hops, model.ElectionTimeoutTicksMin)
	}
	return deadlines{hop: s.ElectionTimeout / time.Duration(hops), electionTimeout: s.ElectionTimeout, slow: map[target]slowResponse{}, snapshotMethod: strings.ToLower(s.RPCs["snapshot"]["name"])}
}

// noteResponse also takes one that has come too late.
func (d *deadlines) noteResponse(from target, took time.Duration) {
	if last := d.slow[from]; took >= last.took || hasPassed(last.countsUntil) {
		d.slow[from] = slowResponse{took, time.Now().Add(slowTimeouts * d.electionTimeout)}
	}
}

func (d *deadlines) lengthFor(to target) time.Duration {
	length := deadlineHopsMin * d.hop
	if last := d.slow[to]; !hasPassed(last.countsUntil) {
		length = max(length, last.took*3/2)
	}
	// A snapshot takes long on a real network too, so the server itself must allow for that.
	if d.snapshotMethod != "" && strings.HasSuffix(strings.ToLower(to.method), d.snapshotMethod) {
		return min(length, d.electionTimeout)
	}
	return min(length, deadlineTimeoutsMax*d.electionTimeout)
}

// postpone finds the short contexts with so much time left, which is all that gRPC's header tells of
// them. It returns how much they have now, or 0 if none needed more.
func (d *deadlines) postpone(left time.Duration, to target) (newLeft time.Duration) {
	isMatch := func(deadline time.Time) bool { return (time.Until(deadline) - left).Abs() <= time.Microsecond }
	for _, c := range d.short {
		if *c.timer == nil || left <= 0 || !isMatch(c.firstDeadline) && !isMatch(*c.deadline) {
			continue
		}
		length := max(d.lengthFor(to), lengthened(c.firstDeadline.Sub(c.begun), false))
		if later := c.begun.Add(length); later.After(*c.deadline) {
			*c.deadline = later
			(*c.timer).Reset(time.Until(later))
			d.postponeOf(c.parent, to)
		}
		if c.deadline.After(c.firstDeadline) {
			newLeft = time.Until(*c.deadline)
		}
	}
	return newLeft
}

func (d *deadlines) postponeOf(ctx context.Context, to target) {
	if deadline, ok := ctx.Deadline(); ok {
		d.postpone(time.Until(deadline), to)
	}
}
