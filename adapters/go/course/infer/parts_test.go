//go:build simgo

package infer

import "testing"

func TestWhichPartsAreTested(t *testing.T) {
	failsIn := func(method, part string) []failure { return []failure{{Methods: []string{method}, part: part}} }
	for name, c := range map[string]struct {
		change func(e *evidence)
		asked  string
		want   string
	}{
		"all":                    {func(*evidence) {}, "", "D"},
		"fewer than are written": {func(*evidence) {}, "B", "B"},
		"Start takes nothing":    {func(e *evidence) { e.hasStarted = false }, "", "A"},
		"Start fails":            {func(e *evidence) { e.hasStarted, e.failures = false, failsIn("Start", "B") }, "", "D"},
		"nothing is saved":       {func(e *evidence) { e.hasSaved = false }, "", "B"},
		"Snapshot is empty":      {func(e *evidence) { e.hasSnapshot = false }, "", "C"},
		"Snapshot is missing":    {func(e *evidence) { e.hasSnapshotMethod = false }, "", "C"},
		"Snapshot fails":         {func(e *evidence) { e.hasSnapshot, e.failures = false, failsIn("Snapshot", "D") }, "", "D"},
		"its goroutine fails":    {func(e *evidence) { e.hasSnapshot, e.failures = false, []failure{{part: "D"}} }, "", "D"},
		"no RPC has a snapshot":  {func(e *evidence) { e.takesSnapshots = false }, "", "C"},
		"an unwritten one":       {func(e *evidence) { e.hasSaved = false }, "C", "refused"},
		"one that was not tried": {func(e *evidence) { e.hasSnapshot, e.hasOffered = false, false }, "D", "C"},
	} {
		in := newInference()
		in.evidence = evidence{
			hasLed: true, hasAsked: true, hasStarted: true, hasSaved: true,
			hasOffered: true, hasSnapshot: true, hasSnapshotMethod: true, takesSnapshots: true,
		}
		c.change(&in.evidence)
		in.findParts(c.asked)
		got := in.Part
		if in.Refusal != nil {
			got = "refused"
		}
		if got != c.want {
			t.Errorf("%s: %s; want %s", name, got, c.want)
		}
	}
}

func TestWhichTrialFailuresCount(t *testing.T) {
	e := evidence{failures: []failure{{part: "A"}, {part: "B"}, {part: "D"}}}
	for asked, want := range map[string]int{"": 3, "A": 1, "C": 2, "D": 3} {
		if got := len(e.failuresUpTo(asked)); got != want {
			t.Errorf("up to part %q: %d; want %d", asked, got, want)
		}
	}
}
