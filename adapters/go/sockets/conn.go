//go:build simgo

package sockets

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"syscall"
	"time"

	"whitewater/protocol"
)

var (
	errRefused = connectError(syscall.ECONNREFUSED)
	errReset   = syscall.ECONNRESET
)

// An idle connection is first probed after so many election timeouts. One that awaits a response is
// probed after each, so that a call to a peer that has crashed ends.
const idleTimeouts = 8

// rpc.DialHTTP sends a greeting, and waits for a welcome. That is part of opening the connection, so
// the dialer is welcomed at once, and its greeting travels with its first call.
const (
	greetingStart = "CONNECT "
	greetingEnd   = " HTTP/1.0\n\n"
	welcome       = "HTTP/1.0 200 Connected to Go RPC\n\n"
)

// Writes never block. A real one would, once about so many bytes wait for the peer to read them.
const unreadMax = 8 << 20

// conn is one end of a connection.
type conn struct {
	network *network
	end
	acceptorLife   int
	sent, received int             // counts of segments
	early          map[int]segment // they have overtaken another
	unread         []byte
	// Which directions each side has closed.
	own, peers                  flags
	hasWritten, ignoresInput    bool
	err                         error
	readDeadline, writeDeadline time.Time
	waiters
	tap    tap     // nil unless the kit is the other end
	stream *Stream // what this end has written, if the adapter names RPCs
	bodies bodies

	// The dialer's greeting, or what the acceptor has not read of it. The acceptor reads nothing
	// else before its welcome, because net/rpc discards what the HTTP server has read ahead.
	greeting    []byte
	owesWelcome bool
	isGreeted   bool

	probeAt, heardAt int // in ticks
	awaitsResponse   bool
	// How many segments both sides had received when a probe last showed a missing one, plus one.
	stuckAt          int
	unansweredProbes int
	discardsOnClose  bool // SetLinger(0)
}

func (c *conn) Read(buffer []byte) (int, error) {
	c.network.hasJustAccepted = false
	for {
		source := &c.unread
		if c.owesWelcome {
			source = &c.greeting
		}
		switch {
		case c.own&endsReads != 0:
			return 0, net.ErrClosed
		case hasPassed(c.readDeadline):
			return 0, os.ErrDeadlineExceeded
		case len(*source) > 0 || len(buffer) == 0:
			count := copy(buffer, c.network.choices.piece(*source))
			*source = (*source)[count:]
			return count, nil
		case c.isAtEOF():
			return 0, io.EOF
		case c.err != nil:
			return 0, c.errorOf("read", c.err)
		}
		c.wait(c.readDeadline)
	}
}

func (c *conn) Write(data []byte) (int, error) {
	switch {
	case c.own&endsReads != 0:
		return 0, net.ErrClosed
	case hasPassed(c.writeDeadline):
		return 0, os.ErrDeadlineExceeded
	case c.owesWelcome && string(data) == welcome:
		c.owesWelcome = false
		c.wake()
	case c.owesWelcome:
		c.network.log("n%d has used rpc.DialHTTP, but this node serves no RPC at that path", c.peer())
		c.owesWelcome, c.unread = false, nil
		c.abort(refuses)
	case c.err != nil:
		return 0, c.errorOf("write", c.err)
	case c.own&endsWrites != 0:
		return 0, c.errorOf("write", syscall.EPIPE)
	case c.peers&endsReads != 0:
		c.err = syscall.EPIPE // As with TCP, only the second write fails.
	case !c.isAcceptor && c.sent == 0 && c.greeting == nil && len(data) > 0 && greetingLength(data) == len(data):
		c.greeting, c.unread, c.isGreeted = slices.Clone(data), []byte(welcome), true
		c.wake()
	case len(data) > unreadMax:
		system{}.Refuse("a write of more than 8 MB, which would fill a real socket's buffer,")
	case len(data) > 0:
		c.hasWritten = true
		c.send(0, data)
	}
	return len(data), nil
}

// errorOf gives an error code the form that the package net gives it.
func (c *conn) errorOf(call string, err error) error {
	if _, isCode := err.(syscall.Errno); isCode {
		return os.NewSyscallError(call, err)
	}
	return err
}

