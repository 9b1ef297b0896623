package main

import (
	"go/parser"
	"go/token"
	"regexp"
	"strings"
	"testing"
)

var declared = regexp.MustCompile(`Declare\("(\S+)", "raft.go:(\d+)"\)`)

// placesOf returns each place as NAME@LINE.
func placesOf(t *testing.T, declarations string) string {
	source, finder := "package raft; "+declarations, newPlaceFinder()
	finder.noteGoroutines(source)
	edited := edit("raft.go", source, allEdits, finder, func(path string) string { return path })
	if _, err := parser.ParseFile(token.NewFileSet(), "", edited, 0); err != nil {
		t.Fatal(err, edited)
	}
	var places []string
	for _, match := range declared.FindAllStringSubmatch(edited, -1) {
		places = append(places, match[1]+"@"+match[2])
	}
	return strings.Join(places, " ")
}

func TestPlacesAreNamedByFunctionAndOrdinal(t *testing.T) {
	for declarations, want := range map[string]string{
		"func f() { mu.Lock()\n mu.Unlock()\n mu.RLock() }":                             "f/1@1 f/2@3",
		"func f() { DPrintf(``)\n mu.Lock()\n DPrintf(``)\n mu.RLock() }":               "f/1@2 f/2@4",
		"func f() { c <- 1\n L: select { case c <- 2:\n c <- 3 } }":                     "f/1@1 f/2@2 f/3@3",
		"func f() { go func() {\n mu.Lock() }()\n go rf.g() }\n func (rf *Raft) g() {}": "f/1@1 f/2@2 g/1@4",
		"func f() { rf.lock(``)\n rf.unlock()\n rf.sendLocked()\n rf.clock() }":         "f/1@1",
		"func f() { for !ok { cond.Wait() }\n rf.persister.Save(nil, nil) }":            "f/1@1 f/2@2",
		"func (a A) f() { mu.Lock() }\n func (b B) f() { mu.Lock() }":                   "f/1@1 f/2@2",
		"func MakePersister() {}\n func (p *Persister) Read() { p.mu.Lock() }":          "",
	} {
		if got := placesOf(t, declarations); got != want {
			t.Errorf("%s\nhas the places %q, want %q", declarations, got, want)
		}
	}
}
