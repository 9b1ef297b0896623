//go:build simgo

package adapter

import (
	"testing"

	"whitewater/course/student"
	"whitewater/protocol"
)

func TestWhatMayComeOnApplyCh(t *testing.T) {
	command := func(index int) student.Applied {
		return student.Applied{IsCommand: true, Index: index, Command: "of term 1"}
	}
	snapshot := func(index int, bytesOf uint64) student.Applied {
		return student.Applied{IsSnapshot: true, Index: index, Snapshot: student.WriteSnapshot(protocol.Snapshot{Index: bytesOf})}
	}
	withNoOp := append([]row{{term: 1}}, logOf(1)...)
	for name, c := range map[string]struct {
		log      []row
		started  int // the index that Start has returned
		starting []string
		messages []student.Applied
		want     string // the kind of failure
	}{
		"in order":                        {messages: []student.Applied{command(1), command(2)}},
		"a gap":                           {messages: []student.Applied{command(2)}, want: "applyCh"},
		"twice":                           {messages: []student.Applied{command(1), command(1)}, want: "applyCh"},
		"a skipped no-op":                 {log: withNoOp, messages: []student.Applied{command(2)}},
		"where Start has said":            {started: 1, messages: []student.Applied{command(1)}},
		"elsewhere":                       {started: 2, messages: []student.Applied{command(1)}, want: "Start"},
		"before an earlier Start returns": {started: 2, starting: []string{"of term 1"}, messages: []student.Applied{command(1)}},
		"after a snapshot":                {messages: []student.Applied{snapshot(2, 2), command(3)}},
		"inside a snapshot":               {messages: []student.Applied{snapshot(2, 2), command(2)}, want: "applyCh"},
		"a snapshot of all so far":        {messages: []student.Applied{command(1), snapshot(1, 1)}},
		"a snapshot that goes back":       {messages: []student.Applied{command(1), command(2), snapshot(1, 1)}, want: "applyCh"},
		"the bytes of another one":        {messages: []student.Applied{snapshot(2, 1)}, want: "applyCh"},
		"a snapshot without bytes":        {messages: []student.Applied{{IsSnapshot: true, Index: 2}}, want: "applyCh"},
	} {
		if c.log == nil {
			c.log = logOf(1, 1, 1)
		}
		n := nodeOf(&fields{term: 1, log: c.log})
		n.HasNoOp, n.starting = c.log[0].command == nil, c.starting
		if c.started > 0 {
			n.started["of term 1"] = []ballot{{1, c.started}}
		}
		for _, m := range c.messages {
			if m.IsSnapshot {
				n.install(m)
			} else {
				n.apply(m)
			}
		}
		if n.Diagnosis.Kind != c.want {
			t.Errorf("%s: the failure is %q; want the kind %q", name, n.Failure, c.want)
		}
	}
}
