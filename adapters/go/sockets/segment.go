//go:build simgo

package sockets

import "encoding/binary"

// A segment is the body of one message: all that a node writes to one connection after one event.
type segment struct {
	flags flags
	from  end
	// The seed of the accepting node plus one, or 0 while the dialer has heard nothing.
	acceptorLife int
	// How many segments the sender had sent before this one, and how many it had received.
	sent, received int
	// The term in which the sender leads, or 0.
	leads int
	// It ends a message, and no other follows it closely. A test may deliver it by hand, so it is read at once.
	isPrompt bool
	data     []byte
}

// The bits of a body's second byte.
const (
	fromAcceptor byte = 1 << iota
	prompt
)

type flags byte

const (
	endsWrites flags = 1 << iota
	endsReads
	// Segments with these flags are not counted.
	probes
	resets
	refuses
	knocks  // see handshake.go
	answers // a knock or a probe
	isRPC   // see rpc.go
)

// An end names one side of a connection.
type end struct {
	dialer, dialerLife, number int
	acceptor, port             int
	isAcceptor                 bool
}

func (e end) other() end {
	e.isAcceptor = !e.isAcceptor
	return e
}

func (e end) peer() int {
	if e.isAcceptor {
		return e.dialer
	}
	return e.acceptor
}

func (s *segment) numbers() [9]*int {
	e := &s.from
	return [...]*int{&e.dialer, &e.dialerLife, &e.number, &e.acceptor, &e.port, &s.acceptorLife, &s.sent, &s.received, &s.leads}
}

// encode puts the flags first and the data last, so that both can be added to.
func (s segment) encode() []byte {
	body := append(make([]byte, 0, 24+len(s.data)), byte(s.flags), 0)
	if s.from.isAcceptor {
		body[1] |= fromAcceptor
	}
	if s.isPrompt {
		body[1] |= prompt
	}
	for _, number := range s.numbers() {
		body = binary.AppendUvarint(body, uint64(*number))
	}
	return append(body, s.data...)
}

func decode(body []byte) segment {
	s := segment{flags: flags(body[0]), from: end{isAcceptor: body[1]&fromAcceptor != 0}, isPrompt: body[1]&prompt != 0, data: body[2:]}
	for _, number := range s.numbers() {
		value, size := binary.Uvarint(s.data)
		*number, s.data = int(value), s.data[size:]
	}
	return s
}
