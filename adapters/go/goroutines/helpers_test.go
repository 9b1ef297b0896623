//go:build simgo

package goroutines

import (
	"os"
	"os/exec"
	"testing"
	"time"

	"whitewater/protocol"
)

// programs run in a process of their own.
var programs = map[string]func(){}

func TestMain(m *testing.M) {
	if limit, err := time.ParseDuration(os.Getenv("CALL_TIME_MAX")); err == nil {
		CallTimeMax = limit
	}
	TakeOverRuntime(endStuckNodes)
	if program := programs[os.Getenv("PROGRAM")]; program != nil {
		program()
		return
	}
	m.Run()
}

func outputOf(program string, variables ...string) (string, error) {
	command := exec.Command(os.Args[0])
	command.Env = append(variables, "PROGRAM="+program)
	// No goroutine would empty a pipe while this runtime waits, and on Windows one holds only 4 kB.
	file, err := os.CreateTemp("", "output")
	if err != nil {
		return "", err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	command.Stdout, command.Stderr = file, file
	err = command.Run()
	output, _ := os.ReadFile(file.Name())
	return string(output), err
}

// toy is a library that runs a function for each call, and answers a request with its body.
type toy func() error

func (t toy) Do(*protocol.Call) error { return t() }
func (toy) Report(*protocol.Output)   {}
func (toy) Serve(request []byte) protocol.Message {
	return protocol.Message{Kind: "other", Body: request}
}

// startToy starts a node whose ticks are 100 ms.
func startToy(seed uint64, do func(*Host) error) *node {
	start := func(host *Host, _ *protocol.Call) (Library, error) {
		return toy(func() error { return do(host) }), nil
	}
	options := protocol.Options{ElectionTimeoutTicksMin: 10}
	return startNode(start, &protocol.Call{Call: "start", Seed: seed, Options: options, Verbose: true})
}

func (n *node) call(name string, body ...byte) (out protocol.Output) {
	if err := n.Do(&protocol.Call{Call: name, Data: "x", Body: body}); err != nil {
		panic(err)
	}
	n.Take(&out)
	return out
}
