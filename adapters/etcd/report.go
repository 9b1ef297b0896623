package main

import (
	"fmt"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"whitewater/protocol"
)

// lines collects what the library logs for one node.
type lines []string

func (l *lines) Write(line []byte) (int, error) {
	*l = append(*l, strings.TrimSuffix(string(line), "\n"))
	return len(line), nil
}

// progress is how far a leader has replicated to each of its peers.
func (n *node) progress() (peers []protocol.Progress) {
	if n.status.Role != "leader" {
		return nil
	}
	n.WithProgress(func(id uint64, _ raft.ProgressType, peer tracker.Progress) {
		if id != idOf(n.id) {
			peers = append(peers, protocol.Progress{ID: int(id) - 1, Match: peer.Match, Next: peer.Next})
		}
	})
	return peers
}

// view is the state of the node in the words of the library.
func (n *node) view() string {
	status := n.Status()
	text := fmt.Sprintf("%x: %s %s", status.ID, status.RaftState, status.Config)
	n.WithProgress(func(id uint64, _ raft.ProgressType, _ tracker.Progress) {
		if peer, leads := status.Progress[id]; leads && id != status.ID {
			text += fmt.Sprintf("; %x: %s", id, peer.String())
		}
	})
	return text
}
