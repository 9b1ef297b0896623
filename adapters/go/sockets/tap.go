//go:build simgo

package sockets

// Connections whose other end is the kit, in the same node. To the server, they look like those of a peer.

import (
	"net"
	"os"
	"slices"
)

// A tap gets what the server writes, in the writer's goroutine.
type tap func(data []byte, isClosed bool)

// offerTapped gives the server a connection to accept. It returns nil if the port is closed.
func (n *network) offerTapped(here end, t tap) *conn {
	l := n.listeners[here.port]
	if l == nil {
		n.log("n%d has called port %d, where this node does not listen", here.dialer, here.port)
		return nil
	}
	c := &conn{network: n, end: here, tap: t}
	l.backlog = append(l.backlog, c)
	l.wake()
	return c
}

// detach takes an unused connection off the network.
func (c *conn) detach() {
	n := c.network
	if c.sent > 0 && !c.hasEnded() {
		c.send(endsReads|endsWrites, nil)
	}
	isThis := func(other *conn) bool { return other == c }
	n.open, n.dialed = slices.DeleteFunc(n.open, isThis), slices.DeleteFunc(n.dialed, isThis)
	n.conns[c.end], c.tap = nil, func([]byte, bool) {}
}

// feed gives the server bytes to read.
func (c *conn) feed(data []byte) {
	c.unread = append(c.unread, data...)
	c.wake()
}

// await is for a reader that takes something other than bytes. It ends with the errors of Read.
func (c *conn) await(isReady func() bool) error {
	for {
		switch {
		case c.own&endsReads != 0:
			return net.ErrClosed
		case hasPassed(c.readDeadline):
			return os.ErrDeadlineExceeded
		case isReady():
			return nil
		case c.err != nil:
			return c.err
		}
		c.wait(c.readDeadline)
	}
}
