//go:build simgo

package infer

import (
	"slices"
)

type part struct {
	Part    string `json:"part"`
	Written bool   `json:"written"`
	Why     string `json:"why,omitempty"`
	// The trial runs got far enough to tell.
	isKnown bool
}

// findParts takes a part for written once it does anything, even if that is to panic or to hang.
// Whether it does so correctly is for the tests to say.
func (in *inference) findParts(asked string) {
	d := part{"D", in.hasSnapshot || in.hasTrimmed(), "Snapshot() neither trims the log nor saves a snapshot", in.hasOffered}
	if len(in.failures) > 0 && in.failures[0].part == "D" || in.hasFailedIn("Snapshot") {
		d.Written = true
	} else if !in.hasSnapshotMethod {
		d.Why, d.isKnown = "there is no Snapshot(), which the course has asked for since 2021", true
	} else if d.Written && !in.takesSnapshots {
		d.Written, d.Why = false, "no RPC handler takes a snapshot, as InstallSnapshot does"
	}
	in.Parts = []part{
		{Part: "A", Written: true},
		{"B", in.hasStarted || in.hasFailedIn("Start"), "Start() on a leader takes no command", in.hasAsked},
		{"C", in.hasSaved, "nothing is saved in the persister", in.hasLed},
		d,
	}
	isWhole := true
	for i := range in.Parts {
		p := &in.Parts[i]
		if p.Written {
			p.Why = ""
		} else if !p.isKnown && in.hasAsked && !in.hasStarted {
			p.Why = "it needs part B"
		} else if !p.isKnown {
			p.Why = "an earlier part does not work well enough to try it"
		}
		if isWhole = isWhole && p.Written; isWhole && (asked == "" || p.Part <= asked) {
			in.Part = p.Part
		}
		if !p.Written && p.isKnown && p.Part <= asked {
			in.refuse("part", "Part %s is not written yet: %s.", p.Part, p.Why)
		}
	}
	in.model.Part = in.Part
}

// hasTrimmed reports whether a log has lost the first command of its trial, but kept the last.
func (in *inference) hasTrimmed() bool {
	return slices.ContainsFunc(in.samples, func(s sample) bool {
		var indexes []int64
		for _, list := range s.Lists {
			for _, row := range list.Rows {
				if known, _ := in.commandIn(row); known != nil {
					indexes = append(indexes, known.index)
				}
			}
		}
		return s.trial == in.trials && len(indexes) > 0 && len(in.snapshotIndexes) > 0 && slices.Min(indexes) >= in.snapshotIndexes[0]
	})
}
