//go:build simgo

package sockets

// Server.RequestTimeout. The simulated network is far slower than the one that a server was written for.

import (
	"runtime"
	"time"
)

func init() { time.SimLength = lengthened }

func lengthened(length time.Duration, hasChannel bool) time.Duration {
	if length <= 0 || !runtime.SimIsServer() {
		return length
	}
	s := current.server
	// A time.After as long as the heartbeat may be the heartbeat.
	if length != s.RequestTimeout || hasChannel && length == s.Heartbeat {
		return length
	}
	return max(length, s.ElectionTimeout)
}

func postponed(deadline time.Time) time.Time {
	left := time.Until(deadline)
	return deadline.Add(lengthened(left, false) - left)
}
