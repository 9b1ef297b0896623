package main

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// State survives a restart. Log[0] is a placeholder.
type State struct {
	Term, Vote int
	Log        []Entry
}

// Entry is a no-op if its Command is empty.
type Entry struct {
	Term    int
	Command string
}

func load(name string) State {
	state := State{Vote: nobody, Log: []Entry{{}}}
	if text, err := os.ReadFile(name); !errors.Is(err, fs.ErrNotExist) {
		check(err)
		check(json.Unmarshal(text, &state))
	}
	return state
}

// save replaces the file in one step.
func (s *State) save(name string) {
	file, err := os.Create(name + ".new")
	check(err)
	check(errors.Join(json.NewEncoder(file).Encode(s), file.Sync(), file.Close()))
	check(os.Rename(file.Name(), name))
	folder, err := os.Open(filepath.Dir(name))
	check(err)
	check(errors.Join(folder.Sync(), folder.Close()))
}
