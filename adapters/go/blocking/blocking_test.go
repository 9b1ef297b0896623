package blocking

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"whitewater/protocol"
)

// puppet is a library whose commands say what to do.
type puppet struct {
	host   *Host
	status protocol.Status
}

func (p *puppet) Status() protocol.Status { return p.status }

func (p *puppet) Do(call *protocol.Call) error {
	if call.Call == "tick" {
		p.host.Out.Log = append(p.host.Out.Log, "tick")
	}
	for word := range strings.FieldsSeq(call.Data) {
		switch word {
		case "term":
			p.status.Term++
			p.host.Store(protocol.Write{Term: &p.status.Term})
		case "forgotten-vote":
			p.status.Vote = 2
		case "store":
			p.host.Store(protocol.Write{State: "s"})
		case "send":
			p.host.Send(protocol.Message{Kind: "other", To: 1, Body: []byte{}})
		case "opaque":
			p.host.Send(protocol.Message{To: 1, Body: []byte{}})
		case "apply":
			p.status.Commit++
			p.host.Apply(protocol.Entry{Index: p.status.Commit, Data: "x"})
		case "no-op":
			p.host.Apply(protocol.Entry{Kind: "no-op"})
		case "restore":
			p.host.Restore(nil)
		case "own":
			panic("the adapter is broken")
		case "own-in-go":
			_ = strings.Repeat("x", -len(word))
		case "own-in-callback":
			libraryCalls(func() { call.Entries[0].Index++ })
		case "library":
			libraryPanics()
		case "fatal-logger":
			libraryCalls(func() { panic("the library gives up") })
		case "relay":
			panic(errors.New("an error of the library"))
		default:
			return errors.New("no")
		}
	}
	return nil
}

// answers are those after `start`. A step is `hello`, `written`, `tick` or a command.
func answers(reports []string, steps ...string) []string {
	calls := `{"call":"start","vote":-1}` + "\n"
	for _, step := range steps {
		if step == "hello" || step == "written" || step == "tick" {
			calls += fmt.Sprintf(`{"call":%q,"nodes":[0],"count":1}`+"\n", step)
		} else {
			calls += fmt.Sprintf(`{"call":"propose","data":%q}`+"\n", step)
		}
	}
	var lines bytes.Buffer
	Serve(strings.NewReader(calls), &lines, protocol.About{Reports: reports}, func(host *Host, _ *protocol.Call) (Library, error) {
		return &puppet{host, protocol.Status{Role: "follower"}}, nil
	})
	return strings.Split(strings.TrimSpace(lines.String()), "\n")[1:]
}

func expect(t *testing.T, got []string, want ...string) {
	t.Helper()
	var values [2]any
	for i, lines := range [][]string{got, want} {
		if err := json.Unmarshal([]byte("["+strings.Join(lines, ",")+"]"), &values[i]); err != nil {
			t.Fatal(err)
		}
	}
	if !reflect.DeepEqual(values[0], values[1]) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

const messages = `"messages":[{"kind":"other","to":1,"term":0,"body":""}]`

func status(term, vote, commit int) string {
	return fmt.Sprintf(`"status":{"role":"follower","term":%d,"vote":%d,"leader":0,"commit":%d}`, term, vote, commit)
}

func TestEachWriteHasAnAnswerAndHoldsBackWhatFollows(t *testing.T) {
	expect(t, answers(nil, "send term forgotten-vote send store term apply", "written", "written", "written", "written"),
		`{`+messages+`,"write":{"term":1,"vote":-1},`+status(2, 2, 0)+`}`,
		`{`+messages+`,"write":{"term":1,"vote":-1,"state":"s"}}`,
		`{"write":{"term":2,"vote":-1}}`,
		`{"committed":[{"index":1,"term":0,"data":"x"}],`+status(2, 2, 1)+`}`,
		`{}`)
}

func TestCallsAndTicksWaitForAWriteAndRunUntilTheNextOne(t *testing.T) {
	expect(t, answers([]string{}, "refuse", "store", "tick", "refuse", "store", "apply", "written", "written"),
		`{"refused":"no"}`, `{"write":{"state":"s"}}`, `{"ticks":1}`, `{}`, `{}`, `{}`,
		`{"log":["tick"],"failed":[{"call":"propose","request":"refuse","why":"no"}],"write":{"state":"s"}}`,
		`{"applied":["x"]}`)
}

func TestAnAdapterReportsOnlyWhatItDeclares(t *testing.T) {
	expect(t, answers([]string{"status"}, "apply restore no-op apply opaque"), `{"restored":[],"applied":["x"],`+messages+`}`)
	expect(t, answers([]string{}, "hello"), `{"protocol":5,"name":"","version":"","can":[],"options":[],"reports":[]}`)
	expect(t, answers(nil, "hello"), `{"protocol":5,"name":"","version":"","can":[],"options":[]}`)
}

func TestOnlyAPanicThatIsSurelyTheAdaptersIsReportedAsThat(t *testing.T) {
	for _, step := range []string{"own", "own-in-go", "own-in-callback"} {
		if got := answers(nil, step)[0]; !regexp.MustCompile(`^{"adapterError":".+ at blocking_test.go:\d+"}$`).MatchString(got) {
			t.Errorf("%s: got %s", step, got)
		}
	}
	stacks := `"stacks":[{"at":"panic","frames":[{"function":"blocking.%s","file":"%s","line":%d}]}]`
	_, file, _, _ := runtime.Caller(0)
	file = path.Join(path.Dir(file), "toy_test.go")
	expect(t, answers(nil, "fatal-logger"), fmt.Sprintf(`{"panic":"the library gives up",`+stacks+`}`, "libraryCalls", file, 7))
	expect(t, answers(nil, "relay"), `{"panic":"an error of the library"}`)
	expect(t, answers(nil, "store send", "library", "written")[2:], fmt.Sprintf(`{"panic":"the library is broken",`+stacks+`}`, "libraryPanics", file, 5))
}
