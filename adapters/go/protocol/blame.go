package protocol

// Whether a panic is the library's, the adapter's or the kit's. If unsure, the library's.

import (
	"errors"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
)

// ErrStorage is for your storage to return after the call failStorage.
var ErrStorage = errors.New("the test made the storage fail")

// adapterFiles are paths and patterns.
var adapterFiles []string

// Ended is the answer of a node that has panicked. It may do so because of ErrStorage.
func Ended(why string) Output {
	if strings.Contains(why, ErrStorage.Error()) {
		return Output{Stopped: why}
	}
	return Output{Panic: why}
}

// Mistake is the answer of a node whose adapter has used the kit wrongly.
func Mistake(why string) Output {
	return Output{AdapterError: why}
}

// Recovered is the answer to a panic, with why as its text. Call it before the stack is unwound.
func Recovered(cause any, why string) Output {
	out := Ended(why)
	if out.Panic == "" {
		return out
	}
	listen(false) // the stack is not for the log
	debug.PrintStack()
	if frame, ok := accidentInKit(cause); ok {
		place := path.Join(path.Base(path.Dir(frame.File)), path.Base(frame.File))
		return Output{AdapterError: fmt.Sprintf("%s at %s:%d", why, place, frame.Line), InKit: true}
	}
	out.Stacks = StackAt("panic")
	frames := userFrames()
	if len(frames) == 0 || !isOfAdapter(frames[0]) {
		return out
	}
	// On purpose, an adapter may pass on an error of the library, or panic because the library asks it to.
	_, isAccident := cause.(runtime.Error)
	_, isError := cause.(error)
	isCalledByLibrary := slices.ContainsFunc(frames, func(frame runtime.Frame) bool { return !isOfAdapter(frame) })
	if !isAccident && (isError || isCalledByLibrary) {
		return out
	}
	return Output{AdapterError: fmt.Sprintf("%s at %s:%d", why, path.Base(frames[0].File), frames[0].Line)}
}

// These packages panic only at a mistake of their caller.
var primitives = []string{"runtime.", "internal/", "reflect.", "slices.", "strings.", "bytes.", "encoding/binary."}

// accidentInKit returns the kit's line at which the goroutine's first panic began, if there is one.
// A panic that the kit raises on purpose, or passes on, is none.
func accidentInKit(cause any) (origin runtime.Frame, ok bool) {
	counters := make([]uintptr, 256)
	frames := runtime.CallersFrames(counters[:runtime.Callers(1, counters)])
	_, isAccident := cause.(runtime.Error)
	isBelowPanic := false
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch {
		case frame.Function == "runtime.gopanic":
			isBelowPanic = true
		case !isBelowPanic:
		case slices.ContainsFunc(primitives, func(name string) bool { return strings.HasPrefix(frame.Function, name) }):
			isAccident = true
		default:
			origin, isBelowPanic = frame, false
		}
	}
	// A library that calls the kit, as for its storage, may have given it a wrong index. A server
	// reaches the package sockets only through functions that return errors.
	isCallersFault := path.Base(path.Dir(origin.File)) != "sockets" && len(userFrames()) > 0
	return origin, isAccident && isOfKit(origin) && !isCallersFault
}

func isOfKit(frame runtime.Frame) bool {
	_, own, _, _ := runtime.Caller(0)
	below := strings.TrimPrefix(path.Dir(frame.File), path.Dir(path.Dir(own)))
	return slices.Contains(kitFolders, below) && !strings.HasSuffix(frame.File, "_test.go")
}

var kitFolders = []string{"/protocol", "/blocking", "/goroutines", "/folder", "/sockets", "/onraft"}

func findAdapterFiles(about *About) {
	if frames := userFrames(); len(frames) > 0 {
		adapterFiles = []string{frames[0].File}
		for _, pattern := range about.AdapterFiles {
			adapterFiles = append(adapterFiles, path.Join(path.Dir(frames[0].File), pattern))
		}
	} else {
		// The kit runs in the place of main, and has named the adapter's files by their paths.
		adapterFiles = about.AdapterFiles
	}
}

// Caller is the innermost frame of the calling goroutine that is of neither Go nor the kit.
func Caller() (frame Frame, ok bool) {
	frames := framesWhere(func(runtime.Frame) bool { return true })
	if len(frames) == 0 {
		return Frame{}, false
	}
	return frames[0], true
}

// OwnCaller is like Caller, but prefers the project's own code to its dependencies, and names no
// function. It works even before this package is initialized.
func OwnCaller() (frame Frame, ok bool) {
	frames := userFrames()
	if len(frames) == 0 {
		return Frame{}, false
	}
	own := frames[max(0, slices.IndexFunc(frames, func(frame runtime.Frame) bool {
		return !strings.Contains(frame.File, "@v") && !strings.Contains(frame.File, "/vendor/")
	}))]
	return Frame{File: own.File, Line: own.Line}, true
}

func isOfAdapter(frame runtime.Frame) bool {
	return slices.ContainsFunc(adapterFiles, func(pattern string) bool {
		isMatch, _ := path.Match(pattern, frame.File)
		return isMatch || pattern == frame.File
	})
}

// userFrames are those of neither Go nor the kit, innermost first. In a call, they end where it began.
func userFrames() (found []runtime.Frame) {
	counters := make([]uintptr, 256)
	frames := runtime.CallersFrames(counters[:runtime.Callers(1, counters)])
	for {
		frame, hasMore := frames.Next()
		isOwn := isOfKit(frame)
		if !isOwn && !IsStandard(frame.Function) {
			found = append(found, frame)
		}
		if !hasMore || isOwn && strings.HasSuffix(frame.Function, ".(*running).run") {
			return found
		}
	}
}

// IsStandard goes by the path of the function's package: that of a module may lack a dot as well.
func IsStandard(function string) bool {
	first, _, hasSlash := strings.Cut(function, "/")
	if hasSlash && strings.Contains(first, ".") {
		return false
	}
	return !slices.ContainsFunc(modulePaths(), func(module string) bool {
		return strings.HasPrefix(function, module+".") || strings.HasPrefix(function, module+"/")
	})
}

// knownModules has no computed value, because OwnCaller can run before this package is initialized.
var knownModules atomic.Pointer[[]string]

func modulePaths() []string {
	if known := knownModules.Load(); known != nil {
		return *known
	}
	paths := []string{"main", path.Dir(reflect.TypeFor[Output]().PkgPath())}
	if build, ok := debug.ReadBuildInfo(); ok {
		for _, module := range append(build.Deps, &build.Main) {
			paths = append(paths, module.Path)
		}
	}
	knownModules.Store(&paths)
	return paths
}
