package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// `whitewater init --update` replaces these folders and leaves the project's go.mod, which may name Go 1.22.
// So their code cannot use newer syntax.
func TestTheKitBuildsInAModuleThatNamesAnOlderGo(t *testing.T) {
	project := t.TempDir()
	for _, name := range []string{"protocol", "blocking", "folder", "goroutines", "sockets"} {
		if err := os.CopyFS(filepath.Join(project, name), os.DirFS(name)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(project, "go.mod"), []byte("module whitewater\ngo 1.22\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, words := range [][]string{{"build", "./..."}, {"run", "./goroutines/simgo", "build", "./..."}} {
		command := exec.Command("go", words...)
		command.Dir = project
		if output, err := command.CombinedOutput(); err != nil {
			t.Errorf("go %v: %v\n%s", words, err, output)
		}
	}
}