func (c *conn) Close() error {
	if c.discardsOnClose && !c.hasEnded() {
		c.abort(resets)
	}
	err := c.close(endsReads | endsWrites)
	c.fail(net.ErrClosed)
	return err
}

func (c *conn) CloseWrite() error { return c.close(endsWrites) }

func (c *conn) close(directions flags) error {
	if c.own&endsReads != 0 {
		return net.ErrClosed
	}
	if c.own |= directions; !c.hasEnded() {
		c.send(directions, nil)
	}
	return nil
}

func (c *conn) CloseRead() error {
	c.ignoresInput = true
	c.wake()
	return nil
}

func (c *conn) SetLinger(seconds int) error {
	c.discardsOnClose = seconds == 0
	return nil
}

func (c *conn) LocalAddr() net.Addr  { return c.addressOf(c.end) }
func (c *conn) RemoteAddr() net.Addr { return c.addressOf(c.other()) }

func (c *conn) addressOf(e end) net.Addr {
	if e.isAcceptor {
		return c.network.addresses.of(e.acceptor, e.port)
	}
	// Nodes can share a host, and servers tell connections apart by their addresses.
	return c.network.addresses.of(e.dialer, firstFreePort+((e.dialerLife+e.number)*16+e.dialer)%freePorts)
}

func (c *conn) SetDeadline(deadline time.Time) error {
	c.writeDeadline = postponed(deadline)
	return c.SetReadDeadline(deadline)
}

func (c *conn) SetReadDeadline(deadline time.Time) error {
	c.readDeadline = postponed(deadline)
	c.wake()
	return c.errorIfClosed()
}

func (c *conn) SetWriteDeadline(deadline time.Time) error {
	c.writeDeadline = postponed(deadline)
	return c.errorIfClosed()
}

func (c *conn) errorIfClosed() error {
	if c.own&endsReads != 0 {
		return net.ErrClosed
	}
	return nil
}

func (c *conn) send(closes flags, data []byte) {
	if c.tap != nil {
		c.tap(data, closes != 0)
		return
	}
	if !c.isAcceptor && !c.awaitsResponse {
		c.awaitsResponse, c.probeAt = true, c.network.ticks+c.network.timeoutTicks
	}
	if len(data) > 0 || c.sent == 0 {
		c.network.noteSent(c.end)
	}
	server := c.network.rpcs.server
	if len(server.RPCs) == 0 || c.peer() == c.network.id || c.port >= streamPorts || c.isGreeted {
		c.post(closes, data)
		return
	}
	if c.stream == nil {
		c.stream = &Stream{Port: c.port, FromDialer: !c.isAcceptor}
	}
	var pieces []piece
	var err error
	if server.DecodeBody != nil {
		pieces, err = c.bodies.cut(c.stream, data, c.network.ticks, server.DecodeBody)
	} else {
		pieces, err = c.stream.cut(data, closes != 0, c.network.ticks, server.Decode)
	}
	if err != nil {
		current.blameAdapter(c.stream.unreadable(c.end, err))
	}
	for _, p := range pieces[:len(pieces)-1] {
		c.postMessage(p)
	}
	c.post(closes, pieces[len(pieces)-1].data)
}

// postMessage sends the last bytes of a message, in a segment that has no other message.
func (c *conn) postMessage(p piece) {
	message := c.post(0, p.data)
	if message.RPC != nil {
		message = c.postSegment(0, nil)
	}
	message.Body[1] |= prompt
	if c.network.rpcs.server.DecodeBody != nil {
		message.Name = segment{data: p.fields}.name()
	}
	message.RPC = &protocol.RPC{
		ID:     fmt.Sprintf("%d.%d.%d", c.dialer, c.dialerLife, c.number),
		Fields: string(p.fields), Response: c.isAcceptor, Position: &p.position,
	}
}

// post returns the message that has the bytes, or nil if this node has dialed itself.
func (c *conn) post(closes flags, data []byte) *protocol.Message {
	if message := c.network.extend(c.end, closes, data); message != nil {
		return message
	}
	return c.postSegment(closes, data)
}

func (c *conn) postSegment(closes flags, data []byte) *protocol.Message {
	if c.sent == 0 && !c.isAcceptor {
		data = slices.Concat(c.greeting, data)
	}
	s := c.segment(closes, data)
	c.sent++
	if c.network.send(s); c.peer() == c.network.id {
		return nil
	}
	return &c.network.out.Messages[len(c.network.out.Messages)-1]
}

