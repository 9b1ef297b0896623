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

func TestTheTermOfAVote(t *testing.T) {
	raft := func(term, vote, other int64) model.Leaves {
		return model.Leaves{{Path: "term", Number: term}, {Path: "vote", Number: vote}, {Path: "other", Number: other}}
	}
	for name, c := range map[string]struct {
		voted, later model.Leaves // after a vote in term 2, and in term 3 without one
		want         int64
	}{
		"it stays with the vote":     {raft(2, 1, 2), raft(3, 1, 2), -1},
		"a copy of the term":         {raft(2, 1, 2), raft(3, 1, 3), 1},
		"the term of the last entry": {raft(2, 1, 1), raft(3, 1, 2), 1},
		"a counter that goes on":     {raft(2, 1, 2), raft(3, 1, 7), 1},
	} {
		in := newInference()
		in.model.Term.Path, in.model.Vote.Path = "term", "vote"
		in.samples = []sample{{state: state{Copy: model.Copy{Leaves: c.later}}}}
		in.findVoteTerm([]example{{c.voted, 1}})
		if first, got := in.model.VoteIn(c.voted), in.model.VoteIn(c.later); first != 1 || got != c.want {
			t.Errorf("%s: the votes are %d and %d; want 1 and %d", name, first, got, c.want)
		}
	}
}
