package blocking

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"strings"
	"testing"

	"whitewater/protocol"
)

type doer func()

func (do doer) Do(*protocol.Call) error { do(); return nil }

// stacksOf has each frame in the answer to a proposal.
func stacksOf(t *testing.T, isWanted bool, do func(*Host)) (frames []string) {
	calls := fmt.Sprintf(`{"call":"start","stacks":%t}`+"\n"+`{"call":"propose"}`+"\n", isWanted)
	var lines bytes.Buffer
	Serve(strings.NewReader(calls), &lines, protocol.About{}, func(host *Host, _ *protocol.Call) (Library, error) {
		return doer(func() { do(host) }), nil
	})
	var out protocol.Output
	if err := json.Unmarshal(bytes.Split(lines.Bytes(), []byte("\n"))[1], &out); err != nil {
		t.Fatal(err)
	}
	for _, stack := range out.Stacks {
		for _, frame := range stack.Frames {
			frames = append(frames, fmt.Sprintf(`"%s %s %s:%d"`, stack.At, frame.Function, path.Base(frame.File), frame.Line))
		}
	}
	return frames
}

func TestStacksHaveOnlyTheFramesOfTheLibrary(t *testing.T) {
	store := func(host *Host) { host.Store(protocol.Write{State: "s"}) }
	called := func(host *Host) { libraryCalls(func() { store(host) }) }
	panics := func(*Host) { libraryPanics() }
	expect(t, stacksOf(t, true, called), `"store blocking.libraryCalls toy_test.go:7"`)
	expect(t, stacksOf(t, false, panics), `"panic blocking.libraryPanics toy_test.go:5"`)
	expect(t, stacksOf(t, true, store))
	expect(t, stacksOf(t, false, called))
}
