//go:build simgo

package sockets

import (
	"os"
	"reflect"
	"testing"

	"whitewater/protocol"
)

func TestAPanicIsTheKitsOnlyIfItBeginsThere(t *testing.T) {
	c := newCluster(t, func(host *Host) func(string) any {
		return func(command string) any {
			switch command {
			case "index":
				rpcOfNoBytes := segment{}
				return rpcOfNoBytes.rpc()
			case "reflect":
				return writable(reflect.ValueOf(1))
			}
			// The kit passes this one on.
			return must(withinRange(func(int) (string, error) { return *(*string)(nil), nil }, 0))
		}
	})
	c.do(0, "index").expect("in the kit: runtime error: slice bounds out of range [1:0] at sockets/rpc.go:")
	c.do(1, "reflect").expect("in the kit: reflect.Value.Addr of unaddressable value at sockets/grpc_fields.go:")
	c.start(0)
	c.do(0, "own").expect("panic: runtime error: invalid memory address")
}

func TestAPanicAtAnInjectedErrorComesWithThatError(t *testing.T) {
	c := newCluster(t, each(func(name string) any { return must(0, must(os.Create(name)).Sync()) }))
	c.call(0, protocol.Call{Call: "failStorage", Access: "file sync"})
	c.do(0, "log").expect("input/output error", "raised")
}
