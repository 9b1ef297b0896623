//go:build simgo

package adapter

import (
	"fmt"
	"reflect"

	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/goroutines"
	"whitewater/protocol"
)

// fields stand for a student's Raft.
type fields struct {
	term, vote, role int
	//lint:ignore U1000 The adapter reads it by reflection.
	commit int
	base   int // the index before the first row
	log    []row
}

type row struct {
	term    int
	command any
}

const (
	follower = iota
	candidate
	leader
)

// logOf gives entries of one term the same command.
func logOf(terms ...int) (rows []row) {
	for _, term := range terms {
		rows = append(rows, row{term, fmt.Sprint("of term ", term)})
	}
	return rows
}

// nodeOf is n0 of three, which has saved its fields. Changes of those show in the node.
func nodeOf(raft *fields) *node {
	m := &model.Model{
		Part: "D", Reports: []string{"status", "writes"},
		Term: model.Field{Path: "term"}, Vote: model.Field{Path: "vote"}, Commit: model.Field{Path: "commit"},
		Role: model.Role{Leader: model.Is{Path: "role", Value: leader}, Candidate: model.Is{Path: "role", Value: candidate}},
		Log: model.Log{
			Path: "log", Entry: model.Entry{Command: "command", Term: model.Field{Path: "term"}},
			Origin: model.InField, Start: model.Field{Path: "base", Offset: 1}, FreshFirst: 1,
		},
	}
	n := &node{adapter: &adapter{Model: m, hasWrites: true}, host: &goroutines.Host{}, size: 3}
	n.raft = &student.Raft{Value: reflect.ValueOf(raft)}
	n.asked, n.waiting, n.started = map[int]uint64{}, map[uint64]string{}, map[string][]ballot{}
	n.snapshot = protocol.Snapshot{Index: uint64(raft.base)}
	n.applied, n.handed = n.snapshot.Index, n.snapshot.Index
	n.stored = n.read(n.snapshot.Index)
	return n
}
