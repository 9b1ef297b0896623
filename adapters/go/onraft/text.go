//go:build simgo

package onraft

// States and answers as text, so that equal ones have equal texts.

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json/jsontext"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"
	"unsafe"
)

const textBytesMax = 4 << 20

// snapshotText sorts the keys of JSON. Whitewater knows a binary snapshot by the start of its text.
func snapshotText(data []byte) string {
	if value := jsontext.Value(slices.Clone(data)); value.Format(jsontext.ReorderRawObjects(true)) == nil {
		return string(value)
	}
	isBinary := func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }
	if utf8.Valid(data) && !bytes.ContainsFunc(data, isBinary) {
		return string(data)
	}
	return fmt.Sprintf("(a binary snapshot of %d bytes, %.8x)", len(data), sha256.Sum256(data))
}

// answerText leaves out the quotes of a string.
func answerText(response any) string {
	if response == nil {
		return ""
	}
	text := valueText(response)
	if plain, err := jsontext.AppendUnquote(nil, []byte(text)); err == nil {
		return string(plain)
	}
	return text
}

var errorType = reflect.TypeFor[error]()

// hasError reports whether a response is an error, or a struct with one in a field.
func hasError(response any) bool {
	value := reflect.Indirect(reflect.ValueOf(response))
	if _, isError := response.(error); isError || value.Kind() != reflect.Struct {
		return isError && value.IsValid()
	}
	for i := range value.NumField() {
		if field := value.Field(i); field.Type() == errorType && !field.IsNil() {
			return true
		}
	}
	return false
}

// valueText writes any value as JSON, with its private fields and with sorted keys. It leaves out locks, functions and
// channels. A nil map or slice equals an empty one, because most encodings do not tell them apart.
func valueText(value any) string {
	var p printer
	p.value(reflect.ValueOf(value))
	return string(p.text)
}

type printer struct {
	text []byte
	// The pointers that lead to the present value.
	path []reference
}

// A struct and its first field have the same address.
type reference struct {
	address unsafe.Pointer
	kind    reflect.Type
}

func (p *printer) value(v reflect.Value) {
	if len(p.text) > textBytesMax {
		abort("setup", "its result has over %d MB as text: return only the data that commands change, without loggers and stores", textBytesMax>>20)
	}
	switch kind := v.Kind(); {
	case kind == reflect.Invalid, (kind == reflect.Pointer || kind == reflect.Interface) && v.IsNil():
		p.text = append(p.text, "null"...)
	case kind == reflect.Interface:
		p.value(v.Elem())
	case v.Type().Implements(errorType):
		p.string(v.Interface().(error).Error())
	case kind == reflect.Pointer:
		p.pointer(v)
	case kind == reflect.String:
		p.string(v.String())
	case kind == reflect.Bool:
		p.text = strconv.AppendBool(p.text, v.Bool())
	case v.CanInt():
		p.text = strconv.AppendInt(p.text, v.Int(), 10)
	case v.CanUint():
		p.text = strconv.AppendUint(p.text, v.Uint(), 10)
	case v.CanFloat() && !math.IsNaN(v.Float()) && !math.IsInf(v.Float(), 0):
		p.text = strconv.AppendFloat(p.text, v.Float(), 'f', -1, v.Type().Bits())
	case v.CanFloat(), v.CanComplex():
		p.string(fmt.Sprint(v))
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		p.string(string(v.Bytes()))
	case kind == reflect.Slice, kind == reflect.Array:
		p.text = append(p.text, '[')
		for i := range v.Len() {
			p.separate(i)
			p.value(v.Index(i))
		}
		p.text = append(p.text, ']')
	case kind == reflect.Map:
		p.object(v)
	case kind == reflect.Struct:
		p.structure(v)
	default:
		p.text = append(p.text, "null"...)
	}
}

func (p *printer) separate(position int) {
	if position > 0 {
		p.text = append(p.text, ',')
	}
}

func (p *printer) string(text string) {
	if !utf8.ValidString(text) {
		text = "base64:" + base64.StdEncoding.EncodeToString([]byte(text))
	}
	p.text, _ = jsontext.AppendQuote(p.text, text) // Only invalid UTF-8 could fail.
}

func (p *printer) pointer(v reflect.Value) {
	here := reference{v.UnsafePointer(), v.Type()}
	if slices.Contains(p.path, here) {
		p.string("(a cycle)")
		return
	}
	p.path = append(p.path, here)
	p.value(v.Elem())
	p.path = p.path[:len(p.path)-1]
}

func (p *printer) object(table reflect.Value) {
	type item struct {
		key   string
		value reflect.Value
	}
	items := make([]item, 0, table.Len())
	for at := table.MapRange(); at.Next(); {
		if key := at.Key(); key.Kind() == reflect.String {
			items = append(items, item{key.String(), at.Value()})
		} else {
			items = append(items, item{answerText(key.Interface()), at.Value()})
		}
	}
	slices.SortFunc(items, func(a, b item) int { return strings.Compare(a.key, b.key) })
	p.text = append(p.text, '{')
	for i, one := range items {
		p.field(i, one.key, one.value)
	}
	p.text = append(p.text, '}')
}

func (p *printer) field(position int, name string, v reflect.Value) {
	p.separate(position)
	p.string(name)
	p.text = append(p.text, ':')
	p.value(v)
}

func (p *printer) structure(v reflect.Value) {
	if !v.CanAddr() {
		placed := reflect.New(v.Type()).Elem()
		placed.Set(v)
		v = placed
	}
	switch known := v.Addr().Interface().(type) {
	case *time.Time:
		p.string(known.UTC().Format(time.RFC3339Nano))
		return
	case *sync.Map:
		table := map[any]any{}
		for key, value := range known.Range {
			table[key] = value
		}
		p.object(reflect.ValueOf(table))
		return
	}
	if v.Type().PkgPath() == "sync/atomic" {
		p.value(v.Addr().MethodByName("Load").Call(nil)[0])
		return
	}
	p.text = append(p.text, '{')
	for i, field := range dataFieldsOf(v.Type()) {
		// This view can read an unexported field.
		p.field(i, field.Name, reflect.NewAt(field.Type, unsafe.Add(v.Addr().UnsafePointer(), field.Offset)).Elem())
	}
	p.text = append(p.text, '}')
}

var dataFields = map[reflect.Type][]reflect.StructField{}

func dataFieldsOf(kind reflect.Type) []reflect.StructField {
	fields, isKnown := dataFields[kind]
	if !isKnown {
		for field := range kind.Fields() {
			if isData(field) {
				fields = append(fields, field)
			}
		}
		dataFields[kind] = fields
	}
	return fields
}

// isData also leaves out the caches of protobuf's generated structs.
func isData(field reflect.StructField) bool {
	kind := field.Type
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	isLock := kind.PkgPath() == "sync" && kind.Name() != "Map"
	isCache := strings.HasPrefix(kind.PkgPath(), "google.golang.org/protobuf/internal/") ||
		field.Name == "sizeCache" || field.Name == "XXX_sizecache"
	return !isLock && !isCache && field.Name != "_" && kind.Kind() != reflect.Func && kind.Kind() != reflect.Chan
}
