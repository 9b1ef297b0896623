package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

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
		"does not know the runtime of go1.27rc1": {"go1.27rc1", changed, "/cache"},
		"0 times instead of once":                {"go1.26.1", changed, "/cache"},
		"is in the module cache":                 {"go1.26.1", "/cache/toolchain", "/cache"},
	} {
		_, err := installed.editedFiles()
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "install Go 1.25 or 1.26") {
			t.Errorf("want %q and advice, got %v", want, err)
		}
	}
}