func (c *conn) segment(f flags, data []byte) segment {
	return segment{flags: f, from: c.end, acceptorLife: c.acceptorLife, sent: c.sent, received: c.received, data: data}
}

func (c *conn) receive(s segment) {
	c.unansweredProbes = 0
	if c.acceptorLife == 0 {
		c.acceptorLife = s.acceptorLife
	}
	switch {
	case s.acceptorLife != 0 && s.acceptorLife != c.acceptorLife:
		// A duplicate has opened the connection again after the acceptor's restart.
		c.abort(resets)
	case s.flags == resets:
		c.fail(errReset)
	case s.flags == refuses:
		c.fail(errRefused)
	case s.flags == answers:
	case s.flags == probes:
		c.answerProbe(s)
	case s.sent > c.received:
		if c.early == nil {
			c.early = map[int]segment{}
		}
		s.data = slices.Clone(s.data)
		c.early[s.sent] = s
	case s.sent == c.received:
		for ok := true; ok; s, ok = c.early[c.received] {
			delete(c.early, c.received)
			c.take(s)
		}
	}
}

// take hands the next segment to the server.
func (c *conn) take(s segment) {
	if c.isAcceptor && c.received == 0 {
		length := greetingLength(s.data)
		c.greeting, c.owesWelcome, s.data = slices.Clone(s.data[:length]), length > 0, s.data[length:]
		c.isGreeted = length > 0
		c.offer()
	}
	if c.isAcceptor && c.network.rpcs.server.DecodeBody != nil {
		c.bodies.receive(s.data)
	}
	c.received++
	c.unread = append(c.unread, s.data...)
	if c.peers |= s.flags; c.hasEnded() {
		c.network.conns[c.end] = nil
	}
	c.noteHeard()
	c.wake()
}

func (c *conn) offer() {
	if c.port >= streamPorts {
		c.network.rpcs.serveStream(c)
		return
	}
	l := c.network.listeners[c.port]
	if l == nil {
		c.network.logClosedPort(c.end)
		c.abort(refuses)
		return
	}
	l.backlog = append(l.backlog, c)
	l.wake()
}

func (c *conn) noteHeard() {
	n := c.network
	c.awaitsResponse, c.heardAt, c.probeAt = false, n.ticks, n.ticks+idleTimeouts*n.timeoutTicks
}

func (c *conn) probe() {
	n := c.network
	c.probeAt = n.ticks + n.timeoutTicks
	if c.sent == 0 && !c.isAcceptor {
		c.send(0, nil)
		return
	}
	if c.unansweredProbes++; c.unansweredProbes >= silentTimeouts {
		c.fail(syscall.ETIMEDOUT)
		return
	}
	// Longer and longer waits keep forgotten connections from flooding the network.
	if !c.awaitsResponse || !c.hasWritten {
		c.awaitsResponse, c.probeAt = false, c.probeAt+n.ticks-c.heardAt
	}
	n.send(c.segment(probes, nil))
}

// answerProbe finds a segment that a test has dropped without telling its sender.
func (c *conn) answerProbe(probe segment) {
	if probe.sent <= c.received && probe.received >= c.sent {
		c.network.send(c.segment(answers, nil))
		return
	}
	progress := c.received + probe.received + 1
	if progress == c.stuckAt {
		c.abort(resets)
	}
	c.stuckAt = progress
}

func (c *conn) abort(how flags) {
	c.fail(errReset)
	if c.tap != nil {
		c.tap(nil, true)
		return
	}
	c.network.send(segment{flags: how, from: c.end})
}

func (c *conn) fail(err error) {
	c.err, c.network.conns[c.end] = err, nil
	c.wake()
}

func (c *conn) isAtEOF() bool { return c.ignoresInput || c.peers&endsWrites != 0 }

func (c *conn) hasEnded() bool { return c.err != nil || c.peers&endsReads != 0 }

// greetingLength is 0 unless data begins with a greeting.
func greetingLength(data []byte) int {
	if !bytes.HasPrefix(data, []byte(greetingStart)) {
		return 0
	}
	if at := bytes.Index(data, []byte(greetingEnd)); at >= 0 {
		return at + len(greetingEnd)
	}
	return 0
}
