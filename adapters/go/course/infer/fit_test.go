//go:build simgo

package infer

import (
	"cmp"
	"fmt"
	"testing"

	"whitewater/course/model"
)

// A column has the values of one field in all examples.
type column struct {
	path   string
	values []int64
}

func examplesOf(wants []int64, columns []column) []example {
	examples := make([]example, len(wants))
	for i, want := range wants {
		examples[i].want = want
		for _, c := range columns {
			examples[i].values = append(examples[i].values, model.Leaf{Path: c.path, Number: c.values[i]})
		}
	}
	return examples
}

// outcomeOf says what the student is told about the only variable that was looked for.
func outcomeOf(in *inference, number int64) string {
	switch {
	case in.Refusal != nil:
		return "refused"
	case len(in.Inferred) > 0:
		return fmt.Sprintf("%s %d by %s, %d notes", in.Inferred[0].Found, number, in.Inferred[0].By, len(in.Notes))
	case len(in.Missing) > 0:
		return fmt.Sprint("suggests ", in.Missing[0].Candidates)
	}
	return fmt.Sprint("unread ", in.Unread)
}

func TestWhichFieldIsANumber(t *testing.T) {
	votes := []int64{0, 1, 2, 0, 1, 2, 0, 1}
	plusOne := []int64{1, 2, 3, 1, 2, 3, 1, 2}
	mostly := []int64{0, 1, 2, 0, 1, 2, 7, 8}
	unrelated := []int64{10, 20, 30, 40, 50, 60, 70, 80}
	zeros := make([]int64, len(votes))
	for name, c := range map[string]struct {
		columns []column
		wants   []int64
		hint    string
		want    string
	}{
		"any name":                    {columns: []column{{"a", unrelated}, {"b", votes}}, want: "rf.b 0 by behaviour, 0 notes"},
		"counted from one":            {columns: []column{{"a", plusOne}}, want: "rf.a -1 by behaviour, 0 notes"},
		"a name breaks a tie":         {columns: []column{{"a", votes}, {"state.voted_for", votes}}, want: "rf.state.voted_for 0 by behaviour, 0 notes"},
		"behaviour beats a name":      {columns: []column{{"votedFor", mostly}, {"a", votes}}, want: "rf.a 0 by behaviour, 0 notes"},
		"a bug in that very field":    {columns: []column{{"votedFor", mostly}}, want: "rf.votedFor 0 by name, 0 notes"},
		"better than chance":          {columns: []column{{"a", mostly}, {"b", unrelated}}, want: "suggests [a]"},
		"no better than chance":       {columns: []column{{"a", zeros}, {"b", unrelated}}, want: "unread [votedFor]"},
		"a variable that never moved": {columns: []column{{"a", zeros}}, wants: zeros, want: "suggests [a]"},
		"a hint":                      {columns: []column{{"a", votes}, {"b", mostly}}, hint: "rf.b", want: "rf.b 0 by hint, 0 notes"},
		"an unlikely hint":            {columns: []column{{"a", unrelated}}, hint: "a", want: "rf.a 0 by hint, 1 notes"},
		"a hint for no field":         {columns: []column{{"a", votes}}, hint: "b", want: "refused"},
	} {
		in := newInference()
		in.samples = []sample{{}} // so no field counts as constant
		if c.hint != "" {
			in.hints["votedFor"] = c.hint
		}
		if c.wants == nil {
			c.wants = votes
		}
		field := in.number(wanted{name: "votedFor", owner: "rf.", like: "votedfor"}, examplesOf(c.wants, c.columns), nearly)
		if got := outcomeOf(in, field.Offset); got != c.want {
			t.Errorf("%s: %s; want %s", name, got, c.want)
		}
	}
}

func TestWhichFieldIsAFlag(t *testing.T) {
	leads := []int64{0, 0, 1, 1, 0, 1}
	term := column{"term", []int64{1, 2, 3, 4, 5, 6}}
	for name, c := range map[string]struct {
		column
		want string
	}{
		"one of three values": {column{"a", []int64{0, 1, 2, 2, 1, 2}}, "a is 2"},
		"the opposite":        {column{"a", []int64{1, 1, 0, 0, 1, 0}}, "a is 0"},
		"a constant":          {column{"a", []int64{2, 2, 2, 2, 2, 2}}, "none is 0"},
	} {
		is := newInference().flag(wanted{name: "role", like: "role"}, examplesOf(leads, []column{term, c.column}))
		if got := fmt.Sprint(cmp.Or(is.Path, "none"), " is ", is.Value); got != c.want {
			t.Errorf("%s: %s; want %s", name, got, c.want)
		}
	}
}
