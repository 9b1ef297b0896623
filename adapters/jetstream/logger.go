//go:build simgo

package main

// The server's log, and the supervisor that restarts a server which has given up on its disk.

import (
	"fmt"
	"strings"
	"time"

	"whitewater/protocol"
)

// After a write error, the process goes on, but JetStream or one of its groups stays off and fails the health check.
// The server has this long to do whatever else it does about the error.
const supervisorDelay = electionTimeout

type logger struct{ isRead bool }

func (l logger) Noticef(format string, values ...any) {
	if l.isRead {
		fmt.Printf(format+"\n", values...)
	}
}

func (l logger) Errorf(format string, values ...any) {
	line := fmt.Sprintf(format, values...)
	l.Noticef("%s", line)
	if strings.Contains(strings.ToLower(line), "critical write error") || strings.Contains(line, "will be DISABLED") {
		// Whitewater restarts a node that stops with this error, and fails one that has had no injected error.
		time.AfterFunc(supervisorDelay, func() { panic(fmt.Errorf("%w: %s", protocol.ErrStorage, line)) })
	}
}

func (l logger) Warnf(format string, values ...any)  { l.Noticef(format, values...) }
func (l logger) Debugf(format string, values ...any) { l.Noticef(format, values...) }
func (l logger) Tracef(format string, values ...any) { l.Noticef(format, values...) }

// Fatalf ends the node, as the server's own logger does.
func (logger) Fatalf(format string, values ...any) { panic(fmt.Sprintf(format, values...)) }
