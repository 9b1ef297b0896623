//go:build simgo && (linux || darwin) && (amd64 || arm64)

package sockets

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// TestMain lifts the guard from the process that plays Whitewater's part.
func TestMain(m *testing.M) {
	if os.Getenv("IS_ADAPTER") == "" {
		project := syscall.SimWorkingFolder
		syscall.SimLocate, syscall.SimWorkingFolder = nil, ""
		must(0, os.Chdir(project))
		removeScratch()
		time.SimNow = nil
	}
	m.Run()
}

// A variable's initializer runs even before the kit's own func init.
var _ = os.Getenv("WIPES") != "" && os.RemoveAll("data") == nil

// inProject runs a test's adapter in a folder with the file data/log, which must stay as it is.
// The adapter calls outsideNodes first.
func inProject(t *testing.T, outsideNodes func()) {
	if os.Getenv("IS_ADAPTER") != "" {
		outsideNodes()
		return
	}
	t.Chdir(t.TempDir())
	must(0, os.Mkdir("data", 0o700))
	must(0, os.WriteFile("data/log", []byte("real"), 0o600))
	t.Cleanup(func() {
		names := append(must(filepath.Glob("*")), must(filepath.Glob("*/*"))...)
		if text, _ := os.ReadFile("data/log"); string(text) != "real" || len(names) != 2 {
			t.Errorf("the project has %q, and data/log has %q", names, text)
		}
	})
}

func TestAnInitializerCannotRemoveRealData(t *testing.T) {
	inProject(t, nil)
	command := exec.Command(os.Args[0], "-test.list=none")
	command.Env = []string{"WIPES=1", "TMPDIR=" + t.TempDir()}
	said, err := command.CombinedOutput()
	if err == nil || !strings.Contains(string(said), "the real data outside a node is not simulated, at guard_test.go:") {
		t.Errorf("got %q and %v", said, err)
	}
}

func TestANodeCannotChangeRealData(t *testing.T) {
	var whole string
	var root *os.Root
	var store *os.File
	inProject(t, func() {
		whole = must(filepath.Abs("data/log"))
		root = must(os.OpenRoot("data"))
		store = must(os.OpenFile("store", os.O_RDWR|os.O_CREATE, 0o600))
	})
	attempts := map[string]func(){
		"open":     func() { syscall.Open("data/log", syscall.O_WRONLY|syscall.O_TRUNC, 0) },
		"create":   func() { syscall.Open("new", syscall.O_CREAT, 0o600) },
		"truncate": func() { syscall.Truncate(whole, 0) },
		"unlink":   func() { syscall.Unlink(whole) },
		"rename":   func() { syscall.Rename("data", "old") },
		"mkdir":    func() { syscall.Mkdir("new", 0o700) },
		"chdir":    func() { syscall.Chdir("data") },
		"fork":     func() { syscall.ForkExec("none", nil, nil) },
		"root":     func() { root.Remove("log") },
		"store":    func() { store.WriteAt([]byte("x"), 0) },
		"sqlite":   func() { syscall.SimDatabase("example.com/sqlite", "data/log?mode=memory") },
	}
	c := newCluster(t, each(func(name string) any {
		attempts[name]()
		return name
	}))
	for name := range attempts {
		c.do(0, name).expect("is not simulated, at guard_test.go:")
		c.start(0)
	}
}

func TestADatabaseInMemoryIsAllowed(t *testing.T) {
	for _, source := range []string{"", ":memory:", "file::memory:?cache=private", "file:a?x=1&mode=memory"} {
		if got := locateDatabase("example.com/sqlite", source); got != source {
			t.Errorf("%q became %q", source, got)
		}
	}
}

func TestWritesOutsideANodeGoToTheScratchFolder(t *testing.T) {
	var seen string
	var logFile *os.File
	inProject(t, func() {
		seen = string(must(os.ReadFile("data/log")))
		must(0, os.MkdirAll("logs/old", 0o700))
		must(0, os.RemoveAll("logs"))
		must(0, os.WriteFile(must(filepath.Abs("data/log")), []byte(" new"), 0o600))
		must(0, exec.Command("/bin/sh", "-c", "echo ' unseen' >> data/log").Run())
		seen += string(must(os.ReadFile("data/log")))
		logFile = must(os.Create("raft.log"))
	})
	newCluster(t, each(func(line string) any {
		must(logFile.WriteString(line))
		return seen
	})).do(0, "x").expect("real new unseen")
}

func TestTheStateOfAnEarlierRunIsRefused(t *testing.T) {
	inProject(t, func() { must(os.ReadFile("data/log")) })
	c := newCluster(t, each(func(name string) any { return os.WriteFile(name, nil, 0o600) }))
	c.do(0, "other").expect("<nil>")
	c.do(0, "data/log").expect("changes data/log, which guard_test.go:")
}

func TestADirectCallReadsARealFileEvenIfTheStackMoves(t *testing.T) {
	inProject(t, func() {})
	var sizeAt func(depth int) int64
	sizeAt = func(depth int) int64 {
		if depth > 0 {
			return sizeAt(depth - 1)
		}
		var status syscall.Stat_t
		must(0, syscall.Stat("data/log", &status))
		return status.Size
	}
	newCluster(t, each(func(string) any {
		sum, sizes := int64(0), make(chan int64)
		for depth := range 200 {
			go func() { sizes <- sizeAt(depth) }()
			sum += <-sizes
		}
		return sum
	})).do(0, "x").expect("800")
}
