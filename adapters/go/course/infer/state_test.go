//go:build simgo

package infer

import (
	"testing"

	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/protocol"
)

func TestTheKindOfAnRPC(t *testing.T) {
	snapshot := student.WriteSnapshot(protocol.Snapshot{Index: 3})
	for name, c := range map[string]struct {
		args  model.Copy
		leads bool
		want  string
	}{
		"with entries":                {model.Copy{Lists: []model.List{{Path: "Entries"}}}, true, "append"},
		"with a snapshot":             {model.Copy{Bytes: [][]byte{snapshot}}, true, "snapshot"},
		"a heartbeat of part A":       {model.Copy{}, true, "append"},
		"from one that does not lead": {model.Copy{}, false, "vote"},
	} {
		in := newInference()
		in.model.Role.Leader = model.Is{Path: "leads", Value: 1}
		sender := state{Copy: model.Copy{Leaves: model.Leaves{{Path: "leads", Number: truth(c.leads)}}}}
		in.exchanges = []*exchange{{method: "Raft.Any", args: c.args, sender: sender}}
		if got := in.kindOf("Raft.Any"); got != c.want {
			t.Errorf("%s: %s; want %s", name, got, c.want)
		}
	}
}
