//go:build simgo

package infer

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/course/model"
	"whitewater/course/student"
	"whitewater/protocol"
)

// findRPCs is false unless there is one RPC of each kind, with the fields of Figures 2 and 13.
func (in *inference) findRPCs(hasState bool) bool {
	for _, x := range in.exchanges {
		in.model.RPCs[x.method] = &model.RPC{Kind: in.kindOf(x.method)}
	}
	methods := sortedKeys(in.model.RPCs)
	isPlain := !in.model.HasPreVote
	for _, method := range methods {
		kind := in.kindOf(method) + "-request"
		isPlain = isPlain && in.RPCs[kind] == ""
		in.RPCs[kind] = cmp.Or(in.RPCs[kind], method[strings.LastIndex(method, ".")+1:])
	}
	if !hasState {
		return false
	}
	before := in.Answer
	isComplete := in.Part < "D" || in.RPCs["snapshot-request"] != ""
	for _, method := range methods {
		f := rpcFinder{in, in.model.RPCs[method], method[strings.LastIndex(method, ".")+1:], in.exchangesOf(method)}
		if !f.find() {
			f.rpc.Example, isComplete = nil, false
		}
	}
	if !isPlain { // what was found serves only to make up disks
		in.Answer = before
		in.note("Your Raft has other RPCs than those of Figures 2 and 13 (%s), so Whitewater does not check what they say.", strings.ReplaceAll(strings.Join(methods, ", "), "Raft.", ""))
		return false
	}
	if !isComplete && len(in.Missing)+len(in.Notes) == 0 {
		in.note("Trial runs have not shown all RPCs and fields of Figures 2 and 13, so Whitewater does not check what your RPCs say.")
	}
	return isComplete
}

type rpcFinder struct {
	*inference
	rpc  *model.RPC
	name string
	all  []*exchange
}

const termNames = `(leaders?|candidates?|followers?|cur\w*|reply)?term`

func (f rpcFinder) find() bool {
	m, rpc := f.model, f.rpc
	rpc.Term = f.argument("term", termNames, exactly, func(x *exchange) (int64, bool) { return m.Term.Of(x.sender), true })
	var terms []example
	for _, x := range f.answered() {
		// A reply may have the term from before the request.
		term := m.Term.Of(x.before)
		if !slices.ContainsFunc(x.reply.Leaves, func(leaf model.Leaf) bool { return leaf.Number == term && term > 0 }) {
			term = m.Term.Of(x.after)
		}
		terms = append(terms, example{x.reply.Leaves, term})
	}
	rpc.ReplyTerm = f.number(wanted{name: f.name + ".reply.term", owner: "reply.", like: termNames, isOptional: true}, terms, exactly)
	switch rpc.Kind {
	case "vote":
		f.findVoting()
	case "append":
		f.findAppending()
	case "snapshot":
		rpc.Index = f.argument("lastIncludedIndex", `\w*(last|snap)\w*(index|idx)`, nearly, func(x *exchange) (int64, bool) { return int64(snapshotIn(x).Index), true })
		rpc.LogTerm = f.argument("lastIncludedTerm", `\w*(last|snap)\w*term`, exactly, func(x *exchange) (int64, bool) { return int64(snapshotIn(x).Term), true })
	}
	hasLog := rpc.Index.Path != "" && rpc.LogTerm.Path != "" && (rpc.Kind != "append" || rpc.Entries != "" && rpc.Commit.Path != "" && rpc.Yes.Path != "")
	return rpc.Term.Path != "" && (rpc.Kind != "vote" || rpc.Yes.Path != "") && (m.Part == "A" || hasLog)
}

func (f rpcFinder) findVoting() {
	m, rpc := f.model, f.rpc
	var grants []example
	for _, x := range f.answered() {
		isGranted := m.Term.Of(x.after) == rpc.Term.Of(x.args) && m.VoteIn(x.after) == int64(x.sender.id)
		grants = append(grants, example{x.reply.Leaves, truth(isGranted)})
		if isGranted && rpc.Example == nil {
			rpc.Example = x.encoded
		}
	}
	rpc.Yes = f.answer("voteGranted", `\w*(grant|vote|succ|ok|accept|agree)\w*`, grants)
	if m.Part == "A" {
		return
	}
	last := func(x *exchange) (protocol.Entry, bool) {
		entries := f.entriesOf(x.sender)
		return append([]protocol.Entry{{}}, entries...)[len(entries)], len(entries) > 0 || x.sender.snapshot == 0
	}
	rpc.Index = f.argument("lastLogIndex", `\w*last\w*(index|idx|id)`, nearly, func(x *exchange) (int64, bool) { e, ok := last(x); return int64(e.Index), ok })
	rpc.LogTerm = f.argument("lastLogTerm", `\w*last\w*term`, exactly, func(x *exchange) (int64, bool) { e, ok := last(x); return int64(e.Term), ok && e.Index > 0 })
	var senders []example
	for _, x := range f.all {
		senders = append(senders, example{x.args.Leaves, int64(x.sender.id)})
	}
	rpc.Sender = f.number(wanted{name: f.name + ".candidateId", owner: "args.", like: `candidate\w*|from`, isOptional: true}, senders, nearly, f.taken()...)
}

