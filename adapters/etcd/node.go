package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/protocol"
)

var (
	errNotLeader = errors.New("this node is not the leader")
	errNoLeader  = errors.New("this node knows no leader")
	errSame      = errors.New("these are the members already")
	errIgnored   = errors.New("the library ignored it")
)

// forgetter is a RawNode from version 3.6 on.
type forgetter interface{ ForgetLeader() error }

// node is a RawNode and its storage, which has entries as soon as their write begins. Whitewater
// decides when they are durable.
type node struct {
	*raft.RawNode
	*raft.MemoryStorage
	id      int
	options protocol.Options
	random  *rand.Rand

	hard    hardState // what the disk held at the start
	members confState // as applied

	// The last Ready, and the status as of then. It belongs together with the entries.
	ready  raft.Ready
	status protocol.Status
	// By write that is not durable yet, oldest first: the messages that the node sends itself then.
	writes [][]message
	// Whether the simulator has set the present election timeout.
	isSet bool
	// For the next answer. The log and the view are wanted only if the node is verbose.
	failed    []protocol.Failed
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
		MemoryStorage: raft.NewMemoryStorage(),
		id:            call.ID,
		isVerbose:     call.Verbose,
		options:       call.Options,
		random:        rand.New(rand.NewPCG(call.Seed, 0)),
		members:       field(confStateOf(&call.Members)),
	}
	var applied uint64
	if s := call.Snapshot; s != nil {
		applied = s.Index
		must(n.ApplySnapshot(field(&pb.Snapshot{
			Data: []byte(s.Data),
			Metadata: field(&pb.SnapshotMetadata{
				Index: field(&s.Index), Term: field(&s.Term), ConfState: n.members,
			}),
		})))
	}
	for _, e := range call.Entries {
		must(n.Append([]entry{entryOf(&e)}))
	}
	n.hard = field(&pb.HardState{
		Term:   field(new(call.Term)),
		Vote:   field(new(idOf(call.Vote))),
		Commit: field(new(max(call.Commit, applied))),
	})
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
		Storage:                   n,
		Applied:                   applied,
		MaxSizePerMsg:             call.Options.BatchSizeMax,
		MaxInflightMsgs:           call.Options.InflightMax,
		CheckQuorum:               call.Options.CheckQuorum,
		PreVote:                   call.Options.PreVote,
		Logger:                    &raft.DefaultLogger{Logger: logger},
		DisableProposalForwarding: true, // clients find the leader themselves
	}
	if call.Options.LeaseReads {
		config.ReadOnlyOption = raft.ReadOnlyLeaseBased
	}
	configure(&config)
	var err error
	n.RawNode, err = raft.NewRawNode(&config)
	must(err)
	n.status = n.statusNow()
	n.timeout = private[int](n.RawNode, "randomizedElectionTimeout")
	n.elapsed = private[int](n.RawNode, "electionElapsed")
	n.pendingChange = private[uint64](n.RawNode, "pendingConfIndex")
	return n, nil
}

// InitialState is what the disk held at the start. The one of a MemoryStorage has no members unless
// there is a snapshot.
func (n *node) InitialState() (hardState, confState, error) {
	return n.hard, n.members, nil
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
		return n.change(&call.Members, call.Request)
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
		return n.Compact(call.Index)
	case "delivered":
		status := raft.SnapshotFailure
		if call.Arrived {
			status = raft.SnapshotFinish
		}
		n.ReportSnapshot(idOf(call.To), status)
	default:
		panic("unknown call " + call.Call)
	}
	return nil
}

// Take hands out what the library wants done, up to the next write. Without asynchronous writes, it
// must not be asked again before that write is durable.
func (n *node) Take(out *protocol.Output) {
	out.Status = &n.status
	for out.Write == nil && (*isAsync || len(n.writes) == 0) && n.HasReady() {
		n.take(out)
	}
	if !n.HasReady() {
		out.Progress = n.progress()
	}
	out.Failed, n.failed = n.failed, nil
	if n.isVerbose {
		out.Log, n.logged = n.logged, nil
		out.View = n.view()
	}
	if hasDrawn {
		n.drawTimeout()
	}
}

