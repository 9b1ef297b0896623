//go:build simgo

package adapter

import (
	"fmt"
	"testing"

	"whitewater/course/model"
	"whitewater/protocol"
)

func TestTheStatusOfANode(t *testing.T) {
	hears := func(n *node, kind string, from int) {
		n.noteCaller(envelope{from: from}, protocol.Message{Kind: kind, Term: 2})
	}
	campaignsWithoutField := func(n *node) { n.Role.Candidate, n.campaigned = model.Is{}, 2 }
	for name, c := range map[string]struct {
		raft   fields
		before func(n *node)
		want   string
	}{
		"a leader":                           {fields{term: 2, role: leader}, func(*node) {}, "leader, vote 0, leader 0"},
		"a candidate":                        {fields{term: 2, role: candidate}, func(*node) {}, "candidate, vote 0, leader -1"},
		"a candidate by its RPCs":            {fields{term: 2}, campaignsWithoutField, "candidate, vote 0, leader -1"},
		"a candidate of an earlier term":     {fields{term: 2, role: candidate, vote: 1}, func(n *node) { n.campaigned = 1 }, "follower, vote 1, leader -1"},
		"a candidate that votes for another": {fields{term: 2, role: candidate, vote: 1}, func(n *node) { n.campaigned = 2 }, "candidate, vote 1, leader -1"},
		"one that has then lost": {fields{term: 2}, func(n *node) {
			campaignsWithoutField(n)
			hears(n, "append-request", 1)
		}, "follower, vote 0, leader 1"},
		"a vote that is still zero":     {fields{}, func(*node) {}, "follower, vote -1, leader -1"},
		"a large number for nobody":     {fields{term: 2, vote: 99}, func(*node) {}, "follower, vote -1, leader -1"},
		"the leader of an earlier term": {fields{term: 3, vote: -1}, func(n *node) { hears(n, "append-request", 1) }, "follower, vote -1, leader -1"},
		"votedFor set to the leader":    {fields{term: 2, vote: 1}, func(n *node) { hears(n, "append-request", 1) }, "follower, vote -1, leader 1"},
		"a vote for that leader": {fields{term: 2, vote: 1}, func(n *node) {
			hears(n, "vote-request", 1)
			hears(n, "append-request", 1)
		}, "follower, vote 1, leader 1"},
		"a vote for the loser": {fields{term: 2, vote: 1}, func(n *node) {
			n.last = protocol.Status{Term: 2, Vote: 2}
			hears(n, "append-request", 1)
		}, "follower, vote 2, leader 1"},
	} {
		n := nodeOf(&c.raft)
		c.before(n)
		s := n.status()
		if got := fmt.Sprintf("%s, vote %d, leader %d", s.Role, s.Vote, s.Leader); got != c.want {
			t.Errorf("%s: %s; want %s", name, got, c.want)
		}
	}
}
