//go:build simgo

// Package sockets connects a Raft server that opens its own sockets and files, without edits to it.
// README.md says what is simulated, and ../server/adapter.go is an example. Build with simgo.
package sockets

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"runtime"
	"slices"
	"time"

	"whitewater/goroutines"
	"whitewater/protocol"
)

// Server describes the program that each node runs.
type Server struct {
	// About needs only a Name, and "reads" in Can if nodes have Read.
	About protocol.About
	// ElectionTimeout is the server's shortest one, and Heartbeat its interval between heartbeats.
	ElectionTimeout, Heartbeat time.Duration
	// RequestTimeout is how long the server waits for a peer. Set it if that is less than half of
	// ElectionTimeout, because a simulated message takes up to a tenth. Timeouts and deadlines of
	// exactly this length then last one ElectionTimeout. Sleeps and tickers stay as they are.
	RequestTimeout time.Duration
	// Addresses returns each "host:port" at which peers dial a node. Node 0 is also the host n0.
	Addresses func(id int) []string
	// PerNode has pointers to package variables. Each start of a node gets their initial values, with
	// its own maps, slices and channels. What a pointer or an interface in them refers to is shared.
	PerNode []any
	// PowerCuts makes a crash lose what was not synced. By default, files survive as after kill -9.
	PowerCuts bool
	// Start starts or restarts a node. It may sleep, which costs the test no time, but must not wait
	// for a peer. So call what never returns with `go`.
	Start func(host *Host) Node
}

// Node is how the test uses one running server. Each function runs in a goroutine, and may block.
type Node struct {
	// Propose submits a command. An error that comes at once rejects the command, which must then
	// never take effect. A later error leaves the outcome unknown.
	Propose func(command string) error
	// Read calls the server's own read handler, and returns nil if that has served the read. The
	// client then sees the commands that this node has applied.
	Read func() error
	// Status returns "follower", "candidate" or "leader", and the term. It runs after every event, so
	// it can also pass newly applied commands to Host.Apply.
	Status func() (role string, term int)
}

// Host is one node, from its start to its crash.
type Host struct {
	// ID is the node's number. Voters has the numbers of all nodes, including this one.
	ID     int
	Voters []int

	base *goroutines.Host
}

// Apply reports the next command that the server has applied. Leave out no-ops. After a restart,
// begin with the first command again, or with Restore.
func (h *Host) Apply(command string) { h.base.Apply(protocol.Entry{Data: command}) }

// Restore reports that the server has loaded a snapshot, which holds these commands.
func (h *Host) Restore(commands []string) { h.base.Restore(commands) }

// CurrentHost returns the node that runs the calling goroutine, or nil.
func CurrentHost() *Host {
	if !runtime.SimIsServer() {
		return nil
	}
	return &current.Host
}

// Run answers calls until standard input ends. If a func init calls it, that happens in the place of
// the program's main, so an adapter can be one more file in any package of the server.
func Run(server Server) {
	_, file, line, _ := runtime.Caller(1)
	if mistake := server.mistake(); mistake != "" {
		exit(fmt.Sprintf("sockets.Server %s, at %s:%d", mistake, path.Base(file), line))
	}
	about := server.about(file)
	runtime.SimMain(func() { goroutines.Run(about, server.starter()) })
}

func (s *Server) mistake() string {
	switch {
	case s.Start == nil:
		return "needs Start"
	case s.Heartbeat < time.Millisecond || s.ElectionTimeout < s.Heartbeat:
		return "needs the server's Heartbeat and its longer ElectionTimeout, such as 150 * time.Millisecond"
	case slices.ContainsFunc(s.PerNode, isNoPointer):
		return "needs pointers in PerNode, such as &currentTerm"
	case s.About.Reports != nil && (s.About.Has("messages") || s.About.Has("writes")):
		return `can have only "status" in About.Reports`
	}
	return ""
}

func (s *Server) about(adapterFile string) protocol.About {
	about := s.About
	about.Protocol, about.Name, about.Version = 5, cmp.Or(about.Name, "server"), cmp.Or(about.Version, "1")
	if about.Reports == nil {
		about.Reports = []string{"status"}
	}
	if !slices.Contains(about.Can, "lost-messages") {
		about.Can = append(about.Can, "lost-messages")
	}
	if !s.PowerCuts {
		about.UnseenSyncs = "the node's own files"
	}
	about.Contract = cmp.Or(about.Contract, &protocol.Contract{})
	about.Contract.HeartbeatsPerTimeout = max(int(s.ElectionTimeout/s.Heartbeat), 2)
	// The server's timeouts for requests are fixed too, so a round trip must be a small part of an election timeout.
	about.Model = cmp.Or(about.Model, &protocol.Model{})
	about.Model.ElectionTimeoutTicksMin = cmp.Or(about.Model.ElectionTimeoutTicksMin, 10)
	for _, pattern := range s.About.AdapterFiles {
		about.AdapterFiles = append(about.AdapterFiles, path.Join(path.Dir(adapterFile), pattern))
	}
	about.AdapterFiles = append(about.AdapterFiles, adapterFile)
	return about
}

func exit(sentence string) {
	fmt.Fprintln(os.Stderr, sentence)
	os.Exit(1)
}
