package main

import (
	"net/rpc"
	"sync"
	"time"
)

func servePeers(r *Raft) {
	check(rpc.Register(r))
	rpc.HandleHTTP()
}

// peer keeps a connection to another node, and dials again after an error.
type peer struct {
	address string
	mu      sync.Mutex
	client  *rpc.Client
}

// call reports whether the reply has come.
func (p *peer) call(method string, request any, reply *Reply) bool {
	client := p.connect()
	if client == nil {
		return false
	}
	defer time.AfterFunc(2*electionTimeout, func() { p.disconnect(client) }).Stop()
	if client.Call("Raft."+method, request, reply) != nil {
		p.disconnect(client)
		return false
	}
	return true
}

func (p *peer) connect() *rpc.Client {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.client == nil {
		p.client, _ = rpc.DialHTTP("tcp", p.address)
	}
	return p.client
}

func (p *peer) disconnect(client *rpc.Client) {
	client.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.client == client {
		p.client = nil
	}
}
