//go:build simgo

package sockets

// net/rpc, if the adapter names RPCs. The real client and server get codecs that make each call a message.
// A request has rpc.DialHTTP's greeting and the arguments, and a response the error and the reply.

import (
	"fmt"
	"io"
	"net"
	"net/rpc"
	"reflect"
	"runtime"
	"slices"
)

func init() { rpc.SimClient, rpc.SimServer = newClientCodec, findServerCodec }

// A clientCodec fails for good with its first failed call, or when the peer has restarted, as a connection does.
type clientCodec struct {
	*conn
	responses []rpcResponse
}

type rpcResponse struct {
	header rpc.Response
	reply  []byte
}

// newClientCodec takes over an unused TCP connection to a peer. Any other stays on the sockets.
func newClientCodec(over io.Closer) rpc.ClientCodec {
	if _, isTCP := over.(*net.TCPConn); !isTCP || !runtime.SimIsServer() || len(current.server.RPCs) == 0 {
		return nil
	}
	c := Field[*conn](over, "fd.sim")
	if c.isAcceptor || c.hasWritten || c.peer() == c.network.id {
		return nil
	}
	c.detach()
	return &clientCodec{conn: c}
}

func (c *clientCodec) WriteRequest(request *rpc.Request, arguments any) error {
	if _, err := c.Write(nil); err != nil {
		return c.failure("write", err)
	}
	data, err := encodeGob(arguments)
	if err != nil {
		return err
	}
	r, header := c.network.rpcs, rpc.Response{ServiceMethod: request.ServiceMethod, Seq: request.Seq}
	message := rpcMessage{
		transport: overNetRPC, method: request.ServiceMethod, payload: append(appendSized(nil, c.greeting), data...),
		fields: func() []byte { return fieldsOf(reflect.ValueOf(arguments)) },
	}
	done := func(response []byte, err error) {
		if err != nil {
			c.fail(errReset)
		} else if c.err == nil {
			failure, reply, _ := cutSized(response)
			header.Error, c.acceptorLife = string(failure), r.lives[c.acceptor]
			c.responses = append(c.responses, rpcResponse{header, reply})
			c.wake()
		}
	}
	if c.acceptorLife == 0 {
		r.call(c.acceptor, c.port, message, done)
	} else {
		r.callLife(c.acceptor, c.port, c.acceptorLife, message, done)
	}
	return nil
}

func (c *clientCodec) ReadResponseHeader(header *rpc.Response) error {
	if err := c.await(func() bool { return len(c.responses) > 0 }); err != nil {
		return c.failure("read", err)
	}
	*header = c.responses[0].header
	return nil
}

func (c *clientCodec) ReadResponseBody(reply any) error {
	data := c.responses[0].reply
	c.responses = c.responses[1:]
	return decodeGob(data, reply)
}

func (c *clientCodec) failure(operation string, err error) error {
	return &net.OpError{Op: operation, Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: err}
}

// A serverCodec has the calls of all peers to one port. So a server that serves one connection at a
// time, to peers that dial for each call, still works.
type serverCodec struct {
	conn     *conn
	greeting string
	isServed bool
	// The calls without a response. Those from next on have not been read.
	calls       map[uint64]*servedRPC
	next, count uint64
}

func (r *rpcs) serveNetRPC(call *servedRPC) {
	greeting, arguments, _ := cutSized(call.payload)
	c := r.codecFor(call.end, string(greeting))
	if c == nil {
		r.reject(call.end, refuses)
		return
	}
	call.payload = arguments
	c.calls[c.count] = call
	c.count++
	c.conn.wake()
}

// codecFor returns nil if the port is closed.
func (r *rpcs) codecFor(here end, greeting string) *serverCodec {
	for _, c := range r.rpcLinks {
		if c.conn.port == here.port && c.greeting == greeting {
			return c
		}
	}
	c := &serverCodec{greeting: greeting, calls: map[uint64]*servedRPC{}}
	c.conn = r.network.offerTapped(here, func(data []byte, isClosed bool) {
		if string(data) == welcome {
			return
		}
		if !isClosed {
			r.network.log("n%d has used net/rpc, but port %d answers with %.30q", here.dialer, here.port, data)
		}
		c.retire()
		for number := range c.count {
			if call := c.calls[number]; call != nil {
				r.reject(call.end, resets)
			}
		}
		clear(c.calls)
	})
	if c.conn == nil {
		return nil
	}
	c.conn.feed([]byte(greeting))
	r.rpcLinks = append(r.rpcLinks, c)
	return c
}

func findServerCodec(over io.Closer) rpc.ServerCodec {
	accepted, ok := over.(net.Conn)
	if !ok || !runtime.SimIsServer() {
		return nil
	}
	for _, c := range current.network.rpcs.rpcLinks {
		if !c.isServed && c.conn.RemoteAddr().String() == accepted.RemoteAddr().String() {
			c.isServed = true
			return c
		}
	}
	return nil
}

// checkCodecs finds a server that waits for bytes which will never come.
func (r *rpcs) checkCodecs() {
	for _, c := range r.rpcLinks {
		if !c.isServed && c.conn.changed != nil {
			current.blameAdapter(fmt.Sprintf("the server reads port %d itself, but named calls of net/rpc need "+
				"rpc.Accept, rpc.ServeConn or rpc.HandleHTTP: remove Server.RPCs, so that they travel as bytes", c.conn.port))
		}
	}
}

func (c *serverCodec) ReadRequestHeader(header *rpc.Request) error {
	if c.conn.await(func() bool { return c.next < c.count }) != nil {
		c.retire()
		return io.EOF
	}
	header.ServiceMethod, header.Seq = c.calls[c.next].method, c.next
	return nil
}

func (c *serverCodec) ReadRequestBody(arguments any) error {
	c.next++
	return decodeGob(c.calls[c.next-1].payload, arguments)
}

func (c *serverCodec) WriteResponse(header *rpc.Response, reply any) error {
	data, err := encodeGob(reply)
	if err != nil {
		c.conn.network.log("net/rpc cannot encode the reply of %s: %v", header.ServiceMethod, err)
		c.Close()
	}
	call := c.calls[header.Seq]
	if call == nil {
		return net.ErrClosed
	}
	delete(c.calls, header.Seq)
	if header.Error != "" {
		reply = nil
	}
	c.conn.network.rpcs.respond(call, rpcMessage{
		payload: append(appendSized(nil, []byte(header.Error)), data...),
		fields:  func() []byte { return fieldsOf(reflect.ValueOf(reply)) },
	})
	return nil
}

func (c *serverCodec) Close() error { return c.conn.Close() }

func (c *serverCodec) retire() {
	r := c.conn.network.rpcs
	r.rpcLinks = slices.DeleteFunc(r.rpcLinks, func(other *serverCodec) bool { return other == c })
}
