package main

import "github.com/hashicorp/raft"

func (n *node) reloadTrailingLogs(count uint64) error {
	config := n.raft.ReloadableConfig()
	config.TrailingLogs = count
	return n.reload(config)
}

// reloadTimeouts tries invalid timeouts, longer ones, and then those of the test again. No time passes
// in between, but shorter timeouts wake up the main loop.
func (n *node) reloadTimeouts() error {
	usual := n.raft.ReloadableConfig()
	invalid, longer := usual, usual
	invalid.ElectionTimeout /= 2
	longer.HeartbeatTimeout *= 2
	longer.ElectionTimeout *= 2
	if n.reload(invalid) == nil {
		n.host.Out.Violate("reloads-invalid-config", "ReloadConfig accepts an ElectionTimeout below HeartbeatTimeout")
	}
	if err := n.reload(longer); err != nil {
		return err
	}
	return n.reload(usual)
}

// reload checks what the manual promises: all fields change or, after an error, none.
func (n *node) reload(config raft.ReloadableConfig) error {
	before := n.raft.ReloadableConfig()
	err := n.raft.ReloadConfig(config)
	if err != nil {
		config = before
	}
	if after := n.raft.ReloadableConfig(); after != config {
		n.host.Out.Violate("reloads-other-config", "after ReloadConfig, the node has %+v instead of %+v", after, config)
	}
	return err
}
