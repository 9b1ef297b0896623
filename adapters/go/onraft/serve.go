//go:build simgo

package onraft

import (
	"bufio"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"maps"
	"os"
	"reflect"
	"runtime"
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/goroutines"
	"whitewater/sockets"
)

// server answers Whitewater's requests.
type server[M raft.FSM, C any] struct {
	*Machine[M, C]
	commands commands[C]
	initial  *sockets.Variables
	slots    map[int]*slot[M, C]
	// By number: the earlier commands that Whitewater has sent.
	results map[int]Result[C]
	output  io.Writer
	reply   reply
}

// A slot is reused for a new copy once Whitewater no longer needs the old one.
type slot[M raft.FSM, C any] struct {
	*bubble
	copy *machineCopy[M, C]
}

func newServer[M raft.FSM, C any](m *Machine[M, C], output io.Writer) *server[M, C] {
	return &server[M, C]{
		Machine: m, commands: commands[C]{encode: m.Encode}, initial: sockets.VariablesAt(m.PerNode),
		slots: map[int]*slot[M, C]{}, results: map[int]Result[C]{}, output: output,
	}
}

func (s *server[M, C]) serve(input io.Reader) {
	for lines := bufio.NewReader(input); ; goroutines.MaybeCollect() {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		var r request
		if err := json.Unmarshal(line, &r); err != nil || len(r.Calls) == 0 {
			fmt.Fprintln(os.Stderr, `This program is a state machine. Name it as "machine" in whitewater.config.json, and not as an adapter.`)
			return
		}
		s.reply = reply{}
		s.reply.Failure = s.answer(&r)
		s.send()
	}
}

func (s *server[M, C]) send() {
	line, _ := json.Marshal(&s.reply, jsontext.AllowInvalidUTF8(true)) // Only invalid UTF-8 could fail.
	_, _ = s.output.Write(append(line, '\n'))                          // Without a reader, the input ends too.
}

func (s *server[M, C]) endStuck(stack string, isTooBig bool) {
	s.reply = reply{Failure: &failure{Method: running.method, Kind: "loops", Place: placeInStack(stack)}}
	if isTooBig {
		s.reply.Failure.Kind = "allocates"
	}
	s.send()
	os.SimExit = nil
	os.Exit(1)
}

func (s *server[M, C]) answer(r *request) *failure {
	if failed := s.commands.prepare(r.Calls); failed != nil {
		return failed
	}
	if slices.Contains([]string{"hello", "new", "draw", "invariants", "sometimes"}, r.Calls[0].Name) {
		if old := s.slots[r.Slot]; old != nil {
			old.end()
		}
		s.slots[r.Slot] = &slot[M, C]{bubble: newBubble()}
	}
	at := s.slots[r.Slot]
	at.enter(func() {
		for i := 0; i < len(r.Calls) && at.failure == nil; i++ {
			if at.copy != nil {
				at.copy.variables.Load() // before its timers fire
			}
			at.perform(&r.Calls[i], func() { s.make(at, &r.Calls[i]) })
		}
	})
	return at.failure
}

func (s *server[M, C]) make(at *slot[M, C], c *call) {
	switch c.Name {
	case "hello":
		s.reply.About = s.about(newCopy(s.Machine, s.initial.Copy()).fsm)
	case "new":
		at.copy = s.newCopy()
	case "apply":
		runtime.SimWatchSources(s.reply.noteSource)
		responses := at.copy.apply(s.commands.logsOf(c.Entries))
		runtime.SimWatchSources(nil)
		s.reply.Results = nil
		for _, response := range responses {
			s.reply.Results = append(s.reply.Results, at.copy.resultOf(response))
		}
	case "restore":
		at.copy.restore(c.Data)
	case "state":
		s.reply.State = at.copy.state()
	case "snapshot":
		s.reply.Data = at.copy.snapshot()
	case "hold":
		at.copy.hold()
		at.onBlocked = func() { at.copy.persistHeld() }
	case "persist":
		at.onBlocked = nil
		s.reply.Data = at.copy.persistHeld()
	case "draw":
		s.initial.Copy().Load()
		running.method = "Command"
		client := Client[C]{c.Client, s.history(c)}
		s.reply.Command = s.commands.textOf(s.Command(generatorOf(c.Draws), client))
	case "invariants", "sometimes":
		s.reply.Findings = map[string]string{}
		for _, name := range c.Names {
			s.check(c, name)
		}
	}
}

func (s *server[M, C]) newCopy() *machineCopy[M, C] {
	c := newCopy(s.Machine, s.initial.Copy())
	c.applyFirstEntry()
	return c
}

// check notes an invariant's complaint, or that a `sometimes` is reached.
func (s *server[M, C]) check(c *call, name string) {
	restored := func() *machineCopy[M, C] {
		one := s.newCopy()
		one.restore(c.Data)
		return one
	}
	var before *machineCopy[M, C]
	after := restored()
	response := after.apply(s.commands.logsOf(c.Entries))[0]
	shown := func(one *machineCopy[M, C]) M {
		one.variables.Load()
		running.method = name
		return one.fsm
	}
	step := Step[M, C]{
		Command: s.commands.parse(c.Entries[0].Command), Response: response, earlier: s.history(c),
		after: func() M { return shown(after) },
		before: func() M {
			if before == nil {
				before = restored()
			}
			return shown(before)
		},
	}
	running.method = name
	if c.Name == "sometimes" {
		if s.Sometimes[name](step) {
			s.reply.Findings[name] = ""
		}
	} else if err := s.Invariants[name](step); err != nil {
		s.reply.Findings[name] = goroutines.WithoutAddresses(err.Error())
	}
}

// history ends the call if a part of it is missing. Many workloads never ask for it, and sending it is slow.
func (s *server[M, C]) history(c *call) func() []Result[C] {
	if len(s.results) > rememberedMax {
		clear(s.results)
	}
	for number, one := range c.News {
		s.results[number] = Result[C]{s.commands.parse(one.Command), one.Value, one.Outcome != "done"}
	}
	return func() []Result[C] {
		results, isWhole := make([]Result[C], len(c.History)), c.History != nil
		for i := 0; i < len(results) && isWhole; i++ {
			results[i], isWhole = s.results[c.History[i]]
		}
		if !isWhole {
			s.reply.NeedsHistory = true
			panic(stop{})
		}
		return results
	}
}

func (s *server[M, C]) about(fsm M) *about {
	kind := reflect.TypeOf(fsm)
	_, isBatching := any(fsm).(raft.BatchingFSM)
	a := &about{
		Wire: wireVersion, Name: kind.Name(), HasState: s.State != nil, IsBatching: isBatching,
		Invariants: slices.Sorted(maps.Keys(s.Invariants)), Sometimes: slices.Sorted(maps.Keys(s.Sometimes)),
		Places: placesOfMethods(kind),
	}
	if kind.Kind() == reflect.Pointer {
		a.Name = kind.Elem().Name()
	}
	return a
}
