package protocol

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"reflect"
	"testing"
)

// contains says whether each field of the sample is in the value. Go adds zeros for those left out.
func contains(value, sample any) bool {
	switch sample := sample.(type) {
	case map[string]any:
		fields, _ := value.(map[string]any)
		for name, part := range sample {
			if !contains(fields[name], part) {
				return false
			}
		}
		return true
	case []any:
		items, _ := value.([]any)
		for at, item := range sample {
			if len(items) != len(sample) || !contains(items[at], item) {
				return false
			}
		}
		return true
	}
	return value == sample
}

// The samples are generated from the schema, and have each of its fields.
func TestTypesMatchTheSchema(t *testing.T) {
	samples, err := os.ReadFile("../../samples.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	for text := range bytes.SplitSeq(bytes.TrimSpace(samples), []byte{'\n'}) {
		var sample struct {
			Type  string
			Value json.RawMessage
		}
		must := func(err error) {
			if err != nil {
				t.Fatalf("%v in %s", err, text)
			}
		}
		must(json.Unmarshal(text, &sample))
		var written line
		matches := reflect.DeepEqual
		switch sample.Type {
		case "call":
			var call Call
			must(call.read(sample.Value))
			written, matches = written.value("", call), contains
		case "hello":
			var about About
			must(json.Unmarshal(sample.Value, &about))
			written = written.value("", about)
		case "output":
			var output Output
			must(json.Unmarshal(sample.Value, &output))
			written = written.output(&output)
		default:
			var answer struct {
				Ticks   int
				Outputs []*Output
			}
			must(json.Unmarshal(sample.Value, &answer))
			written = written.ticked(answer.Ticks, answer.Outputs)
		}
		var got, want any
		must(json.Unmarshal(written[:len(written)-1], &got))
		must(json.Unmarshal(sample.Value, &want))
		if !matches(got, want) {
			t.Errorf("read  %s\nwrote %s", sample.Value, written)
		}
	}
}

func TestStateIsReadAsEncodingJSONReadsIt(t *testing.T) {
	for _, rest := range []string{
		`"state":"[{\"path\":\"a\\b\"}]\n\u0000é"}`, `"state":"\/ \ud83d\ude00 \ud83d"}`,
		`"state":"a","verbose":true}`, `"state":""}`, `"data":",\"state\":\"a\""}`,
	} {
		line := `{"call":"start","id":2,` + rest + "\n"
		var got, want Call
		if err := cmp.Or(json.Unmarshal([]byte(line), &want), got.read([]byte(line))); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v and %v, want %+v", line, got, err, want)
		}
	}
}
