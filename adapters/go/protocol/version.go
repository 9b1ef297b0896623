package protocol

import (
	"regexp"
	"runtime/debug"
	"strings"
)

// VersionOf returns the version of the first of these modules that the program is built with, for
// About.Version. A working copy or a fork has the version that go.mod requires, and the suffix "+local",
// which lists of known findings ignore. goMod is the text of go.mod, since go.work hides that version.
func VersionOf(goMod string, modules ...string) string {
	build, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}
	return versionIn(build.Deps, goMod, modules)
}

func versionIn(built []*debug.Module, goMod string, paths []string) string {
	for _, path := range paths {
		for _, module := range built {
			if module.Path == path {
				return strings.TrimPrefix(moduleVersion(module, goMod), "v")
			}
		}
	}
	return "unknown"
}

func moduleVersion(module *debug.Module, goMod string) string {
	isReleased := func(m *debug.Module) bool { return m.Path == module.Path && strings.HasPrefix(m.Version, "v") }
	switch {
	case module.Replace != nil && isReleased(module.Replace):
		return module.Replace.Version
	case module.Replace != nil:
		return module.Version + "+local"
	case isReleased(module):
		return module.Version
	}
	required := regexp.MustCompile(`(?m)^(?:require)?\s*` + regexp.QuoteMeta(module.Path) + ` (v\S+)`)
	if match := required.FindStringSubmatch(goMod); match != nil {
		return match[1] + "+local"
	}
	return "unknown"
}
