//go:build simgo && linux && (amd64 || arm64)

package sockets

// What the table of behaviours cannot show: costs in messages, Start, initializers and the log.

import (
	"math/rand"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

func TestADialWaitsOnlyForAPortThatIsInDoubt(t *testing.T) {
	c := newCluster(t, usual)
	c.do(0, "rpc n1:9000").hop().hop().hop().expect()
	c.hop().expect("hello from n1")
	c.do(0, "rpc n1:9000").hop().hop().expect("hello from n1")
	c.do(0, "rpc n1:9000").lose().expect("read: connection reset")
	c.do(0, "rpc n1:9000").lose().expect("connect: no route to host")
	c.do(0, "get n1:8001").hop().hop().expect("request 1 of n1")
}

func TestDialsOfASilentPeerShareOneHandshakeAndRepeatIt(t *testing.T) {
	c := newCluster(t, usual)
	if sent := c.do(0, "rpc n1:9000").do(0, "rpc n1:9000").take(); len(sent) != 1 {
		t.Errorf("sent %v", sent)
	}
	c.tick(7).expect("hello from n1", "hello from n1")
}

func TestStartMayDialAPeer(t *testing.T) {
	newCluster(t, stream).do(0, "a").do(0, "close").hop().expect("1", "nil", "read <a>")
}

func TestSeedsThatWouldTieElectionsAreIgnored(t *testing.T) {
	c := newCluster(t, func(*Host) func(string) any {
		atStart := rand.New(rand.NewSource(1))
		return func(seed string) any {
			if seed == "fixed" {
				return atStart.Int()
			}
			return rand.New(rand.NewSource(time.Now().Unix())).Int()
		}
	})
	if drawn := c.do(0, "fixed").do(1, "fixed").do(0, "time").do(1, "time").results; len(slices.Compact(drawn)) != 4 {
		t.Errorf("drew %q", drawn)
	}
}

func TestANodeHasItsOwnNameAndNoRealSignalsOrSleeps(t *testing.T) {
	calls := map[string]func() any{
		"name":   func() any { return must(net.LookupCNAME(must(os.Hostname()))) },
		"signal": func() any { return syscall.Kill(os.Getpid(), syscall.SIGCONT) },
		"sleep":  func() any { return syscall.Nanosleep(&syscall.Timespec{}, nil) },
	}
	c := newCluster(t, each(func(name string) any { return calls[name]() }))
	c.do(1, "name").expect("n1.")
	c.do(0, "signal").expect("a signal is not simulated, at choices_test.go:")
	c.do(1, "sleep").expect("a sleep by a direct system call is not simulated, at choices_test.go:")
}

var _ = os.Getenv("LISTENS") != "" && must(net.Listen("tcp", "localhost:0")) != nil

func TestAnInitializerCannotUseTheRealNetwork(t *testing.T) {
	command := exec.Command(os.Args[0], "-test.list=none")
	command.Env = []string{"LISTENS=1", "TMPDIR=" + t.TempDir()}
	said, err := command.CombinedOutput()
	if err == nil || !strings.Contains(string(said), "the network is used outside of a node, at choices_test.go:") {
		t.Errorf("got %q and %v", said, err)
	}
}

func TestTheLogNamesARealFileThatTheNodeLacks(t *testing.T) {
	inProject(t, func() {})
	c := newCluster(t, each(func(name string) any {
		_, err := os.ReadFile(name)
		return err
	}))
	c.isVerbose = true
	c.start(0)
	c.do(0, "data/log").do(0, "data/log").do(0, "other").expect("no such file", "no such file", "no such file")
	if len(c.log) != 1 || !strings.Contains(c.log[0], "does not see the real data/log") {
		t.Errorf("the log is %q", c.log)
	}
}
