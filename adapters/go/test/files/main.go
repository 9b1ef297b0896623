// The example Raft on files, for adapters/files/check.sh. The first argument is the kit, and the second
// the step that the store leaves out. With a third one, the adapter declares unseen syncs.
package main

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"time"

	"whitewater/blocking"
	"whitewater/goroutines"
	"whitewater/protocol"
	"whitewater/raft"
)

func main() {
	about := protocol.About{
		Protocol: 5,
		Name:     "raft.go with files",
		Version:  "1",
		Reports:  []string{"status"},
		Options:  []string{"electionTimeoutTicksMax"},
	}
	if len(os.Args) > 3 {
		about.UnseenSyncs = "its store"
	}
	if os.Args[1] == "blocking" {
		blocking.Run(about, func(host *blocking.Host, call *protocol.Call) (blocking.Library, error) {
			return start(call, host.Folder(), host.Send, host.Apply), nil
		})
		return
	}
	goroutines.Run(about, func(host *goroutines.Host, call *protocol.Call) (goroutines.Library, error) {
		n := start(call, host.Folder(), func(m protocol.Message) { host.Send(m, nil) }, host.Apply)
		go func() {
			for range time.Tick(host.Tick) {
				n.server.Tick()
			}
		}()
		return n, nil
	})
}

type node struct{ server *raft.Server }

func start(call *protocol.Call, folder string, send func(protocol.Message), apply func(protocol.Entry)) node {
	random := rand.New(rand.NewPCG(call.Seed, 0))
	least, most := call.Options.ElectionTimeoutTicksMin, call.Options.ElectionTimeoutTicksMax
	files := &store{folder: folder, omitted: os.Args[2]}
	return node{raft.New(raft.Config{
		ID:             call.ID,
		Members:        call.Members.Voters,
		HeartbeatTicks: call.Options.HeartbeatTicks,
		ElectionTicks:  func() int { return least + random.IntN(most-least+1) },
		Save:           files.save,
		Send:           func(m raft.Message) { send(protocol.Message{To: m.To, Body: must(json.Marshal(m))}) },
		Apply: func(entry raft.Entry) {
			if !entry.IsNoOp {
				apply(protocol.Entry{Data: entry.Command})
			}
		},
	}, files.load())}
}

func (n node) Do(call *protocol.Call) error {
	switch call.Call {
	case "tick":
		n.server.Tick()
	case "step":
		n.Serve(call.Body)
	case "propose":
		return n.server.Propose(call.Data)
	}
	return nil
}

func (n node) Serve(request []byte) protocol.Message {
	var m raft.Message
	check(json.Unmarshal(request, &m))
	n.server.Receive(m)
	return protocol.Message{}
}

func (n node) Status() protocol.Status {
	return protocol.Status{Role: n.server.Role, Term: n.server.Term, Leader: n.server.Leader}
}

func (n node) Report(out *protocol.Output) {
	status := n.Status()
	out.Status = &status
}
