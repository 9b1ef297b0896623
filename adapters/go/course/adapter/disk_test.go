//go:build simgo

package adapter

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/course/student"
	"whitewater/protocol"
)

func textOf(w protocol.Write) string {
	var parts []string
	if w.Taken != nil {
		parts = append(parts, fmt.Sprint("takes ", w.Taken.Index))
	}
	if w.Snapshot != nil {
		parts = append(parts, fmt.Sprint("installs ", w.Snapshot.Index))
	}
	if w.KeepsLog {
		parts = append(parts, "keeps the log")
	}
	if w.Compact > 0 {
		parts = append(parts, fmt.Sprint("compacts ", w.Compact))
	}
	if w.Truncate > 0 {
		parts = append(parts, fmt.Sprint("truncates ", w.Truncate))
	}
	for _, entry := range w.Entries {
		parts = append(parts, fmt.Sprint("entry ", entry.Index))
	}
	return strings.Join(parts, ", ")
}

func TestWhatASaveWrites(t *testing.T) {
	// Before, the log has the terms 1 1 1, and index 1 is applied.
	for name, c := range map[string]struct {
		now      fields
		snapshot uint64
		want     string
	}{
		"the same log":               {fields{log: logOf(1, 1, 1)}, 0, ""},
		"a longer log":               {fields{log: logOf(1, 1, 1, 2)}, 0, "entry 4"},
		"a conflict":                 {fields{log: logOf(1, 2)}, 0, "entry 2"},
		"a shorter log":              {fields{log: logOf(1)}, 0, "truncates 2"},
		"its own snapshot":           {fields{base: 1, log: logOf(1, 1)}, 1, "takes 1, compacts 1"},
		"one that trims nothing":     {fields{log: logOf(1, 1, 1)}, 1, "takes 1"},
		"a leader's that fits":       {fields{base: 2, log: logOf(1)}, 2, "installs 2, keeps the log, compacts 2"},
		"a leader's that conflicts":  {fields{base: 2}, 2, "installs 2"},
		"a log without its snapshot": {fields{base: 2, log: logOf(1)}, 0, ""},
	} {
		raft := fields{log: logOf(1, 1, 1)}
		n := nodeOf(&raft)
		raft, n.handed = c.now, 1
		if got := textOf(n.nextWrite(protocol.Snapshot{Index: c.snapshot})); got != c.want {
			t.Errorf("%s: %q; want %q", name, got, c.want)
		}
	}
}

func TestWhichSavesLoseASnapshot(t *testing.T) {
	bytesOf := func(index uint64) []byte { return student.WriteSnapshot(protocol.Snapshot{Index: index}) }
	for name, c := range map[string]struct {
		base      int
		snapshots [][]byte
		isLost    bool
	}{
		"the same":                  {2, [][]byte{bytesOf(2)}, false},
		"none":                      {2, [][]byte{nil}, true},
		"an older one":              {2, [][]byte{bytesOf(1)}, true},
		"a gap before the log":      {4, [][]byte{bytesOf(2)}, true},
		"a gap that is then filled": {4, [][]byte{bytesOf(2), bytesOf(4)}, false},
	} {
		raft := fields{base: 2, log: logOf(1, 1, 1)}
		n := nodeOf(&raft)
		n.saved.Snapshot, raft.base = bytesOf(2), c.base
		for _, snapshot := range c.snapshots {
			n.save(student.Saved{State: []byte("new"), Snapshot: snapshot})
		}
		n.checkGap()
		if isLost := n.Diagnosis.Kind == "lost snapshot"; isLost != c.isLost {
			t.Errorf("%s: the failure is %q", name, n.Failure)
		}
	}
}

func TestWhatARestartMustRestore(t *testing.T) {
	for name, c := range map[string]struct {
		now  fields
		want string // the start of the complaint
	}{
		"all":               {fields{term: 2, vote: 1, log: logOf(1, 2)}, ""},
		"a later term":      {fields{term: 3, vote: -1, log: logOf(1, 2)}, ""},
		"an earlier term":   {fields{term: 1, vote: 1, log: logOf(1, 2)}, "term is 1"},
		"no vote":           {fields{term: 2, vote: -1, log: logOf(1, 2)}, "vote is -1"},
		"a shorter log":     {fields{term: 2, vote: 1, log: logOf(1)}, "log lacks the entry at index 2"},
		"a different entry": {fields{term: 2, vote: 1, log: logOf(2, 2)}, "log lacks the entry at index 1"},
	} {
		raft := fields{term: 2, vote: 1, log: logOf(1, 2)}
		n := nodeOf(&raft)
		raft = c.now
		if got := n.lostInRestart(); !strings.HasPrefix(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: %q; want %q", name, got, c.want)
		}
	}
}
