//go:build simgo && go1.27

// Command selftest checks that only the seed decides what a node does in the edited runtime.
// It exits with status 2 if not. Its output must be the same in every process.
package main

import (
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	// With these, every edited package must compile.
	_ "encoding/gob"
	_ "net/http"
	_ "os/signal"

	"whitewater/goroutines/simgo/chances"
)

func main() {
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(math.MaxInt64)
	runtime.SimStart(int64(time.Hour), 1<<30)
	for _, name := range slices.Sorted(maps.Keys(chances.All)) {
		chance := chances.All[name]
		first := inNode(1, chance)
		check(inNode(2, chance) != first, name+": two seeds give the same result")
		for range 4 {
			runtime.GC()
			check(inNode(1, chance) == first, name+": one seed gives different results")
		}
		fmt.Println(first)
	}
	check(inNode(1, compute) == "()()", "a goroutine is preempted")
	check(inNode(1, sleep) == "1ms", "a node does not have its own clock")
	check(inNode(1, func(io.Writer) { panic("caught") }) == "caught", "a panic is lost")
	check(inNode(1, block) == "", "a goroutine runs after a crash")
}

func check(isTrue bool, otherwise string) {
	if !isTrue {
		fmt.Fprintln(os.Stderr, otherwise)
		os.Exit(2)
	}
}

// inNode returns what f prints in a node that crashes after a second.
func inNode(seed uint64, f func(io.Writer)) string {
	var out strings.Builder
	runtime.SimRun(func() {
		runtime.SimSeed(seed, func(cause any) { fmt.Fprint(&out, cause) })
		runtime.SimBegin()
		go f(&out)
		time.Sleep(time.Second)
		runtime.SimWait()
		runtime.SimEnd()
		runtime.SimCrash()
	})
	return out.String()
}

// compute keeps two goroutines busy for longer than Go's time slice of 10 ms.
func compute(out io.Writer) {
	var count atomic.Int64
	for range 2 {
		go func() {
			fmt.Fprint(out, "(")
			for range 15_000_000 {
				count.Add(1)
			}
			fmt.Fprint(out, ")")
		}()
	}
}

func sleep(out io.Writer) {
	start := time.Now()
	time.Sleep(time.Millisecond)
	fmt.Fprint(out, time.Since(start))
}

func block(out io.Writer) {
	var mutex sync.Mutex
	mutex.Lock()
	for _, wait := range []func(){mutex.Lock, func() { <-make(chan int) }, func() { time.Sleep(time.Hour) }} {
		go func() {
			defer fmt.Fprint(out, "deferred")
			wait()
		}()
	}
}
