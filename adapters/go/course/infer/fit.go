//go:build simgo

package infer

// Choosing the field that behaves as a variable of Figure 2 must. A name decides only between fields
// that behave about equally well, or if none does, as in a Raft with a bug in that very field.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"whitewater/course/model"
)

const (
	scoreMin   = 0.85
	nameWeight = 0.08
	// By this much, a field must beat chance to be suggested for a hint.
	chanceMargin = 0.15
)

// A wanted is one variable to look for.
type wanted struct {
	name  string // in hints, and in the report
	owner string // as in `rf.`
	like  string // a pattern for the names that students give it
	// Without it, all checks still run.
	isOptional bool
}

// A candidate has the share of examples that it explains, and the number that makes it do so.
type candidate struct {
	path   string
	number int64
	score  float64
	// It explains no more than a field would that has nothing to do with the variable.
	isChance bool
}

type example struct {
	values model.Leaves
	want   int64
}

// number looks for a field whose value, plus one of the offsets, is what the examples want.
func (in *inference) number(w wanted, examples []example, offsets []int64, taken ...string) model.Field {
	candidates := rankNumbers(examples, offsets, taken)
	if !slices.ContainsFunc(examples, func(e example) bool { return e.want != examples[0].want }) {
		for i := range candidates { // any field that never changes would do
			candidates[i].score = min(candidates[i].score, scoreMin/2)
		}
	}
	found := in.choose(w, candidates)
	return model.Field{Path: found.path, Offset: found.number}
}

func rankNumbers(examples []example, offsets []int64, taken []string) (candidates []candidate) {
	examples = distinct(examples)
	chance := chanceOf(examples)
	for _, path := range pathsIn(examples, func(leaf model.Leaf) bool { return leaf.Kind == 0 && !slices.Contains(taken, leaf.Path) }) {
		best := candidate{path: path}
		for _, offset := range offsets {
			field := model.Field{Path: path, Offset: offset}
			if score := share(examples, func(e example) bool { return field.Of(e.values) == e.want }); score > best.score {
				best.number, best.score = offset, score
			}
		}
		if best.score < scoreMin/2 {
			best.number = 0
		}
		best.isChance = best.score < 1 && best.score <= max(chance+chanceMargin, 0.5)
		candidates = append(candidates, best)
	}
	return candidates
}

// chanceOf is the share of examples that the best constant explains.
func chanceOf(examples []example) float64 {
	var wants []int64
	for _, e := range examples {
		wants = append(wants, e.want)
	}
	usual := commonest(wants)
	return share(wants, func(want int64) bool { return want == usual })
}

// flag looks for a field that has one value if an example wants 1, and other values if it wants 0.
func (in *inference) flag(w wanted, examples []example, taken ...string) model.Is {
	found := in.choose(w, rankFlags(examples, taken))
	return model.Is{Path: found.path, Value: found.number}
}

func rankFlags(examples []example, taken []string) (candidates []candidate) {
	examples = distinct(examples)
	yes := slices.DeleteFunc(slices.Clone(examples), func(e example) bool { return e.want == 0 })
	no := slices.DeleteFunc(slices.Clone(examples), func(e example) bool { return e.want == 1 })
	for _, path := range pathsIn(examples, func(leaf model.Leaf) bool { return !slices.Contains(taken, leaf.Path) }) {
		var values []int64
		for _, e := range yes {
			if leaf, ok := e.values.Get(path); ok {
				values = append(values, leaf.Number)
			}
		}
		if len(values) > 0 {
			is := model.Is{Path: path, Value: commonest(values)}
			score := (share(yes, func(e example) bool { return is.In(e.values) }) + share(no, func(e example) bool { return !is.In(e.values) })) / 2
			candidates = append(candidates, candidate{path: path, number: is.Value, score: score, isChance: score <= 0.5+chanceMargin})
		}
	}
	return candidates
}

