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
