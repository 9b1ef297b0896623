//go:build simgo

package onraft

// A command as the text of a test, as the user's value, and as the bytes of an entry.

import (
	"bytes"
	"encoding/json"
	"math/bits"
	"math/rand/v2"
	"reflect"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// epoch is where the clocks of the workload and of the leader begin.
var epoch = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// rememberedMax limits the caches of commands.
const rememberedMax = 4096

type commands[C any] struct {
	encode func(C) []byte
	// By text. Each is encoded once, outside any copy, because the bytes may depend on the order of a map.
	encoded map[string][]byte
	bubble  *bubble
}

func (*commands[C]) isText() bool { return reflect.TypeFor[C]().Kind() == reflect.String }

func (c *commands[C]) textOf(command C) string {
	if c.isText() {
		return reflect.ValueOf(command).String()
	}
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(command); err != nil {
		abort("setup", "a test cannot hold this command: %v", err)
	}
	text := strings.TrimSuffix(line.String(), "\n")
	if drawn, read := valueText(command), valueText(c.parse(text)); drawn != read {
		abort("setup", "a test holds a command as JSON, which turns %s into %s: give the command a type with exported fields, and convert that in Encode", drawn, read)
	}
	return text
}

func (c *commands[C]) parse(text string) (command C) {
	if c.isText() {
		reflect.ValueOf(&command).Elem().SetString(text)
		return command
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&command); err != nil {
		abort("setup", "the command %s is no JSON for %v: %v", text, reflect.TypeFor[C](), err)
	}
	return command
}

// prepare encodes the commands of a request.
func (c *commands[C]) prepare(calls []call) *failure {
	if c.encoded == nil || len(c.encoded) > rememberedMax {
		c.encoded = map[string][]byte{}
	}
	for i := range calls {
		for _, e := range calls[i].Entries {
			if _, isKnown := c.encoded[e.Command]; isKnown {
				continue
			}
			if c.bubble == nil {
				c.bubble = newBubble()
			}
			c.bubble.method, c.bubble.failure = "Encode", nil
			c.bubble.enter(func() {
				c.bubble.perform(&call{}, func() { c.encoded[e.Command] = c.bytesOf(c.parse(e.Command)) })
			})
			if c.bubble.failure != nil {
				return c.bubble.failure
			}
		}
	}
	return nil
}

func (c *commands[C]) bytesOf(command C) []byte {
	switch {
	case c.encode != nil:
		return c.encode(command)
	case c.isText():
		return []byte(c.textOf(command))
	}
	data, err := json.Marshal(command)
	if err != nil {
		abort("setup", "%v", err)
	}
	return data
}

func (c *commands[C]) logsOf(entries []entry) (logs []*raft.Log) {
	for _, e := range entries {
		logs = append(logs, logAt(e.Index, e.Term, raft.LogCommand, c.encoded[e.Command]))
	}
	return logs
}

// drawSource begins with Whitewater's draws, which favour some values in some runs.
type drawSource struct {
	draws []uint32
	rest  *rand.PCG
}

func generatorOf(draws []uint32) *rand.Rand {
	return rand.New(&drawSource{draws, rand.NewPCG(uint64(draws[0]), uint64(draws[1]))})
}

func (s *drawSource) Uint64() uint64 {
	if len(s.draws) == 0 {
		return s.rest.Uint64()
	}
	draw := s.draws[0]
	s.draws = s.draws[1:]
	// IntN takes the low bits for a power of two, and otherwise the high ones.
	return uint64(draw)<<32 | uint64(bits.Reverse32(draw))
}
