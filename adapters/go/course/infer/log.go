//go:build simgo

package infer

import (
	"slices"

	"whitewater/course/model"
	"whitewater/protocol"
)

// A placed list has a command whose index is known, and so the index of its first row.
type placed struct {
	sample
	list  model.List
	first int64
}

// findLog is false unless each command is in the row that its index on applyCh says.
func (in *inference) findLog() bool {
	var candidates []candidate
	for _, list := range in.listsOfSamples() {
		holdsLast := func(s sample) bool {
			return s.last == 0 || slices.ContainsFunc(listAt(s.Copy, list).Rows, func(row model.Values) bool {
				known, _ := in.commandIn(row)
				return known != nil && known.index == s.last
			})
		}
		if len(in.place(list)) > 0 {
			candidates = append(candidates, candidate{path: list, score: share(in.samples, holdsLast)})
		}
	}
	log := &in.model.Log
	if log.Path = in.choose(wanted{name: "log", owner: "rf.", like: `\w*(logs?|entries)`}, candidates).path; log.Path == "" {
		if len(candidates) == 0 {
			in.note("Whitewater finds no slice of entries with your commands in Raft, so it checks what you apply, but not your log or what you persist.")
		}
		return false
	}
	all := in.place(log.Path)
	var rows []model.Values
	for _, p := range all {
		rows = append(rows, p.list.Rows...)
	}
	if log.Entry = in.findEntry("log", rows); log.Term.Path == "" || !in.findStart(all) {
		return false
	}
	in.findEnd()
	in.model.HasNoOp = slices.ContainsFunc(all, func(p placed) bool {
		return p.snapshot == 0 && slices.ContainsFunc(in.entriesOf(p.state), func(e protocol.Entry) bool { return e.Index == 1 && e.Kind != "" })
	})
	return true
}

func (in *inference) listsOfSamples() (paths []string) {
	for _, s := range in.samples {
		for _, list := range s.Lists {
			if !slices.Contains(paths, list.Path) {
				paths = append(paths, list.Path)
			}
		}
	}
	return paths
}

func (in *inference) place(path string) (all []placed) {
	for _, s := range in.samples {
		list := listAt(s.Copy, path)
		for at, row := range slices.Backward(list.Rows) {
			if known, _ := in.commandIn(row); known != nil && known.isApplied {
				all = append(all, placed{s, list, known.index - int64(at)})
				break
			}
		}
	}
	return all
}

func (in *inference) findEntry(owner string, rows []model.Values) (entry model.Entry) {
	var terms, indexes []example
	for _, row := range rows {
		if known, path := in.commandIn(row); known != nil {
			entry.Command = path
			terms, indexes = append(terms, example{row.(model.Leaves), known.term}), append(indexes, example{row.(model.Leaves), known.index})
		}
	}
	entry.Term = in.number(wanted{name: owner + ".term", owner: "entry.", like: `\w*term\w*`}, terms, exactly)
	for _, c := range rankNumbers(indexes, nearly, []string{entry.Term.Path}) {
		if c.score >= scoreMin {
			entry.Indexes = append(entry.Indexes, model.Field{Path: c.path, Offset: c.number})
		}
	}
	return entry
}

// findStart tries every way to keep the index of the first row, the plainest first.
func (in *inference) findStart(all []placed) bool {
	log := &in.model.Log
	if fixed, score := in.fitStart(all, model.Fixed, ""); score == 1 {
		*log = fixed
		// A trial that ends early says nothing about the log after a snapshot.
		return in.Part < "D" || slices.ContainsFunc(all, func(p placed) bool { return p.snapshot > 0 })
	}
	firsts := map[int64]bool{}
	for _, p := range all {
		firsts[p.first] = true
	}
	if in.Part == "D" && len(firsts) < 3 { // after only one snapshot, any field that has changed fits
		return false
	}
	fitted := map[string]model.Log{}
	var candidates []candidate
	for _, s := range startsOf(*log, all) {
		way, score := in.fitStart(all, s.origin, s.path)
		fitted[s.label] = way
		candidates = append(candidates, candidate{path: s.label, score: score, isChance: score <= 0.5})
	}
	if !slices.ContainsFunc(candidates, func(c candidate) bool { return !c.isChance }) {
		in.note("The positions in your log do not follow from the indexes on applyCh, so Whitewater checks what you apply, but not your log or what you persist.")
		return false
	}
	// A name must not win here: the wrong field would shift every entry.
	way, ok := fitted[in.choose(wanted{name: "lastIncludedIndex", owner: "rf."}, candidates).path]
	if ok {
		*log = way
	}
	return ok
}

