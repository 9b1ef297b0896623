//go:build simgo

package sockets

// An RPC as one message, and its response as another, whatever its transport is. The receiving kit
// repeats the call at its node's real server.

import (
	"encoding/binary"
	"fmt"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"whitewater/protocol"
)

// A call without a response fails after so many election timeouts.
const rpcTimeouts = 10

const (
	overGRPC byte = iota
	overHTTP
	overNetRPC
)

// rpcs are those of one node.
type rpcs struct {
	network   *network
	server    *Server
	pending   []*pendingRPC
	served    map[end]bool
	lives     map[int]int // of the peers, as last heard
	deadlines deadlines

	// The kit's connections to this node's servers.
	grpcLinks map[route]*http2Link
	httpLinks map[route][]*httpLink // the idle ones
	rpcLinks  []*serverCodec
}

type route struct{ caller, port int }

func (e end) route() route { return route{e.dialer, e.port} }

// An rpcMessage is a request or a response.
type rpcMessage struct {
	transport byte
	method    string
	payload   []byte
	// The rest is for the checks, and does not travel. fields returns a JSON object, or nil if it cannot.
	fields    func() []byte
	hasFailed bool
}

type pendingRPC struct {
	end
	method string
	sentAt time.Time
	endsAt int // in ticks
	done   func(response []byte, err error)
}

type servedRPC struct {
	end
	rpcMessage
}

func newRPCs(n *network, s *Server) *rpcs {
	return &rpcs{
		network: n, server: s, served: map[end]bool{}, lives: map[int]int{},
		deadlines: newDeadlines(s),
		grpcLinks: map[route]*http2Link{}, httpLinks: map[route][]*httpLink{},
	}
}

// call sends a request. done is called once, even if the caller has given up, and must not block.
func (r *rpcs) call(peer, port int, request rpcMessage, done func([]byte, error)) {
	// Raft's own RPCs may arrive twice. A forwarded write may not, even if its receiver restarts in between.
	life := 0
	if !r.isNamed(request.method) {
		life = r.lives[peer]
	}
	r.callLife(peer, port, life, request, done)
}

// callLife sends a request that only this life of the peer serves, or any if life is 0.
func (r *rpcs) callLife(peer, port, life int, request rpcMessage, done func([]byte, error)) {
	n := r.network
	p := &pendingRPC{n.newEnd(peer, port), request.method, time.Now(), n.ticks + rpcTimeouts*n.timeoutTicks, done}
	r.pending = append(r.pending, p)
	r.send(segment{flags: isRPC, from: p.end, acceptorLife: life}, request)
}

func (r *rpcs) respond(call *servedRPC, response rpcMessage) {
	response.transport, response.method = call.transport, call.method
	r.send(segment{flags: isRPC, from: call.end, acceptorLife: r.network.life}, response)
}

// reject fails a call, with resets or refuses.
func (r *rpcs) reject(call end, how flags) {
	r.network.send(segment{flags: isRPC | how, from: call, acceptorLife: r.network.life})
}

func (r *rpcs) send(s segment, m rpcMessage) {
	n := r.network
	s.data = append(appendSized([]byte{m.transport}, []byte(m.method)), m.payload...)
	if n.send(s); !r.server.hasView() || s.from.peer() == n.id {
		return
	}
	if fields := m.fields(); fields != nil {
		n.out.Messages[len(n.out.Messages)-1].RPC = &protocol.RPC{
			ID:   fmt.Sprintf("%d.%d", s.from.dialerLife, s.from.number),
			Name: m.method, Fields: string(fields), Response: s.from.isAcceptor, Failed: m.hasFailed,
		}
	}
}

func (r *rpcs) receive(s segment) {
	here := s.from.other()
	if here.isAcceptor {
		r.lives[here.dialer] = here.dialerLife
		r.serve(here, s)
		return
	}
	r.lives[here.acceptor] = s.acceptorLife
	switch {
	case s.flags&refuses != 0:
		r.network.noteFailed(here, errRefused)
		r.finish(here, nil, errRefused)
	case s.flags&resets != 0:
		r.finish(here, nil, errReset)
	default:
		r.finish(here, s.rpc().payload, nil)
	}
}

func (r *rpcs) serve(here end, s segment) {
	if r.served[here] {
		return
	}
	r.served[here] = true
	switch call := (&servedRPC{here, s.rpc()}); {
	case s.acceptorLife != 0 && s.acceptorLife != r.network.life:
		r.reject(here, resets)
	case call.transport == overGRPC:
		r.serveGRPC(call)
	case call.transport == overHTTP:
		r.serveHTTP(call)
	default:
		r.serveNetRPC(call)
	}
}

func (r *rpcs) lose(s segment, isRefused bool) {
	switch {
	case !s.from.isAcceptor && isRefused:
		r.network.noteFailed(s.from, errRefused)
		delete(r.lives, s.from.acceptor)
		r.finish(s.from, nil, errRefused)
	case !s.from.isAcceptor:
		r.finish(s.from, nil, errReset)
	case s.flags == isRPC && !isRefused:
		r.reject(s.from, resets)
	}
}

func (r *rpcs) tick() {
	for len(r.pending) > 0 && r.pending[0].endsAt <= r.network.ticks {
		r.finish(r.pending[0].end, nil, syscall.ETIMEDOUT)
	}
	r.checkCodecs()
}

func (r *rpcs) finish(call end, response []byte, err error) {
	if at := slices.IndexFunc(r.pending, func(p *pendingRPC) bool { return p.end == call }); at >= 0 {
		p := r.pending[at]
		r.pending = slices.Delete(r.pending, at, at+1)
		if err == nil {
			r.deadlines.noteResponse(target{p.acceptor, p.method}, time.Since(p.sentAt))
		}
		p.done(response, err)
	}
}

func (r *rpcs) isNamed(method string) bool {
	for _, names := range r.server.RPCs {
		if name := names["name"]; strings.EqualFold(method[max(0, len(method)-len(name)):], name) {
			return true
		}
	}
	return false
}

func (s segment) rpc() rpcMessage {
	method, payload, _ := cutSized(s.data[1:])
	return rpcMessage{transport: s.data[0], method: string(method), payload: payload}
}

func (s segment) rpcName() string {
	if s.from.isAcceptor {
		return path.Base(s.rpc().method) + " response"
	}
	return path.Base(s.rpc().method)
}

func appendSized(data, content []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(content))), content...)
}

func cutSized(data []byte) (content, rest []byte, isWhole bool) {
	size, start := binary.Uvarint(data)
	if start <= 0 || size > uint64(len(data)-start) {
		return nil, nil, false
	}
	return data[start:][:size], data[start:][size:], true
}
