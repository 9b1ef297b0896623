//go:build simgo

// Connects the etcd server, unedited, through its package embed. README.md says how.
package main

//whitewater:places go.etcd.io/etcd/server/v3/etcdserver

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/version"
	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"

	"whitewater/protocol"
	"whitewater/sockets"
)

// These are etcd's defaults.
const (
	electionTimeout = time.Second
	heartbeat       = 100 * time.Millisecond
	clusterToken    = "etcd-cluster"
)

func main() {
	prepareProcess()
	sockets.Run(sockets.Server{
		About: sockets.About{
			Name:          "etcd server",
			Version:       version.Version,
			AdapterFiles:  []string{"*.go"},
			IsLibraryFile: func(file string) bool { return strings.Contains(file, "go.etcd.io/") },
			Can:           []string{"delete", "snapshot", "transfer", "change", "reported-configuration"},
			Fixed:         map[string]bool{"checkQuorum": true, "preVote": true},
			Contract: &protocol.Contract{
				Configuration: "apply",
				IDs:           "never-reused",
				FirstEntry:    "members",
				Joiners:       "empty",
				RemovedLeader: "steps-down-later", // It stops a second after it has applied its removal.
				RemovedNodes:  "stopped-by-host",
			},
		},
		ElectionTimeout: electionTimeout,
		Heartbeat:       heartbeat,
		Addresses:       func(id int) []string { return []string{peerURL(id).Host} },
		ID:              func(id int) any { return memberID(id) },
		Reads:           "quorum",
		RPCs:            rpcs,
		DecodeBody:      decodeBody,
		SyncKeepsName:   true, // etcd does not sync the folders that it makes above its WAL.
		Recover:         recoverLog,
		RecoveryFiles:   recoveryFiles,
		Start:           start,
	})
}

const firstPeerPort = 12380

func peerURL(id int) url.URL {
	return url.URL{Scheme: "http", Host: fmt.Sprintf("127.0.0.1:%d", firstPeerPort+id)}
}

func nodeAt(peerURL string) int {
	return must(strconv.Atoi(must(url.Parse(peerURL)).Port())) - firstPeerPort
}

func nameOf(id int) string { return fmt.Sprint("n", id) }

// memberOf has the id that etcd derives for a node of the initial cluster.
func memberOf(id int) *membership.Member {
	return membership.NewMember(nameOf(id), types.URLs{peerURL(id)}, clusterToken, nil)
}

func memberID(id int) uint64 { return uint64(memberOf(id).ID) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