func (n *node) take(out *protocol.Output) {
	before := n.status
	n.ready = n.Ready()
	n.status = n.statusNow()
	out.Progress = n.progress()

	write := &protocol.Write{Entries: entriesFrom(n.ready.Entries)}
	if s := n.ready.Snapshot; !raft.IsEmptySnap(s) {
		must(n.ApplySnapshot(s))
		n.members = s.Metadata.ConfState
		write.Snapshot = &protocol.Snapshot{
			Index:   value(s.Metadata.Index),
			Term:    value(s.Metadata.Term),
			Members: membersFrom(n.members),
			Data:    string(s.Data),
		}
	}
	must(n.Append(n.ready.Entries))
	messages, afterWrite, afterApply := split(n.ready.Messages)
	// An asynchronous write with responses must be durable first, even if only the commit index is new.
	isAwaited := len(afterWrite) > 0 && n.status.Commit != before.Commit
	mustWrite := n.ready.MustSync || write.Snapshot != nil || isAwaited
	if mustWrite {
		out.Write = write
	}

	// A leader may send while it writes (thesis, section 10.2.1). Others may not, and neither may a
	// leader whose own vote is not durable yet.
	isLeader := before.Role == "leader" && n.status.Role == "leader" && before.Term == n.status.Term
	if mustWrite && !isLeader && !*isAsync {
		messages, afterWrite = nil, messages
	}
	for _, m := range messages {
		out.Messages = append(out.Messages, messageFrom(m))
	}
	var toItself []message
	for _, m := range afterWrite {
		if value(m.To) == idOf(n.id) {
			toItself = append(toItself, m)
		} else {
			out.MessagesAfterWrite = append(out.MessagesAfterWrite, messageFrom(m))
		}
	}

	for _, e := range n.ready.CommittedEntries {
		committed := entryFrom(e)
		if committed.Kind == "configuration" {
			change := &pb.ConfChangeV2{}
			must(decode(e.Data, change))
			n.members = field(n.ApplyConfChange(change))
			committed.Members = new(membersFrom(n.members))
		}
		out.Committed = append(out.Committed, committed)
	}
	n.stepAll(afterApply)
	for _, read := range n.ready.ReadStates {
		out.Reads = append(out.Reads, protocol.Read{Request: string(read.RequestCtx), Index: read.Index})
	}

	switch last := len(n.writes) - 1; {
	case mustWrite:
		n.writes = append(n.writes, toItself)
	case last >= 0:
		n.writes[last] = append(n.writes[last], toItself...)
	default:
		n.written(toItself)
	}
}

func (n *node) written(toItself []message) {
	if !*isAsync {
		n.Advance(n.ready)
	}
	n.stepAll(toItself)
}

func (n *node) stepAll(messages []message) {
	for _, m := range messages {
		_ = n.Step(m) // an error says that the message came too late
	}
}

// change proposes what leads from the present members to others. The library decides whether that
// takes a joint configuration.
func (n *node) change(to *protocol.Members, request string) error {
	now := membersFrom(n.members)
	var changes []string
	for _, id := range to.Voters {
		if !slices.Contains(now.Voters, id) {
			changes = append(changes, fmt.Sprint("v", idOf(id)))
		}
	}
	for _, id := range to.Learners {
		if !slices.Contains(now.Learners, id) {
			changes = append(changes, fmt.Sprint("l", idOf(id)))
		}
	}
	for _, id := range everyone(now) {
		if !slices.Contains(everyone(*to), id) {
			changes = append(changes, fmt.Sprint("r", idOf(id)))
		}
	}
	if len(changes) == 0 {
		return errSame // to the library, an empty change means the end of a joint one
	}
	parsed, err := pb.ConfChangesFromString(strings.Join(changes, " "))
	must(err)
	pending := *n.pendingChange
	err = n.ProposeConfChange(&pb.ConfChangeV2{Changes: parsed})
	if err == nil && *n.pendingChange == pending {
		why := "the library replaced it by an empty entry"
		n.failed = append(n.failed, protocol.Failed{Call: "change", Request: request, Why: why})
	}
	return err
}

func (n *node) transfer(to int) error {
	if n.statusNow().Leader != n.id {
		return errNotLeader // the library would pass it on
	}
	n.TransferLeader(idOf(to))
	if n.BasicStatus().LeadTransferee != idOf(to) {
		return errIgnored
	}
	return nil
}
