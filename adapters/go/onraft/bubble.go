//go:build simgo

package onraft

// A bubble holds one copy of the machine with its goroutines and timers, and gives it its own clock,
// random numbers and order of maps.

import (
	"cmp"
	"fmt"
	"runtime"
	"time"

	"whitewater/goroutines"
)

// blockedMax is how long a call may wait, by the copy's clock.
const blockedMax = time.Minute

// running is the bubble that runs, or ran last.
var running *bubble

type bubble struct {
	// method is the user's function that was called last.
	method   string
	failure  *failure
	cleanUps []func()
	// onBlocked runs once in a goroutine, if a call waits.
	onBlocked func()
	// These two are made outside, so the bubble's clock stands still between calls.
	jobs chan func()
	done chan struct{}
}

func newBubble() *bubble {
	b := &bubble{jobs: make(chan func(), 1), done: make(chan struct{}, 1)}
	go func() {
		defer close(b.done)
		runtime.SimRun(func() {
			for job := range b.jobs {
				job()
				b.done <- struct{}{}
			}
			runtime.SimCrash()
		})
	}()
	return b
}

// enter runs a job, which may use perform, in the bubble.
func (b *bubble) enter(job func()) {
	running = b
	b.jobs <- job
	<-b.done
}

// end stops the goroutines of the copy where they are.
func (b *bubble) end() {
	if len(b.cleanUps) > 0 {
		b.enter(func() {
			for i := len(b.cleanUps) - 1; i >= 0; i-- {
				b.perform(&call{}, b.cleanUps[i])
			}
		})
	}
	close(b.jobs)
	<-b.done
}

// perform returns once work has ended or failed, and all other goroutines are blocked.
func (b *bubble) perform(c *call, work func()) {
	runtime.SimSeed(c.Seed, b.panicked)
	runtime.SimBegin()
	defer runtime.SimEnd()
	runtime.SimMapOrder(c.Order)
	if c.Now > 0 {
		runtime.SimLeap(c.Now * int64(time.Millisecond))
		runtime.SimWait()
	}
	var worker uint64
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		worker = runtime.SimGoroutine()
		work()
	}()
	runtime.SimWait()
	select {
	case <-ended:
		return
	default:
	}
	if unblock := b.onBlocked; unblock != nil {
		b.onBlocked = nil
		go unblock()
	}
	select {
	case <-ended:
	case <-time.After(blockedMax):
		b.fail("blocks", "", placeInStack(goroutines.StackOf(worker)))
	}
	runtime.SimWait()
}

func (b *bubble) panicked(cause any) {
	if _, isReported := cause.(stop); !isReported {
		b.fail("panics", fmt.Sprint(cause), placeOfCaller())
	}
}

// exit takes the place of os.Exit, and so of log.Fatal.
func exit(code int) {
	running.fail("exits", fmt.Sprint("status ", code), placeOfCaller())
	panic(stop{})
}

// fail keeps the first cause, because later ones may follow from it.
func (b *bubble) fail(kind, message string, at *place) {
	b.failure = cmp.Or(b.failure, &failure{b.method, kind, goroutines.WithoutAddresses(message), at})
}

// stop is the panic that ends a call whose reply is complete.
type stop struct{}

// abort ends the running call with a failure.
func abort(kind, format string, values ...any) {
	running.fail(kind, fmt.Sprintf(format, values...), nil)
	panic(stop{})
}
