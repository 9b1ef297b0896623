//go:build simgo

package sockets

// Named RPCs over HTTP. Other requests may be streams, so they stay on the sockets.

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
)

// httpCarrier sees each request of one http.Transport first.
type httpCarrier struct {
	*rpcs
	transport *http.Transport
}

func (c httpCarrier) RoundTrip(request *http.Request) (*http.Response, error) {
	peer, at := c.peerAt(request.URL)
	if at == nil {
		return nil, http.ErrSkipAltProtocol
	}
	message, err := httpMessage(request)
	ctx := request.Context()
	if err = cmp.Or(err, context.Cause(ctx)); err != nil {
		return nil, err
	}
	if timeout := c.transport.ResponseHeaderTimeout; timeout > 0 {
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	c.deadlines.postponeOf(ctx, target{peer, message.method})
	var wire []byte
	done := make(chan error, 1)
	c.call(peer, at.Port, message, func(response []byte, err error) {
		wire = response
		done <- err
	})
	select {
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	case err = <-done:
	}
	switch err {
	case nil:
		return readResponse(wire, request)
	case errRefused:
		return nil, &net.OpError{Op: "dial", Net: "tcp", Addr: at, Err: err}
	}
	return nil, &net.OpError{Op: "read", Net: "tcp", Addr: at, Err: err}
}

// peerAt returns no address unless the URL is that of a named RPC at another node.
func (c httpCarrier) peerAt(to *url.URL) (int, *net.TCPAddr) {
	if !c.isNamed(to.Path) {
		return 0, nil
	}
	at, err := net.ResolveTCPAddr("tcp", net.JoinHostPort(to.Hostname(), cmp.Or(to.Port(), "80")))
	if err != nil {
		return 0, nil
	}
	peer, ok := c.network.addresses.nodeAt(at.AddrPort(), c.network.id)
	if !ok || peer == c.network.id {
		return 0, nil
	}
	return peer, at
}

func httpMessage(request *http.Request) (rpcMessage, error) {
	var wire, body bytes.Buffer
	own := *request
	if request.Body != nil {
		defer request.Body.Close()
		if _, err := io.Copy(&body, request.Body); err != nil {
			return rpcMessage{}, err
		}
		own.Body = io.NopCloser(bytes.NewReader(body.Bytes()))
	}
	err := own.Write(&wire)
	return rpcMessage{transport: overHTTP, method: request.URL.Path, payload: wire.Bytes(), fields: func() []byte {
		if isJSONObject(body.Bytes()) {
			return body.Bytes()
		}
		query := request.URL.RawQuery
		if request.Header.Get("Content-Type") == "application/x-www-form-urlencoded" {
			query += "&" + body.String()
		}
		return queryFields(query)
	}}, err
}

func isJSONObject(text []byte) bool {
	return bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) && json.Valid(text)
}

func queryFields(query string) []byte {
	values, _ := url.ParseQuery(query) // It keeps the valid parameters.
	fields := map[string]string{}
	for name := range values {
		fields[name] = values.Get(name)
	}
	text, _ := json.Marshal(fields)
	return text
}

// readResponse skips those that only inform, such as 100 Continue.
func readResponse(wire []byte, request *http.Request) (*http.Response, error) {
	reader := bufio.NewReaderSize(bytes.NewReader(wire), len(wire))
	for {
		if response, err := http.ReadResponse(reader, request); err != nil || response.StatusCode >= http.StatusOK {
			return response, err
		}
	}
}

// An httpLink is a connection to this node's server, with one call at a time.
type httpLink struct {
	conn     *conn
	call     *servedRPC
	response []byte // so far
}

func (r *rpcs) serveHTTP(call *servedRPC) {
	link := &httpLink{}
	idle := slices.DeleteFunc(r.httpLinks[call.route()], func(l *httpLink) bool { return l.conn.own != 0 })
	if last := len(idle) - 1; last >= 0 {
		link, idle = idle[last], idle[:last]
	} else {
		link.conn = r.network.offerTapped(call.end, link.read)
	}
	if r.httpLinks[call.route()] = idle; link.conn == nil {
		r.reject(call.end, refuses)
		return
	}
	link.call, link.response = call, link.response[:0]
	link.conn.feed(call.payload)
}

func (l *httpLink) read(data []byte, isClosed bool) {
	r, call := l.conn.network.rpcs, l.call
	if call == nil {
		return
	}
	l.response = append(l.response, data...)
	var body []byte
	response, err := readResponse(l.response, nil)
	if err == nil {
		body, err = io.ReadAll(response.Body)
	}
	switch {
	case err == nil && (isClosed || response.ContentLength >= 0 || response.TransferEncoding != nil):
		l.call = nil
		if !response.Close {
			r.httpLinks[call.route()] = append(r.httpLinks[call.route()], l)
		}
		hasFailed := response.StatusCode >= http.StatusBadRequest
		r.respond(call, rpcMessage{payload: l.response, hasFailed: hasFailed, fields: func() []byte {
			if isJSONObject(body) {
				return body
			}
			if response.StatusCode < http.StatusMultipleChoices {
				return []byte("{}")
			}
			return nil
		}})
	case isClosed:
		l.call = nil
		r.reject(call.end, resets)
	}
}
