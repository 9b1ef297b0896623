//go:build simgo

package goroutines

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"

	"whitewater/protocol"
)

// answersOf runs do for each proposal, and returns the answers after `start`.
func answersOf(about protocol.About, do func(*Host) error, names ...string) []string {
	// The kit keeps what an adapter has declared, and other tests start nodes without one.
	defer serve(strings.NewReader(""), io.Discard, protocol.About{}, nil)
	calls := `{"call":"start","options":{"electionTimeoutTicksMin":10}}` + "\n"
	for _, name := range names {
		calls += `{"call":"` + name + `","nodes":[0],"count":1}` + "\n"
	}
	var lines bytes.Buffer
	serve(strings.NewReader(calls), &lines, about, func(host *Host, _ *protocol.Call) (Library, error) {
		return toy(func() error { return do(host) }), nil
	})
	return strings.Split(strings.TrimSpace(lines.String()), "\n")[1:]
}

func TestASynchronousWritePausesTheWholeNode(t *testing.T) {
	do := func(h *Host) error {
		time.AfterFunc(h.Tick/2, func() { h.Apply(protocol.Entry{Data: "later"}) })
		h.StoreSync(protocol.Write{State: "s"})
		h.Apply(protocol.Entry{Data: "x"})
		return nil
	}
	expect(t, answersOf(protocol.About{Reports: []string{}}, do, "propose", "tick", "written"),
		[]string{`{"write":{"state":"s"}}`, `{"ticks":1}`, `{"applied":["x","later"]}`})
}

func TestAPanicOfTheAdapterHasItsPlace(t *testing.T) {
	do := func(*Host) error { go func() { panic("bad") }(); return nil }
	got := answersOf(protocol.About{}, do, "propose")[0]
	expect(t, strings.HasPrefix(got, `{"adapterError":"bad at sync_test.go:`), true)
}
