//go:build simgo

package onraft

// One copy of the user's machine, called as hashicorp/raft would call it.

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"sync"
	"testing/iotest"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sockets"
)

type machineCopy[M raft.FSM, C any] struct {
	*Machine[M, C]
	fsm       M
	variables *sockets.Variables
	// persistHeld returns the bytes of the snapshot that `hold` has taken.
	persistHeld func() []byte
}

// The first entry of every log has the cluster's configuration.
var firstConfiguration = raft.Configuration{Servers: []raft.Server{{Suffrage: raft.Voter, ID: "n0", Address: "n0:7000"}}}

func newCopy[M raft.FSM, C any](m *Machine[M, C], variables *sockets.Variables) *machineCopy[M, C] {
	c := &machineCopy[M, C]{Machine: m, variables: variables}
	variables.Load()
	running.method = "New"
	c.fsm = m.New()
	if m.Close != nil {
		running.cleanUps = append(running.cleanUps, func() {
			variables.Load()
			m.Close(c.fsm)
		})
	}
	return c
}

func (c *machineCopy[M, C]) applyFirstEntry() {
	switch fsm := any(c.fsm).(type) {
	case raft.BatchingFSM:
		c.apply([]*raft.Log{logAt(1, 1, raft.LogConfiguration, raft.EncodeConfiguration(firstConfiguration))})
	case raft.ConfigurationStore:
		running.method = "StoreConfiguration"
		fsm.StoreConfiguration(1, firstConfiguration.Clone())
	}
}

// logAt has the leader's time, which all nodes share.
func logAt(index, term uint64, kind raft.LogType, data []byte) *raft.Log {
	at := epoch.Add(time.Duration(index) * time.Second)
	return &raft.Log{Index: index, Term: term, Type: kind, Data: slices.Clone(data), AppendedAt: at}
}

// apply never calls Apply if the machine has ApplyBatch, and neither does the library.
func (c *machineCopy[M, C]) apply(logs []*raft.Log) (responses []any) {
	if batching, ok := any(c.fsm).(raft.BatchingFSM); ok {
		running.method = "ApplyBatch"
		if responses = batching.ApplyBatch(logs); len(responses) != len(logs) {
			abort("fails", "it returns %d responses for %d entries, which makes the library panic; a batch also has the entries of configurations", len(responses), len(logs))
		}
		return responses
	}
	running.method = "Apply"
	for _, log := range logs {
		responses = append(responses, c.fsm.Apply(log))
	}
	return responses
}

func (c *machineCopy[M, C]) resultOf(response any) result {
	if c.Answer != nil {
		running.method = "Answer"
		response = c.Answer(response)
	}
	if hasError(response) {
		return result{Outcome: "mismatch", Value: answerText(response)}
	}
	return result{Outcome: "done", Value: answerText(response)}
}

// restore gives short reads, as the buffer of a real snapshot's file does at its end.
func (c *machineCopy[M, C]) restore(data []byte) {
	running.method = "Restore"
	if err := c.fsm.Restore(io.NopCloser(iotest.HalfReader(bytes.NewReader(data)))); err != nil {
		abort("fails", "%v", err)
	}
}

// hold takes a snapshot, and leaves it open. It may keep a lock, for which Apply then waits.
func (c *machineCopy[M, C]) hold() {
	running.method = "Snapshot"
	snapshot, err := c.fsm.Snapshot()
	if err != nil {
		abort("fails", "%v", err)
	} else if snapshot == nil {
		abort("fails", "it returns neither a snapshot nor an error, which makes the library panic")
	}
	c.persistHeld = sync.OnceValue(func() []byte {
		running.method = "Persist"
		var to sink
		if err := snapshot.Persist(&to); err != nil {
			abort("fails", "%v", err)
		} else if to.isCancelled {
			abort("fails", "it cancels the sink, but returns no error, so the library removes the log that the snapshot should replace")
		}
		running.method = "Release"
		snapshot.Release()
		return to.data
	})
}

func (c *machineCopy[M, C]) snapshot() []byte {
	c.hold()
	return c.persistHeld()
}

func (c *machineCopy[M, C]) state() string {
	if c.State == nil {
		return snapshotText(c.snapshot())
	}
	running.method = "State"
	return valueText(c.State(c.fsm))
}

// sink takes a snapshot's bytes. Once it is closed, Cancel does nothing, as in the library's file store.
type sink struct {
	data                  []byte
	isClosed, isCancelled bool
}

func (*sink) ID() string { return "1-1-1" }

func (s *sink) Write(bytes []byte) (int, error) {
	if s.isClosed {
		return 0, errors.New("the sink is closed")
	}
	s.data = append(s.data, bytes...)
	return len(bytes), nil
}

func (s *sink) Close() error {
	s.isClosed = true
	return nil
}

func (s *sink) Cancel() error {
	s.isCancelled = s.isCancelled || !s.isClosed
	return s.Close()
}