// choose notes how it has found a field, or that it has not.
func (in *inference) choose(w wanted, candidates []candidate) candidate {
	like := regexp.MustCompile(`(?i)(^|\.)(` + w.like + `)$`)
	isLike := func(c candidate) bool { return like.MatchString(strings.ReplaceAll(c.path, "_", "")) }
	merit := func(c candidate) float64 {
		if isLike(c) {
			return c.score + nameWeight
		}
		return c.score
	}
	slices.SortStableFunc(candidates, func(a, b candidate) int { return cmp.Compare(merit(b), merit(a)) })
	var paths []string
	for _, c := range candidates {
		paths = append(paths, c.path)
	}
	at, by := slices.IndexFunc(candidates, isLike), "name"
	if len(candidates) > 0 && merit(candidates[0]) >= scoreMin {
		at, by = 0, "behaviour"
	}
	if hint, ok := in.takeHint(w.name); ok {
		if at, by = slices.Index(paths, strings.TrimPrefix(hint, w.owner)), "hint"; at < 0 {
			in.refuse("hint", "%s cannot be %s: choose one of %s.", hint, w.name, strings.Join(paths, ", "))
		}
	}
	if at < 0 {
		in.noteMissing(w, candidates)
		return candidate{}
	}
	if by == "hint" && candidates[at].score < scoreMin/2 {
		in.note("%s seldom behaves like %s in trial runs. If the hint is wrong, so are the findings.", paths[at], w.name)
	}
	in.found(w.name, w.owner+paths[at], by)
	return candidates[at]
}

// noteMissing suggests only fields that behave somewhat like the variable, because a wrong hint causes false findings.
func (in *inference) noteMissing(w wanted, candidates []candidate) {
	isOfRaft := w.owner == "rf."
	if isOfRaft || !w.isOptional {
		in.Unread = append(in.Unread, w.name)
	}
	if w.isOptional {
		return
	}
	var paths []string
	for _, c := range candidates {
		if !c.isChance && !(isOfRaft && in.isConstant(c.path)) {
			paths = append(paths, c.path)
		}
	}
	if len(paths) == 0 {
		in.note("No field behaves like %s, so Whitewater runs without the checks that need it. It reads numbers, bools and strings in your structs, but none in a map or a slice.", w.name)
		return
	}
	in.Missing = append(in.Missing, missing{w.name, paths[:min(len(paths), 6)], w.name + "=" + paths[0]})
}

// isConstant is for a field of Raft that never changes on any server, such as `me`.
func (in *inference) isConstant(path string) bool {
	values := map[int]int64{}
	for _, s := range in.samples {
		leaf, exists := s.Get(path)
		if old, ok := values[s.id]; !exists || ok && old != leaf.Number {
			return false
		}
		values[s.id] = leaf.Number
	}
	return true
}

func pathsIn(examples []example, fits func(model.Leaf) bool) (paths []string) {
	seen := map[string]bool{}
	for _, e := range examples {
		for _, leaf := range e.values {
			if !seen[leaf.Path] && fits(leaf) {
				seen[leaf.Path], paths = true, append(paths, leaf.Path)
			}
		}
	}
	return paths
}

// distinct keeps hundreds of equal heartbeats from outvoting the rest.
func distinct(examples []example) (kept []example) {
	seen := map[string]bool{}
	for _, e := range examples {
		key := []int64{e.want}
		for _, leaf := range e.values {
			key = append(key, leaf.Number)
		}
		if text := fmt.Sprint(key); !seen[text] {
			seen[text], kept = true, append(kept, e)
		}
	}
	return kept
}

func share[T any](all []T, isSo func(T) bool) float64 {
	count := 0
	for _, each := range all {
		if isSo(each) {
			count++
		}
	}
	return float64(count) / float64(max(len(all), 1))
}

func commonest(values []int64) (most int64) {
	counts := map[int64]int{}
	for _, value := range values {
		if counts[value]++; counts[value] > counts[most] {
			most = value
		}
	}
	return most
}

func truth(isSo bool) int64 {
	if isSo {
		return 1
	}
	return 0
}

var (
	exactly = []int64{0}
	nearly  = []int64{0, 1, -1}
)
