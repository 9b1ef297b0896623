//go:build simgo

package sockets

// The places at which a test can pause the server's goroutines.

import (
	"fmt"
	"path"
	"runtime"
	"strings"

	"whitewater/protocol"
)

// anyStart names all go statements together, for tests that know nothing of the server's code.
const anyStart = "go"

// A pausePlace is a go statement or a lock. Its file is a path in its module.
type pausePlace struct {
	name, file string
	line       int
	isStart    bool
}

var pausePlaces []pausePlace

// listPlaces is called by a file that simgo adds. It has a result so that it can precede each init.
func listPlaces(all []pausePlace) bool {
	pausePlaces = all
	return true
}

func declaredPlaces() (all []protocol.Place) {
	for _, p := range pausePlaces {
		all = append(all, protocol.Place{Name: p.name, Where: p.where()})
	}
	if len(all) > 0 {
		all = append(all, protocol.Place{Name: anyStart, Where: "each go statement"})
	}
	return all
}

func (p *pausePlace) where() string { return fmt.Sprint(path.Base(p.file), ":", p.line) }

type placeKey struct {
	counter uintptr
	isStart bool
}

var placesByCounter = map[placeKey]*pausePlace{}

// placeAt returns the place of a return address, or nil.
func placeAt(counter uintptr, isStart bool) *pausePlace {
	key := placeKey{counter, isStart}
	found, isKnown := placesByCounter[key]
	if isKnown {
		return found
	}
	frame, _ := runtime.CallersFrames([]uintptr{counter}).Next()
	for i := range pausePlaces {
		p := &pausePlaces[i]
		if p.line == frame.Line && p.isStart == isStart && strings.HasSuffix(frame.File, "/"+p.file) {
			found = p
			break
		}
	}
	placesByCounter[key] = found
	return found
}

var trails = map[[12]uintptr]string{}

// trail is the server's line in the calling goroutine, and two of its callers, because a lock is
// often in a getter that is not at fault.
func trail() string {
	var stack [12]uintptr
	runtime.Callers(3, stack[:])
	if _, isKnown := trails[stack]; !isKnown {
		var lines []string
		for _, own := range protocol.StackAt("pause") {
			for _, frame := range own.Frames[:min(len(own.Frames), 3)] {
				function := frame.Function[strings.LastIndex(frame.Function, ".")+1:]
				lines = append(lines, fmt.Sprint(path.Base(frame.File), ":", frame.Line, " in ", function))
			}
		}
		trails[stack] = strings.Join(lines, ", called from ")
	}
	return trails[stack]
}
