//go:build simgo

// Package infer works out what a student's fields and RPCs mean, and which parts of the lab are
// written. It runs the code in a few short trials, and compares each field with what it must be.
package infer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/course/model"
	"whitewater/course/student"
)

// Answer is what ../build prints.
type Answer struct {
	Refusal  *refusal          `json:"refusal,omitempty"`
	Parts    []part            `json:"parts"`
	Part     string            `json:"part"`
	Reports  []string          `json:"reports"`
	Timing   map[string]int64  `json:"timing"`
	RPCs     map[string]string `json:"rpcs"`
	Inferred []finding         `json:"inferred"`
	Missing  []missing         `json:"missing"`
	Notes    []string          `json:"notes"`
	// Unread are the variables of Figures 2 and 13 for which no field was found.
	Unread []string `json:"unread"`
	// TrialFailures are bugs, whether or not a scenario shows them too.
	TrialFailures []failure `json:"trialFailures"`
}

type refusal struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
}

type finding struct {
	Name  string `json:"name"`
	Found string `json:"found"`
	By    string `json:"by"`
}

type missing struct {
	Name       string   `json:"name"`
	Candidates []string `json:"candidates"`
	Hint       string   `json:"hint"`
}

type inference struct {
	Answer
	evidence
	model *model.Model
	hints map[string]string // those that are not used yet
	names []string          // that a hint can have
	kinds map[string]string
}

func newInference() *inference {
	return &inference{
		Answer:   Answer{Reports: []string{}, RPCs: map[string]string{}, Inferred: []finding{}, Missing: []missing{}, Unread: []string{}},
		evidence: evidence{commands: map[string]*command{}},
		model:    &model.Model{RPCs: map[string]*model.RPC{}},
		hints:    map[string]string{},
		kinds:    map[string]string{},
	}
}

// Run takes a student's func Make, the part that was asked for or "", and hints as NAME=FIELD.
func Run(makeRaft any, asked string, hints []string) (Answer, *model.Model) {
	in := newInference()
	for _, hint := range hints {
		name, field, _ := strings.Cut(hint, "=")
		if in.hints[strings.TrimSpace(name)] = strings.TrimSpace(field); field == "" {
			in.refuse("hint", "A hint has the form NAME=FIELD, as in votedFor=myVote, but one is %q.", hint)
		}
	}
	if code, err := student.Load(makeRaft); err != nil {
		in.refuse("signature", "%s", err)
	} else if in.runTrials(code, asked); in.Refusal == nil {
		in.findAll()
	}
	if in.Refusal != nil {
		return Answer{Refusal: in.Refusal}, nil
	}
	return in.Answer, in.model
}

func (in *inference) runTrials(code student.Code, asked string) {
	var t timing
	if in.trial(code, 3, t.watchCandidates); in.evidence.refusal != nil {
		in.refuse("signature", "%s", in.evidence.refusal)
		return
	}
	if !in.hasSent && in.trouble == "" {
		in.refuse("skeleton", "No server sends an RPC within 12 seconds, as in the course's skeleton, so there is nothing to test yet: begin with the elections of part A.")
		return
	}
	in.trial(code, 5, t.measure)
	shortest, longest, heartbeat := t.bounds()
	in.trial(code, 3, func(c *cluster) { t.watchWaiting(c, longest) })
	for range 2 {
		in.trial(code, 3, func(c *cluster) { c.changeLeaders(longest) })
	}
	in.trial(code, 3, func(c *cluster) { c.stallService(longest) })
	before := in.evidence
	in.trial(code, 3, func(c *cluster) { c.takeSnapshots(longest) })
	if in.findParts(asked); in.Part != "D" {
		in.samples, in.exchanges, in.trouble = before.samples, before.exchanges, before.trouble
	}
	// What this trial sees says nothing about fields.
	last := evidence{commands: map[string]*command{}, trials: in.trials}
	last.trial(code, 3, func(c *cluster) { c.shutDown(in.Part, longest) })
	in.TrialFailures = append(in.failuresUpTo(asked), last.failures...)
	m := in.model
	// Whitewater needs two heartbeats in a timeout. A node may campaign sooner than it expects.
	m.Timeout, m.Longest, m.Heartbeat = max(shortest, 2*heartbeat), longest, heartbeat
	m.WaitsForReplies, m.HasPreVote = t.waitsForReplies, t.hasPreVote && in.hasLed
	in.Timing = map[string]int64{
		"electionMinMs": shortest.Milliseconds(), "electionMaxMs": longest.Milliseconds(),
		"heartbeatMs": heartbeat.Milliseconds(), "timeoutMs": m.Timeout.Milliseconds(),
	}
}

func (in *inference) findAll() {
	m := in.model
	in.findState()
	hasState := m.Vote.Path != "" && (m.Part == "A" || in.findLog())
	hasMessages := in.findRPCs(hasState)
	// Without the fields, GetState gives the status, if it can be asked at any time.
	if m.Term.Path != "" && m.Role.Leader.Path != "" || len(in.samples) > 0 && !in.hasBlocked {
		in.Reports = append(in.Reports, "status")
	}
	if hasMessages {
		in.Reports = append(in.Reports, "messages")
	}
	if hasState {
		in.Reports = append(in.Reports, "writes")
	}
	m.Reports = in.Reports
	if len(in.Reports) < 3 && (in.trouble != "" || !in.hasLed) { // no hint would help
		in.Missing, in.Notes, in.Unread = []missing{}, nil, []string{}
		in.note("Whitewater checks less until this is fixed, because it learns your fields from trial runs: %s.", cmp.Or(in.trouble, "no leader was elected"))
		return
	}
	if len(in.Reports) < 3 && len(in.Missing)+len(in.Notes) == 0 {
		in.note("Trial runs have not shown how your log changes with a snapshot, so Whitewater checks what you apply, but not your log or what you persist.")
	}
	for _, name := range sortedKeys(in.hints) {
		in.refuse("hint", "There is no %s to give a hint for: name one of %s.", name, strings.Join(in.names, ", "))
	}
}

func sortedKeys[T any](values map[string]T) (keys []string) {
	for key := range values {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

func (in *inference) takeHint(name string) (string, bool) {
	field, ok := in.hints[name]
	delete(in.hints, name)
	in.names = append(in.names, name)
	return field, ok
}

func (in *inference) found(name, field, by string) {
	in.Inferred = append(in.Inferred, finding{name, field, by})
}

func (in *inference) note(format string, values ...any) {
	in.Notes = append(in.Notes, fmt.Sprintf(format, values...))
}

func (in *inference) refuse(kind, format string, values ...any) {
	in.Refusal = cmp.Or(in.Refusal, &refusal{kind, fmt.Sprintf(format, values...)})
}
