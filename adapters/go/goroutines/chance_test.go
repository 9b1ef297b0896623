//go:build simgo

package goroutines

import (
	cryptorand "crypto/rand"
	"fmt"
	"io"
	oldrand "math/rand"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
)

// Each of these prints something that Go leaves to chance.
var chances = map[string]func(out io.Writer){
	"math/rand":    func(out io.Writer) { fmt.Fprint(out, oldrand.Int()) },
	"math/rand/v2": func(out io.Writer) { fmt.Fprint(out, rand.Int()) },
	"crypto/rand":  func(out io.Writer) { io.CopyN(out, cryptorand.Reader, 16) },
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

func draw(name string, seed uint64) string {
	var out strings.Builder
	n := startToy(seed, func(*Host) error { chances[name](&out); return nil })
	defer n.Release()
	n.call("propose")
	n.call("tick")
	return out.String()
}

func init() {
	for name := range chances {
		programs[name] = func() { fmt.Print(draw(name, 1)) }
	}
}

func TestOnlyTheSeedDecides(t *testing.T) {
	for name := range chances {
		first := draw(name, 1)
		if draw(name, 2) == first {
			t.Errorf("%s: another seed gives the same", name)
		}
		runtime.GC()
		if draw(name, 1) != first {
			t.Errorf("%s: differs in a second node", name)
		}
		for range 3 {
			if output, err := outputOf(name); err != nil || output != first {
				t.Errorf("%s: differs in another process (%v)", name, err)
			}
		}
	}
}

func TestAGuessedWriteChangesNothing(t *testing.T) {
	var out strings.Builder
	n := startToy(1, func(*Host) error { chances["select"](&out); return nil })
	n.call("written")
	n.call("propose")
	if out.String() != draw("select", 1) {
		t.Error("the choices differ")
	}
}

// A select starts a timer only in modules of Go 1.23 or later, and this one is older.
func TestAddressesDoNotOrderTimers(t *testing.T) {
	if output, err := outputOf("differing orders", "GODEBUG=asynctimerchan=0"); err != nil || output != "1" {
		t.Errorf("one seed gives %s orders (%v)", output, err)
	}
}

func init() {
	programs["differing orders"] = func() {
		orders := map[string]bool{}
		for range 8 {
			orders[draw("selects with two timers", 1)] = true
			runtime.GC()
		}
		fmt.Print(len(orders))
	}
}
