//go:build simgo

package sockets

// As much of HTTP/2 (RFC 9113) as the kit needs to be the other end of a gRPC connection.

import (
	"encoding/binary"
	"math"
	"net/http"
	"slices"
)

const http2Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"

const (
	frameData, frameHeaders, frameReset, frameSettings     = 0, 1, 3, 4
	framePing, frameGoAway, frameWindow, frameContinuation = 6, 7, 8, 9

	flagEndStream, flagAck, flagEndHeaders = 1, 1, 4
	settingStreamsMax, settingWindow       = 3, 4

	frameHeadBytes, frameBytesMax = 9, 16384
	firstWindow, headerTableBytes = 65535, 4096
)

// grpc-go measures the bandwidth with this ping, and sends another for each call once it is answered.
const bandwidthPing = "\x02\x04\x10\x10\x09\x0e\x07\x07"

// An http2Link is the kit's end of one connection.
type http2Link struct {
	conn *conn
	// opened is called with the first headers of a stream that the other end begins.
	opened  func(*http2Stream, headers)
	streams []*http2Stream
	lastID  uint32

	unparsed    []byte
	decoder     *http.SimHeaderDecoder
	headers     headers // of the block that is being decoded
	isLastBlock bool

	// What the other end allows.
	window, streamWindow, streamsMax int
	isClosing                        bool
}

type http2Stream struct {
	link   *http2Link
	id     uint32     // 0 until its first frame, because ids must appear in order
	take   func(part) // gets what the other end writes
	unsent []part
	credit int // added to the link's streamWindow
}

// greet opens the kit's windows so wide that the other end never waits.
func (l *http2Link) greet() {
	l.window, l.streamWindow, l.streamsMax = firstWindow, firstWindow, math.MaxInt32
	l.decoder = http.SimNewHeaderDecoder(headerTableBytes, func(field http.SimHeaderField) { l.headers = append(l.headers, field) })
	l.write(frameSettings, 0, 0, []byte{0, settingWindow, 0x7f, 0, 0, 0})
	l.write(frameWindow, 0, 0, []byte{0x7f, 0, 0, 0})
}

func (l *http2Link) isClient() bool { return l.opened == nil }

func (l *http2Link) add() *http2Stream {
	s := &http2Stream{link: l}
	l.streams = append(l.streams, s)
	return s
}

// read is the connection's tap.
func (l *http2Link) read(data []byte, isClosed bool) {
	if len(l.unparsed) > 0 {
		data = append(l.unparsed, data...)
	}
	for len(data) >= frameHeadBytes {
		size := frameHeadBytes + int(binary.BigEndian.Uint32(data)>>8)
		if len(data) < size {
			break
		}
		l.readFrame(data[3], data[4], binary.BigEndian.Uint32(data[5:]), data[frameHeadBytes:size])
		data = data[size:]
	}
	l.unparsed = append(l.unparsed[:0], data...)
	if isClosed {
		l.close()
	}
}

func (l *http2Link) close() {
	l.isClosing = true
	for len(l.streams) > 0 {
		if l.isClient() {
			l.streams[0].receive(unavailable(errReset))
		} else {
			l.streams[0].receive(cancellation)
		}
	}
}

func (l *http2Link) readFrame(kind, flags byte, id uint32, payload []byte) {
	var s *http2Stream // nil if it has ended
	if at := slices.IndexFunc(l.streams, func(s *http2Stream) bool { return s.id == id }); at >= 0 {
		s = l.streams[at]
	}
	switch {
	case kind == frameHeaders || kind == frameContinuation:
		if kind == frameHeaders {
			l.headers, l.isLastBlock = l.headers[:0], flags&flagEndStream != 0
		}
		if _, err := l.decoder.Write(payload); err != nil {
			l.close()
		} else if flags&flagEndHeaders != 0 {
			l.endHeaders(s, id)
		}
	case (kind == frameData || kind == frameReset) && s != nil:
		s.receive(part{kind, kind == frameReset || flags&flagEndStream != 0, payload})
	case kind == frameSettings && flags&flagAck == 0:
		l.readSettings(payload)
	case kind == framePing && flags&flagAck == 0 && string(payload) != bandwidthPing:
		l.write(framePing, flagAck, 0, payload)
	case kind == frameGoAway:
		l.isClosing = true
	case kind == frameWindow && id == 0:
		l.window += int(binary.BigEndian.Uint32(payload))
		l.flush()
	case kind == frameWindow && s != nil:
		s.credit += int(binary.BigEndian.Uint32(payload))
		s.flush()
	}
}

func (l *http2Link) endHeaders(s *http2Stream, id uint32) {
	_ = l.decoder.Close() // It only prepares for the next block.
	if id > l.lastID && !l.isClient() {
		s = l.add()
		s.id, l.lastID = id, id
		l.opened(s, l.headers)
	}
	if s != nil {
		s.receive(part{frameHeaders, l.isLastBlock, l.headers.encode()})
	}
}

func (l *http2Link) readSettings(payload []byte) {
	for ; len(payload) >= 6; payload = payload[6:] {
		switch value := int(binary.BigEndian.Uint32(payload[2:])); binary.BigEndian.Uint16(payload) {
		case settingStreamsMax:
			l.streamsMax = value
		case settingWindow:
			l.streamWindow = value
		}
	}
	l.write(frameSettings, flagAck, 0, nil)
	l.flush()
}

func (l *http2Link) write(kind, flags byte, id uint32, payload []byte) {
	var head [frameHeadBytes]byte
	binary.BigEndian.PutUint32(head[:], uint32(len(payload))<<8)
	head[3], head[4] = kind, flags
	binary.BigEndian.PutUint32(head[5:], id)
	l.conn.feed(head[:])
	l.conn.feed(payload)
}

func (l *http2Link) flush() {
	for _, s := range slices.Clone(l.streams) {
		s.flush()
	}
}

func (s *http2Stream) receive(p part) {
	if p.kind == frameReset || p.isLast && s.link.isClient() {
		s.end()
	}
	s.take(p)
}

func (s *http2Stream) send(parts ...part) {
	if slices.Contains(s.link.streams, s) {
		s.unsent = append(s.unsent, parts...)
		s.flush()
	}
}

// flush writes frames until a window is used up.
func (s *http2Stream) flush() {
	for l := s.link; len(s.unsent) > 0; {
		if s.id == 0 {
			l.lastID = (l.lastID + 1) | 1
			s.id = l.lastID
		}
		p := &s.unsent[0]
		size := min(len(p.data), frameBytesMax)
		if p.kind == frameData && size > 0 {
			if size = min(size, l.window, l.streamWindow+s.credit); size <= 0 {
				return
			}
			l.window -= size
			s.credit -= size
		}
		l.write(p.kind, p.flags(size), s.id, p.data[:size])
		switch p.data = p.data[size:]; {
		case len(p.data) > 0 && p.kind == frameHeaders:
			p.kind = frameContinuation
		case len(p.data) > 0:
		case p.kind == frameReset || p.isLast && !l.isClient():
			s.end()
		default:
			s.unsent = s.unsent[1:]
		}
	}
}

func (s *http2Stream) end() {
	s.unsent = nil
	s.link.streams = slices.DeleteFunc(s.link.streams, func(other *http2Stream) bool { return other == s })
}
