//go:build simgo

package sockets

// What the package onraft needs to run copies of a state machine without any server.

import (
	"os"
	"runtime"
	"slices"
	"strconv"
	"time"
)

var hasNoNodes bool

// RunWithoutNodes runs serve in the place of the program's main. All that the program writes goes to a scratch folder.
func RunWithoutNodes(serve func()) {
	runtime.SimMain(func() {
		defer removeScratch()
		time.SimNow, hasNoNodes = nil, true
		// Copies can have equal random numbers, and share the folder for temporary files.
		names := 0
		os.SimName = func() string {
			names++
			return strconv.Itoa(names)
		}
		serve()
	})
}

// NewScratchFolder makes an empty folder, which C code may use too.
func NewScratchFolder() (string, error) { return os.MkdirTemp(scratchFolder(), "copy-") }

// Variables is one set of values for some package variables.
type Variables struct{ all variables }

var loaded *Variables

// VariablesAt notes the present values. It returns nil unless all are pointers.
func VariablesAt(pointers []any) *Variables {
	if slices.ContainsFunc(pointers, isNoPointer) {
		return nil
	}
	return &Variables{variablesAt(pointers)}
}

// Copy has its own maps, slices and channels.
func (v *Variables) Copy() *Variables { return &Variables{v.all.copy()} }

// Load puts the values into their variables, and keeps those that were there.
func (v *Variables) Load() {
	if loaded != nil {
		loaded.all.save()
	}
	v.all.load()
	loaded = v
}
