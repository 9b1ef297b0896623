// Command build makes an adapter from a course repository, for `whitewater lab`. It changes nothing
// there, and prints one JSON object, which ../README.md describes. Run it in adapters/go.
package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"time"
)

// The trial runs usually take a fraction of a second.
const trialTimeMax = 2 * time.Minute

var fatalLine = regexp.MustCompile(`(?m)^(panic|fatal error): .*`)

// A refusal is what the student must change before anything can run.
type refusal struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
}

func (r *refusal) Error() string { return r.Message }

func refuse(kind, format string, values ...any) error {
	return &refusal{kind, fmt.Sprintf(format, values...)}
}

func main() {
	folder := flag.String("folder", "", "the course repository, or its Raft folder")
	out := flag.String("out", "", "the folder for the adapter")
	part := flag.String("part", "", "the last part to test, from A to D")
	var hints []string
	flag.Func("hint", "NAME=FIELD", func(hint string) error { hints = append(hints, hint); return nil })
	flag.Parse()

	answer, err := build(*folder, *out, append([]string{"infer", *part}, hints...))
	if refused := (*refusal)(nil); errors.As(err, &refused) {
		answer, err = map[string]any{"refusal": refused}, nil
	}
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(answer)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func build(folder, out string, inferArguments []string) (map[string]any, error) {
	if !filepath.IsAbs(folder) || !filepath.IsAbs(out) {
		return nil, errors.New("give absolute paths with -folder and -out")
	}
	course, err := findCourse(folder)
	if err != nil {
		return nil, err
	}
	adapter := filepath.Join(out, "adapter")
	if runtime.GOOS == "windows" {
		adapter += ".exe"
	}
	notes, err := compile(course, adapter)
	if err != nil {
		return nil, err
	}
	var answer map[string]any
	var complaint bytes.Buffer
	deadline, cancel := context.WithTimeout(context.Background(), trialTimeMax)
	defer cancel()
	infer := exec.CommandContext(deadline, adapter, inferArguments...)
	infer.Stderr = &complaint
	if text, err := infer.Output(); err != nil || json.Unmarshal(text[bytes.LastIndex(text, []byte("\n{"))+1:], &answer) != nil {
		if deadline.Err() != nil {
			return nil, refuse("trial", "Your Raft compiles, but its trial runs did not end within %v: it must not wait for a real file, a socket, or a package-level channel.", trialTimeMax)
		}
		first := cmp.Or(fatalLine.FindString(complaint.String()), fmt.Sprint(err))
		return nil, refuse("trial", "Your Raft compiles, but the whole program ended in a trial run: %s", first)
	}
	if answer["refusal"] == nil {
		more, _ := answer["notes"].([]any)
		answer["adapter"], answer["raftFolder"], answer["layout"] = adapter, course.raft, course.layout()
		answer["notes"] = append(append([]any{}, notes...), more...)
	}
	return answer, nil
}
