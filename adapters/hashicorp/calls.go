package main

// What an application asks of the library. The library decides what to refuse.

import (
	"errors"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/protocol"
)

// enqueueTimeout is how long a change may wait until the library is ready for it.
const enqueueTimeout = time.Second

func (n *node) Do(call *protocol.Call) error {
	switch call.Call {
	case "propose":
		return n.propose(call.Data)
	case "read":
		return n.read(call.Request)
	case "change":
		return n.change(call.Members)
	case "transfer":
		return n.raft.LeadershipTransferToServer(namesOf(call.To)).Error()
	case "snapshot":
		n.machine.offer(call.Snapshot)
		return n.raft.Snapshot().Error()
	case "compact":
		return errors.New("the library compacts only when it takes a snapshot")
	case "apply":
		n.machine.allow(uint64(call.Limit)) // -1 becomes the highest index
		return nil
	case "failStorage":
		n.store.failNext(call.Access, call.When)
		return nil
	case "shutdown":
		n.isToShutDown = true
		return n.raft.Shutdown().Error()
	case "operate":
		return n.operate(call)
	}
	panic("unknown call " + call.Call)
}

// propose also checks that the caller gets what the FSM has returned for its own entry.
func (n *node) propose(command string) error {
	future := n.raft.Apply([]byte(command), 0)
	if future.Error() != nil {
		return refusalOf(future)
	}
	if own := (response{future.Index(), command}); future.Response() != own {
		n.host.Out.Violate("other-response", "Apply returns %v instead of %v", future.Response(), own)
	}
	return nil
}

// refusalOf is nil if the entry may be in a log, because the next leader may still commit it.
func refusalOf(future raft.IndexFuture) error {
	err := future.Error()
	if errors.Is(err, raft.ErrLeadershipLost) || errors.Is(err, errStored) {
		return nil
	}
	if errors.Is(err, raft.ErrRaftShutdown) && future.Index() > 0 {
		return nil
	}
	return err
}

func (n *node) read(request string) error {
	if n.reading[request] {
		return nil
	}
	n.reading[request] = true
	defer delete(n.reading, request)
	index, err := n.readIndex()
	if err == nil {
		n.host.Out.Reads = append(n.host.Out.Reads, protocol.Read{Request: request, Index: index})
	}
	return err
}

// barrierIndex says how far the FSM has got when Barrier returns, because an application reads it then.
func (n *node) barrierIndex() (uint64, error) {
	future := n.raft.Barrier(0)
	if err := future.Error(); err != nil {
		return 0, err
	}
	return n.machine.applied + uint64(len(n.machine.nextNoOps(future.(raft.IndexFuture).Index()))), nil
}

// verifiedIndex follows section 6.4 of the thesis, for which the library offers CommitIndex and VerifyLeader.
func (n *node) verifiedIndex() (uint64, error) {
	for n.raft.State() == raft.Leader && n.store.termAt(n.raft.CommitIndex()) != n.raft.CurrentTerm() {
		time.Sleep(n.host.Tick)
	}
	index := n.raft.CommitIndex()
	term := n.store.termAt(index)
	if err := n.raft.VerifyLeader().Error(); err != nil {
		return 0, err
	}
	if n.raft.CurrentTerm() != term {
		return 0, raft.ErrLeadershipLost
	}
	return index, nil
}

// change finds the call that leads to these members. It holds only for the present ones.
func (n *node) change(want protocol.Members) error {
	have, index := membersOf(n.raft.GetConfiguration().Configuration()), n.store.configurationIndex()
	changed := slices.DeleteFunc(slices.Concat(have.Voters, have.Learners, want.Voters, want.Learners), func(id int) bool {
		return slices.Contains(have.Voters, id) == slices.Contains(want.Voters, id) &&
			slices.Contains(have.Learners, id) == slices.Contains(want.Learners, id)
	})
	if len(slices.Compact(changed)) != 1 {
		return errors.New("the library supports only single-server membership changes")
	}
	id, address := namesOf(changed[0])
	switch {
	case slices.Contains(want.Voters, changed[0]):
		return refusalOf(n.raft.AddVoter(id, address, index, enqueueTimeout))
	case !slices.Contains(want.Learners, changed[0]):
		return refusalOf(n.raft.RemoveServer(id, index, enqueueTimeout))
	case slices.Contains(have.Voters, changed[0]):
		return refusalOf(n.raft.DemoteVoter(id, index, enqueueTimeout))
	}
	return refusalOf(n.raft.AddNonvoter(id, address, index, enqueueTimeout))
}
