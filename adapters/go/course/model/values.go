package model

// Reading a student's structs by reflection. A path such as "log.entries" names fields, and leads
// through pointers and interfaces. Nothing here takes a lock or calls the student's code.

import (
	"hash/fnv"
	"reflect"
	"slices"
	"strings"
)

// Values are the fields of a struct, now or as they once were.
type Values interface {
	Get(path string) (Leaf, bool)
}

// Leaf is a number, a bool, a text, or the type of what an interface holds. All but numbers have a Kind.
type Leaf struct {
	Path   string
	Kind   reflect.Kind
	Number int64 // for a text, its hash
	Text   string
}

// Leaves are a copy of all leaves of a struct, in the order of its fields.
type Leaves []Leaf

func (l Leaves) Get(path string) (Leaf, bool) {
	if at := slices.IndexFunc(l, func(leaf Leaf) bool { return leaf.Path == path }); at >= 0 {
		return l[at], true
	}
	return Leaf{}, false
}

// Live reads a struct as it is now.
type Live struct{ reflect.Value }

func (l Live) Get(path string) (Leaf, bool) { return leafOf(path, At(l.Value, path)) }

func leafOf(path string, value reflect.Value) (Leaf, bool) {
	leaf := Leaf{Path: path}
	switch value = inside(value); {
	case value.CanInt():
		leaf.Number = value.Int()
	case value.CanUint():
		leaf.Number = int64(value.Uint())
	case value.Kind() == reflect.Bool:
		if leaf.Kind = reflect.Bool; value.Bool() {
			leaf.Number = 1
		}
	case value.Kind() == reflect.String:
		leaf.Kind, leaf.Text, leaf.Number = reflect.String, value.String(), hash(value.String())
	case value.Kind() == reflect.Struct:
		leaf.Kind, leaf.Number = reflect.Interface, hash(value.Type().Name())
	default:
		return leaf, false
	}
	return leaf, true
}

func hash(text string) int64 {
	sum := fnv.New32()
	sum.Write([]byte(text))
	return int64(sum.Sum32())
}

// inside follows pointers and interfaces, and unwraps the types of sync/atomic.
func inside(value reflect.Value) reflect.Value {
	for {
		switch kind := value.Kind(); {
		case kind == reflect.Pointer || kind == reflect.Interface:
			value = value.Elem()
		case kind == reflect.Struct && value.Type().PkgPath() == "sync/atomic":
			value = value.Field(value.NumField() - 1)
		default:
			return value
		}
	}
}

type step struct {
	owner reflect.Type
	name  string
}

var positions = map[step]int{}

// At returns the field that a path names, or the zero Value.
func At(value reflect.Value, path string) reflect.Value {
	for name, hasMore := "", true; hasMore; {
		name, path, hasMore = strings.Cut(path, ".")
		if value = inside(value); value.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		at, isKnown := positions[step{value.Type(), name}]
		if !isKnown {
			for at = value.NumField() - 1; at >= 0 && value.Type().Field(at).Name != name; at-- {
			}
			positions[step{value.Type(), name}] = at
		}
		if at < 0 {
			return reflect.Value{}
		}
		value = value.Field(at)
	}
	return value
}

// Rows are the entries of a slice, or those of a map in the order of their keys.
func Rows(list reflect.Value) (rows []Values, firstKey int64) {
	switch list = inside(list); list.Kind() {
	case reflect.Slice, reflect.Array:
		rows = make([]Values, list.Len())
		for i := range rows {
			rows[i] = Live{list.Index(i)}
		}
	case reflect.Map:
		keys := list.MapKeys()
		number := func(key reflect.Value) int64 { leaf, _ := leafOf("", key); return leaf.Number }
		slices.SortFunc(keys, func(a, b reflect.Value) int { return int(number(a) - number(b)) })
		for i, key := range keys {
			if i == 0 || number(key) > number(keys[i-1])+1 { // a placeholder may stay behind at 0
				rows, firstKey = nil, number(key)
			}
			rows = append(rows, Live{list.MapIndex(key)})
		}
	}
	return rows, firstKey
}

// Copy is all that a struct held at one moment.
type Copy struct {
	Leaves
	Lists []List
	Bytes [][]byte
}

// List is a copy of something that could be a log, by its type.
type List struct {
	Path     string
	Rows     []Values
	FirstKey int64
}

// CopyOf descends into the student's own types.
func CopyOf(value reflect.Value) (c Copy) {
	c.add("", value, nil)
	return c
}

func (c *Copy) add(prefix string, value reflect.Value, above []reflect.Type) {
	value = inside(value)
	if value.Kind() != reflect.Struct || !isOwn(value.Type()) || slices.Contains(above, value.Type()) {
		return
	}
	for i := range value.NumField() {
		path, field := prefix+value.Type().Field(i).Name, value.Field(i)
		switch content := inside(field); content.Kind() {
		case reflect.Slice, reflect.Array, reflect.Map:
			c.addList(path, content)
		default:
			if leaf, ok := leafOf(path, field); ok && (content.Kind() != reflect.Struct || field.Kind() == reflect.Interface) && content.Type().PkgPath() != "time" {
				c.Leaves = append(c.Leaves, leaf)
			}
			c.add(path+".", content, append(above, value.Type()))
		}
	}
}

func (c *Copy) addList(path string, list reflect.Value) {
	if list.Kind() == reflect.Slice && list.Type().Elem().Kind() == reflect.Uint8 {
		c.Bytes = append(c.Bytes, list.Bytes())
	} else if isEntry(list.Type().Elem(), 1) {
		rows, firstKey := Rows(list)
		for i, row := range rows {
			rows[i] = CopyOf(row.(Live).Value).Leaves
		}
		c.Lists = append(c.Lists, List{path, rows, firstKey})
	}
}

// isEntry looks for a field that can hold any command.
func isEntry(t reflect.Type, depth int) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || !isOwn(t) {
		return false
	}
	for field := range t.Fields() {
		if field.Type.Kind() == reflect.Interface && field.Type.NumMethod() == 0 || depth > 0 && isEntry(field.Type, depth-1) {
			return true
		}
	}
	return false
}

func isOwn(t reflect.Type) bool {
	first, _, _ := strings.Cut(t.PkgPath(), "/")
	return (first == "course" || first == "") && t.Name() != "ClientEnd" && t.Name() != "Persister"
}
