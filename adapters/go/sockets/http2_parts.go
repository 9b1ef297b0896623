//go:build simgo

package sockets

// The content of an HTTP/2 stream, in a form that depends on no connection.

import (
	"encoding/binary"
	"net/http"
)

// A part is a whole block of headers, some data, or a reset.
type part struct {
	kind   byte // of its frame
	isLast bool // in its direction
	data   []byte
}

var cancellation = part{frameReset, true, []byte{0, 0, 0, 8}}

// unavailable ends a call as grpc-go does when its connection fails.
func unavailable(cause error) part {
	return part{frameHeaders, true, headers{
		{Name: ":status", Value: "200"},
		{Name: "content-type", Value: "application/grpc"},
		{Name: "grpc-status", Value: "14"},
		{Name: "grpc-message", Value: "connection error: " + cause.Error()},
	}.encode()}
}

// flags are those of a frame with the first bytes of the part.
func (p part) flags(size int) (flags byte) {
	isWhole := size == len(p.data)
	if p.isLast && (p.kind == frameHeaders || p.kind == frameData && isWhole) {
		flags |= flagEndStream
	}
	if isWhole && (p.kind == frameHeaders || p.kind == frameContinuation) {
		flags |= flagEndHeaders
	}
	return flags
}

func (p part) appendTo(data []byte) []byte {
	head := p.kind << 1
	if p.isLast {
		head |= 1
	}
	return appendSized(append(data, head), p.data)
}

// cutParts returns the whole parts at the start of data.
func cutParts(data []byte) (parts []part, rest []byte) {
	for len(data) > 0 {
		content, rest, isWhole := cutSized(data[1:])
		if !isWhole {
			break
		}
		parts, data = append(parts, part{data[0] >> 1, data[0]&1 == 1, content}), rest
	}
	return parts, data
}

type headers []http.SimHeaderField

// find returns nil if the header is missing.
func (h headers) find(name string) *string {
	for i := range h {
		if h[i].Name == name {
			return &h[i].Value
		}
	}
	return nil
}

// encode uses only literals without indexing (RFC 7541, 6.2.2), which any connection can decode.
func (h headers) encode() []byte {
	const shortMax = 127
	block := make([]byte, 0, 32*len(h))
	for _, field := range h {
		block = append(block, 0)
		for _, text := range [...]string{field.Name, field.Value} {
			if block = append(block, byte(min(len(text), shortMax))); len(text) >= shortMax {
				block = binary.AppendUvarint(block, uint64(len(text)-shortMax))
			}
			block = append(block, text...)
		}
	}
	return block
}
