// Package cluster runs hashicorp/raft for the tests of the reports, with its real stores in a temporary
// folder. The network is InmemTransport, and the clock is that of testing/synctest, so waiting is free.
package cluster

import (
	"io"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	boltdb "github.com/hashicorp/raft-boltdb/v2"
)

// Store holds a node's log, term and vote.
type Store interface {
	raft.LogStore
	raft.StableStore
	io.Closer
}

// Options describe a cluster. By default, it has three voters with raft-boltdb and DefaultConfig.
type Options struct {
	NonVoters int
	Configure func(*raft.Config)
	Open      func(folder string) (Store, error)
}

// Bolt opens raft-boltdb.
func Bolt(folder string) (Store, error) { return boltdb.NewBoltStore(filepath.Join(folder, "raft.db")) }

type Cluster struct {
	*testing.T
	network
	Nodes   []*Node
	options Options
}

type Node struct {
	*raft.Raft
	Store  Store
	fsm    *fsm
	folder string
	wire   *raft.InmemTransport
}

// Run starts a cluster, makes n0 its leader, and calls the test.
func Run(t *testing.T, options Options, test func(*Cluster)) {
	if options.Open == nil {
		options.Open = Bolt
	}
	synctest.Test(t, func(t *testing.T) {
		c := &Cluster{T: t, options: options}
		defer time.Sleep(time.Minute) // lets requests in flight end
		var servers []raft.Server
		for i := range 3 + options.NonVoters {
			_, wire := raft.NewInmemTransport(address(i))
			c.Nodes = append(c.Nodes, &Node{folder: t.TempDir(), wire: wire})
			servers = append(servers, raft.Server{ID: id(i), Address: address(i)})
			if i >= 3 {
				servers[i].Suffrage = raft.Nonvoter
			}
		}
		for i, n := range c.Nodes {
			for j, peer := range c.Nodes {
				n.wire.Connect(address(j), peer.wire)
			}
			c.Must(c.start(i))
			defer c.stop(i)
			if servers[i].Suffrage == raft.Voter {
				c.Must(n.BootstrapCluster(raft.Configuration{Servers: servers}).Error())
			}
		}
		c.Intercept(func(from, _ int, request any, deliver func() error) error {
			if Is[raft.RequestPreVoteRequest](request) && from != 0 {
				return ErrLost
			}
			return deliver()
		})
		c.Await("n0 leads", func() bool { return c.Nodes[0].State() == raft.Leader })
		c.Intercept(nil)
		time.Sleep(200 * time.Millisecond)
		test(c)
	})
}

func id(i int) raft.ServerID           { return raft.ServerID(strconv.Itoa(i)) }
func address(i int) raft.ServerAddress { return raft.ServerAddress(id(i)) }

func (c *Cluster) start(i int) error {
	n, config := c.Nodes[i], raft.DefaultConfig()
	config.LocalID, config.LogOutput = id(i), io.Discard
	if testing.Verbose() {
		config.LogOutput = c.Output()
	}
	if c.options.Configure != nil {
		c.options.Configure(config)
	}
	snapshots, err := raft.NewFileSnapshotStore(n.folder, 2, config.LogOutput)
	c.Must(err)
	n.Store, err = c.options.Open(n.folder)
	c.Must(err)
	n.fsm = &fsm{}
	started, err := raft.NewRaft(config, n.fsm, n.Store, n.Store, snapshots, &transport{n.wire, &c.network, i})
	if err == nil {
		n.Raft = started
	}
	return err
}

func (c *Cluster) stop(i int) {
	c.Must(c.Nodes[i].Shutdown().Error())
	time.Sleep(10 * time.Millisecond) // a second Shutdown does not wait for the goroutines
	c.Must(c.Nodes[i].Store.Close())
}

// Restart starts a node from a copy of its files, because a closed raft-wal keeps its file lock.
func (c *Cluster) Restart(i int) { c.Must(c.TryRestart(i)) }

// TryRestart is like Restart, but returns the error of NewRaft.
func (c *Cluster) TryRestart(i int) error {
	c.stop(i)
	files := os.DirFS(c.Nodes[i].folder)
	c.Nodes[i].folder = c.TempDir()
	c.Must(os.CopyFS(c.Nodes[i].folder, files))
	return c.start(i)
}

// Transfer starts a leadership transfer, and does not wait for its result.
func (c *Cluster) Transfer(from, to int) {
	c.Nodes[from].LeadershipTransferToServer(id(to), address(to))
	time.Sleep(50 * time.Millisecond)
}

// Write returns when node i has acknowledged each letter as a command.
func (c *Cluster) Write(i int, letters string) {
	c.Helper()
	for _, letter := range []byte(letters) {
		c.Must(c.Nodes[i].Apply([]byte{letter}, 0).Error())
	}
}

// AwaitLeader returns the first of these nodes that becomes leader.
func (c *Cluster) AwaitLeader(among ...int) (leader int) {
	c.Helper()
	c.Await("a leader is elected", func() bool {
		for _, leader = range among {
			if c.Nodes[leader].State() == raft.Leader {
				return true
			}
		}
		return false
	})
	return leader
}

func (c *Cluster) Await(what string, holds func() bool) {
	c.Helper()
	for end := time.Now().Add(time.Minute); !holds(); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			c.Fatal("setup failed: timed out waiting until ", what)
		}
	}
}

func (c *Cluster) Must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal("setup failed: ", err)
	}
}

// Folder has the node's log and its folder of snapshots.
func (n *Node) Folder() string { return n.folder }

// Applied is the node's state: all commands that its FSM has applied, concatenated.
func (n *Node) Applied() string { return string(n.fsm.get()) }

type state string

type fsm struct {
	lock  sync.Mutex
	state state
}

func (f *fsm) get() state {
	f.lock.Lock()
	defer f.lock.Unlock()
	return f.state
}

func (f *fsm) set(s state) {
	f.lock.Lock()
	defer f.lock.Unlock()
	f.state = s
}

func (f *fsm) Apply(log *raft.Log) any {
	f.set(f.get() + state(log.Data))
	return nil
}

func (f *fsm) Restore(reader io.ReadCloser) error {
	data, err := io.ReadAll(reader)
	f.set(state(data))
	return err
}

func (f *fsm) Snapshot() (raft.FSMSnapshot, error) { return f.get(), nil }

func (state) Release() {}

func (s state) Persist(sink raft.SnapshotSink) error {
	_, err := io.WriteString(sink, string(s))
	return err
}
