//go:build simgo

package sockets

import (
	"bytes"
	"encoding/gob"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/protocol"
)

func each(do func(command string) any) program { return func(*Host) func(string) any { return do } }

var portFlag = flag.Int("port", 0, "")

func TestAUsualMainRunsInEachNode(t *testing.T) {
	c := newCluster(t, func(host *Host) func(string) any {
		os.Args = []string{"server", fmt.Sprint("-id=", host.ID), fmt.Sprint("-port=800", host.ID)}
		os.Setenv("NAME", fmt.Sprint("n", host.ID))
		id := flag.Int("id", 0, "")
		flag.Parse()
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
		go fmt.Scanln()
		time.Sleep(5 * time.Second)
		return func(string) any { return fmt.Sprintln(*id, *portFlag, os.Getenv("NAME")) }
	})
	c.do(0, "x").do(1, "x").expect("0 8000 n0", "1 8001 n1")
}

var global = struct {
	sync.Mutex
	group sync.WaitGroup
	seen  map[string]bool
	turns chan bool
}{seen: map[string]bool{}, turns: make(chan bool)}

func TestPerNodeVariablesHaveTheirOwnLocksMapsAndChannels(t *testing.T) {
	c := newCluster(t, each(func(command string) any {
		if command == "go" {
			global.turns <- true
			global.turns <- true
			global.group.Wait()
			return global.seen
		}
		global.group.Add(1)
		defer global.group.Done()
		global.Lock()
		defer global.Unlock()
		global.seen[command] = <-global.turns
		return "done"
	}), &global)
	c.do(0, "a").do(0, "b").do(1, "c").do(1, "d").expect()
	c.do(1, "go").expect("done", "done", "map[c:true d:true]")
	c.start(0)
	c.do(0, "e").do(0, "f").do(0, "go").expect("done", "done", "map[e:true f:true]")
}

func TestGobDoesNotDependOnOtherNodes(t *testing.T) {
	values := map[string]any{"a": struct{ A int }{}, "b": struct{ B int }{}}
	encode := each(func(name string) any {
		var encoded bytes.Buffer
		must(0, gob.NewEncoder(&encoded).Encode(values[name]))
		return encoded.Bytes()
	})
	alone := newCluster(t, encode).do(0, "b").results[0]
	newCluster(t, encode).do(1, "a").do(0, "b").expect("", alone)
}

func TestFilesSurviveInTheirNodeAndStayThere(t *testing.T) {
	c := newCluster(t, each(func(name string) any {
		old, _ := os.ReadFile(name)
		must(0, os.RemoveAll(name))
		must(0, os.MkdirAll(filepath.Dir(name), 0o700))
		must(0, os.WriteFile(name+".new", append(old, 'x'), 0o600))
		must(0, os.Rename(name+".new", name))
		return len(old)
	}))
	outside := filepath.Join(t.TempDir(), "state")
	must(0, os.WriteFile(outside, []byte("mine"), 0o600))
	c.do(0, outside).written(0).do(0, "../../../../.."+outside).written(0)
	c.do(1, outside).written(1).expect("0", "1", "0")
	c.start(0)
	c.do(0, outside).written(0).expect("2")
	if text := string(must(os.ReadFile(outside))); text != "mine" {
		t.Errorf("the real file has %q", text)
	}
}

func TestALimitOrAnExitEndsTheNodeAndNamesTheLine(t *testing.T) {
	attempts := map[string]func(){
		"mistake: a socket for udp is not simulated": func() { net.ListenPacket("udp", "127.0.0.1:0") },
		"mistake: a Unix socket is not simulated":    func() { net.Listen("unix", "") },
		"mistake: a child process is not simulated":  func() { exec.Command(os.Args[0], "-test.list=none").Run() },
		"panic: the server exited with status 1":     func() { log.New(io.Discard, "", 0).Fatal("no") },
	}
	c := newCluster(t, each(func(name string) any {
		defer func() { _ = recover() }()
		attempts[name]()
		return nil
	}))
	for name := range attempts {
		c.do(0, name).expect(name + ", at process_test.go:")
		c.start(0)
	}
}

func TestAStartThatNeverReturnsIsAMistake(t *testing.T) {
	const want = "mistake: the adapter's Start does not return"
	c := newCluster(t, func(*Host) func(string) any { select {} })
	if !strings.Contains(c.results[0], "process_test.go:") || c.results[0] != c.results[1] {
		t.Errorf("want the same stack twice, got %q", c.results)
	}
	c.expect(want, want)
}

func TestOnlyAnErrorThatComesAtOnceRejectsACommand(t *testing.T) {
	c := newCluster(t, each(func(wait string) any {
		time.Sleep(must(time.ParseDuration(wait)))
		return errRejected
	}))
	c.do(0, "0s").expect("rejected", "refused: rejected")
	c.do(0, "1ms").tick(1).expect("rejected")
}

func TestTheServerDecidesWhetherAReadIsServed(t *testing.T) {
	c := newCluster(t, each(func(string) any { return []error{nil, errRejected}[CurrentHost().ID] }))
	for id := range 2 {
		c.call(id, protocol.Call{Call: "read", Request: "r"})
	}
	c.expect("1 served", "refused: rejected")
}
