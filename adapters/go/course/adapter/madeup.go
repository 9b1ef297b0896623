//go:build simgo

package adapter

// Some tests begin with given logs. A spare server of the student's gets them by RPC, and saves them.

import (
	"errors"
	"reflect"
	"slices"

	"whitewater/course/hooks"
	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/protocol"
)

// takeOrders runs outside of all nodes, because a node cannot start a clock of its own.
func (a *adapter) takeOrders() {
	for order := range a.orders {
		order()
		a.done <- struct{}{}
	}
}

func (a *adapter) makeUp(call *protocol.Call) (made file, err error) {
	if call.Snapshot == nil {
		a.orders <- func() { student.Alone(1, func(*hooks.Node) { made = a.feed(call) }) }
		<-a.done
	}
	if made.State == nil {
		//lint:ignore ST1005 It begins with a name.
		err = errors.New("Whitewater cannot make your Raft save the state with which this test begins")
	}
	return made, err
}

func (a *adapter) feed(call *protocol.Call) (made file) {
	var raft *student.Raft
	raft = a.code.New(student.Surroundings{
		Me: call.ID, Size: len(call.Members.Voters),
		Call: func(int, string, any, any) bool { select {} },
		Save: func(saved student.Saved) {
			memory := model.Live{Value: raft.Value}
			vote := int(a.VoteIn(memory))
			if vote < 0 || vote >= len(call.Members.Voters) {
				vote = -1
			}
			// The request may have put its sender into votedFor, as node.vote explains.
			if log, _ := a.Log.Read(raft.Value, 0); a.Term.Unsigned(memory) == call.Term && (vote == call.Vote || call.Vote < 0) && slices.Equal(log, call.Entries) {
				made = file{Saved: saved, Stored: stored{Term: call.Term, Vote: call.Vote, VotedFor: vote, log: log}}
			}
		},
	})
	if !student.AtOnce(raft.Make) {
		return made
	}
	var methods []string
	for method := range a.RPCs {
		methods = append(methods, method)
	}
	slices.Sort(methods)
	for _, kind := range []string{"vote", "append"} {
		for _, method := range methods {
			if rpc := a.RPCs[method]; rpc.Kind == kind && rpc.Example != nil && (kind == "append" || call.Vote >= 0) {
				handler, _ := raft.Handler(method, rpc.Example)
				student.AtOnce(func() {
					fill(rpc, handler.Args, call)
					handler.Run()
				})
			}
		}
	}
	return made
}

func fill(rpc *model.RPC, args reflect.Value, call *protocol.Call) {
	set(args, rpc.Term, int64(call.Term))
	set(args, rpc.Sender, int64(call.Vote))
	set(args, rpc.Commit, 0)
	if rpc.Kind != "append" {
		return
	}
	list := model.At(args, rpc.Entries)
	example := student.Encode(list.Index(list.Len() - 1))
	list.Set(reflect.MakeSlice(list.Type(), len(call.Entries), len(call.Entries)))
	for i, entry := range call.Entries {
		row := list.Index(i)
		student.Decode(example, row)
		set(row, rpc.Entry.Term, int64(entry.Term))
		for _, index := range rpc.Entry.Indexes {
			set(row, index, int64(entry.Index))
		}
		if command := model.At(row, rpc.Entry.Command); entry.Kind == "" {
			command.Set(reflect.ValueOf(entry.Data))
		} else {
			command.SetZero()
		}
	}
}

func set(owner reflect.Value, field model.Field, number int64) {
	student.SetNumber(model.At(owner, field.Path), number-field.Offset)
}
