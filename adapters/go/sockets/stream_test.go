//go:build simgo

package sockets

import (
	"bufio"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"io"
	"strings"
	"testing"
)

// cutter is a connection that notes each piece as "bytes=fields".
type cutter struct {
	Stream
	decode         func(*Stream) (any, error)
	pieces, fields []string
	tick           int
	err            error
}

func (c *cutter) Write(data []byte) (int, error) { c.write(data, false); return len(data), nil }

func (c *cutter) write(data []byte, isLast bool) {
	c.tick++
	pieces, err := c.cut(data, isLast, c.tick, c.decode)
	if err != nil {
		c.err = err
	}
	for _, p := range pieces {
		if p.fields != nil {
			c.fields = append(c.fields, string(p.fields))
		}
		if p.fields != nil || len(p.data) > 0 {
			c.pieces = append(c.pieces, fmt.Sprintf("%s=%s", p.data, p.fields))
		}
	}
}

func decodeSized(s *Stream) (any, error) {
	var size uint8
	if err := binary.Read(s, binary.BigEndian, &size); err != nil {
		return nil, err
	}
	body := make([]byte, size)
	_, err := io.ReadFull(s, body)
	return body, err
}

func TestStreamIsCutAfterEachMessage(t *testing.T) {
	line := func(s *Stream) (any, error) {
		text, err := bufio.NewReader(s).ReadString('\n')
		if text == "hello\n" {
			return nil, err
		}
		return strings.Fields(text), err
	}
	for _, c := range []struct {
		decode       func(*Stream) (any, error)
		writes, want string
	}{
		{nil, "{}\n[1]\n{\"a\":|\"}\"}", "{}\n={}|[1]\n=[1]|{\"a\":=|\"}\"}={\"a\":\"}\"}"},
		{nil, "GET /|{}", "GET /=|{}="},
		{decodeSized, "\x02|{}\x03[1]", "\x02=|{}={}|\x03[1]=[1]"},
		{line, "hello\na b\nc\n", "hello\na b\n=[\"a\",\"b\"]|c\n=[\"c\"]"},
		{func(s *Stream) (any, error) { return io.ReadAll(s) }, "[1|]", "[1=|]=|=[1]"},
		{func(*Stream) (any, error) { return nil, nil }, "{}|{}", "{}=|{}="},
	} {
		conn := &cutter{decode: c.decode}
		for data := range strings.SplitSeq(c.writes, "|") {
			conn.write([]byte(data), false)
		}
		conn.write(nil, true)
		if got := strings.Join(conn.pieces, "|"); got != c.want || conn.err != nil {
			t.Errorf("%q gives %q and %v, not %q", c.writes, got, conn.err, c.want)
		}
	}
}

func TestStreamRemembersTypesOfGob(t *testing.T) {
	type Vote struct{ Term int }
	type Append struct{ Entries []int }
	type Message struct{ Payload any }
	gob.Register(Vote{})
	gob.Register(Append{})
	for _, isShared := range []bool{true, false} {
		conn := &cutter{decode: func(s *Stream) (any, error) {
			var m Message
			err := s.Gob(&m)
			return m.Payload, err
		}}
		encoder := gob.NewEncoder(conn)
		for _, payload := range []any{Vote{1}, Append{[]int{2}}, Vote{3}, Append{}} {
			if !isShared {
				encoder = gob.NewEncoder(conn)
			}
			must(0, encoder.Encode(Message{payload}))
		}
		want := `{"Vote":{"Term":1}}{"Append":{"Entries":[2]}}{"Vote":{"Term":3}}{"Append":{"Entries":null}}`
		if got := strings.Join(conn.fields, ""); got != want {
			t.Errorf("with one encoder: %v: got %s and %v", isShared, got, conn.err)
		}
	}
}

func TestUnreadableBytesNameTheirConnection(t *testing.T) {
	for writes, want := range map[string]string{
		"\x02{}\x02{x":                    `message 2 that n0 writes on the connection from n0 to port 9000 of n1: its result is no JSON`,
		"\x02{x":                          `the bytes are "\x02{x"`,
		"\xff" + strings.Repeat("|a", 30): "it still waits for more bytes",
	} {
		conn := &cutter{decode: decodeSized}
		for data := range strings.SplitSeq(writes, "|") {
			conn.write([]byte(data), false)
		}
		if got := conn.unreadable(end{acceptor: 1, port: 9000}, conn.err); !strings.Contains(got, want) {
			t.Errorf("%q gives %s", writes, got)
		}
	}
}
