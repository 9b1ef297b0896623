//go:build simgo

package sockets

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"unsafe"
)

// Field returns the present value of a field, even a private one of another package. The path, such
// as "raft.log.3.command", leads through pointers, interfaces and slices. Any integer can be read as
// an int, and any kind of string as a string. An index out of range panics as usual.
func Field[T any](owner any, path string) T {
	value, err := fieldAt(reflect.ValueOf(owner), path)
	if err == nil {
		if exact, ok := value.Interface().(T); ok {
			return exact
		}
		wanted := reflect.TypeFor[T]()
		// Go would convert a number to the character with that code.
		isCharacter := wanted.Kind() == reflect.String && (value.CanInt() || value.CanUint())
		if value.CanConvert(wanted) && !isCharacter {
			converted, _ := value.Convert(wanted).Interface().(T) // A nil interface has no type.
			return converted
		}
		err = fmt.Errorf("%s has the type %v, not %v", path, value.Type(), wanted)
	}
	running().blameAdapter("sockets.Field: " + err.Error() + place())
	select {}
}

// A step is one name of a path. A view reads the same paths after every event, so a step remembers where
// its field is in the last type that it has met.
type step struct {
	name     string
	number   int
	isNumber bool
	owner    reflect.Type
	index    []int
}

// A path with an index may be new each time.
const knownPathsMax = 4096

var knownPaths = map[string][]step{}

func stepsOf(path string) []step {
	steps, isKnown := knownPaths[path]
	if !isKnown {
		for _, name := range strings.Split(path, ".") {
			number, err := strconv.Atoi(name)
			steps = append(steps, step{name: name, number: number, isNumber: err == nil})
		}
		if len(knownPaths) < knownPathsMax {
			knownPaths[path] = steps
		}
	}
	return steps
}

func fieldAt(value reflect.Value, path string) (reflect.Value, error) {
	steps := stepsOf(path)
	for i := range steps {
		s := &steps[i]
		for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
			if value.Kind() == reflect.Interface {
				value = public(value)
			}
			value = value.Elem()
		}
		if !value.IsValid() {
			return value, fmt.Errorf("the owner of %q is nil", s.name)
		}
		if s.isNumber && value.Kind() == reflect.Slice {
			_ = make([]struct{}, value.Len())[s.number] // The panic of reflect is no runtime.Error.
			value = value.Index(s.number)
			continue
		}
		if !s.isIn(value.Type()) {
			return value, fmt.Errorf("%v has no field %q", value.Type(), s.name)
		}
		if !value.CanAddr() {
			addressable := reflect.New(value.Type()).Elem()
			addressable.Set(value)
			value = addressable
		}
		value = value.FieldByIndex(s.index)
	}
	return public(value), nil
}

func (s *step) isIn(owner reflect.Type) bool {
	if s.owner != owner && owner.Kind() == reflect.Struct {
		if field, ok := owner.FieldByName(s.name); ok {
			s.owner, s.index = owner, field.Index
		}
	}
	return s.owner == owner
}

// public lifts the limits that reflect puts on a value that was reached through a private field.
func public(value reflect.Value) reflect.Value {
	if value.CanInterface() {
		return value
	}
	return reflect.NewAt(value.Type(), unsafe.Pointer(value.UnsafeAddr())).Elem()
}
