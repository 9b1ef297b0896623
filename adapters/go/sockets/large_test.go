//go:build simgo

package sockets

// What large servers do, on small ones.

import (
	"fmt"
	"hash/maphash"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"time"
	_ "unsafe"

	"whitewater/protocol"
)

//go:linkname fastrand runtime.fastrand
func fastrand() uint32

//go:linkname fastrandn runtime.fastrandn
func fastrandn(uint32) uint32

//go:linkname fastrand64 runtime.fastrand64
func fastrand64() uint64

func TestTheRuntimesRandomNumbersDifferWithinACall(t *testing.T) {
	draw := each(func(string) any {
		all := func() [4]any { return [4]any{fastrand(), fastrandn(1 << 30), fastrand64(), maphash.MakeSeed()} }
		a, b := all(), all()
		return fmt.Sprint(a[0] != b[0], a[1] != b[1], a[2] != b[2], a[3] != b[3], a)
	})
	first := newCluster(t, draw).do(0, "x")
	newCluster(t, draw).do(0, "x").expect(first.results...)
	first.expect("true true true true")
}

var pool sync.Pool

func TestEachNodeHasItsOwnPool(t *testing.T) {
	c := newCluster(t, each(func(item string) any {
		//lint:ignore SA6002 The test compares the items, and their cost does not matter.
		defer pool.Put(item)
		return pool.Get()
	}))
	c.do(0, "a").do(1, "b").do(0, "c").expect("<nil>", "<nil>", "a")
	c.start(0)
	c.do(0, "d").expect("<nil>")
}

var tokens = make(chan int, 2)

func init() { tokens <- 1; tokens <- 2 }

func TestEachNodeGetsTheTokensOfAChannel(t *testing.T) {
	c := newCluster(t, each(func(string) any { return <-tokens }), &tokens)
	c.do(0, "x").do(0, "x").do(0, "waits").do(1, "x").expect("1", "2", "1")
	c.start(0)
	c.do(0, "x").expect("1")
}

var _, journalError = net.ListenUnixgram("unixgram", &net.UnixAddr{Net: "unixgram"})

func TestAProbeOfTheMachineGetsAnOrdinaryAnswer(t *testing.T) {
	absent := t.TempDir() + "/absent"
	editServer = func(s *Server) { s.Addresses = func(id int) []string { return []string{fmt.Sprint("n", id, ":1")} } }
	defer func() { editServer = func(*Server) {} }()
	c := newCluster(t, each(func(probe string) any {
		switch probe {
		case "init":
			return journalError
		case "addresses":
			return must(net.InterfaceAddrs())
		case "interfaces":
			return fmt.Sprint(len(must(net.Interfaces())), must(must(net.InterfaceByName("eth0")).Addrs()))
		}
		_, err := net.Dial("unix", absent)
		return err
	}))
	c.do(0, "init").do(0, "dial").expect("socket: address family not supported", "connect: no such file or directory")
	c.do(0, "addresses").do(1, "interfaces").expect("[127.0.0.1/8 198.18.0.1/32]", "2 [198.18.0.2/32]")
}

func TestAStoreBehindALockIsUnknownWhileThatIsHeld(t *testing.T) {
	c := newClusterOf(t, func(*Server) {}, func(_ *Host, node *Node) {
		var lock sync.Mutex
		store := map[string]string{}
		node.Store = func() map[string]string {
			lock.Lock()
			defer lock.Unlock()
			return store
		}
		node.Get = func(value string) (string, error) {
			lock.Lock()
			defer lock.Unlock()
			time.Sleep(50 * time.Millisecond)
			store["x"] = value
			return "", nil
		}
	})
	c.expectViews(`"store":{}`, `"store":{}`)
	c.get(0, "1").expectViews(`"isStoreUnknown":true`)
	c.tick(2).expectViews(`"store":{"x":"1"}`)
}

func TestATwinOnlyReadsTheFilesUnlessItIsOfTheSample(t *testing.T) {
	viewOfFiles := func(term int) View {
		return View{Role: "follower", Term: term, Commit: len(must(os.ReadDir(".")))}
	}
	c := newClusterOf(t, func(s *Server) {
		s.RecoveryFiles, s.Recover = []string{"log"}, func(*Host) View { return viewOfFiles(1) }
	}, func(_ *Host, node *Node) {
		view := viewOfFiles(2)
		node.View = func() View { return view }
		node.Get = func(name string) (string, error) { return "", os.WriteFile(name, []byte("x"), 0o600) }
	})
	c.get(0, "log").written(0).get(0, "db").written(0).views = nil
	startTwin := func(call protocol.Call) *cluster {
		c.starts++
		call.Call, call.Node, call.Twin, call.Choices = "start", c.starts, true, &protocol.Choices{}
		call.Members.Voters, call.Options.ElectionTimeoutTicksMin = []int{0}, 10
		c.results = nil
		c.ask(1, call)
		return c
	}
	startTwin(protocol.Call{State: c.disks[0]}).expectViews(`"term":1,"vote":"","commit":1`)
	startTwin(protocol.Call{Digest: c.digest}).expectViews(`"term":1,"vote":"","commit":1`)
	startTwin(protocol.Call{State: c.disks[0], IsWhole: true}).expectViews(`"term":2,"vote":"","commit":2`)
	startTwin(protocol.Call{Digest: "forgotten"}).expect("refused: the kit has forgotten")

	whole := 0
	for range 80 {
		c.start(0)
		for c.killStates = nil; len(c.results) < 20; {
			c.get(0, "db").written(0)
		}
		c.results = nil
		if count := len(c.killStates); count > 1 || count == 1 && !c.killStates[0].IsWhole {
			t.Fatalf("the changes of a file that Recover does not read led to %v", c.killStates)
		}
		whole += len(c.killStates)
	}
	if whole == 0 || whole > 20 {
		t.Errorf("%d of 80 lives had a whole twin", whole)
	}
}

func TestAWrongDeclarationOfALargeServerIsNamed(t *testing.T) {
	recoverNothing := func(*Host) View { return View{} }
	for want, server := range map[string]Server{
		"needs both Recover and":       {Reads: "log", Recover: recoverNothing},
		"malformed pattern":            {Reads: "log", Recover: recoverNothing, RecoveryFiles: []string{"["}},
		"needs Reads":                  {Recover: recoverNothing, RecoveryFiles: []string{"log"}},
		"needs the names of":           {Reads: "log", DecodeBody: decodeLines},
		"one of Decode and DecodeBody": {Reads: "log", DecodeBody: decodeLines, Decode: decodeSized},
	} {
		if got := server.viewMistake(); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
