//go:build simgo

package infer

import (
	"slices"

	"whitewater/course/model"
)

// findState finds the term, the role, the vote and the commit index.
func (in *inference) findState() {
	var terms, leaders, commits []example
	for _, s := range in.samples {
		terms = append(terms, example{s.Leaves, s.term})
		leaders = append(leaders, example{s.Leaves, truth(s.isLeader)})
		commits = append(commits, example{s.Leaves, s.commit})
	}
	m := in.model
	m.Term = in.number(wanted{name: "currentTerm", owner: "rf.", like: `(cur\w*)?term`}, terms, exactly)
	m.FirstTerm = m.Term.Of(in.fresh)
	m.Role.Leader = in.flag(wanted{name: "role", owner: "rf.", like: `\w*(role|state|status|identity)`}, leaders)
	if m.Term.Path == "" || m.Role.Leader.Path == "" {
		return
	}
	in.findCandidate()
	in.findVote()
	if m.Part > "A" {
		m.Commit = in.number(wanted{name: "commitIndex", owner: "rf.", like: `commit\w*`, isOptional: true}, commits, nearly, m.Term.Path)
	}
}

// campaigns are the requests of those that were not the leader yet, but have won that term.
func (in *inference) campaigns() (found []*exchange) {
	m := in.model
	for _, x := range in.exchanges {
		if !m.Role.Leader.In(x.sender) && in.kindOf(x.method) == "vote" && slices.ContainsFunc(in.samples, func(s sample) bool {
			return s.isLeader && s.trial == x.sender.trial && s.id == x.sender.id && s.term == m.Term.Of(x.sender)
		}) {
			found = append(found, x)
		}
	}
	return found
}

func (in *inference) findCandidate() {
	role := &in.model.Role
	var values []int64
	for _, x := range in.campaigns() {
		leaf, _ := x.sender.Get(role.Leader.Path)
		values = append(values, leaf.Number)
	}
	candidate := model.Is{Path: role.Leader.Path, Value: commonest(values)}
	followers := slices.DeleteFunc(slices.Clone(in.samples), func(s sample) bool { return s.isLeader || s.last == 0 })
	if len(values) > 0 && !candidate.In(in.fresh) && share(followers, func(s sample) bool { return candidate.In(s) }) < 0.5 {
		role.Candidate = candidate
	}
}

// A candidate has voted for itself, and so has a server with an empty log that it was the first to ask.
func (in *inference) findVote() {
	m := in.model
	var votes []example
	for _, x := range in.campaigns() {
		votes = append(votes, example{x.sender.Leaves, int64(x.sender.id)})
		if x.isAnswered && m.Term.Of(x.before) < m.Term.Of(x.sender) && in.lastCommandOf(x.before) <= in.lastCommandOf(x.sender) {
			votes = append(votes, example{x.after.Leaves, int64(x.sender.id)})
		}
	}
	if len(votes) == 0 {
		votes = []example{{in.fresh.Leaves, -1}}
	}
	m.Vote = in.number(wanted{name: "votedFor", owner: "rf.", like: `voted?(for|to)\w*`}, votes, nearly, m.Term.Path, m.Role.Leader.Path)
	if m.Vote.Path != "" {
		in.findVoteTerm(votes)
	}
}

// findVoteTerm looks for a field that has the current term after each vote, and stays behind with an old vote.
func (in *inference) findVoteTerm(votes []example) {
	m := in.model
	var terms []example
	for _, vote := range votes {
		terms = append(terms, example{vote.values, m.Term.Of(vote.values)})
	}
	for _, c := range rankNumbers(terms, exactly, []string{m.Term.Path, m.Vote.Path, m.Role.Leader.Path}) {
		field := model.Field{Path: c.path}
		isBehind := func(s sample) bool {
			return m.FirstTerm < field.Of(s) && field.Of(s) < m.Term.Of(s) && m.Vote.Of(s) >= 0
		}
		isAhead := func(s sample) bool { return field.Of(s) > m.Term.Of(s) }
		if c.score >= scoreMin && slices.ContainsFunc(in.samples, isBehind) && !slices.ContainsFunc(in.samples, isAhead) {
			m.VoteTerm = field
			in.found("the vote's term", "rf."+c.path, "behaviour")
			return
		}
	}
}

// lastCommandOf orders logs as an election does, before their shape is known.
func (in *inference) lastCommandOf(s state) (last int64) {
	for _, list := range s.Lists {
		for _, row := range list.Rows {
			if known, _ := in.commandIn(row); known != nil {
				last = max(last, known.term<<20+known.index)
			}
		}
	}
	return last
}

func (in *inference) commandIn(row model.Values) (known *command, path string) {
	for _, leaf := range row.(model.Leaves) {
		if known := in.commands[leaf.Text]; known != nil && known.index > 0 {
			return known, leaf.Path
		}
	}
	return nil, ""
}

// kindOf goes by what the arguments can hold, and then by who sends them.
func (in *inference) kindOf(method string) string {
	if kind, ok := in.kinds[method]; ok {
		return kind
	}
	all := in.exchangesOf(method)
	kind := "vote"
	switch {
	case slices.ContainsFunc(all, func(x *exchange) bool { return len(x.args.Lists) > 0 }):
		kind = "append"
	case slices.ContainsFunc(all, func(x *exchange) bool { return snapshotIn(x).Index > 0 }):
		kind = "snapshot"
	case share(all, func(x *exchange) bool { return in.model.Role.Leader.In(x.sender) }) > 0.6:
		kind = "append"
	}
	in.kinds[method] = kind
	return kind
}

func (in *inference) exchangesOf(method string) []*exchange {
	return slices.DeleteFunc(slices.Clone(in.exchanges), func(x *exchange) bool { return x.method != method })
}
