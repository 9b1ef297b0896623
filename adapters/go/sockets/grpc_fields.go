//go:build simgo

package sockets

// The fields of a unary call are decoded from its bytes, so they are what the peer gets, after all interceptors.

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

func grpcMessage(method string, parts []byte, structure reflect.Type) rpcMessage {
	return rpcMessage{transport: overGRPC, method: method, payload: parts, fields: func() []byte {
		body, ok := grpcBody(parts)
		value := reflect.New(structure)
		// The last two are usual in a service that is written by hand.
		if ok && (decodeProtobuf(body, value.Elem()) || json.Unmarshal(body, value.Interface()) == nil || decodeGob(body, value.Interface()) == nil) {
			return fieldsOf(value)
		}
		return nil
	}}
}

// grpcBody fails for a response that has only a status.
func grpcBody(data []byte) (body []byte, ok bool) {
	const prefixBytes = 5 // whether it is compressed, and its length
	parts, _ := cutParts(data)
	for _, p := range parts {
		if p.kind == frameData {
			body = append(body, p.data...)
		}
	}
	if len(body) < prefixBytes {
		return nil, false
	}
	if body[0] == 0 {
		return body[prefixBytes:], true
	}
	reader, err := gzip.NewReader(bytes.NewReader(body[prefixBytes:]))
	if err == nil {
		body, err = io.ReadAll(reader)
	}
	return body, err == nil
}

const wireVarint, wireFixed64, wireSized, wireFixed32 = 0, 1, 2, 5

// decodeProtobuf fills in as much of a generated struct as fieldsOf shows.
func decodeProtobuf(data []byte, into reflect.Value) bool {
	if into.Kind() != reflect.Struct {
		return false
	}
	tags := protobufTags(into.Type())
	for len(data) > 0 {
		key, size := binary.Uvarint(data)
		if size <= 0 || len(tags) == 0 {
			return false
		}
		number, content, rest, ok := cutProtobufValue(data[size:], key&7)
		if !ok {
			return false
		}
		if at := slices.IndexFunc(tags, func(tag protobufTag) bool { return tag.number == key>>3 }); at >= 0 {
			tags[at].set(writable(into.Field(tags[at].index)), number, content)
		}
		data = rest
	}
	return true
}

// writable also opens a private field, as in the structs of protobuf's opaque API.
func writable(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}

func cutProtobufValue(data []byte, wire uint64) (number uint64, content, rest []byte, ok bool) {
	switch {
	case wire == wireVarint:
		number, size := binary.Uvarint(data)
		return number, nil, data[max(size, 0):], size > 0
	case wire == wireFixed64 && len(data) >= 8:
		return binary.LittleEndian.Uint64(data), nil, data[8:], true
	case wire == wireFixed32 && len(data) >= 4:
		return uint64(binary.LittleEndian.Uint32(data)), nil, data[4:], true
	case wire == wireSized:
		content, rest, ok = cutSized(data)
	}
	return 0, content, rest, ok
}

// A protobufTag is written as `protobuf:"varint,1,opt,name=term"`.
type protobufTag struct {
	index    int
	encoding string
	number   uint64
}

var knownTags = map[reflect.Type][]protobufTag{}

func protobufTags(structure reflect.Type) []protobufTag {
	tags, isKnown := knownTags[structure]
	if isKnown {
		return tags
	}
	for i := range structure.NumField() {
		if words := strings.Split(structure.Field(i).Tag.Get("protobuf"), ","); len(words) > 1 {
			number, _ := strconv.ParseUint(words[1], 10, 64)
			tags = append(tags, protobufTag{i, words[0], number})
		}
	}
	knownTags[structure] = tags
	return tags
}

func (tag protobufTag) set(field reflect.Value, number uint64, content []byte) {
	switch kind := field.Kind(); {
	case kind == reflect.Pointer:
		// The opaque API keeps a list behind a pointer, and each item comes by itself.
		if field.IsNil() {
			field.Set(reflect.New(field.Type().Elem()))
		}
		tag.set(field.Elem(), number, content)
	case field.CanInt() && strings.HasPrefix(tag.encoding, "zigzag"):
		field.SetInt(int64(number>>1) ^ -int64(number&1))
	case field.CanInt():
		field.SetInt(int64(number))
	case field.CanUint():
		field.SetUint(number)
	case kind == reflect.Bool:
		field.SetBool(number != 0)
	case kind == reflect.String:
		field.SetString(string(content))
	case kind == reflect.Struct:
		decodeProtobuf(content, field)
	case kind == reflect.Slice:
		count := tag.countItems(content)
		field.Grow(count)
		field.SetLen(field.Len() + count)
	}
}

// countItems is 1, except for a packed list of numbers.
func (tag protobufTag) countItems(content []byte) (count int) {
	if tag.encoding == "bytes" || content == nil {
		return 1
	}
	wire := map[string]uint64{"fixed64": wireFixed64, "fixed32": wireFixed32}[tag.encoding]
	for ok := true; ok && len(content) > 0; count++ {
		_, _, content, ok = cutProtobufValue(content, wire)
	}
	return count
}
