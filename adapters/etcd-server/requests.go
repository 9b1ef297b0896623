//go:build simgo

package main

// What clients and the operator ask of a node. They call its gRPC API, without the retries of etcd's client library.

import (
	"context"
	"errors"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/version"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"whitewater/sockets"
)

// Each node listens there, on its own machine.
const clientAddress = "passthrough:///localhost:2379"

// As etcdctl does by default, the operator gives up after this time.
const operatorTimeout = 5 * electionTimeout

var (
	errNotRunning = errors.New("the server does not run: it has not joined its cluster yet, or has left it")
	errNoVersion  = errors.New("the cluster has not agreed on its version yet")
	errLastVoter  = errors.New("the last voter cannot be removed")
)

// call makes one request. It waits while etcd reads none, which lasts until etcd has published its name through the log.
func (n *node) call(ctx context.Context, method string, request, response any) error {
	if n.server == nil || n.isStopping() {
		return errNotRunning
	}
	if n.client == nil {
		n.client = must(newClient(clientAddress, grpc.WithTransportCredentials(insecure.NewCredentials())))
	}
	return n.client.Invoke(ctx, "/etcdserverpb."+method, request, response)
}

func (n *node) put(w sockets.Write) error {
	return n.call(context.Background(), "KV/Put", &pb.PutRequest{Key: []byte(w.Key), Value: []byte(w.Value)}, &pb.PutResponse{})
}

func (n *node) delete(w sockets.Write) error {
	return n.call(context.Background(), "KV/DeleteRange", &pb.DeleteRangeRequest{Key: []byte(w.Key)}, &pb.DeleteRangeResponse{})
}

func (n *node) get(key string) (string, error) {
	var found pb.RangeResponse
	if err := n.call(context.Background(), "KV/Range", &pb.RangeRequest{Key: []byte(key)}, &found); err != nil || len(found.Kvs) == 0 {
		return "", err
	}
	return string(found.Kvs[0].Value), nil
}

func (n *node) transfer(id int) error {
	ctx, cancel := context.WithTimeout(context.Background(), operatorTimeout)
	defer cancel()
	return n.call(ctx, "Maintenance/MoveLeader", &pb.MoveLeaderRequest{TargetID: memberID(id)}, &pb.MoveLeaderResponse{})
}

func (n *node) change(c sockets.Change) error {
	ctx, cancel := context.WithTimeout(context.Background(), operatorTimeout)
	defer cancel()
	switch {
	case len(c.Voters) == 0: // StrictReconfigCheck would refuse this, and Raft panics at it.
		return errLastVoter
	case !c.Adds:
		return n.call(ctx, "Cluster/MemberRemove", &pb.MemberRemoveRequest{ID: memberID(c.ID)}, &pb.MemberRemoveResponse{})
	case n.server == nil:
		return errNotRunning
	}
	// A member that is added before this can never start. With etcd's defaults, StrictReconfigCheck prevents that.
	for !n.knowsVersion() {
		if time.Sleep(heartbeat / 10); ctx.Err() != nil {
			return errNoVersion
		}
	}
	// The handler of MemberAdd only derives an id from the clock, and then makes this call. A view needs fixed ids.
	_, err := n.server.AddMember(ctx, *memberOf(c.ID))
	return err
}

// knowsVersion is false until a leader has heard from all members. Until then, the cluster's version is nil or 3.0.
func (n *node) knowsVersion() bool {
	known := n.server.ClusterVersion()
	return known != nil && version.Cluster(known.String()) == version.Cluster(version.Version)
}

func (n *node) snapshot() {
	if n.server != nil {
		forceSnapshot(n)
	}
}