func (f rpcFinder) findAppending() {
	m, rpc := f.model, f.rpc
	if m.Part == "A" {
		return
	}
	var rows []model.Values
	for _, x := range f.all {
		if list := entriesOf(x.args); len(list.Rows) > 0 {
			rpc.Entries, rows = list.Path, append(rows, list.Rows...)
		}
	}
	if rpc.Entries == "" {
		return
	}
	f.found(f.name+".entries", "args."+rpc.Entries, "type")
	rpc.Entry = f.findEntry(f.name+".entries", rows)
	rpc.Index = f.argument("prevLogIndex", `pre\w*(index|idx|id)`, nearly, f.previousIndex)
	rpc.LogTerm = f.argument("prevLogTerm", `pre\w*term`, exactly, func(x *exchange) (int64, bool) { return f.termAt(x.sender, rpc.Index.Of(x.args)) })
	rpc.Commit = f.argument("leaderCommit", `\w*commit\w*`, nearly, func(x *exchange) (int64, bool) { return m.Commit.Of(x.sender), true })
	var answers, matches []example
	for _, x := range f.answered() {
		index := rpc.Index.Of(x.args)
		term, holds := f.termAt(x.before, index)
		isAccepted := m.Term.Of(x.before) <= rpc.Term.Of(x.args) && (index == 0 || holds && term == rpc.LogTerm.Of(x.args))
		if index > x.before.snapshot || x.before.snapshot == 0 {
			answers = append(answers, example{x.reply.Leaves, truth(isAccepted)})
		}
		if count := int64(len(entriesOf(x.args).Rows)); isAccepted && count > 0 {
			matches = append(matches, example{x.reply.Leaves, index + count})
			if known, _ := f.commandIn(entriesOf(x.args).Rows[count-1]); index == 0 && known != nil && rpc.Example == nil {
				rpc.Example = x.encoded
			}
		}
	}
	rpc.Yes = f.answer("success", `\w*(succ|ok|accept|agree)\w*`, answers)
	for _, c := range rankNumbers(matches, nearly, []string{rpc.ReplyTerm.Path}) {
		if c.score == 1 {
			rpc.Match = model.Field{Path: c.path, Offset: c.number}
		}
	}
}

func (f rpcFinder) previousIndex(x *exchange) (int64, bool) {
	for at, row := range entriesOf(x.args).Rows {
		if known, _ := f.commandIn(row); known != nil {
			return known.index - int64(at) - 1, true
		}
	}
	return 0, false
}

func (f rpcFinder) termAt(s state, index int64) (int64, bool) {
	for _, entry := range f.entriesOf(s) {
		if int64(entry.Index) == index {
			return int64(entry.Term), true
		}
	}
	return 0, false
}

func (f rpcFinder) argument(name, like string, offsets []int64, want func(*exchange) (int64, bool)) model.Field {
	var examples []example
	for _, x := range f.all {
		if value, ok := want(x); ok {
			examples = append(examples, example{x.args.Leaves, value})
		}
	}
	if len(examples) == 0 {
		examples = []example{{f.all[0].args.Leaves, -1}}
	}
	return f.number(wanted{name: f.name + "." + name, owner: "args.", like: like}, examples, offsets, f.taken()...)
}

func (f rpcFinder) answer(name, like string, examples []example) model.Is {
	return f.flag(wanted{name: f.name + ".reply." + name, owner: "reply.", like: like}, examples, f.rpc.ReplyTerm.Path)
}

func (f rpcFinder) taken() []string {
	return []string{f.rpc.Term.Path, f.rpc.Index.Path, f.rpc.LogTerm.Path, f.rpc.Commit.Path}
}

func (f rpcFinder) answered() []*exchange {
	return slices.DeleteFunc(slices.Clone(f.all), func(x *exchange) bool { return !x.isAnswered })
}

func entriesOf(args model.Copy) model.List { return append(slices.Clip(args.Lists), model.List{})[0] }

func snapshotIn(x *exchange) protocol.Snapshot {
	return student.ReadSnapshot(slices.Concat(x.args.Bytes...))
}
