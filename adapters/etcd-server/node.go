//go:build simgo

package main

// Starts one etcd server, as its operator would.

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"google.golang.org/grpc"

	"whitewater/sockets"
)

// etcd's defaults suit years of data. With these sizes, a short run cuts segments and sends snapshots.
const (
	segmentBytes   = 64 << 10
	snapshotEvery  = 30
	catchUpEntries = 1
	// etcd maps as much of its database as the quota allows, and bbolt grows the file to match.
	quotaBytes = 900 << 10
)

const dataFolder = "data"

type node struct {
	host *sockets.Host
	// server is nil while a new node waits to be added.
	server *etcdserver.EtcdServer
	client *grpc.ClientConn
	viewer
}

func start(host *sockets.Host) sockets.Node {
	n := &node{host: host}
	if host.Joins && !hasWAL() {
		go n.join()
	} else if err := n.run(host.Voters); err != nil {
		panic(err)
	}
	return sockets.Node{
		View: n.view, Store: n.store,
		Put: n.put, Get: n.get, Delete: n.delete,
		Snapshot: n.snapshot, Change: n.change, Transfer: n.transfer,
	}
}

func (n *node) run(members []int) error {
	config := embed.NewConfig()
	config.Name, config.Dir, config.InitialClusterToken = nameOf(n.host.ID), dataFolder, clusterToken
	setPeerURLs(config, []url.URL{peerURL(n.host.ID)})
	var cluster []string
	for _, id := range members {
		cluster = append(cluster, fmt.Sprintf("%s=http://%s", nameOf(id), peerURL(id).Host))
	}
	config.InitialCluster = strings.Join(cluster, ",")
	if n.host.Joins {
		config.ClusterState = embed.ClusterStateFlagExisting
	}
	config.SnapshotCount, config.SnapshotCatchUpEntries, config.QuotaBackendBytes = snapshotEvery, catchUpEntries, quotaBytes
	// That check refuses most changes until the peers have been connected for five seconds, which few tests wait for.
	config.StrictReconfigCheck = false
	config.EnableGRPCGateway = false
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(n.logger())
	etcd, err := embed.StartEtcd(config)
	if err == nil {
		n.server = etcd.Server
	}
	return err
}

func (n *node) logger() *zap.Logger {
	level := zap.PanicLevel
	if n.host.IsLogRead {
		level = zap.InfoLevel
	}
	encoder := zapcore.NewConsoleEncoder(zapcore.EncoderConfig{MessageKey: "message"})
	return zap.New(zapcore.NewCore(encoder, zapcore.AddSync(logFilter{}), level))
}

// logFilter drops the complaints about slow requests. On the simulated network, every request is slow.
type logFilter struct{}

func (logFilter) Write(line []byte) (int, error) {
	if message, _, _ := strings.Cut(string(line), "\t"); message == "trace" || message == "request stats" || strings.Contains(message, "took too long") {
		return len(line), nil
	}
	return os.Stderr.Write(line)
}

// join starts the server once a peer lists it as a member, with the list of that peer.
func (n *node) join() {
	for {
		err := n.run(n.awaitListing())
		if err == nil {
			return
		}
		fmt.Println("cannot join:", err)
		time.Sleep(electionTimeout)
	}
}

// awaitListing asks all peers side by side, so that a silent one delays nothing.
func (n *node) awaitListing() []int {
	// A member that was added since the cluster began has a lower number than this node.
	peers := max(n.host.ID, slices.Max(n.host.Voters)+1)
	found := make(chan []int, peers)
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	for peer := range peers {
		go func() {
			for time.Sleep(time.Duration(peer+1) * heartbeat / 2); ctx.Err() == nil; time.Sleep(time.Duration(peers) * heartbeat / 2) {
				if members := membersAt(peer); slices.Contains(members, n.host.ID) {
					found <- members
					return
				}
			}
		}()
	}
	return <-found
}

// membersAt returns nothing if the peer does not answer.
func membersAt(peer int) (ids []int) {
	client := http.Client{Timeout: electionTimeout}
	response, err := client.Get("http://" + peerURL(peer).Host + "/members")
	if err != nil {
		return nil
	}
	defer response.Body.Close()
	var members []membership.Member
	if json.NewDecoder(response.Body).Decode(&members) != nil {
		return nil
	}
	for _, member := range members {
		ids = append(ids, nodeAt(member.PeerURLs[0]))
	}
	slices.Sort(ids)
	return ids
}

func (n *node) isStopping() bool {
	select {
	case <-n.server.StoppingNotify():
		return true
	default:
		return false
	}
}