// A start is a number from which the index of a log's first row could follow.
type start struct {
	label  string // in hints, and in the report
	origin model.Origin
	path   string
}

func startsOf(log model.Log, all []placed) []start {
	var fields, rowFields []example
	for _, p := range all {
		fields = append(fields, example{values: p.Leaves})
		rowFields = append(rowFields, example{values: p.list.Rows[0].(model.Leaves)})
	}
	isNumber := func(leaf model.Leaf) bool { return leaf.Kind == 0 }
	starts := []start{{"fixed", model.Fixed, ""}, {log.Path + "[key]", model.InKey, ""}}
	for _, path := range pathsIn(rowFields, isNumber) {
		if path != log.Term.Path {
			starts = append(starts, start{log.Path + "[0]." + path, model.InFirstRow, path})
		}
	}
	for _, path := range pathsIn(fields, isNumber) {
		starts = append(starts, start{path, model.InField, path})
	}
	for _, path := range pathsIn(fields, isNumber) {
		starts = append(starts, start{path + "-len", model.FromEnd, path})
	}
	return append(starts, start{"persister.snapshot", model.InSnapshot, ""})
}

// fitStart returns the log with the best offset for a start, and the share of the lists that this explains.
func (in *inference) fitStart(all []placed, origin model.Origin, path string) (model.Log, float64) {
	log := in.model.Log
	log.Origin, log.Start = origin, model.Field{Path: path}
	log.Fresh, log.FreshFirst = log.Anchor(all[0].Leaves, all[0].list, all[0].snapshot), all[0].first
	var offsets []int64
	for _, p := range all {
		if anchor := log.Anchor(p.Leaves, p.list, p.snapshot); anchor != log.Fresh {
			offsets = append(offsets, p.first-anchor)
		}
	}
	log.Start.Offset = commonest(offsets)
	fits := func(p placed) bool { return log.First(p.Leaves, p.list, p.snapshot) == p.first }
	// Most samples are from before any snapshot, and every start explains those.
	later := slices.DeleteFunc(slices.Clone(all), func(p placed) bool { return p.first == log.FreshFirst })
	score := share(all, fits)
	if len(later) > 0 {
		score = min(score, share(later, fits))
	}
	log.HasPlaceholder = share(later, func(p placed) bool { return slices.Contains(in.snapshotIndexes, p.first) }) > 0.5
	return log, score
}

// findEnd is for a log that is cut by lowering a number, and keeps its rows. That number is usually the
// index of the last row, and the rows after it have only commands that were never committed.
func (in *inference) findEnd() {
	log := &in.model.Log
	var states []state
	var ends []example
	for _, x := range in.exchanges {
		if list := listAt(x.after.Copy, log.Path); len(list.Rows) > 0 {
			states = append(states, x.after)
			ends = append(ends, example{x.after.Leaves, log.First(x.after, list, x.after.snapshot) + int64(len(list.Rows)) - 1})
		}
	}
	for _, c := range rankNumbers(ends, nearly, []string{in.model.Commit.Path}) {
		end := model.Field{Path: c.path, Offset: c.number}
		hidesCommitted := func(s state) bool {
			return slices.ContainsFunc(in.entriesOf(s), func(e protocol.Entry) bool {
				return int64(e.Index) > end.Of(s) && in.commands[e.Data] != nil && in.commands[e.Data].isApplied
			})
		}
		if c.score > 0.5 && c.score < 1 && !slices.ContainsFunc(states, hidesCommitted) {
			log.End = end
			in.found("lastLogIndex", "rf."+c.path, "behaviour")
			return
		}
	}
}

func (in *inference) entriesOf(s state) []protocol.Entry {
	entries, _ := in.model.Log.Entries(s.Leaves, listAt(s.Copy, in.model.Log.Path), uint64(s.snapshot))
	return entries
}

func listAt(c model.Copy, path string) model.List {
	if at := slices.IndexFunc(c.Lists, func(list model.List) bool { return list.Path == path }); at >= 0 {
		return c.Lists[at]
	}
	return model.List{}
}
