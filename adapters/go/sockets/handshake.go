//go:build simgo

package sockets

// Whether a dial succeeds. A real handshake is a tiny part of an election timeout, and a simulated
// one a fifth. So a dial waits for one only if the port is in doubt.
//
// For example, n0 dials n1 for each heartbeat. The first dial knocks, and waits for the answer. The
// next ones return at once. When n1 crashes, a connection breaks, as if the crash had come just
// after its handshake. From then on each dial knocks again, and is refused or times out.

import (
	"context"
	"os"
	"syscall"
)

// A dial or a connection times out if its peer is silent for so many election timeouts.
const silentTimeouts = 8

// A remotePort is what this node knows about a port of a peer. All dials of it share one handshake.
type remotePort struct {
	peer, port int
	isOpen     bool
	// The tick of the first segment since the peer's last one, or -1.
	askedAt int
	attempt *handshake // nil unless one is under way
}

type handshake struct {
	from    end
	begunAt int
	dials   int // that wait for it
	done    chan struct{}
	err     error
}

func (n *network) remotePort(peer, port int) *remotePort {
	for _, p := range n.remotePorts {
		if p.peer == peer && p.port == port {
			return p
		}
	}
	// A test that steers named RPCs expects no handshake before the first.
	p := &remotePort{peer: peer, port: port, askedAt: -1, isOpen: len(n.rpcs.server.RPCs) > 0}
	n.remotePorts = append(n.remotePorts, p)
	return p
}

// reach returns nil once the port is known to be open.
func (n *network) reach(ctx context.Context, p *remotePort) error {
	if p.isOpen && (p.askedAt < 0 || n.ticks-p.askedAt < n.timeoutTicks) {
		return nil
	}
	if p.attempt == nil {
		p.attempt = &handshake{from: n.newEnd(p.peer, p.port), begunAt: n.ticks, done: make(chan struct{})}
		n.send(segment{flags: knocks, from: p.attempt.from})
	}
	attempt := p.attempt
	attempt.dials++
	select {
	case <-attempt.done:
		return attempt.err
	case <-ctx.Done():
		attempt.dials--
		return ctx.Err()
	}
}

// knockAgain runs in each tick.
func (n *network) knockAgain() {
	for _, p := range n.remotePorts {
		if p.attempt == nil {
			continue
		}
		switch waited := n.ticks - p.attempt.begunAt; {
		case waited >= silentTimeouts*n.timeoutTicks:
			p.settle(connectError(syscall.ETIMEDOUT))
		case waited%max(n.timeoutTicks*3/10, 1) != 0:
		case p.attempt.dials == 0:
			p.attempt = nil
		default:
			n.send(segment{flags: knocks, from: p.attempt.from})
		}
	}
}

func (n *network) answerKnock(here end) {
	answer := answers
	if n.listeners[here.port] == nil {
		n.logClosedPort(here)
		answer = refuses
	}
	n.send(segment{flags: knocks | answer, from: here})
}

// noteSent, noteAnswered and noteFailed take this node's end of a connection or a handshake.
func (n *network) noteSent(here end) {
	if here.isAcceptor {
		return
	}
	if p := n.remotePort(here.acceptor, here.port); p.askedAt < 0 {
		p.askedAt = n.ticks
	}
}

func (n *network) noteAnswered(here end) {
	if !here.isAcceptor && here.dialerLife == n.life {
		n.remotePort(here.acceptor, here.port).settle(nil)
	}
}

func (n *network) noteFailed(here end, err error) {
	if here.isAcceptor {
		return
	}
	// The failure of an older connection says nothing about the handshake that is under way.
	if p := n.remotePort(here.acceptor, here.port); p.attempt == nil || p.attempt.from == here {
		p.settle(err)
	}
}

func (p *remotePort) settle(err error) {
	p.isOpen, p.askedAt = err == nil, -1
	if p.attempt != nil {
		p.attempt.err = err
		close(p.attempt.done)
		p.attempt = nil
	}
}

func connectError(code syscall.Errno) error { return os.NewSyscallError("connect", code) }
