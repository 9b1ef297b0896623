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
		for _, e := range slices.Concat(fixedHashKeys(file), edits, socketEdits) {
			texts[filepath.Join(root, "src", e.file)] += e.old + "\n"
		}
		for path, text := range texts {
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		files, err := toolchain{version, root, "/cache"}.editedFiles()
		if err != nil {
			t.Fatal(err)
		}
		if text := files[filepath.Join(root, "src", file)]; text == "" || strings.Contains(text, "bootstrapRand") {
			t.Errorf("%s: %s is %q", version, file, text)
		}
		// Go 1.27 has no such setting.
		if strings.Contains(files[filepath.Join(root, "src/runtime/sim.go")], "asynctimerchan") != (version < "go1.27") {
			t.Errorf("%s: wrong timers", version)
		}
	}
}

func TestAnUnknownRuntimeIsRefusedWithAdvice(t *testing.T) {
	changed := t.TempDir()
	if err := os.MkdirAll(filepath.Join(changed, "src/runtime"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(changed, "src", edits[0].file), []byte("package runtime"), 0o600); err != nil {
		t.Fatal(err)
	}
	for want, installed := range map[string]toolchain{
		"does not know the runtime of go1.24.9:": {"go1.24.9", changed, "/cache"},
		"does not know the runtime of go1.28rc1": {"go1.28rc1", changed, "/cache"},
		"0 times instead of once":                {"go1.26.1", changed, "/cache"},
		"is in the module cache":                 {"go1.26.1", "/cache/toolchain", "/cache"},
	} {
		_, err := installed.editedFiles()
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "install a Go from 1.25 to 1.27") {
			t.Errorf("want %q and advice, got %v", want, err)
		}
	}
}
