// Package goroutines connects a Raft library that has its own goroutines and timers to Whitewater.
// Each node has its own clock, and its seed controls all of Go's nondeterminism. Goroutines switch
// only where they block, so an adapter needs no locks. Build with simgo, as README.md says.
package goroutines

import (
	cryptorand "crypto/rand"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"time"

	"whitewater/protocol"
)

// Library is one node of your library. It may also implement protocol.Owner. Like Report, Own must
// then not wait for a goroutine of the library, or for a lock that one holds.
type Library interface {
	// Do makes a call such as `propose`, in a goroutine of its own, and may block. An error says
	// that the call never takes effect, so return nil if its outcome is unknown. For `operate`,
	// return the library's result when the operation has ended.
	Do(call *protocol.Call) error
	// Serve answers the Body of a request, in a goroutine of its own, and may block. The kit
	// addresses the response. One without a Kind is not sent or, in a black box, one without a Body.
	Serve(request []byte) protocol.Message
	// Report adds the status. It follows every call once all goroutines are blocked, so it must
	// not wait for one of them, or for a lock that one holds.
	Report(out *protocol.Output)
}

// Start creates a node from its persisted state. It must not wait for time, the disk or a peer.
type Start func(host *Host, call *protocol.Call) (Library, error)

// Run answers calls until standard input ends.
func Run(about protocol.About, start Start) {
	TakeOverRuntime(endStuckNodes)
	input, output := protocol.Pipes()
	serve(input, output, about, start)
}

// hasKinds is false if the adapter does not say what its messages are.
var hasKinds = true

func serve(input io.Reader, output io.Writer, about protocol.About, start Start) {
	about.WantsClock = true
	hasKinds = about.Has("messages")
	protocol.Serve(input, output, about, func(call *protocol.Call) (protocol.Node, error) {
		return startNode(start, call), nil
	})
}

// sim has the functions of simgo/_runtime/sim.go. They are variables so that editors and other
// tools can read an adapter without simgo.
var sim struct {
	start      func(spentMax int64, memoryMax uint64)
	run        func(seed uint64, panicked func(any), f func())
	begin, end func()
	jitter     func()
	setClock   func(ticks int64, tick *time.Duration, skew time.Duration)
	wait       func() int
	isStuck    func() bool
	whyStuck   func() (goroutine uint64, isTooBig bool)
	heap       func() uint64
}

// TakeOverRuntime is for a kit that makes its own nodes. onStuck gets the stack of a call that passes a limit, and must not return.
func TakeOverRuntime(onStuck func(stack string, isTooBig bool)) {
	if sim.start == nil {
		exit("This adapter was built with Go's usual runtime. Build it with `go run whitewater/goroutines/simgo build`.")
	}
	// The collector interrupts goroutines, so it runs only between calls.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(math.MaxInt64)
	sim.start(int64(CallTimeMax), callBytesMax)
	cryptorand.Reader = seeded{}
	if os.Getenv("WHITEWATER_DEBUGGER") == "" {
		go watch(onStuck)
	}
}

type seeded struct{}

func (seeded) Read(bytes []byte) (int, error) {
	for i := range bytes {
		bytes[i] = byte(rand.Uint32())
	}
	return len(bytes), nil
}
