//go:build simgo && go1.24

package sockets

import (
	"fmt"
	"runtime"
	"testing"
	"weak"
)

func TestANodeSeesNeitherTheCollectorNorTheMachinesCores(t *testing.T) {
	var cache weak.Pointer[[64]byte]
	c := newCluster(t, each(func(command string) any {
		if command == "fill" {
			cache = weak.Make(new([64]byte))
		}
		return fmt.Sprint(cache.Value() != nil, runtime.NumCPU())
	}))
	c.do(0, "fill")
	runtime.GC()
	c.do(0, "read").expect("true 1", "true 1")
}
