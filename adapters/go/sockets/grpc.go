//go:build simgo

package sockets

// gRPC. The real client and the real server each speak HTTP/2 with the kit in their own node:
//
//	grpc.ClientConn <-> kit in n0  ~ messages ~  kit in n1 <-> grpc.Server
//
// So all that grpc-go does above the wire stays as it is, in any version, and the kit imports none of
// it. A fault fails a call, but never those two connections, so grpc-go has no reason to back off.

import (
	"bytes"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A streaming call has a TCP connection of its own, to the kit at the server's port plus this number.
const streamPorts = 1 << 16

// dialGRPC returns nil unless grpc-go is dialing a node.
func (r *rpcs) dialGRPC(to *net.TCPAddr) *conn {
	n := r.network
	peer, ok := n.addresses.nodeAt(to.AddrPort(), n.id)
	if !ok || !isCalledBy("google.golang.org/grpc/internal/transport.dial") {
		return nil
	}
	c := &conn{network: n, end: n.newEnd(peer, to.Port)}
	link := &http2Link{conn: c, opened: r.beginGRPC}
	c.tap = func(data []byte, isClosed bool) {
		frames, isHTTP2 := bytes.CutPrefix(data, []byte(http2Preface))
		if !isHTTP2 && !isClosed {
			current.blameAdapter(fmt.Sprintf("gRPC with TLS or another handshake is not simulated, on the connection to %v: "+
				"make Start%s, choose insecure.NewCredentials()", to, placeOfFunction(r.server.Start)))
			return
		}
		c.tap = link.read
		link.greet()
		link.read(frames, isClosed)
	}
	return c
}

// beginGRPC takes a call of this node's client.
func (r *rpcs) beginGRPC(s *http2Stream, h headers) {
	peer, port, method := s.link.conn.acceptor, s.link.conn.port, *h.find(":path")
	if timeout := h.find("grpc-timeout"); timeout != nil && peer != r.network.id {
		if left := r.deadlines.postpone(parseTimeout(*timeout), target{peer, method}); left > 0 {
			*timeout = fmt.Sprint(left.Milliseconds()+1, "m")
		}
	}
	signature := unarySignature(method)
	if signature == nil {
		splice(s, r.network.add(r.network.newEnd(peer, streamPorts+port)), unavailable)
		return
	}
	var request []byte
	s.take = func(p part) {
		if request = p.appendTo(request); p.isLast && p.kind != frameReset {
			r.call(peer, port, grpcMessage(method, request, signature.request), func(response []byte, err error) {
				if err != nil {
					s.send(unavailable(err))
					return
				}
				parts, _ := cutParts(response)
				s.send(parts...)
			})
		}
	}
}

// serveGRPC repeats a peer's unary call at this node's server.
func (r *rpcs) serveGRPC(call *servedRPC) {
	s := r.openStream(call.end)
	if s == nil {
		r.reject(call.end, refuses)
		return
	}
	var response []byte
	s.take = func(p part) {
		if response = p.appendTo(response); p.isLast {
			r.respond(call, grpcMessage(call.method, response, unarySignature(call.method).response))
		}
	}
	parts, _ := cutParts(call.payload)
	s.send(parts...)
}

// serveStream does the same for a streaming call.
func (r *rpcs) serveStream(c *conn) {
	here := c.end
	here.port -= streamPorts
	s := r.openStream(here)
	if s == nil {
		c.abort(refuses)
		return
	}
	splice(s, c, func(error) part { return cancellation })
}

// openStream returns nil if the port is closed.
func (r *rpcs) openStream(here end) *http2Stream {
	link := r.grpcLinks[here.route()]
	if link == nil || link.isClosing || len(link.streams) >= link.streamsMax {
		link = &http2Link{}
		if link.conn = r.network.offerTapped(here, link.read); link.conn == nil {
			return nil
		}
		link.conn.feed([]byte(http2Preface))
		link.greet()
		r.grpcLinks[here.route()] = link
	}
	return link.add()
}

// splice carries a stream over a connection. If that ends first, broken gives the stream's last part.
func splice(s *http2Stream, c *conn, broken func(error) part) {
	s.take = func(p part) {
		_, _ = c.Write(p.appendTo(nil)) // The reader sees the error too.
		if p.kind == frameReset || p.isLast && s.link.isClient() {
			c.Close()
		}
	}
	go func() {
		defer c.Close()
		var data []byte
		for {
			data = slices.Grow(data, 1024)
			count, err := c.Read(data[len(data):cap(data)])
			if err != nil {
				s.send(broken(err))
				return
			}
			var parts []part
			parts, data = cutParts(data[:len(data)+count])
			s.send(parts...)
		}
	}()
}

// parseTimeout returns 0 for 100 seconds or more, where grpc-go uses larger units.
func parseTimeout(text string) time.Duration {
	count, _ := strconv.Atoi(strings.TrimRight(text, "nu"))
	if strings.HasSuffix(text, "u") {
		return time.Duration(count) * time.Microsecond
	}
	return time.Duration(count)
}
