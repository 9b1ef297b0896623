package folder

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAWriteBackKeepsEachRenameWholeAndAllSyncedData(t *testing.T) {
	const synced = "mkdir d; write a 1; write b 2; sync a; sync b; sync .; "
	for steps, want := range map[string]string{
		"rename a d/a":           "a=1 b=2 d/, b=2 d/ d/a=1",
		"rename a c; rename b a": "a=1 b=2 d/, a=2 c=1 d/",
		"remove a; remove b":     "a=1 b=2 d/, a=1 d/, b=2 d/, d/",
	} {
		var seen []string
		for seed := range uint64(40) {
			f, err := OpenPOSIX("", seed, time.Unix(1, 0), Options{})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(f.Remove)
			before, runError := run(f, synced+steps)
			after, err := f.WriteBack()
			if err := cmp.Or(runError, err); err != nil {
				t.Fatal(err)
			}
			seen = append(seen, restored(t, cmp.Or(after, before)))
		}
		slices.Sort(seen)
		if got := strings.Join(slices.Compact(seen), ", "); got != want {
			t.Errorf("%s leaves %s", steps, got)
		}
	}
}

func TestSyncsAreWritesEvenIfTheFolderIsNeverSynced(t *testing.T) {
	f, err := OpenPOSIX("", 1, time.Unix(1, 0), Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.Remove)
	if image, err := run(f, "write a 1; sync a; write a 2; sync a"); image != "[]" {
		t.Errorf("got %q and %v", image, err)
	}
}
