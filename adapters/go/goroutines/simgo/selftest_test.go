package main

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// asNewer makes the real Go newer than the supported one.
func asNewer(t *testing.T) toolchain {
	emptyCache(t)
	installed := must(installedGo())
	set(t, &supported, installed.minor()-1)
	return installed
}

func TestANewerGoThatPassesIsUsedWithANote(t *testing.T) {
	installed := asNewer(t)
	t.Setenv("GOOS", "plan9") // the test runs here, whatever the build is for
	chosen := must(choose(installed, no))
	if chosen.GOVERSION != installed.GOVERSION || !strings.Contains(chosen.note, "self-test") {
		t.Errorf("%v: %s", chosen.toolchain, chosen.note)
	}
}

func TestTheSelfTestFindsAMissingEdit(t *testing.T) {
	if os.Getenv("WHITEWATER_TIER") != "full" {
		t.Skip("it compiles the standard library again, so it needs WHITEWATER_TIER=full")
	}
	set(t, &edits, slices.DeleteFunc(slices.Clone(edits), func(e edit) bool { return e.old == "t.rand = cheaprand()" }))
	_, err := prepare(asNewer(t))
	wantError(t, err, "one seed gives different results")
}

func TestAVerdictIsRememberedUntilTheEditsChange(t *testing.T) {
	newer := mockNewerGo(t)
	try := func(behaviour string) error {
		t.Setenv("MOCK", behaviour)
		_, err := choose(newer, no)
		return err
	}
	for behaviour, want := range map[string]string{"fails": "the mock fails", "differs": "in two processes"} {
		emptyCache(t)
		wantError(t, try(behaviour), want)
		wantError(t, try("passes"), want)
	}
	set(t, &edits, edits[1:])
	// A failed build is no verdict.
	wantError(t, try("does not compile"), "the mock does not compile")
	check(try("passes"))
	check(try("fails"))
}
