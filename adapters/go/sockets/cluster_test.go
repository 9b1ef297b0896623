//go:build simgo

package sockets

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/protocol"
)

// cluster plays Whitewater's part for two nodes, which run in another process.
type cluster struct {
	*testing.T
	calls     *json.Encoder
	answers   *json.Decoder
	starts    int
	handles   [2]int
	disks     [2]string
	isWriting [2]bool
	flying    []protocol.Message
	results   []string
	log       []string
	// For the next start.
	isVerbose bool
	views     []protocol.Raft
	// Of any node.
	digest     string
	killStates []protocol.KillState
}

// A program starts a node, and returns what the node does with a command.
type program func(host *Host) func(command string) any

func newCluster(t *testing.T, start program, perNode ...any) *cluster {
	if os.Getenv("IS_ADAPTER") != "" {
		runAdapter(start, perNode)
	}
	command := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	command.Env, command.Stderr = []string{"IS_ADAPTER=1"}, os.Stderr
	input, output := must(command.StdinPipe()), must(command.StdoutPipe())
	must(0, command.Start())
	t.Cleanup(func() {
		input.Close()
		must(0, command.Wait())
	})
	c := &cluster{T: t, calls: json.NewEncoder(input), answers: json.NewDecoder(output)}
	c.start(0)
	c.start(1)
	return c
}

// listedFiles is Server.Files. Each adapter runs only one test.
var listedFiles []string

var editServer = func(*Server) {}

func runAdapter(start program, perNode []any) {
	server := Server{
		PowerCuts:       false,
		About:           protocol.About{Can: []string{"reads"}},
		ElectionTimeout: time.Second,
		Heartbeat:       100 * time.Millisecond,
		Addresses:       func(id int) []string { return []string{fmt.Sprint("localhost:800", id)} },
		RequestTimeout:  30 * time.Millisecond,
		PerNode:         perNode,
		Files:           listedFiles,
		Start: func(host *Host) Node {
			do := start(host)
			return Node{
				Propose: func(command string) error {
					result := do(command)
					host.Apply(fmt.Sprint(result))
					if result == errRejected {
						return errRejected
					}
					return nil
				},
				Read: func() error {
					err, _ := do("read").(error)
					return err
				},
				Status: func() (string, int) { return "follower", 0 },
			}
		},
	}
	editServer(&server)
	Run(server)
	os.Exit(0)
}

var errRejected = fmt.Errorf("rejected")

func (c *cluster) start(id int) {
	if c.handles[id] != 0 {
		c.call(id, protocol.Call{Call: "stop"})
	}
	c.starts++
	c.handles[id] = c.starts
	c.call(id, protocol.Call{
		Call: "start", ID: id, Seed: uint64(c.starts), State: c.disks[id], Choices: &protocol.Choices{}, Verbose: c.isVerbose,
		Members: protocol.Members{Voters: []int{0, 1}}, Options: protocol.Options{ElectionTimeoutTicksMin: 10},
	})
}

func (c *cluster) call(id int, call protocol.Call) {
	call.Node, call.Nodes, call.Count = c.handles[id], c.handles[id:id+1], 1
	c.ask(id, call)
}

func (c *cluster) ask(id int, call any) {
	var answer struct {
		protocol.Output
		Outputs []protocol.Output
	}
	must(0, c.calls.Encode(call))
	must(0, c.answers.Decode(&answer))
	for _, out := range append(answer.Outputs, answer.Output) {
		c.flying, c.results = append(c.flying, out.Messages...), append(c.results, out.Applied...)
		c.log = append(c.log, out.Log...)
		if out.InKit {
			out.AdapterError = "in the kit: " + out.AdapterError
		}
		for kind, text := range map[string]string{"panic": out.Panic, "mistake": out.AdapterError, "refused": out.Refused} {
			if text != "" {
				c.results = append(c.results, kind+": "+text)
			}
		}
		if len(out.Raised) > 0 {
			c.results = append(c.results, "raised")
		}
		for _, answer := range out.Answers {
			c.results = append(c.results, answer.Value+answer.Error)
		}
		if out.Raft != nil {
			c.views = append(c.views, *out.Raft)
		}
		for _, violation := range out.Violations {
			c.results = append(c.results, violation.Rule)
		}
		if len(out.Reads)+len(out.Failed) > 0 {
			c.results = append(c.results, fmt.Sprint(len(out.Reads), " served, ", len(out.Failed), " failed"))
		}
		if out.Write != nil {
			c.disks[id], c.isWriting[id], c.digest = out.Write.State, true, out.Write.Digest
		}
		c.killStates = append(c.killStates, out.KillStates...)
	}
}

func (c *cluster) do(id int, command string) *cluster {
	c.call(id, protocol.Call{Call: "propose", Data: command})
	return c
}

func (c *cluster) take() (messages []protocol.Message) {
	messages, c.flying = c.flying, nil
	return messages
}

// hop delivers the messages that are under way.
func (c *cluster) hop() *cluster {
	for _, message := range c.take() {
		c.call(message.To, protocol.Call{Call: "step", Body: message.Body})
	}
	return c
}

// written confirms each write of a node, until it begins no other.
func (c *cluster) written(id int) *cluster {
	for c.isWriting[id] {
		c.isWriting[id] = false
		c.call(id, protocol.Call{Call: "written"})
	}
	return c
}

func (c *cluster) lose() *cluster {
	for _, message := range c.take() {
		c.call(1-message.To, protocol.Call{Call: "lost", Body: message.Body})
	}
	return c
}

func (c *cluster) tick(count int) *cluster {
	for range count {
		c.hop().call(0, protocol.Call{Call: "tick"})
		c.call(1, protocol.Call{Call: "tick"})
	}
	return c
}

// expect takes the results so far, each of which must contain its part.
func (c *cluster) expect(parts ...string) {
	c.Helper()
	if !slices.EqualFunc(c.results, parts, strings.Contains) {
		c.Errorf("got %q, want %q", c.results, parts)
	}
	c.results = nil
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
