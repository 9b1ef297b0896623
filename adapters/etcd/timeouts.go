package main

import (
	"crypto/rand"
	"reflect"
	"unsafe"
)

// zeros takes the place of the library's random numbers. The library draws an election timeout
// whenever a node changes its role or term, with one generator for all nodes. It gets 0, and then
// the node draws again from its own generator. So a timeout does not depend on other nodes, and can
// be up to electionTimeoutTicksMax. The library alone draws from the shortest one up to twice that.
type zeros struct{}

// Whether the library has drawn a timeout during this call.
var hasDrawn bool

// Read is for versions from 3.6 on, which use crypto/rand.
func (zeros) Read(bytes []byte) (int, error) {
	clear(bytes)
	hasDrawn = true
	return len(bytes), nil
}

// Int63 is for version 3.5, which uses math/rand.
func (zeros) Int63() int64 {
	hasDrawn = true
	return 0
}

// Seed does nothing.
func (zeros) Seed(int64) {}

func init() { rand.Reader = zeros{} }

func (n *node) drawTimeout() {
	least, most := n.options.ElectionTimeoutTicksMin, n.options.ElectionTimeoutTicksMax
	*n.timeout = least + n.random.IntN(most-least+1)
	n.isSet = false
}

// private finds a private field in the state of a RawNode. The library offers no other way to set a
// timeout, or to know whether it has ignored a change of members.
func private[T any](rawNode any, name string) *T {
	value := reflect.ValueOf(rawNode).Elem().FieldByName("raft").Elem().FieldByName(name)
	return (*T)(unsafe.Pointer(value.UnsafeAddr()))
}
