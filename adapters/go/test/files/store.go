package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"whitewater/raft"
)

// store keeps the vote in a file that it replaces, and the log in one to which it appends.
type store struct {
	folder  string
	omitted string // the step that it leaves out
	log     *os.File
}

func (s *store) load() raft.State {
	state := raft.State{Vote: raft.Nobody}
	if text, err := os.ReadFile(filepath.Join(s.folder, "vote")); !os.IsNotExist(err) {
		must(fmt.Sscan(string(text), &state.Term, &state.Vote))
	}
	s.log = must(os.OpenFile(filepath.Join(s.folder, "log"), os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600))
	end := 0
	for _, line := range bytes.SplitAfter(must(io.ReadAll(s.log)), []byte("\n")) {
		isTorn := !bytes.HasSuffix(line, []byte("\n")) || bytes.Contains(line, []byte{0})
		if len(line) == 0 || isTorn && s.omitted != "tail-check" {
			break
		}
		var entry raft.Entry
		check(json.Unmarshal(line, &entry))
		state.Log, end = append(state.Log[:entry.Index-1], entry), end+len(line)
	}
	check(s.log.Truncate(int64(end)))
	check(s.log.Sync())
	return state
}

func (s *store) save(state raft.State, news []raft.Entry) {
	if len(news) == 0 {
		s.saveVote(state)
		return
	}
	for _, entry := range news {
		check(json.NewEncoder(s.log).Encode(entry))
	}
	s.sync(s.log, "log-sync")
}

func (s *store) saveVote(state raft.State) {
	file, folder := must(os.CreateTemp(s.folder, "vote")), must(os.Open(s.folder))
	defer file.Close()
	defer folder.Close()
	must(fmt.Fprintln(file, state.Term, state.Vote))
	s.sync(file, "file-sync")
	check(os.Rename(file.Name(), filepath.Join(s.folder, "vote")))
	s.sync(folder, "folder-sync")
}

func (s *store) sync(file *os.File, step string) {
	if s.omitted != step {
		check(file.Sync())
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
