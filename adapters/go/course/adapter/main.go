//go:build simgo

// Package adapter connects a student's Raft to Whitewater, by the model that is stored beside the program.
package adapter

import (
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"

	"whitewater/course/hooks"
	"whitewater/course/infer"
	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/goroutines"
	"whitewater/protocol"
)

var clusterSizes = []int{3, 5, 7}

// Main answers Whitewater's calls. With the arguments `infer PART HINT…`, it makes the model instead.
func Main(makeRaft any) {
	signal.Reset() // the course's tester catches Ctrl-C, to write a file
	modelFile := filepath.Join(filepath.Dir(must(os.Executable())), "adapter.json")
	if len(os.Args) > 2 && os.Args[1] == "infer" {
		runtime.SimStart(int64(goroutines.CallTimeMax), 1<<30)
		answer, m := infer.Run(makeRaft, os.Args[2], os.Args[3:])
		must(0, os.WriteFile(modelFile, must(json.Marshal(m)), 0o666))
		fmt.Printf("\n%s\n", must(json.Marshal(answer)))
		return
	}
	var m *model.Model
	if text, err := os.ReadFile(modelFile); err != nil || json.Unmarshal(text, &m) != nil || m == nil {
		fmt.Fprintf(os.Stderr, "This adapter needs %s. Run `whitewater lab` again.\n", modelFile)
		os.Exit(1)
	}
	a := &adapter{Model: m, code: must(student.Load(makeRaft)), orders: make(chan func()), done: make(chan struct{})}
	a.hasMessages, a.hasWrites = slices.Contains(m.Reports, "messages"), slices.Contains(m.Reports, "writes")
	go a.takeOrders()
	goroutines.Run(a.about(), a.start)
}

// adapter is what all nodes share.
type adapter struct {
	*model.Model
	code                   student.Code
	hasMessages, hasWrites bool
	orders                 chan func()
	done                   chan struct{}
}

func (a *adapter) about() protocol.About {
	about := protocol.About{
		Protocol: 5, Name: "your Raft", Version: "part " + a.Part, Reports: a.Reports, FailOn: "act",
		IsLibraryFile: hooks.IsStudents,
		Places:        hooks.Places,
		Can:           []string{"lost-messages"},
		Fixed:         map[string]bool{"noOp": a.HasNoOp, "preVote": a.HasPreVote},
		Model:         &protocol.Model{Excludes: []string{"duplication", "mixed-options", "disk-faults", "timing-faults"}, ClusterSizes: clusterSizes},
		Contract:      &protocol.Contract{HeartbeatsPerTimeout: int(a.Timeout / a.Heartbeat)},
	}
	if a.Part < "C" {
		about.Model.Excludes = append(about.Model.Excludes, "crashes")
	}
	if a.Part < "B" {
		about.Model.Excludes = append(about.Model.Excludes, "clients")
	}
	if a.WaitsForReplies {
		about.Contract.RPCTimeout = model.CallTimeouts + 1
	}
	if a.Part == "D" && a.hasWrites {
		about.Can, about.Contract.Snapshots = append(about.Can, "snapshots"), "library"
	}
	return about
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
