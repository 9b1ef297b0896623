// The adapter. It connects the small Raft in the folder raft, as a black box. To connect your library,
// call that instead. README.md says how to report more.
package main

import (
	"encoding/json"
	"math/rand/v2"

	"whitewater/blocking"
	"whitewater/protocol"
	"whitewater/raft"
)

func main() {
	blocking.Run(protocol.About{
		Protocol: 5,
		Name:     "raft.go",
		Version:  "1",
		Reports:  []string{},
		Options:  []string{"electionTimeoutTicksMax"},
	}, start)
}

type node struct{ server *raft.Server }

// start creates a node from its persisted state, with Whitewater as its storage and its network.
func start(host *blocking.Host, call *protocol.Call) (blocking.Library, error) {
	// Random choices must depend on nothing but the seed.
	random := rand.New(rand.NewPCG(call.Seed, 0))
	least, most := call.Options.ElectionTimeoutTicksMin, call.Options.ElectionTimeoutTicksMax
	saved := raft.State{Vote: raft.Nobody}
	if call.State != "" {
		decode([]byte(call.State), &saved)
	}
	return node{raft.New(raft.Config{
		ID:             call.ID,
		Members:        call.Members.Voters,
		HeartbeatTicks: call.Options.HeartbeatTicks,
		ElectionTicks:  func() int { return least + random.IntN(most-least+1) },
		Save: func(state raft.State, news []raft.Entry) {
			host.Store(protocol.Write{State: string(encode(state))})
		},
		Send: func(m raft.Message) {
			host.Send(protocol.Message{To: m.To, Body: encode(m)})
		},
		Apply: func(entry raft.Entry) {
			if !entry.IsNoOp {
				host.Apply(protocol.Entry{Data: entry.Command})
			}
		},
	}, saved)}, nil
}

// Do makes a call to the library. An error means that the library rejects the call.
func (n node) Do(call *protocol.Call) error {
	switch call.Call {
	case "tick":
		n.server.Tick()
	case "step":
		var m raft.Message
		decode(call.Body, &m)
		n.server.Receive(m)
	case "propose":
		return n.server.Propose(call.Data)
	default:
		panic("the adapter does not know the call " + call.Call)
	}
	return nil
}

func encode(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic("cannot encode: " + err.Error())
	}
	return data
}

func decode(data []byte, value any) {
	if err := json.Unmarshal(data, value); err != nil {
		panic("cannot decode: " + err.Error())
	}
}
