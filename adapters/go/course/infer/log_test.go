//go:build simgo

package infer

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"whitewater/course/model"
)

// Only a type without a name counts as the student's here.
type row = struct {
	T, I    int64
	Command any
}

const lastIndex = 9

func termOf(index int64) int64 { return 1 + index/4 }

// rowsFrom has the entries up to lastIndex. Their field I is 0.
func rowsFrom(first int64) (rows []row) {
	for index := first; index <= lastIndex; index++ {
		rows = append(rows, row{T: termOf(index), Command: fmt.Sprint("command ", index)})
	}
	return rows
}

// sampled has seen a Raft before and after some snapshots.
func sampled(raftWith func(snapshot int64) any, snapshots ...int64) *inference {
	in := newInference()
	in.Part, in.snapshotIndexes = "D", snapshots
	for index := int64(1); index <= lastIndex; index++ {
		in.commands[fmt.Sprint("command ", index)] = &command{term: termOf(index), index: index, isApplied: true}
	}
	for _, snapshot := range slices.Concat([]int64{0}, snapshots) {
		seen := state{Copy: model.CopyOf(reflect.ValueOf(raftWith(snapshot))), snapshot: snapshot}
		in.samples = append(in.samples, sample{state: seen, last: lastIndex})
	}
	return in
}

type listAndNumber = struct {
	List   []row
	Number int64
}

func withPlaceholder(snapshot int64) any {
	return listAndNumber{slices.Concat([]row{{}}, rowsFrom(snapshot+1)), snapshot}
}

func TestHowALogKeepsItsIndexes(t *testing.T) {
	for name, c := range map[string]struct {
		raftWith func(snapshot int64) any
		want     model.Origin
	}{
		"a placeholder and a field": {withPlaceholder, model.InField},
		"only a field":              {func(s int64) any { return listAndNumber{rowsFrom(s + 1), s} }, model.InField},
		"the last index":            {func(s int64) any { return listAndNumber{rowsFrom(s + 1), lastIndex} }, model.FromEnd},
		"only the persister":        {func(s int64) any { return struct{ List []row }{rowsFrom(s + 1)} }, model.InSnapshot},
		"in the placeholder": {func(s int64) any {
			return struct{ List []row }{slices.Concat([]row{{I: s}}, rowsFrom(s+1))}
		}, model.InFirstRow},
		"in the keys of a map": {func(s int64) any {
			rows := map[int64]row{}
			for at, one := range rowsFrom(s + 1) {
				rows[s+1+int64(at)] = one
			}
			return struct{ List map[int64]row }{rows}
		}, model.InKey},
	} {
		in := sampled(c.raftWith, 2, 5)
		if !in.findLog() || in.model.Log.Origin != c.want {
			t.Errorf("%s: the origin is %q; want %q", name, in.model.Log.Origin, c.want)
			continue
		}
		// No sample has this snapshot.
		entries, first := in.model.Log.Read(reflect.ValueOf(c.raftWith(7)), 7)
		if first != 8 || len(entries) != 2 || entries[0].Data != "command 8" || entries[0].Term != 3 {
			t.Errorf("%s: from index %d on, it reads %v", name, first, entries)
		}
	}
}

func TestWhichLogsAreNotRead(t *testing.T) {
	for name, in := range map[string]*inference{
		"no list":                sampled(func(s int64) any { return struct{ Number int64 }{s} }, 2, 5),
		"no snapshot in a trial": sampled(withPlaceholder),
		"only one snapshot":      sampled(withPlaceholder, 2),
	} {
		if in.findLog() {
			t.Errorf("%s: it reads %+v", name, in.model.Log)
		}
	}
}
