//go:build simgo

// Connects one replicated stream of NATS JetStream, with nats-server unedited. README.md says how.
package main

//whitewater:places github.com/nats-io/nats-server/v2/server

import (
	"flag"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"whitewater/sockets"
)

// These are nats-server's defaults. It draws each election timeout from 4 to 9 seconds.
const (
	electionTimeout = 4 * time.Second
	heartbeat       = time.Second
)

var syncsAlways = flag.Bool("sync-always", false, "sync each write, as with `sync_interval: always`")

func main() {
	flag.Parse()
	usageFile = ""
	name := "JetStream"
	if *syncsAlways {
		name += " with SyncAlways"
	}
	sockets.Run(sockets.Server{
		About: sockets.About{
			Name:          name,
			Version:       server.VERSION,
			AdapterFiles:  []string{"*.go"},
			IsLibraryFile: func(file string) bool { return strings.Contains(file, "github.com/nats-io/") },
			Can:           []string{"snapshot", "transfer"},
			Fixed:         map[string]bool{"checkQuorum": true, "preVote": false},
			Model: &sockets.Model{
				// A stream has at most five replicas, and with one it has no Raft group.
				ClusterSizes: []int{2, 3, 4, 5},
				// A message then takes 100 ms. The server's limits for a handshake and a request begin at a second.
				ElectionTimeoutTicksMin: 40,
			},
		},
		ElectionTimeout: electionTimeout,
		Heartbeat:       heartbeat,
		Addresses:       func(id int) []string { return []string{routeAddress(id)} },
		ID:              func(id int) any { return peerID(nameOf(id)) },
		// The stream's leader answers a get from its store, and does not ask whether it still leads.
		Reads:         "local",
		PerNode:       append(sharedVariables, releaseVariables...),
		SyncKeepsName: true,
		// The stream can be created only while all of its servers run.
		FormsWithAll:  true,
		Recover:       recoverLog,
		RecoveryFiles: recoveryFiles,
		Start:         start,
	})
}

const firstRoutePort = 6222

func routeAddress(id int) string { return fmt.Sprint("127.0.0.1:", firstRoutePort+id) }

func nameOf(id int) string { return fmt.Sprint("n", id) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
