// Three real servers with SyncAlways lose a confirmed message if a power cut undoes the removal of one file.
package report

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

func TestRemovalIsDurable(t *testing.T) { run(t, false) }

func TestRemovalIsLost(t *testing.T) { run(t, true) }

func run(t *testing.T, losesRemoval bool) {
	c := newCluster(t)
	c.start(0, 1, 2)
	c.await("the stream", func() bool {
		_, err := c.client(0).AddStream(&nats.StreamConfig{Name: "S", Subjects: []string{"s"}, Replicas: 3})
		return err == nil
	})
	old := c.leader()
	c.publish(old, "first")
	// After a snapshot, the next entry begins a new block of the log.
	must(t, c.servers[old].JetStreamSnapshotStream(server.DEFAULT_GLOBAL_ACCOUNT, "S"))
	a, b := (old+1)%3, (old+2)%3

	c.stop(a, b)
	if _, err := c.client(old).Publish("s", []byte("never committed")); err == nil {
		t.Fatal("a leader without followers has confirmed a message")
	}
	c.stop(old)
	before := c.copyOf(old)

	c.start(a, b)
	leader := c.leader()
	other := a + b - leader
	c.publish(leader, "second")
	c.stop(other)
	c.start(old) // It truncates its log, and is needed for the next message.
	c.publish(leader, "third")

	disk := c.copyOf(old)
	c.stop(leader, old)
	c.folders[old] = disk
	if losesRemoval {
		c.undoRemovals(before, disk)
	}
	c.start(old, other)
	leader = c.leader()
	c.publish(leader, "fourth")
	message, err := c.client(leader).GetMsg("S", 3)
	must(t, err)
	if string(message.Data) != "third" {
		t.Errorf(`the cluster has confirmed "third" as message 3, but that is now %q`, message.Data)
	}
}

// undoRemovals brings back the blocks of the stream's log that were removed, and drops index.db, which is never synced.
func (c *cluster) undoRemovals(before, disk string) {
	const messages = "jetstream/$SYS/_js_/S-*/msgs/"
	blocks, _ := fs.Glob(os.DirFS(before), messages+"*.blk")
	for _, block := range blocks {
		if _, err := os.Stat(filepath.Join(disk, block)); errors.Is(err, fs.ErrNotExist) {
			c.t.Log("comes back:", block)
			must(c.t, os.Link(filepath.Join(before, block), filepath.Join(disk, block)))
		}
	}
	indexes, _ := fs.Glob(os.DirFS(disk), messages+"index.db")
	for _, index := range indexes {
		must(c.t, os.Remove(filepath.Join(disk, index)))
	}
}

type cluster struct {
	t       *testing.T
	folders [3]string
	ports   [3]int
	servers [3]*server.Server
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t}
	for id := range c.servers {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		must(t, err)
		defer listener.Close()
		c.folders[id], c.ports[id] = t.TempDir(), listener.Addr().(*net.TCPAddr).Port
	}
	return c
}

func (c *cluster) start(ids ...int) {
	var routes []string
	for _, port := range c.ports {
		routes = append(routes, fmt.Sprint("nats://127.0.0.1:", port))
	}
	for _, id := range ids {
		s, err := server.NewServer(&server.Options{
			ServerName: fmt.Sprint("n", id), Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true,
			JetStream: true, StoreDir: c.folders[id], SyncAlways: true,
			Cluster: server.ClusterOpts{Name: "C", Host: "127.0.0.1", Port: c.ports[id]},
			Routes:  server.RoutesFromStr(strings.Join(routes, ",")),
		})
		must(c.t, err)
		s.Start()
		c.t.Cleanup(s.Shutdown)
		c.await("the start", func() bool { return s.ReadyForConnections(time.Second) })
		c.servers[id] = s
	}
}

func (c *cluster) stop(ids ...int) {
	for _, id := range ids {
		c.servers[id].Shutdown()
		c.servers[id].WaitForShutdown()
		c.servers[id] = nil
	}
}

// copyOf has all that a server has written, synced or not.
func (c *cluster) copyOf(id int) string {
	time.Sleep(time.Second)
	folder := c.t.TempDir()
	must(c.t, os.CopyFS(folder, os.DirFS(c.folders[id])))
	return folder
}

func (c *cluster) leader() (leader int) {
	c.await("a leader", func() bool {
		for id, s := range c.servers {
			if leader = id; s != nil && s.JetStreamIsStreamLeader(server.DEFAULT_GLOBAL_ACCOUNT, "S") {
				return true
			}
		}
		return false
	})
	return leader
}

func (c *cluster) client(id int) nats.JetStreamContext {
	conn, err := nats.Connect(c.servers[id].ClientURL(), nats.NoReconnect())
	must(c.t, err)
	c.t.Cleanup(conn.Close)
	client, err := conn.JetStream(nats.MaxWait(2 * time.Second))
	must(c.t, err)
	return client
}

// publish retries with one id, so that the stream stores the message once.
func (c *cluster) publish(id int, text string) {
	c.await("the confirmation of "+text, func() bool {
		_, err := c.client(id).Publish("s", []byte(text), nats.MsgId(text))
		return err == nil
	})
}

func (c *cluster) await(what string, isDone func() bool) {
	for deadline := time.Now().Add(time.Minute); !isDone(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatal("waited in vain for ", what)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
