// These tests show defects of hashicorp/raft 1.8.0 without Whitewater: with the usual Go, and the
// library's own stores and transport in memory. They only delay and lose requests,
// and restart nodes. Each passes while the library has the defect, and `go test -v` prints the harm.
package findings

import (
	"flag"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

var withLog = flag.Bool("log", false, "show the log of the library")

type cluster struct {
	*testing.T
	nodes     []*node
	configure func(*raft.Config)
	rule      atomic.Pointer[rule]
	sides     atomic.Pointer[[][]int]
	candidate atomic.Int64 // the pre-votes of others are lost, unless it is `anyone`
}

const anyone = -1

type node struct {
	*raft.Raft
	*machine
	disk      *raft.InmemCommitTrackingStore
	snapshots raft.SnapshotStore
	wire      *raft.InmemTransport
}

// run starts a node for each letter: a Voter, a Non-voter, or one that can Join. n0 is the leader.
// The clock is that of testing/synctest, so waiting takes no time.
func run(t *testing.T, letters string, configure func(*raft.Config), story func(*cluster)) {
	defer func() {
		// Some of these defects leave a goroutine blocked after Shutdown.
		if cause := recover(); cause != nil && !strings.Contains(fmt.Sprint(cause), "blocked goroutines remain") {
			panic(cause)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{T: t, configure: configure}
		var members raft.Configuration
		for i, letter := range letters {
			_, wire := raft.NewInmemTransport(address(i))
			c.nodes = append(c.nodes, &node{disk: raft.NewInmemCommitTrackingStore(), snapshots: raft.NewInmemSnapshotStore(), wire: wire})
			if suffrage := strings.IndexRune("VN", letter); suffrage >= 0 {
				members.Servers = append(members.Servers, raft.Server{Suffrage: raft.ServerSuffrage(suffrage), ID: id(i), Address: address(i)})
			}
		}
		for i, n := range c.nodes {
			for j, peer := range c.nodes {
				n.wire.Connect(address(j), peer.wire)
			}
			if letters[i] != 'J' {
				c.must(raft.BootstrapCluster(c.config(i), n.disk, n.disk, n.snapshots, n.wire, members))
			}
			c.start(i)
		}
		defer func() {
			for _, n := range c.nodes {
				n.Shutdown()
			}
			time.Sleep(time.Hour)
		}()
		c.elect(0)
		story(c)
	})
}

func defaults(*raft.Config) {}

func id(i int) raft.ServerID           { return raft.ServerID(strconv.Itoa(i)) }
func address(i int) raft.ServerAddress { return raft.ServerAddress(id(i)) }

func (c *cluster) config(i int) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = id(i), io.Discard
	if *withLog {
		config.Logger = hclog.New(&hclog.LoggerOptions{Name: fmt.Sprint("n", i), Output: c.Output()})
	}
	c.configure(config)
	return config
}

func (c *cluster) start(i int) {
	n := c.nodes[i]
	n.machine = &machine{}
	var err error
	n.Raft, err = raft.NewRaft(c.config(i), n.machine, n.disk, n.disk, n.snapshots, &transport{n.wire, c, i})
	c.must(err)
}

func (c *cluster) restart(i int) {
	c.must(c.nodes[i].Shutdown().Error())
	c.start(i)
}

func (c *cluster) elect(i int) {
	c.Helper()
	c.candidate.Store(int64(i))
	c.await(fmt.Sprintf("n%d leads", i), func() bool { return c.nodes[i].State() == raft.Leader })
	time.Sleep(200 * time.Millisecond)
}

func (c *cluster) write(i int, commands ...string) {
	c.Helper()
	for _, command := range commands {
		c.must(c.nodes[i].Raft.Apply([]byte(command), 0).Error())
	}
}

func (c *cluster) await(what string, holds func() bool) {
	c.Helper()
	for end := time.Now().Add(5 * time.Minute); !holds(); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			c.Fatal("not reproduced: it never happens that", what)
		}
	}
}

func (c *cluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal("not reproduced:", err)
	}
}

func (c *cluster) harm(hasHappened bool, format string, values ...any) {
	c.Helper()
	if !hasHappened {
		c.Fatalf("not reproduced: "+format, values...)
	}
	c.Logf(format, values...)
}

// machine has the commands that it has applied, one after the other.
type machine struct {
	lock     sync.Mutex
	commands string
	restores atomic.Int64
}

func (m *machine) applied() string {
	m.lock.Lock()
	defer m.lock.Unlock()
	return m.commands
}

func (m *machine) Apply(log *raft.Log) any {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.commands += string(log.Data)
	return nil
}

func (m *machine) Restore(reader io.ReadCloser) error {
	data, err := io.ReadAll(reader)
	m.lock.Lock()
	defer m.lock.Unlock()
	m.commands = string(data)
	m.restores.Add(1)
	return err
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return state(m.applied()), nil }

type state string

func (state) Release() {}

func (s state) Persist(sink raft.SnapshotSink) error {
	_, err := io.WriteString(sink, string(s))
	return err
}
