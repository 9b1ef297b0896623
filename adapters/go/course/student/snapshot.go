package student

import (
	"bytes"
	"encoding/gob"
	"encoding/json"

	"whitewater/protocol"
)

// The mark lets ReadSnapshot find a snapshot that the student has wrapped in something else.
var mark = []byte("whitewater:")

// WriteSnapshot makes the bytes for Snapshot. Like those of the course's tester, they begin with the index.
func WriteSnapshot(snapshot protocol.Snapshot) []byte {
	var data bytes.Buffer
	check(gob.NewEncoder(&data).Encode(int(snapshot.Index)))
	data.Write(mark)
	check(json.NewEncoder(&data).Encode(snapshot))
	return data.Bytes()
}

// ReadSnapshot has the index 0 for anything but the bytes of WriteSnapshot.
func ReadSnapshot(data []byte) (snapshot protocol.Snapshot) {
	if _, text, ok := bytes.Cut(data, mark); !ok || json.NewDecoder(bytes.NewReader(text)).Decode(&snapshot) != nil {
		return protocol.Snapshot{}
	}
	return snapshot
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
