//go:build simgo

package goroutines

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/protocol"
)

func expectIn(t *testing.T, text, want string) {
	t.Helper()
	if !strings.Contains(text, want) {
		t.Errorf("want %q in:\n%s", want, text)
	}
}

func TestACrashEndsAllGoroutinesAndRunsNothing(t *testing.T) {
	before := runtime.NumGoroutine()
	for seed := range uint64(200) {
		n := startToy(seed, func(*Host) error {
			var locked, free sync.Mutex
			var group sync.WaitGroup
			locked.Lock()
			group.Add(1)
			for _, block := range []func(){
				locked.Lock, locked.Lock, group.Wait,
				func() { free.Lock(); sync.NewCond(&free).Wait() },
				func() { make(chan int) <- 1 },
				func() { time.Sleep(time.Hour) },
				func() { select {} },
				func() {
					select {
					case <-make(chan int):
					case <-time.After(time.Hour):
					}
				},
			} {
				go func() {
					defer t.Error("a deferred call ran")
					block()
				}()
			}
			return nil
		})
		n.call("propose")
		n.Release()
		if seed%20 == 0 {
			runtime.GC()
		}
	}
	if after := runtime.NumGoroutine(); after > before {
		t.Errorf("%d goroutines are left", after-before)
	}
}

func leak(*Host) error {
	for range goroutinesMax / 2 {
		go func() { select {} }()
	}
	return nil
}

func TestALeakOfGoroutinesIsNamed(t *testing.T) {
	n := startToy(1, leak)
	defer n.Release()
	expect(t, n.call("propose").Panic, "")
	expectIn(t, n.call("propose").Panic, "goroutines.leak started most of them")
}

func TestMegabytesOfLogAreCut(t *testing.T) {
	n := startToy(1, func(h *Host) error {
		for range 2000 {
			fmt.Fprintln(h.Log, strings.Repeat("x", 5000))
		}
		return nil
	})
	lines := n.call("propose").Log
	expect(t, lines[0], strings.Repeat("x", lineBytesMax)+"…")
	expectIn(t, lines[len(lines)-1], "Make the library log less")
	expect(t, n.call("propose"), protocol.Output{})
}

func TestAStartThatBlocksIsReported(t *testing.T) {
	n := startNode(func(*Host, *protocol.Call) (Library, error) { select {} }, &protocol.Call{Call: "start"})
	var out protocol.Output
	n.Take(&out)
	expectIn(t, out.AdapterError, "Start blocks")
}

var (
	garbage []byte
	global  = make(chan int)
	loops   = map[string]func(){
		"spins":     func() {},
		"yields":    runtime.Gosched,
		"allocates": func() { garbage = make([]byte, 1<<10) },
		"spawns":    func() { go func() { select {} }() },
		"waits":     func() { <-global },
		"talks": func() {
			done := make(chan int)
			go func() { close(done) }()
			<-done
		},
	}
)

func init() {
	for name, body := range loops {
		programs[name] = func() {
			startToy(1, func(*Host) error {
				for {
					body()
				}
			}).call("propose")
		}
	}
}

func TestALoopThatNeverBlocksEndsTheProgramWithItsPlace(t *testing.T) {
	for name := range loops {
		limit := "CALL_TIME_MAX=200ms"
		if name == "allocates" || name == "spawns" {
			limit = "CALL_TIME_MAX=1h"
		}
		output, err := outputOf(name, limit)
		expect(t, fmt.Sprint(err), "exit status 1")
		expectIn(t, output, "limits_test.go")
		expectIn(t, output, "Make each loop sleep")
		if name == "waits" || name == "spins" {
			expect(t, strings.Contains(output, "a channel from outside its node"), name == "waits")
		}
		if name == "allocates" || name == "spins" {
			expect(t, strings.Contains(output, "allocated more than 256 MB"), name == "allocates")
		}
	}
}

func TestAStuckProgramStaysUntilItsInputEnds(t *testing.T) {
	// A pipe would need a goroutine to fill it, and none runs while this runtime waits for a process.
	input, err := os.CreateTemp("", "input")
	expect(t, err, nil)
	defer os.Remove(input.Name())
	defer input.Close()
	expect(t, os.WriteFile(input.Name(), []byte("a call\n"), 0o600), nil)
	command := exec.Command(os.Args[0])
	command.Env, command.Stdin = []string{"PROGRAM=spins", "CALL_TIME_MAX=200ms"}, input
	expect(t, fmt.Sprint(command.Run()), "exit status 1")
	unread, _ := io.ReadAll(input)
	expect(t, string(unread), "")
}
