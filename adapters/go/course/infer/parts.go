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
	in.Parts = []part{
		{Part: "A", Written: true},
		{"B", in.hasStarted || in.hasFailedIn("Start"), "Start() on a leader takes no command", in.hasAsked},
		{"C", in.hasSaved, "nothing is saved in the persister", in.hasLed},
		in.partD(),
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
		isWhole = isWhole && p.Written
		if isWhole && (asked == "" || p.Part <= asked) {
			in.Part = p.Part
		}
		if !p.Written && p.isKnown && p.Part <= asked {
			in.refuse("part", "Part %s is not written yet: %s.", p.Part, p.Why)
		}
	}
	in.model.Part = in.Part
}

func (in *inference) partD() part {
	d := part{Part: "D", isKnown: in.hasOffered}
	switch {
	case len(in.failures) > 0 && in.failures[0].part == "D" || in.hasFailedIn("Snapshot"):
		d.Written = true
	case !in.hasSnapshotMethod:
		d.Why, d.isKnown = "there is no Snapshot(), which the course has asked for since 2021", true
	case !in.hasSnapshot && !in.hasTrimmed():
		d.Why = "Snapshot() neither trims the log nor saves a snapshot"
	case !in.takesSnapshots:
		d.Why = "no RPC handler takes a snapshot, as InstallSnapshot does"
	default:
		d.Written = true
	}
	return d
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
