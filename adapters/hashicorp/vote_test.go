package main

import (
	"testing"

	"whitewater/protocol"
)

func TestAVoteCountsAfterItsLastWriteInAnyOrder(t *testing.T) {
	old, cast := vote{1, "old"}, vote{2, "new"}
	for name, steps := range map[string][]vote{
		"term first":              {{2, "old"}, cast},
		"candidate first":         {{1, "new"}, cast},
		"candidate cleared first": {{1, ""}, {2, ""}, cast},
		"one write":               {cast},
	} {
		for _, lastResult := range []error{nil, protocol.ErrStorage} {
			writes, stored, expected := voteWrites{complete: old}, old, old
			for i, next := range steps {
				_ = writes.do(func() error {
					if during := writes.last(stored); during != old {
						t.Errorf("%s: the vote is %v during write %d", name, during, i)
					}
					if i == len(steps)-1 && lastResult != nil {
						return lastResult
					}
					stored = next
					return nil
				})
			}
			if lastResult == nil {
				expected = cast
			}
			if after := writes.last(stored); after != expected {
				t.Errorf("%s: after the result %v, the vote is %v instead of %v", name, lastResult, after, expected)
			}
		}
	}
}
