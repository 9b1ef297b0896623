package main

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestEveryVersionFixesTheHashKeysInItsOwnFile(t *testing.T) {
	for version, file := range map[string]string{
		"go1.25.0": "runtime/alg.go",
		"go1.26.8": "runtime/alg.go",
		"go1.27.5": "internal/runtime/maps/runtime_alg.go",
	} {
		root := t.TempDir()
		texts := map[string]string{}
		for _, e := range slices.Concat(fixedHashKeys(file), edits, socketEdits, rpcEdits, pathEdits, pauseEdits) {
			texts[filepath.Join(root, "src", e.file)] += e.old + "\n"
		}
		for path, text := range texts {
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		chosen, err := prepare(toolchain{GOVERSION: version, GOROOT: root})
		if err != nil {
			t.Fatal(err)
		}
		if text := chosen.files[filepath.Join(root, "src", file)]; text == "" || strings.Contains(text, "bootstrapRand") {
			t.Errorf("%s: %s is %q", version, file, text)
		}
		// Go 1.27 has no such setting.
		if strings.Contains(chosen.files[filepath.Join(root, "src/runtime/sim.go")], "asynctimerchan") != (version < "go1.27") {
			t.Errorf("%s: wrong timers", version)
		}
	}
}
