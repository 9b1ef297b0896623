package goroutines

// Requests and responses on top of Whitewater's messages. As over TCP, a running node serves a
// request at most once, but it may do so long after its caller has given up.

import (
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"whitewater/protocol"
)

// Why a request has no response. ErrLost needs `lost-messages` in About.Can.
var (
	ErrTimeout = errors.New("i/o timeout")
	ErrLost    = errors.New("connection lost")
)

// Request is a request that was sent.
type Request struct {
	host        *Host
	number      uint64
	response    chan []byte // nil if the request was lost
	hasResponse bool
}

type network struct {
	self    caller
	sent    uint64
	waiting []*Request
	stages  map[caller][]stage // by the number of the request
	held    []packet           // they have overtaken the request before them
}

// A caller is a node from one start to its crash.
type caller struct{ id, seed uint64 }

type stage byte

const (
	unseen stage = iota
	arrived
	served
)

type packet struct {
	isResponse    bool
	caller        caller
	number, after uint64
	body          []byte
}

// Call sends a request, and blocks until it has the Body of the response.
func (h *Host) Call(message protocol.Message, timeout time.Duration) ([]byte, error) {
	return h.Send(message, nil).Wait(timeout)
}

// Send sends a request without blocking. If previous is not nil, the receiver serves that one
// first, as if both used one connection.
func (h *Host) Send(message protocol.Message, previous *Request) *Request {
	h.noteStack("send")
	h.sent++
	p := packet{caller: h.self, number: h.sent, body: message.Body}
	if previous != nil && !previous.hasResponse {
		p.after = previous.number
	}
	message.Body = p.encode()
	h.Out.Messages = append(h.Out.Messages, message)
	request := &Request{host: h, number: p.number, response: make(chan []byte, 1)}
	h.waiting = append(h.waiting, request)
	return request
}

// Wait blocks until it has the Body of the response. Call it at most once.
func (r *Request) Wait(timeout time.Duration) ([]byte, error) {
	select {
	case body := <-r.response:
		if !r.hasResponse {
			return nil, ErrLost
		}
		return body, nil
	case <-time.After(timeout):
		r.host.finish(r.number, nil)
		return nil, ErrTimeout
	}
}

func (n *network) finish(number uint64, body []byte) {
	if at := slices.IndexFunc(n.waiting, func(r *Request) bool { return r.number == number }); at >= 0 {
		n.waiting[at].hasResponse = body != nil
		n.waiting[at].response <- body
		n.waiting = slices.Delete(n.waiting, at, at+1)
	}
}

func (n *network) lose(body []byte) {
	if p := decodePacket(body); !p.isResponse && p.caller == n.self {
		n.finish(p.number, nil)
	}
}

func (h *Host) receive(body []byte, library Library) {
	p := decodePacket(body)
	if p.isResponse {
		if p.caller == h.self {
			h.finish(p.number, p.body)
		}
		return
	}
	stages := h.stages[p.caller]
	if missing := int(p.number) + 1 - len(stages); missing > 0 {
		stages = append(stages, make([]stage, missing)...)
		h.stages[p.caller] = stages
	}
	if stages[p.number] != unseen {
		return
	}
	stages[p.number] = arrived
	if p.after == 0 || stages[p.after] == served {
		go h.serve(p, library)
	} else {
		h.held = append(h.held, p)
	}
}

func (h *Host) serve(request packet, library Library) {
	if message := library.Serve(request.body); message.Kind != "" || !hasKinds && message.Body != nil {
		response := packet{isResponse: true, caller: request.caller, number: request.number, body: message.Body}
		message.To, message.Body = int(request.caller.id), response.encode()
		h.Out.Messages = append(h.Out.Messages, message)
	}
	h.stages[request.caller][request.number] = served
	h.held = slices.DeleteFunc(h.held, func(next packet) bool {
		isNext := next.caller == request.caller && next.after == request.number
		if isNext {
			go h.serve(next, library)
		}
		return isNext
	})
}

func (p packet) encode() []byte {
	data := make([]byte, 1, 16+len(p.body))
	if p.isResponse {
		data[0] = 1
	}
	for _, field := range []uint64{p.caller.id, p.caller.seed, p.number, p.after} {
		data = binary.AppendUvarint(data, field)
	}
	return append(data, p.body...)
}

func decodePacket(data []byte) packet {
	p := packet{isResponse: data[0] == 1, body: data[1:]}
	for _, field := range []*uint64{&p.caller.id, &p.caller.seed, &p.number, &p.after} {
		value, size := binary.Uvarint(p.body)
		*field, p.body = value, p.body[size:]
	}
	return p
}
