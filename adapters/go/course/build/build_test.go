package main

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const raftSource = "package raft\nfunc Make(peers []*labrpc.ClientEnd) {}\n"

func repository(t *testing.T, files map[string]string) string {
	folder, err := filepath.EvalSymlinks(t.TempDir())
	folder = filepath.Join(folder, "my labs")
	for name, text := range files {
		if err == nil {
			err = os.MkdirAll(filepath.Dir(filepath.Join(folder, name)), 0o700)
		}
		if err == nil {
			err = os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestImportsResolveInEveryLayout(t *testing.T) {
	for imported, mod := range map[string]string{"../labrpc": "", "labrpc": "", "me/6.824/src/labrpc": "", "6.824/labrpc": "module 6.824\n"} {
		files := map[string]string{".git/HEAD": "", "src/raft/raft.go": raftSource, "src/labrpc/labrpc.go": "", "src/log/log.go": ""}
		if mod != "" {
			files["src/go.mod"] = mod
		}
		folder := repository(t, files)
		for _, from := range []string{".", "src", "src/raft", "src/labrpc"} {
			c, err := findCourse(filepath.Join(folder, from))
			if err != nil || c.folderOf(imported, c.raft) != filepath.Join(folder, "src/labrpc") || c.folderOf("log", c.raft) != "" {
				t.Errorf("%s from %s: %+v, %v", imported, from, c, err)
			}
		}
	}
}

func TestSeveralRaftsMustBeToldApart(t *testing.T) {
	_, err := findCourse(repository(t, map[string]string{"old/src/raft/raft.go": raftSource, "new/src/raft/raft.go": raftSource}))
	if err == nil || !strings.Contains(err.Error(), "new/src/raft or old/src/raft") {
		t.Error(err)
	}
}

func TestEditsMoveNoLineAndLeaveOtherNamesAlone(t *testing.T) {
	const source = `package raft

import (
	"log"
	"sync"
)

type Raft struct{ sync.Mutex }

func DPrintf(format string, a ...interface{}) {}
func Assert(format string, a ...any)          { log.Fatalf(format, a...) }

func (rf *Raft) run(log Log) {
outer:
	for log.New() {
		for i := 0; i < 3; i++ {continue outer}
		goto outer
	}
}
`
	edited := edit("raft.go", source, allEdits, newPlaceFinder(), func(path string) string { return path })
	if _, err := parser.ParseFile(token.NewFileSet(), "", edited, 0); err != nil {
		t.Fatal(err, edited)
	}
	lines := strings.Split(edited, "\n")
	for line, want := range map[int]string{
		8: "struct{ whitewater.Mutex }", 10: "defer whitewater.Debug(", 11: "{ whitewater.Fatalf(",
		14: "= whitewater.Loop{};outer:", 15: "for log.New() {whitewaterLoop1.Turn();", 16: ".Count();continue", 17: ".Turn();goto",
	} {
		if !strings.Contains(lines[line-1], want) {
			t.Errorf("line %d lacks %q: %s", line, want, lines[line-1])
		}
	}
}
