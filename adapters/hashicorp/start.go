package main

// How an application starts a node.

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/protocol"
)

func start(host *goroutines.Host, call *protocol.Call) (goroutines.Library, error) {
	config, store := configOf(host, call), openStore(host, call)
	n := &node{host: host, store: store, machine: newMachine(host, store), members: call.Members, reading: map[string]bool{}}
	n.transport = &transport{
		host: host, rpcs: make(chan raft.RPC),
		hasPipeline: call.Setting("pipeline") == 1, hasFastPath: call.Setting("heartbeatFastPath") == 1,
	}
	var fsm raft.FSM = n.machine
	if call.Setting("batchingFsm") == 1 {
		fsm = batchingMachine{n.machine}
	}
	n.readIndex = n.verifiedIndex
	if call.Setting("barrierReads") == 1 {
		n.readIndex = n.barrierIndex
	}
	if call.Setting("notifyCh") == 1 {
		config.NotifyCh = n.watchLeadership()
	}
	store.onReceived = func(index uint64) error { return n.machine.makeWay(index, n.raft.AppliedIndex()) }

	// Only a voter can bootstrap while it runs.
	isLive := call.Setting("liveBootstrap") == 1 && slices.Contains(call.Members.Voters, host.ID)
	var err error
	if !call.Joins && !isLive {
		err = unlessBootstrapped(raft.BootstrapCluster(config, store, store, store, n.transport, configurationOf(call.Members)))
	}
	if err == nil {
		n.newRaft(config, fsm)
	}
	if !call.Joins && isLive {
		err = unlessBootstrapped(n.raft.BootstrapCluster(configurationOf(call.Members)).Error())
	}
	if err != nil {
		stopAfterStorageError(host, err)
		return nil, err
	}
	store.hasStarted = true
	return n, nil
}

func unlessBootstrapped(err error) error {
	if errors.Is(err, raft.ErrCantBootstrap) {
		return nil
	}
	return err
}

func (n *node) newRaft(config *raft.Config, fsm raft.FSM) {
	// Nothing of the adapter blocks during a start, so if the answer is taken before NewRaft returns,
	// the library waits for itself.
	n.host.Out.Panic = "NewRaft does not return"
	defer func() { n.host.Out.Panic = "" }()
	var err error
	if n.raft, err = raft.NewRaft(config, fsm, n.store, n.store, n.store, n.transport); err != nil {
		stopAfterStorageError(n.host, err)
		panic(err) // a refusal would skip the test
	}
	n.checkOlderSnapshot()
}

// stopAfterStorageError ends a start that an injected error has failed. The library does not always
// quote that error.
func stopAfterStorageError(host *goroutines.Host, err error) {
	if len(host.Out.Raised) > 0 {
		panic(fmt.Errorf("%w (%w)", err, protocol.ErrStorage))
	}
}

// checkOlderSnapshot is for a node that could not load its newest snapshot. Whitewater takes that one
// for its state, which is right only if the log leads there from the older one.
func (n *node) checkOlderSnapshot() {
	newest := n.store.newestSnapshot()
	if n.machine.restored >= newest.Index {
		return
	}
	if log := n.store.log.at(newest.Index); log == nil || log.Term != newest.Term {
		n.host.Out.Violate("start-loses-entries",
			"the node starts from its snapshot at %d, but its log lacks entry %d@%d of the snapshot that it could not load",
			n.machine.restored, newest.Index, newest.Term)
	}
}

// watchLeadership checks that NotifyCh tells of each gain and each loss of the leadership once.
func (n *node) watchLeadership() chan<- bool {
	notices := make(chan bool, 1)
	go func() {
		leads := false
		for notice := range notices {
			// During a shutdown, the library drops a notice for which the channel has no room.
			if notice == leads && n.raft.State() != raft.Shutdown {
				n.host.Out.Violate("repeats-notice", "NotifyCh gets %v, which changes nothing", notice)
			}
			leads = notice
		}
	}()
	return notices
}
