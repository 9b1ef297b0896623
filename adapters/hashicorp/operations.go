package main

// The calls that an operator makes on a live node, besides those of Whitewater's protocol.

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing/iotest"

	"github.com/hashicorp/raft"

	"whitewater/protocol"
)

var operations = []protocol.Operation{
	{Name: "restoreBadBackup", Max: 2},
	{Name: "bootstrapAgain"},
	{Name: "transferToAny"},
	{Name: "reloadTrailingLogs", Max: 20},
	{Name: "reloadTimeouts"},
}

func (n *node) operate(call *protocol.Call) error {
	switch call.Name {
	case "restoreBadBackup":
		return n.restoreBadBackup(call.Value)
	case "bootstrapAgain":
		return n.bootstrapAgain()
	case "transferToAny":
		return n.raft.LeadershipTransfer().Error()
	case "reloadTrailingLogs":
		return n.reloadTrailingLogs(uint64(call.Value))
	case "reloadTimeouts":
		return n.reloadTimeouts()
	}
	panic("unknown operation " + call.Name)
}

// The ways in which a backup is damaged before it is passed to Restore.
const (
	isTruncated = iota
	isUnreadable
	hasUnknownVersion
)

func (n *node) restoreBadBackup(damage int) error {
	const data = "a backup"
	meta := &raft.SnapshotMeta{Version: raft.SnapshotVersionMax, Index: 1, Term: 1, Size: int64(len(data))}
	var reader io.Reader = strings.NewReader(data)
	switch damage {
	case isTruncated:
		reader = strings.NewReader(data[:len(data)/2])
	case isUnreadable:
		reader = iotest.ErrReader(errors.New("the backup cannot be read"))
	case hasUnknownVersion:
		meta.Version++
	}
	err := n.raft.Restore(meta, reader, enqueueTimeout)
	if err == nil {
		n.host.Out.Violate("restores-bad-backup", "Restore accepts a damaged backup")
	}
	return err
}

// bootstrapAgain relies on the manual: "Any further attempts to bootstrap will return an error".
func (n *node) bootstrapAgain() error {
	if n.store.term == 0 && slices.Contains(n.members.Voters, n.host.ID) {
		return errors.New("this node has an empty disk, so it would found another cluster")
	}
	err := n.raft.BootstrapCluster(configurationOf(n.members)).Error()
	if err == nil {
		n.host.Out.Violate("bootstraps-twice", "BootstrapCluster succeeds in a cluster that exists")
	}
	return err
}
