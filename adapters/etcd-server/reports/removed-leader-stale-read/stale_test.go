// A leader that is removed from a cluster of two serves a linearizable read without the other member. See README.md.
package report

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
)

// The new leader must win before the old one checks its quorum, and both timers are random.
const attempts = 20

func TestRemovedLeaderServesNoStaleRead(t *testing.T) {
	for attempt := 1; attempt <= attempts && !t.Failed(); attempt++ {
		t.Run(fmt.Sprint("attempt ", attempt), try)
	}
}

func try(t *testing.T) {
	var isCut atomic.Bool
	old, next := startCluster(t, &isCut)
	put(t, old, "5")

	// A slow commit of bbolt holds this lock. It delays the end of the apply, and with it the old leader's stop.
	commit := old.Server.Backend().BatchTx()
	commit.LockOutsideApply()
	go old.client.MemberRemove(t.Context(), uint64(old.Server.MemberID()))
	isRemoved := await(func() bool { return len(next.Server.Cluster().Members()) == 1 })
	isCut.Store(true)
	isElected := isRemoved && await(func() bool { return next.Server.Leader() == next.Server.MemberID() })
	commit.Unlock()
	if !isElected {
		t.Skip("the remaining member was not elected")
	}

	put(t, next, "6")
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if found, err := old.client.Get(ctx, "x"); err == nil && string(found.Kvs[0].Value) != "6" {
		t.Errorf("a linearizable read returned x = %s after the write of 6 was acknowledged", found.Kvs[0].Value)
	}
}

type member struct {
	*embed.Etcd
	client *clientv3.Client
}

// startCluster starts two members with etcd's defaults, and waits until etcd allows a removal.
func startCluster(t *testing.T, isCut *atomic.Bool) (leader, follower member) {
	links := [2]net.Listener{listen(t), listen(t)}
	var members [2]member
	for i, link := range links {
		config := embed.NewConfig()
		config.Name, config.Dir = fmt.Sprint("n", i), t.TempDir()
		config.InitialCluster = fmt.Sprintf("n0=http://%s,n1=http://%s", links[0].Addr(), links[1].Addr())
		config.AdvertisePeerUrls = []url.URL{{Scheme: "http", Host: link.Addr().String()}}
		config.ListenPeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
		config.ListenClientUrls = config.ListenPeerUrls
		config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
		etcd, err := embed.StartEtcd(config)
		check(t, err)
		t.Cleanup(etcd.Close)
		go forward(link, etcd.Peers[0].Addr().String(), isCut)
		client, err := clientv3.New(clientv3.Config{Endpoints: []string{etcd.Clients[0].Addr().String()}, Logger: zap.NewNop()})
		check(t, err)
		t.Cleanup(func() { client.Close() })
		members[i] = member{etcd, client}
	}
	for _, one := range members {
		<-one.Server.ReadyNotify()
	}
	time.Sleep(6 * time.Second)
	if first := members[0].Server; first.Leader() != first.MemberID() {
		return members[1], members[0]
	}
	return members[0], members[1]
}

// forward is the network between the members. Bytes take 20 ms, and are lost once it is cut.
func forward(link net.Listener, to string, isCut *atomic.Bool) {
	carry := func(to, from net.Conn) {
		buffer := make([]byte, 1<<16)
		for {
			count, err := from.Read(buffer)
			time.Sleep(20 * time.Millisecond)
			if isCut.Load() {
				io.Copy(io.Discard, from)
				return
			}
			if to.Write(buffer[:count]); err != nil {
				to.Close()
				return
			}
		}
	}
	for {
		in, err := link.Accept()
		if err != nil {
			return
		}
		if out, err := net.Dial("tcp", to); err == nil {
			go carry(out, in)
			go carry(in, out)
		}
	}
}

func listen(t *testing.T) net.Listener {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	t.Cleanup(func() { listener.Close() })
	return listener
}

func put(t *testing.T, to member, value string) {
	_, err := to.client.Put(t.Context(), "x", value)
	check(t, err)
}

func await(isTrue func() bool) bool {
	for end := time.Now().Add(5 * time.Second); !isTrue(); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
