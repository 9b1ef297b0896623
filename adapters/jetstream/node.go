//go:build simgo

package main

// Starts one nats-server and its client, and creates the stream, as an operator would.

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"whitewater/sockets"
)

const (
	dataFolder = "data"
	streamName = "S"
	// The key x is the subject keys.x.
	subjectPrefix = "keys."
	// By default, the server measures the machine's memory and disk.
	storageBytes = 64 << 20
)

type node struct {
	host   *sockets.Host
	server *server.Server
	conn   *nats.Conn
	client jetstream.JetStream
	viewer
}

func start(host *sockets.Host) sockets.Node {
	renewIDs()
	n := &node{host: host}
	n.server = must(server.NewServer(&server.Options{
		ServerName: nameOf(host.ID), Host: "127.0.0.1", NoSigs: true,
		JetStream: true, StoreDir: dataFolder, SyncAlways: *syncsAlways,
		JetStreamMaxMemory: storageBytes, JetStreamMaxStore: storageBytes,
		Cluster: server.ClusterOpts{Name: "C", Host: "127.0.0.1", Port: firstRoutePort + host.ID, PoolSize: -1},
		Routes:  routesOf(host),
	}))
	n.server.SetLogger(logger{isRead: host.IsLogRead}, false, false)
	n.server.Start()
	if !n.server.ReadyForConnections(electionTimeout) {
		panic("the server does not accept connections")
	}
	n.conn = must(nats.Connect(n.server.ClientURL(), nats.MaxReconnects(-1)))
	n.client = must(jetstream.New(n.conn))
	go n.createStream()
	return sockets.Node{
		View: n.view, Store: n.store,
		Put: n.put, Get: n.get, Snapshot: n.snapshot, Transfer: n.transfer,
	}
}

// routesOf lets only one node of each pair dial. Two nodes that dial each other in the same tick drop both routes
// as duplicates, and the server's jitter is too short to part their next attempts. The server skips its own
// address, but counts the routes to learn the size of the cluster.
func routesOf(host *sockets.Host) (routes []*url.URL) {
	for _, id := range host.Voters {
		routes = append(routes, &url.URL{Scheme: "nats", Host: routeAddress(max(id, host.ID))})
	}
	return routes
}

// createStream asks for the stream whenever this node leads JetStream's group for metadata, until the node has it.
func (n *node) createStream() {
	config := jetstream.StreamConfig{
		Name: streamName, Subjects: []string{subjectPrefix + "*"},
		Storage: jetstream.FileStorage, Replicas: len(n.host.Voters),
	}
	for ; n.stream() == nil; time.Sleep(heartbeat / 5) {
		if !n.server.JetStreamIsLeader() {
			continue
		}
		if _, err := n.client.CreateStream(context.Background(), config); err != nil {
			fmt.Println("cannot create the stream:", err)
		}
	}
}
