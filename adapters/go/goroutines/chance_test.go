//go:build simgo

package goroutines

import (
	cryptorand "crypto/rand"
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"

	"whitewater/goroutines/simgo/chances"
)

func draw(name string, seed uint64) string {
	var out strings.Builder
	n := startToy(seed, func(*Host) error { chances.All[name](&out); return nil })
	defer n.Release()
	n.call("propose")
	n.call("tick")
	return out.String()
}

func init() {
	chances.All["crypto/rand"] = func(out io.Writer) { io.CopyN(out, cryptorand.Reader, 16) }
	for name := range chances.All {
		programs[name] = func() { fmt.Print(draw(name, 1)) }
	}
}

func TestOnlyTheSeedDecides(t *testing.T) {
	for name := range chances.All {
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
	n := startToy(1, func(*Host) error { chances.All["select"](&out); return nil })
	n.call("written")
	n.call("propose")
	if out.String() != draw("select", 1) {
		t.Error("the choices differ")
	}
}

func TestAddressesDoNotOrderTimers(t *testing.T) {
	if output, err := outputOf("differing orders"); err != nil || output != "1" {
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
