//go:build simgo

package sockets

// The wire does not say whether a gRPC method is unary, or what its fields are called. The program's types do.

import (
	"context"
	"path"
	"reflect"
	"strings"
	"unsafe"
)

// A signature has the structs of a unary method.
type signature struct{ request, response reflect.Type }

var signatures = map[string]*signature{}

// unarySignature returns nil for a streaming method. For "/pb.Raft/Vote", it looks at the method Vote of
// the generated interface RaftServer. A service that is written by hand may have it in any type.
func unarySignature(fullMethod string) *signature {
	found, isKnown := signatures[fullMethod]
	if isKnown {
		return found
	}
	service, name := path.Split(fullMethod)
	service = strings.Trim(service[strings.LastIndex(service, ".")+1:], "/")
	for _, owner := range pointerTypes() {
		if owner.Elem().Kind() == reflect.Interface {
			owner = owner.Elem()
		}
		if isSameName(owner.Name(), service+"Server") {
			for i := range owner.NumMethod() {
				if method := owner.Method(i); isSameName(method.Name, name) {
					signatures[fullMethod] = signatureOf(method.Type)
					return signatures[fullMethod]
				}
			}
		} else if found == nil {
			found = signatureByName(owner, name)
		}
	}
	signatures[fullMethod] = found
	return found
}

func signatureByName(owner reflect.Type, name string) *signature {
	// Package reflect panics on a method whose type the linker has dropped. No service has such a method.
	defer func() { _ = recover() }()
	if method, ok := owner.MethodByName(name); ok {
		return signatureOf(method.Type)
	}
	return nil
}

// signatureOf accepts func(context.Context, *Request) (*Response, error), with or without a receiver.
func signatureOf(method reflect.Type) *signature {
	last := method.NumIn() - 1
	if last < 1 || method.NumOut() != 2 || method.In(last-1) != reflect.TypeFor[context.Context]() {
		return nil
	}
	request, response := method.In(last), method.Out(0)
	if request.Kind() != reflect.Pointer || response.Kind() != reflect.Pointer {
		return nil
	}
	return &signature{request.Elem(), response.Elem()}
}

// isSameName takes last_log_index, last-log-index and LastLogIndex for one name.
func isSameName(one, other string) bool {
	return strings.EqualFold(withoutDashes.Replace(one), withoutDashes.Replace(other))
}

var withoutDashes = strings.NewReplacer("_", "", "-", "")

func pointerTypes() (types []reflect.Type) {
	sections, offsets := typelinks()
	for i, section := range sections {
		for _, offset := range offsets[i] {
			var value any // Its first word is its type.
			*(*unsafe.Pointer)(unsafe.Pointer(&value)) = unsafe.Add(section, offset)
			if t := reflect.TypeOf(value); t.Kind() == reflect.Pointer {
				types = append(types, t)
			}
		}
	}
	return types
}

// Go keeps this function for other packages (go.dev/issue/67401).
//
//go:linkname typelinks reflect.typelinks
func typelinks() (sections []unsafe.Pointer, offsets [][]int32)
