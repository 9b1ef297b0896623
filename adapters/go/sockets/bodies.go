//go:build simgo

package sockets

// Finds the bodies on an HTTP/1 connection, so that Server.DecodeBody can read the messages in them.
// A body may be a stream that never ends, so net/http's readers, which block, cannot do that.

import (
	"bufio"
	"bytes"
	"cmp"
	"math"
	"net/http"
	"strconv"
	"strings"
)

// bodies are those that one end of a connection writes.
type bodies struct {
	written httpSide
	// A response has the path of the last request that this end has received.
	received httpSide
}

// cut is Stream.cut for bytes that have HTTP's headers and chunks around the stream's own.
func (b *bodies) cut(s *Stream, data []byte, tick int, decodeBody func(string, *Stream) (any, error)) (pieces []piece, err error) {
	requests := &b.received
	if s.FromDialer {
		requests = &b.written
	}
	decode := func(s *Stream) (any, error) { return decodeBody(requests.path, s) }
	start := 0
	for at := 0; at < len(data) && err == nil; {
		count, isBody, endsBody := b.written.next(data[at:])
		at += count
		end := at
		if isBody {
			end -= count
		} else if !endsBody {
			continue
		}
		var found []piece
		s.Status = b.written.status
		found, err = s.cut(data[end:at], endsBody, tick, decode)
		for _, p := range found[:len(found)-1] {
			end += len(p.data)
			pieces, start = append(pieces, piece{data[start:end], p.fields, p.position}), end
		}
		if endsBody && err == nil {
			*s = Stream{Port: s.Port, FromDialer: s.FromDialer, messages: s.messages}
		}
	}
	return append(pieces, piece{data: data[start:]}), err
}

func (b *bodies) receive(data []byte) {
	for len(data) > 0 {
		count, _, _ := b.received.next(data)
		data = data[count:]
	}
}

type httpPart int

const (
	inHead httpPart = iota
	inBody
	inChunkSize
	inChunk
	inTrailer
	inOtherProtocol
)

const headBytesMax = 64 << 10

// An httpSide follows one direction of a connection.
type httpSide struct {
	part httpPart
	text []byte // of the head or the line so far
	left int64  // of the body or the chunk
	// Of the last request or response.
	path   string
	status int
}

// next takes the first bytes of data that belong to one part, and returns their count.
func (h *httpSide) next(data []byte) (count int, isBody, endsBody bool) {
	switch h.part {
	case inOtherProtocol:
		return len(data), false, false
	case inBody, inChunk:
		count = int(min(int64(len(data)), h.left))
		h.left -= int64(count)
		if endsBody = h.left == 0 && h.part == inBody; endsBody {
			h.part = inHead
		} else if h.left == 0 {
			h.part = inChunkSize
		}
		return count, true, endsBody
	}
	line, _, isWhole := bytes.Cut(data, []byte("\n"))
	if count = len(line); isWhole {
		count++
	}
	if h.text = append(h.text, data[:count]...); len(h.text) > headBytesMax {
		h.part = inOtherProtocol
	} else if isWhole {
		endsBody = h.endLine()
	}
	return count, false, endsBody
}

func (h *httpSide) endLine() (endsBody bool) {
	isBlank := len(bytes.TrimSpace(h.text)) == 0
	switch {
	case h.part == inHead && !bytes.HasSuffix(h.text, []byte("\n\r\n")):
		return false
	case h.part == inHead:
		h.beginBody()
	case h.part == inTrailer && isBlank:
		h.part, endsBody = inHead, true
	case h.part == inChunkSize && !isBlank: // A blank line ends the chunk before.
		digits, _, _ := strings.Cut(strings.TrimSpace(string(h.text)), ";")
		size, err := strconv.ParseUint(digits, 16, 62)
		if h.part, h.left = inChunk, int64(size); err != nil {
			h.part = inOtherProtocol
		} else if size == 0 {
			h.part = inTrailer
		}
	}
	h.text = h.text[:0]
	return endsBody
}

func (h *httpSide) beginBody() {
	head, isKnown := knownHeads[string(h.text)]
	if !isKnown {
		if len(knownHeads) == knownHeadsMax {
			clear(knownHeads)
		}
		head = parseHead(h.text)
		knownHeads[string(h.text)] = head
	}
	h.part, h.left = head.next, head.length
	h.path, h.status = cmp.Or(head.path, h.path), cmp.Or(head.status, h.status)
}

// An httpHead is what the kit needs of the head of a request or a response.
type httpHead struct {
	next   httpPart
	length int64
	path   string
	status int
}

// A node that cannot reach a peer sends the same heads again and again.
var knownHeads = map[string]httpHead{}

const knownHeadsMax = 1024

func parseHead(text []byte) (head httpHead) {
	reader := bufio.NewReaderSize(bytes.NewReader(text), len(text))
	var encodings []string
	if bytes.HasPrefix(text, []byte("HTTP/1.")) {
		response, err := http.ReadResponse(reader, nil)
		if err != nil || response.StatusCode == http.StatusSwitchingProtocols {
			return httpHead{next: inOtherProtocol}
		}
		head.length, encodings, head.status = response.ContentLength, response.TransferEncoding, response.StatusCode
	} else {
		request, err := http.ReadRequest(reader)
		if err != nil || request.ProtoMajor != 1 {
			return httpHead{next: inOtherProtocol}
		}
		head.length, encodings, head.path = request.ContentLength, request.TransferEncoding, request.URL.Path
	}
	switch {
	case encodings != nil:
		head.next = inChunkSize
	case head.length == 0:
		head.next = inHead
	case head.length < 0: // It ends with the connection.
		head.next, head.length = inBody, math.MaxInt64
	default:
		head.next = inBody
	}
	return head
}
