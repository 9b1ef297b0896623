//go:build simgo

package sockets

// The clock, the random numbers and the network of a func init or a package variable's initializer.
// Such code can run before this package is initialized, so the variables here have no computed values.

import (
	"net"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// The clocks of nodes begin here too, at the start of the year 2000.
	epochSeconds = 946_684_800
	// The early clock stands still for so many real seconds. Then it runs, so that a wait for it ends.
	stillSeconds = 10
)

var (
	earlyDraws   atomic.Uint64
	firstSeconds atomic.Int64
)

func simulateEarly() {
	net.Sim, syscall.SimSocket = system{}, refuseSocket
	runtime.SimEarlyRandom, time.SimNow = earlyRandom, earlyNow
}

func earlyRandom() uint64 { return mix(earlyDraws.Add(mixStep)) }

func earlyNow(realSeconds int64) time.Time {
	firstSeconds.CompareAndSwap(0, realSeconds)
	return time.Unix(epochSeconds+max(realSeconds-firstSeconds.Load()-stillSeconds, 0), 0)
}
