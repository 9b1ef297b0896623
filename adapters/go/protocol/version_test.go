package protocol

import (
	"runtime/debug"
	"testing"
)

func TestAWorkingCopyKeepsTheRequiredVersion(t *testing.T) {
	const path = "example.com/raft"
	goMod := "require (\n\texample.com/raft-wal v0.4.0\n\texample.com/raft v1.8.0 // indirect\n)\n"
	for name, c := range map[string]struct {
		version  string
		replace  *debug.Module
		expected string
	}{
		"a release":       {"v1.7.0", nil, "1.7.0"},
		"another release": {"v1.8.0", &debug.Module{Path: path, Version: "v1.6.0"}, "1.6.0"},
		"a folder":        {"v1.8.0", &debug.Module{Path: "../raft", Version: "(devel)"}, "1.8.0+local"},
		"a fork":          {"v1.8.0", &debug.Module{Path: "example.com/fork", Version: "v0.1.0"}, "1.8.0+local"},
		"go.work":         {"(devel)", nil, "1.8.0+local"},
	} {
		built := []*debug.Module{{Path: "shim", Version: "v3.0.0"}, {Path: path, Version: c.version, Replace: c.replace}}
		if actual := versionIn(built, goMod, []string{"absent", path, "shim"}); actual != c.expected {
			t.Errorf("%s: the version is %s, and should be %s", name, actual, c.expected)
		}
	}
}
