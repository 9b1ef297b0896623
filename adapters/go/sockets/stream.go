//go:build simgo

package sockets

// Finds the messages in what a node writes to a bare TCP connection, so that each travels in a segment
// of its own, with its fields. The bytes and their order stay as they are. Whitewater does the naming.

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
)

const (
	blanks         = " \t\r\n"
	quotedBytesMax = 200
	// No server takes so many ticks with writes for one message.
	waitsMax = 20
)

var errIncomplete = errors.New("the rest of the message has not been written yet")

// Stream has what one side has written to a connection, from the start of its next message. Read it as
// the server reads the connection. It ends with io.EOF once that side has closed.
type Stream struct {
	// Port is the one that was dialed, and FromDialer says which side has written the bytes.
	Port       int
	FromDialer bool
	// Status is that of the HTTP response whose body this is, or 0.
	Status int
	// State is for a format in which a message depends on earlier ones. It stays for the stream's next
	// message, unless this one turns out to be incomplete. So replace the value, and do not change it.
	State any

	data                           []byte
	at                             int
	hasEnded, isStarved, isIgnored bool
	messages                       int
	// In how many ticks the next message has been found incomplete, and the last of them.
	waits, waitedAt int
	gobTypes        []gobValue
}

// A gobValue has come with definitions of types, on which later values rely.
type gobValue struct {
	data []byte
	into reflect.Type
}

// Read gives one byte at a time, so that no decoder or buffer reads past the end of its message.
func (s *Stream) Read(buffer []byte) (count int, err error) {
	if len(buffer) == 0 {
		return 0, nil
	}
	if buffer[0], err = s.ReadByte(); err != nil {
		return 0, err
	}
	return 1, nil
}

// ReadByte is that of io.ByteReader.
func (s *Stream) ReadByte() (byte, error) {
	if s.at == len(s.data) {
		return 0, s.atEnd()
	}
	s.at++
	return s.data[s.at-1], nil
}

func (s *Stream) atEnd() error {
	if s.hasEnded {
		return io.EOF
	}
	s.isStarved = true
	return errIncomplete
}

// Gob decodes the next value of a gob stream. Unlike a new gob.Decoder, it knows the earlier types.
func (s *Stream) Gob(into any) error {
	start := s.at
	err := s.gobAfter(s.gobTypes, into)
	if err != nil && !s.isStarved && len(s.gobTypes) > 0 { // The server may use a new encoder for each value.
		s.at, s.gobTypes = start, nil
		err = s.gobAfter(nil, into)
	}
	data := s.data[start:s.at]
	if length, content := cutGobNumber(data); err == nil && length < uint64(len(content)) {
		s.gobTypes = append(s.gobTypes, gobValue{bytes.Clone(data), reflect.TypeOf(into).Elem()})
	}
	return err
}

func (s *Stream) gobAfter(earlier []gobValue, into any) error {
	var input bytes.Reader
	decoder := gob.NewDecoder(&input)
	for _, value := range earlier {
		input.Reset(value.data)
		if err := decoder.DecodeValue(reflect.New(value.into)); err != nil {
			return err
		}
	}
	input.Reset(s.data[s.at:])
	err := decoder.Decode(into)
	if s.at = len(s.data) - input.Len(); errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return s.atEnd()
	}
	return err
}

// A piece is a part of one write. It has fields if a message ends with it.
type piece struct {
	data     []byte
	fields   []byte
	position int
}

// cut splits a write after each message, and after the blanks that follow it. The last piece may be empty.
func (s *Stream) cut(data []byte, isLast bool, tick int, decode func(*Stream) (any, error)) (pieces []piece, err error) {
	if !s.isIgnored {
		s.data, s.hasEnded = append(s.data, data...), isLast
	}
	for !s.isIgnored && len(bytes.TrimLeft(s.data, blanks)) > 0 {
		fields, err := s.next(decode)
		if s.isStarved && err == nil {
			err = s.wait(tick)
		}
		if err != nil {
			s.isIgnored = true
			return append(pieces, piece{data: data}), err
		}
		if s.at == 0 {
			break
		}
		if s.data, s.waits = s.data[s.at:], 0; fields != nil {
			end := max(0, len(data)-len(bytes.TrimLeft(s.data, blanks)))
			pieces, data = append(pieces, piece{data[:end], fields, s.messages}), data[end:]
			s.messages++
		}
	}
	return append(pieces, piece{data: data}), nil
}

func (s *Stream) wait(tick int) error {
	if s.waits == 0 || tick != s.waitedAt {
		s.waits, s.waitedAt = s.waits+1, tick
	}
	if s.waits > waitsMax {
		return fmt.Errorf("it still waits for more bytes after writes in %d ticks", waitsMax)
	}
	return nil
}

// next reads one message, and leaves at behind it, or at 0 if there is no whole one.
func (s *Stream) next(decode func(*Stream) (any, error)) (fields []byte, err error) {
	s.at, s.isStarved = 0, false
	if decode == nil {
		return s.nextJSON(), nil
	}
	types, state := s.gobTypes, s.State
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("it panics%s: %v", place(), cause)
		}
		if s.isStarved {
			s.at, s.gobTypes, s.State, fields, err = 0, types, state, nil, nil
		}
	}()
	message, err := decode(s)
	switch {
	case err != nil || s.isStarved:
		return nil, err
	case message == nil:
		s.isIgnored = s.at == 0
		return nil, nil
	case s.at == 0:
		return nil, errors.New("it returns a message without reading a byte")
	}
	return jsonOf(message)
}

// nextJSON needs no line ends. It gives up on a connection that has anything else, such as HTTP.
func (s *Stream) nextJSON() []byte {
	var message json.RawMessage
	decoder := json.NewDecoder(bytes.NewReader(s.data))
	first := bytes.TrimLeft(s.data, blanks)[0]
	if first != '{' && first != '[' {
		s.isIgnored = true
	} else if err := decoder.Decode(&message); err == nil {
		s.at = int(decoder.InputOffset())
	} else {
		s.isIgnored = err != io.ErrUnexpectedEOF
	}
	return message
}

// jsonOf takes bytes and texts for JSON. It wraps a struct in the name of its type, which may name the RPC.
func jsonOf(message any) ([]byte, error) {
	switch text := message.(type) {
	case []byte:
		message = json.RawMessage(text)
	case string:
		message = json.RawMessage(text)
	}
	if value := reflect.Indirect(reflect.ValueOf(message)); value.Kind() == reflect.Struct && value.Type().Name() != "" {
		message = map[string]any{value.Type().Name(): message}
	}
	fields, err := json.Marshal(message)
	if err != nil {
		return nil, fmt.Errorf("its result is no JSON: %w", err)
	}
	return fields, nil
}

// unreadable is the adapter's error for the bytes that are left.
func (s *Stream) unreadable(here end, cause error) string {
	writer, more := here.other().peer(), ""
	if len(s.data) > quotedBytesMax {
		more = fmt.Sprintf(" and %d more bytes", len(s.data)-quotedBytesMax)
	}
	return fmt.Sprintf("the adapter's `Decode` cannot read message %d that n%d writes on the connection from n%d to port %d of n%d: "+
		"%v; the bytes are %q%s; read one message as the server does, or return nil without reading to ignore this stream",
		s.messages+1, writer, here.dialer, here.port, here.acceptor, cause, s.data[:min(len(s.data), quotedBytesMax)], more)
}
