package student

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"testing"
	"time"

	"whitewater/protocol"
)

type entry struct {
	Term    uint64
	Command any
}

type arguments struct {
	Term, Zero int
	Success    bool
	hidden     int
	Entries    []*entry
	Empty      []entry
	Votes      map[int]string
	Data       []byte
	Inner      struct{ Share float64 }
	Sent       time.Time
}

func TestAnRPCArrivesAsItWouldWithGob(t *testing.T) {
	sent := arguments{
		Term: -3, Success: true, hidden: 5, Entries: []*entry{{}, {1, "x = 1"}, {2, 7}, {3, ""}}, Empty: []entry{},
		Votes: map[int]string{0: "", 2: "yes"}, Data: []byte{0, 1}, Inner: struct{ Share float64 }{0.5}, Sent: time.Unix(9, 0).UTC(),
	}
	// A reply that is used again keeps what the next one does not send.
	got, want := arguments{Zero: 8}, arguments{Zero: 8}
	var data bytes.Buffer
	check(gob.NewEncoder(&data).Encode(sent))
	check(gob.NewDecoder(&data).Decode(&want))
	if Decode(Encode(reflect.ValueOf(&sent)), reflect.ValueOf(&got)); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestASnapshotIsFoundInWhatAStudentWrapsAroundIt(t *testing.T) {
	data := WriteSnapshot(protocol.Snapshot{Index: 4, Term: 2, Data: "x"})
	if got := ReadSnapshot(append(append([]byte("before"), data...), "after"...)); got.Index != 4 || got.Data != "x" {
		t.Errorf("got %+v", got)
	}
	if got := ReadSnapshot(data[:len(data)-5]); got.Index != 0 {
		t.Errorf("a part of one gives %+v", got)
	}
}
