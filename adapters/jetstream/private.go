//go:build simgo

package main

// Private names of nats-server and its libraries that both releases have. Go does not check their types.

import (
	"sync"
	"sync/atomic"
	_ "unsafe" // for go:linkname

	"github.com/nats-io/nuid"
)

// peerID is what Raft calls the server with this name.
//
//go:linkname peerID github.com/nats-io/nats-server/v2/server.getHash
func peerID(name string) string

type lockedIDs struct {
	sync.Mutex
	*nuid.NUID
}

//go:linkname ids github.com/nats-io/nuid.globalNUID
var ids *lockedIDs

// renewIDs gives a node the fresh generator of unique names that a new process would have.
func renewIDs() { ids = &lockedIDs{NUID: nuid.New()} }

//go:linkname peerNames github.com/nats-io/nats-server/v2/server.peers
var peerNames sync.Map

// The package ats keeps a coarse clock, with one goroutine for all file stores.

//go:linkname clockTime github.com/nats-io/nats-server/v2/server/ats.utime
var clockTime atomic.Int64

//go:linkname clockUsers github.com/nats-io/nats-server/v2/server/ats.refs
var clockUsers atomic.Int64

//go:linkname clockDone github.com/nats-io/nats-server/v2/server/ats.done
var clockDone chan struct{}

// The server reads its CPU time from this file, whose name has the id of the real process.
//
//go:linkname usageFile github.com/nats-io/nats-server/v2/server/pse.procStatFile
var usageFile string

var sharedVariables = []any{&ids, &peerNames, &clockTime, &clockUsers, &clockDone}
