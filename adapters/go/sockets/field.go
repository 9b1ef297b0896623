//go:build simgo

package sockets

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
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

func fieldAt(value reflect.Value, path string) (reflect.Value, error) {
	for _, name := range strings.Split(path, ".") {
		for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
			value = value.Elem()
		}
		if !value.IsValid() {
			return value, fmt.Errorf("the owner of %q is nil", name)
		}
		if index, err := strconv.Atoi(name); err == nil && value.Kind() == reflect.Slice {
			_ = make([]struct{}, value.Len())[index] // The panic of reflect is no runtime.Error.
			value = value.Index(index)
			continue
		}
		if value.Kind() != reflect.Struct || !value.FieldByName(name).IsValid() {
			return value, fmt.Errorf("%v has no field %q", value.Type(), name)
		}
		if !value.CanAddr() {
			addressable := reflect.New(value.Type()).Elem()
			addressable.Set(value)
			value = addressable
		}
		field := value.FieldByName(name)
		value = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
	}
	return value, nil
}
