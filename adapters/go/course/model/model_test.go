package model

import (
	"fmt"
	"reflect"
	"sync/atomic"
	"testing"
)

type row struct {
	index, term int
	command     any
}

func TestEveryShapeOfLogGivesTheSameEntries(t *testing.T) {
	type wrapper struct{ rows []*row }
	raft := struct {
		placed   []row
		bare     []row
		wrapped  any
		keyed    map[int]row
		snapshot atomic.Int64
		last     int
	}{
		placed:  []row{{5, 1, nil}, {6, 2, "a"}, {7, 3, "b"}},
		bare:    []row{{0, 2, "a"}, {0, 3, "b"}},
		wrapped: &wrapper{[]*row{{6, 2, "a"}, {7, 3, "b"}, {8, 1, "cut off"}}},
		keyed:   map[int]row{0: {}, 7: {0, 3, "b"}, 6: {0, 2, "a"}},
		last:    7,
	}
	raft.snapshot.Store(5)
	for name, log := range map[string]Log{
		"a placeholder":           {Path: "placed", Origin: InFirstRow, Start: Field{Path: "index"}, HasPlaceholder: true},
		"the snapshot's index":    {Path: "bare", Origin: InField, Start: Field{"snapshot", 1}},
		"the last index":          {Path: "bare", Origin: FromEnd, Start: Field{"last", 1}},
		"only the persister":      {Path: "bare", Origin: InSnapshot, Start: Field{Offset: 1}},
		"a map":                   {Path: "keyed", Origin: InKey},
		"rows after the last one": {Path: "wrapped.rows", Origin: InFirstRow, Start: Field{Path: "index"}, End: Field{Path: "last"}},
	} {
		log.Entry = Entry{Command: "command", Term: Field{Path: "term"}}
		entries, first := log.Read(reflect.ValueOf(&raft), 5)
		if got := fmt.Sprint(first, entries); got != "6 [{6 2  a <nil>} {7 3  b <nil>}]" {
			t.Errorf("with %s: %s", name, got)
		}
	}
}
