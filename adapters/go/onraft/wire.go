//go:build simgo

package onraft

// The lines of JSON between Whitewater and this package. Whitewater's sim/service/program/wire.ts has the other side.

const wireVersion = 1

// A request makes its calls in turn, on the copy in one slot, until one fails.
type request struct {
	Slot  int    `json:"slot"`
	Calls []call `json:"calls"`
}

type call struct {
	Name string `json:"call"`
	// What the copy sees during the call: its random numbers, the first slot of each map, and milliseconds since 1970.
	Seed  uint64 `json:"seed"`
	Order uint64 `json:"order"`
	Now   int64  `json:"now"`

	Data    []byte   `json:"data"`
	Entries []entry  `json:"entries"`
	Names   []string `json:"names"`
	Client  int      `json:"client"`
	Draws   []uint32 `json:"draws"`
	// History has the numbers of earlier commands, and is nil until a reply has asked for it. News has those
	// that this program has not got yet.
	History []int          `json:"history"`
	News    map[int]result `json:"news"`
}

type entry struct {
	Index   uint64 `json:"index"`
	Term    uint64 `json:"term"`
	Command string `json:"command"`
}

type result struct {
	Command string `json:"command,omitzero"`
	Outcome string `json:"outcome"`
	Value   string `json:"value"`
}

type reply struct {
	About        *about            `json:"about,omitzero"`
	Results      []result          `json:"results,omitzero"`
	State        string            `json:"state,omitzero"`
	Data         []byte            `json:"data,omitzero"`
	Command      string            `json:"command,omitzero"`
	Findings     map[string]string `json:"findings,omitzero"`
	Sources      map[string]string `json:"sources,omitzero"`
	NeedsHistory bool              `json:"needsHistory,omitzero"`
	Failure      *failure          `json:"failure,omitzero"`
}

type about struct {
	Wire       int               `json:"wire"`
	Name       string            `json:"name"`
	HasState   bool              `json:"hasState"`
	IsBatching bool              `json:"isBatching"`
	Invariants []string          `json:"invariants"`
	Sometimes  []string          `json:"sometimes"`
	Places     map[string]string `json:"places"`
}

// A failure ends a request.
type failure struct {
	// Method is the user's function, such as "Restore".
	Method string `json:"method"`
	// Kind is "panics", "fails" for an error, "exits", "blocks", "loops", "allocates", or "setup" for a mistake outside the machine.
	Kind    string `json:"kind"`
	Message string `json:"message"`
	Place   *place `json:"place,omitzero"`
}

type place struct {
	Text string `json:"text"`
	Site string `json:"site"`
	Line int    `json:"line"`
}
