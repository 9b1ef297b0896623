// Runs a Raft in the shape of a university lab in Whitewater. To test yours, change the folder raft.
// This file needs no change, unless your leaders append a no-op.
package main

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"whitewater/goroutines"
	"whitewater/lab/harness"
	"whitewater/lab/raft"
	"whitewater/protocol"
)

// How long a call waits for its reply.
const callTimeout = 10 * raft.ElectionTimeout

func main() {
	goroutines.Run(protocol.About{
		Protocol: 5,
		FailOn:   "convention",
		Name:     "lab raft",
		Version:  "1",
		Can:      []string{},
		Options:  []string{},
		Fixed:    map[string]bool{"noOp": false},
		Contract: &protocol.Contract{HeartbeatsPerTimeout: int(raft.ElectionTimeout / raft.HeartbeatInterval)},
	}, start)
}

type node struct {
	host *goroutines.Host
	raft *raft.Raft
	// As they were saved last.
	state []byte
	log   []protocol.Entry
	saves int // under way
	last  protocol.Status
}

type request struct {
	Method string
	Args   json.RawMessage
}

func start(host *goroutines.Host, call *protocol.Call) (goroutines.Library, error) {
	host.Jitter()
	host.Tick = raft.ElectionTimeout / time.Duration(call.Options.ElectionTimeoutTicksMin)
	n := &node{host: host, state: stateOf(call), log: call.Entries}
	peers := make([]*harness.ClientEnd, len(call.Members.Voters))
	for to := range peers {
		if !slices.Contains(call.Members.Voters, to) || call.ID >= len(peers) {
			return nil, errors.New("in a lab, all servers are voters, and are numbered from 0")
		}
		peers[to] = harness.NewClientEnd(func(method string, args, reply any) bool {
			return n.call(to, method, args, reply)
		})
	}
	applyCh := make(chan harness.ApplyMsg)
	go n.apply(applyCh)
	n.raft = raft.Make(peers, call.ID, harness.NewPersister(n.state, n.save), applyCh)
	return n, nil
}

// stateOf returns the bytes that the node saved, unless the test has put something else on its disk.
func stateOf(call *protocol.Call) []byte {
	saved, term, vote, log := must(base64.StdEncoding.DecodeString(call.State)), uint64(0), -1, []protocol.Entry{}
	if len(saved) > 0 {
		term, vote, log = raft.ReadState(saved)
	}
	if term == call.Term && vote == call.Vote && slices.Equal(log, call.Entries) {
		return saved
	}
	return raft.WriteState(call.Term, call.Vote, call.Entries)
}

// save stores the bytes, and tells the checks how they differ from the last ones.
func (n *node) save(state []byte) {
	// Many solutions save on every heartbeat. Writing unchanged state would only delay the node.
	if bytes.Equal(state, n.state) {
		return
	}
	n.state = state
	n.saves++
	defer func() { n.saves-- }()
	n.host.Store(func() protocol.Write {
		term, vote, log := raft.ReadState(state)
		same := 0
		for same < min(len(log), len(n.log)) && log[same] == n.log[same] {
			same++
		}
		write := protocol.Write{Term: &term, Vote: &vote, Entries: log[same:], State: base64.StdEncoding.EncodeToString(state)}
		if same == len(log) && same < len(n.log) {
			write.Truncate = uint64(same + 1)
		}
		n.log = log
		return write
	})
}

// apply takes the command from the channel, and only the term from the log.
func (n *node) apply(applyCh chan harness.ApplyMsg) {
	for message := range applyCh {
		if !message.CommandValid {
			continue
		}
		if message.CommandIndex < 1 || message.CommandIndex > len(n.log) {
			panic(fmt.Sprintf("it applied entry %d, but has saved only %d entries", message.CommandIndex, len(n.log)))
		}
		entry := n.log[message.CommandIndex-1]
		entry.Data, _ = message.Command.(string)
		n.host.Out.Committed = append(n.host.Out.Committed, entry)
	}
}

func (n *node) call(to int, method string, args, reply any) bool {
	message := raft.DescribeRequest(args)
	message.To, message.Body = to, must(json.Marshal(request{method, must(json.Marshal(args))}))
	body, err := n.host.Call(message, callTimeout)
	if err == nil {
		decode(body, reply)
	}
	return err == nil
}

// Serve runs the method that a peer has called.
func (n *node) Serve(body []byte) protocol.Message {
	var called request
	decode(body, &called)
	method := reflect.ValueOf(n.raft).MethodByName(strings.TrimPrefix(called.Method, "Raft."))
	if !method.IsValid() {
		panic("there is no method " + called.Method)
	}
	args, reply := reflect.New(method.Type().In(0).Elem()), reflect.New(method.Type().In(1).Elem())
	decode(called.Args, args.Interface())
	asked := raft.DescribeRequest(args.Interface())
	method.Call([]reflect.Value{args, reply})
	message := raft.DescribeReply(asked, reply.Interface())
	// Some solutions reply with the term from before the request. Neither term tells the caller more.
	message.Term = max(message.Term, asked.Term)
	message.Body = must(json.Marshal(reply.Interface()))
	return message
}

// Do gets only `propose`, because Can is empty.
func (n *node) Do(call *protocol.Call) error {
	if _, _, isLeader := n.raft.Start(call.Data); !isLeader {
		return errors.New("only a leader takes commands")
	}
	return nil
}

func (n *node) Report(out *protocol.Output) {
	status := n.raft.Status()
	// In a save, a node may have its new term and still its old role and leader. Its lock hides that.
	if n.saves > 0 && status.Role == "leader" && (status.Term != n.last.Term || n.last.Role == "follower") {
		status.Role, status.Leader = "follower", -1
	}
	n.last = status
	out.Status = &status
}

func decode(data []byte, value any) { must(0, json.Unmarshal(data, value)) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
