//go:build simgo

package sockets

// Each value travels as a gob stream of its own, because messages can be lost or reordered. A new
// decoder would take longer than the whole RPC, so streams that begin with the same types share one.

import (
	"bytes"
	"encoding/gob"
)

type gobDecoder struct {
	*gob.Decoder
	input bytes.Reader
}

var gobDecoders = map[string]*gobDecoder{}

func encodeGob(value any) ([]byte, error) {
	var stream bytes.Buffer
	err := gob.NewEncoder(&stream).Encode(value)
	return stream.Bytes(), err
}

func decodeGob(stream []byte, into any) error {
	types, value := splitGob(stream)
	if d := gobDecoders[string(types)]; d != nil && value != nil {
		if d.input.Reset(value); d.Decode(into) == nil {
			return nil
		}
	}
	d := &gobDecoder{}
	d.input.Reset(stream)
	d.Decoder = gob.NewDecoder(&d.input)
	err := d.Decode(into)
	if err == nil && value != nil {
		gobDecoders[string(types)] = d
	}
	return err
}

// splitGob returns no value if that has several parts, as when it defines the type of an interface's content.
// Each part has its length, and then a number that is odd if the part defines a type.
func splitGob(stream []byte) (types, value []byte) {
	for rest := stream; len(rest) > 0; {
		length, content := cutGobNumber(rest)
		id, _ := cutGobNumber(content)
		if id%2 == 0 && length == uint64(len(content)) {
			return stream[:len(stream)-len(rest)], rest
		}
		if id%2 == 0 || length > uint64(len(content)) {
			break
		}
		rest = content[length:]
	}
	return nil, nil
}

func cutGobNumber(data []byte) (number uint64, rest []byte) {
	if len(data) == 0 {
		return 0, nil
	}
	if data[0] < 0x80 {
		return uint64(data[0]), data[1:]
	}
	end := min(1+int(-data[0]), len(data))
	for _, digit := range data[1:end] {
		number = number<<8 | uint64(digit)
	}
	return number, data[end:]
}
