// Package locks is a state machine for hashicorp/raft: locks with leases and fencing tokens.
package locks

import (
	"encoding/json"
	"errors"
	"io"
	"maps"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const lease = 30 * time.Second

var (
	errHeld       = errors.New("held")
	errStaleToken = errors.New("stale token")
)

// A command has the time of the leader that took it, because each node has another clock.
type command struct {
	Op    string    `json:"op"`
	Lock  string    `json:"lock"`
	Token int       `json:"token,omitzero"`
	At    time.Time `json:"at,omitzero"`
}

type holder struct {
	Token int
	Until time.Time
}

type state struct {
	Holders   map[string]holder
	LastToken int
}

func (s state) clone() state { return state{maps.Clone(s.Holders), s.LastToken} }

type machine struct {
	mutex sync.Mutex
	state state
}

func newMachine() *machine { return &machine{state: state{Holders: map[string]holder{}}} }

func (m *machine) Apply(log *raft.Log) any {
	var c command
	if err := json.Unmarshal(log.Data, &c); err != nil {
		return err
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	old, isHeld := m.state.Holders[c.Lock]
	if c.Op == "release" {
		if !isHeld || old.Token != c.Token {
			return errStaleToken
		}
		delete(m.state.Holders, c.Lock)
		return nil
	}
	if isHeld && c.At.Before(old.Until) {
		return errHeld
	}
	m.state.LastToken++
	m.state.Holders[c.Lock] = holder{m.state.LastToken, c.At.Add(lease)}
	return m.state.LastToken
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.state.clone(), nil
}

func (m *machine) Restore(from io.ReadCloser) error {
	var restored state
	if err := json.NewDecoder(from).Decode(&restored); err != nil {
		return err
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.state = restored
	return nil
}

func (s state) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(s); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (state) Release() {}
