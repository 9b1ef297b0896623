package protocol

import (
	"encoding/json"
	"testing"
)

func TestTheFilesAreReadWhereverTheyStandInACall(t *testing.T) {
	for _, state := range []string{"", "plain", `[{"path":"a"}]` + "\n[]", `ends in \`, `\"`, "tab\t", "é", `,"state":"x"`} {
		quoted, _ := json.Marshal(state)
		for _, line := range []string{
			`{"call":"start","members":{"voters":[0]},"seed":7,"state":` + string(quoted) + "}\n",
			`{"call":"start","state":` + string(quoted) + `,"members":{"voters":[0]},"seed":7}` + "\n",
		} {
			var call Call
			if err := call.read([]byte(line)); err != nil || call.State != state || call.Seed != 7 {
				t.Errorf("%s gives %q, the seed %d and %v", line, call.State, call.Seed, err)
			}
		}
	}
}
