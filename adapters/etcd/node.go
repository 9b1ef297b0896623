package main

import (
	"errors"
	"io"
	"log"
	"math"
	"math/rand/v2"
	"os"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/protocol"
)

var (
	errNotLeader = errors.New("this node is not the leader")
	errNoLeader  = errors.New("this node does not know the leader")
	errSame      = errors.New("the configuration would not change")
	errIgnored   = errors.New("the library ignored the request")
)

// forgetter is a RawNode from version 3.6 on.
type forgetter interface{ ForgetLeader() error }

// node is a RawNode and its host.
type node struct {
	*raft.RawNode
	*storage
	id      int
	options protocol.Options
	random  *rand.Rand
	// The settings that the host has to know.
	isAsync, forwards, usesOldChanges bool

	// The committed entries that wait, oldest first, and the last index that may be applied.
	unapplied []batch
	limit     uint64
	// The index of a compaction that waits, or 0.
	compactTo uint64
	// The target of the transfer that was under way after the last call.
	transferee uint64

	// What the application knows from Ready.SoftState, and Config.MaxCommittedSizePerReady.
	soft          raft.SoftState
	committedSize int

	// The last Ready, and the status as of then. It belongs together with the entries.
	ready  raft.Ready
	status protocol.Status
	// By write that is not durable yet, oldest first: the messages that the node sends itself then.
	writes [][]message
	// Whether the simulator has set the present election timeout.
	isSet bool
	// For the next answer. The log and the view are wanted only if the node is verbose.
	failed    []protocol.Failed
	broken    protocol.Output // only its Violations
	logged    lines
	isVerbose bool

	// Private fields of the library: the election timeout, the ticks since its start, and up to where
	// entries must be applied before the next change of members.
	timeout, elapsed *int
	pendingChange    *uint64
}

// start makes a node from what its disk holds.
func start(call *protocol.Call) (protocol.Node, error) {
	n := &node{
		storage:        openStorage(call),
		id:             call.ID,
		isVerbose:      call.Verbose,
		options:        call.Options,
		random:         rand.New(rand.NewPCG(call.Seed, 0)),
		limit:          math.MaxUint64,
		forwards:       call.Setting("forwarding") == 1,
		usesOldChanges: call.Setting("oldChanges") == 1,
		committedSize:  call.Setting("maxCommittedSizePerReady"),
	}
	logger := log.New(io.Discard, "", 0)
	if *withLog {
		logger.SetOutput(os.Stderr)
	} else if call.Verbose {
		logger.SetOutput(&n.logged)
	}
	config := raft.Config{
		ID:                        idOf(call.ID),
		ElectionTick:              call.Options.ElectionTimeoutTicksMin,
		HeartbeatTick:             call.Options.HeartbeatTicks,
		Storage:                   n.storage,
		Applied:                   appliedOf(call),
		MaxSizePerMsg:             call.Options.BatchSizeMax,
		MaxInflightMsgs:           call.Options.InflightMax,
		CheckQuorum:               call.Options.CheckQuorum,
		PreVote:                   call.Options.PreVote,
		Logger:                    &raft.DefaultLogger{Logger: logger},
		DisableProposalForwarding: !n.forwards,
		MaxCommittedSizePerReady:  uint64(n.committedSize),
		MaxUncommittedEntriesSize: uint64(call.Setting("maxUncommittedEntriesSize")),
	}
	if call.Options.LeaseReads {
		config.ReadOnlyOption = raft.ReadOnlyLeaseBased
	}
	n.configure(&config, call)
	var err error
	n.RawNode, err = raft.NewRawNode(&config)
	must(err)
	n.status = n.statusNow()
	n.status.Members = n.membersInUse()
	n.timeout = private[int](n.RawNode, "randomizedElectionTimeout")
	n.elapsed = private[int](n.RawNode, "electionElapsed")
	n.pendingChange = private[uint64](n.RawNode, "pendingConfIndex")
	return n, nil
}

// Do makes a call to the library.
func (n *node) Do(call *protocol.Call) error {
	hasDrawn = false
	switch call.Call {
	case "tick":
		n.Tick()
		// A pre-candidate keeps its timeout for the next attempt. That must not be the one that the
		// simulator has set.
		if n.isSet && *n.elapsed == 0 {
			hasDrawn = true
		}
	case "step":
		m := &pb.Message{}
		must(decode(call.Body, m))
		return n.Step(field(m))
	case "written":
		if len(n.writes) == 0 {
			return nil // the simulator may say so without knowing
		}
		toItself := n.writes[0]
		n.writes = n.writes[1:]
		n.written(toItself)
	case "propose":
		return n.Propose([]byte(call.Data))
	case "change":
		return n.change(call)
	case "read":
		n.ReadIndex([]byte(call.Request))
		if n.statusNow().Leader < 0 {
			return errNoLeader // the library has dropped it
		}
	case "transfer":
		return n.transfer(call.To)
	case "campaign":
		if call.Force {
			// The library's only way to force an election is the message of a transfer.
			return n.Step(field(&pb.Message{Type: field(new(pb.MsgTimeoutNow)), To: field(new(idOf(n.id)))}))
		}
		return n.Campaign()
	case "forgetLeader":
		must(any(n.RawNode).(forgetter).ForgetLeader())
		if n.statusNow().Leader >= 0 {
			return errIgnored
		}
	case "timeout":
		*n.timeout = call.Ticks
		n.isSet = true
	case "snapshot":
		s := call.Snapshot
		_, err := n.CreateSnapshot(s.Index, confStateOf(&s.Members), []byte(s.Data))
		return err
	case "compact":
		return n.compact(call.Index)
	case "delivered":
		status := raft.SnapshotFailure
		if call.Arrived {
			status = raft.SnapshotFinish
		}
		n.ReportSnapshot(idOf(call.To), status)
	case "unreachable":
		n.ReportUnreachable(idOf(call.To))
	case "apply":
		// Without asynchronous writes, the library cannot be told that entries wait.
		if n.isAsync {
			n.limit = uint64(call.Limit) // -1 becomes the highest index
		}
	case "failStorage":
		n.failsNextRead = true
	case "operate":
		return n.operate(call.Name)
	default:
		panic("unknown call " + call.Call)
	}
	return nil
}
