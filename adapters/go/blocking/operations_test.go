package blocking

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"strings"
	"testing"

	"whitewater/protocol"
)

type operator struct{ host *Host }

func (o operator) Do(call *protocol.Call) error {
	switch call.Name {
	case "store":
		o.host.Store(protocol.Write{State: fmt.Sprint(call.Value)})
		return errors.New("too late")
	case "begin":
		return protocol.ErrPending
	case "check":
		libraryCalls(func() { o.host.Out.Violate("in-order", "got %d", call.Value) })
	}
	return nil
}

// operate calls these operations, and returns the answers. The name `written` sends the protocol's
// call `written` instead of an operation.
func operate(names ...string) []string {
	calls := `{"call":"start"}` + "\n"
	for _, name := range names {
		if name == "written" {
			calls += `{"call":"written"}` + "\n"
		} else {
			calls += fmt.Sprintf(`{"call":"operate","name":%q,"value":3,"request":%[1]q}`+"\n", name)
		}
	}
	var lines bytes.Buffer
	about := protocol.About{Protocol: 5, Reports: []string{}}
	Serve(strings.NewReader(calls), &lines, about, func(host *Host, _ *protocol.Call) (Library, error) {
		return operator{host}, nil
	})
	return strings.Split(strings.TrimSpace(lines.String()), "\n")[1:]
}

func TestAnOperationReturnsAfterItsWritesUnlessItIsPending(t *testing.T) {
	expect(t, operate("store", "other", "written", "begin"),
		`{"write":{"state":"3"}}`, `{}`,
		`{"returned":[{"request":"store","error":"too late"},{"request":"other"}]}`, `{}`)
}

func TestAViolationHasTheFramesOfTheAdapterAndTheLibrary(t *testing.T) {
	var out protocol.Output
	if err := json.Unmarshal([]byte(operate("check")[0]), &out); err != nil {
		t.Fatal(err)
	}
	violation := out.Violations[0]
	got := []string{violation.Rule, violation.Message}
	for _, frame := range violation.Frames {
		got = append(got, path.Base(frame.File))
	}
	if text := strings.Join(got, " "); text != "in-order got 3 operations_test.go toy_test.go operations_test.go" {
		t.Error(text)
	}
}
