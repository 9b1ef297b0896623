// Package chances lists Go's sources of nondeterminism, for simgo's self-test and the kit's tests.
package chances

import (
	"fmt"
	"io"
	oldrand "math/rand"
	"math/rand/v2"
	"runtime"
	"sync"
	"time"
)

// All has functions that each print something that Go leaves to chance, within 100 ms.
var All = map[string]func(out io.Writer){
	"math/rand":    func(out io.Writer) { fmt.Fprint(out, oldrand.Int()) },
	"math/rand/v2": func(out io.Writer) { fmt.Fprint(out, rand.Int()) },
	"select": func(out io.Writer) {
		closed := make(chan int)
		close(closed)
		for range 64 {
			select {
			case <-closed:
				fmt.Fprint(out, "a")
			case <-closed:
				fmt.Fprint(out, "b")
			}
		}
	},
	"a large map": func(out io.Writer) {
		keys := map[string]bool{}
		for i := range 3000 {
			keys[fmt.Sprintln(i)] = true
		}
		for key := range keys {
			fmt.Fprint(out, key)
		}
	},
	"a map of pointers": func(out io.Writer) {
		keys := map[*int]bool{}
		for i := range 800 {
			keys[&i] = true
		}
		for key := range keys {
			fmt.Fprintln(out, *key)
		}
	},
	"timers": func(out io.Writer) {
		for i := range 50 {
			time.AfterFunc(time.Millisecond, func() { fmt.Fprintln(out, i) })
		}
	},
	"selects with two timers": func(out io.Writer) {
		var late [600]<-chan time.Time
		for i := range late {
			late[i] = time.After(time.Hour)
		}
		for i := range late {
			// These leave gaps in memory, so that the channels of later nodes are in another order.
			kept = append(kept, make(chan *int, 1))
			soon := time.After(time.Millisecond)
			go func() {
				select {
				case <-soon:
					fmt.Fprintln(out, i)
				case <-late[i]:
				}
			}()
		}
	},
	"goroutines and a mutex": func(out io.Writer) {
		var mutex sync.Mutex
		for i := range 600 {
			go func() {
				runtime.Gosched()
				mutex.Lock()
				defer mutex.Unlock()
				time.Sleep(100 * time.Microsecond)
				fmt.Fprintln(out, i)
			}()
		}
	},
}

var kept []chan *int
