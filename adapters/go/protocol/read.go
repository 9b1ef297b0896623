package protocol

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
)

// readLine returns a line that is valid until the next one is read.
func readLine(in *bufio.Reader) ([]byte, error) {
	line, err := in.ReadSlice('\n')
	if err != bufio.ErrBufferFull {
		return line, err
	}
	line = bytes.Clone(line)
	rest, err := in.ReadBytes('\n')
	return append(line, rest...), err
}

// read fills in a call from its line.
func (c *Call) read(line []byte) error {
	*c = Call{Nodes: c.Nodes[:0]}
	if c.readQuickly(line) {
		return nil
	}
	*c = Call{}
	if bytes.Contains(line, []byte(`"call":"request"`)) {
		c.Server = &ServerCall{}
		err := json.Unmarshal(line, c.Server)
		c.Call, c.Node = "request", c.Server.Node
		return err
	}
	line, c.State = cutState(line)
	decoder := json.NewDecoder(bytes.NewReader(line))
	decoder.DisallowUnknownFields()
	return decoder.Decode(c)
}

// cutState takes the field `state` out of a line, unless it has a rare escape. It holds all files of a
// node, which encoding/json would read three times.
func cutState(line []byte) (rest []byte, state string) {
	before, value, isFound := bytes.Cut(line, []byte(`,"state":"`))
	if !isFound || bytes.Count(before, []byte("{")) != 1+bytes.Count(before, []byte("}")) {
		return line, ""
	}
	var text strings.Builder
	text.Grow(len(value))
	for {
		end := bytes.IndexByte(value, '"')
		if end < 0 {
			return line, ""
		}
		at := bytes.IndexByte(value[:end], '\\')
		if at < 0 {
			text.Write(value[:end])
			return slices.Concat(before, value[end+1:]), text.String()
		}
		text.Write(value[:at])
		switch value[at+1] {
		case '"', '\\':
			text.WriteByte(value[at+1])
		case 'n':
			text.WriteByte('\n')
		default:
			return line, ""
		}
		value = value[at+2:]
	}
}

// readQuickly reads a call that has only numbers and plain text, as the frequent ones do, and reports
// whether it could. For these, encoding/json would take longer than the library.
func (c *Call) readQuickly(line []byte) bool {
	for ok := true; ok; {
		_, rest, isField := bytes.Cut(line, []byte{'"'})
		if !isField {
			return true
		}
		key, value, _ := bytes.Cut(rest, []byte{'"', ':'})
		switch string(key) {
		case "call":
			c.Call, line, ok = text(value)
		case "data":
			c.Data, line, ok = text(value)
		case "request":
			c.Request, line, ok = text(value)
		case "node":
			c.Node, line, ok = number(value)
		case "count":
			c.Count, line, ok = number(value)
		case "nodes":
			line, ok = bytes.CutPrefix(value, []byte{'['})
			for ok && line[0] != ']' {
				var node int
				node, line, ok = number(line)
				c.Nodes = append(c.Nodes, node)
				line = bytes.TrimPrefix(line, []byte{','})
			}
		case "body":
			var body string
			var err error
			body, line, ok = text(value)
			c.Body, err = base64.StdEncoding.DecodeString(body)
			ok = ok && err == nil
		default:
			return false
		}
	}
	return false
}

// text cuts a text without escapes off the start of a line.
func text(line []byte) (value string, rest []byte, ok bool) {
	if line, ok = bytes.CutPrefix(line, []byte{'"'}); !ok {
		return "", nil, false
	}
	quoted, rest, ok := bytes.Cut(line, []byte{'"'})
	return string(quoted), rest, ok && bytes.IndexByte(quoted, '\\') < 0
}

// number cuts a whole number off the start of a line.
func number(line []byte) (value int, rest []byte, ok bool) {
	for len(line) > 0 && line[0] >= '0' && line[0] <= '9' {
		value = value*10 + int(line[0]-'0')
		line = line[1:]
		ok = true
	}
	return value, line, ok
}
