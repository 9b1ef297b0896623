//go:build simgo

package sockets

// A deadline of 20 ms is generous on a real network, but a simulated round trip can take 60 ms. So the
// kit notes each short context, and postpones its deadline when an RPC to a peer turns out to have it.

import (
	"context"
	"runtime"
	"slices"
	"time"
)

// deadlineHopsMin is the shortest deadline of an RPC, in the times that a message usually takes.
const deadlineHopsMin = 5

type deadlines struct {
	lengthMin time.Duration
	short     []*shortContext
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
		if d := &current.network.rpcs.deadlines; time.Until(*deadline) < d.lengthMin {
			d.short = slices.DeleteFunc(d.short, func(c *shortContext) bool { return *c.timer == nil })
			d.short = append(d.short, &shortContext{time.Now(), *deadline, parent, deadline, timer})
		}
	}
}

// postpone finds the short contexts with so much time left, which is all that gRPC's header tells of
// them. It returns how much they have now, or 0 if there is none.
func (d *deadlines) postpone(left time.Duration) (newLeft time.Duration) {
	for _, c := range d.short {
		if *c.timer == nil || left <= 0 || (time.Until(c.firstDeadline)-left).Abs() > time.Microsecond {
			continue
		}
		if c.deadline.Equal(c.firstDeadline) {
			*c.deadline = c.begun.Add(max(d.lengthMin, lengthened(c.firstDeadline.Sub(c.begun), false)))
			(*c.timer).Reset(time.Until(*c.deadline))
			d.postponeOf(c.parent)
		}
		newLeft = time.Until(*c.deadline)
	}
	return newLeft
}

func (d *deadlines) postponeOf(ctx context.Context) {
	if deadline, ok := ctx.Deadline(); ok {
		d.postpone(time.Until(deadline))
	}
}
