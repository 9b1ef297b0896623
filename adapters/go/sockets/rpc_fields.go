//go:build simgo

package sockets

// The fields of a struct as JSON, for the checks. They need a list's length, but not its items.

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
)

const fieldDepthMax = 3

// Protobuf's opaque API, the default from its edition 2024 on, hides each field behind this prefix.
const opaquePrefix = "xxx_hidden_"

// fieldsOf returns nil unless the value is a struct, or points to one.
func fieldsOf(value reflect.Value) []byte {
	if fields := appendField(make([]byte, 0, 128), value, 0); fields[0] == '{' {
		return fields
	}
	return nil
}

func appendField(text []byte, value reflect.Value, depth int) []byte {
	switch kind := value.Kind(); {
	case kind == reflect.Pointer && value.IsNil():
		return appendField(text, reflect.Zero(value.Type().Elem()), depth)
	case kind == reflect.Pointer || kind == reflect.Interface:
		return appendField(text, value.Elem(), depth)
	case value.CanInt():
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanUint():
		return strconv.AppendUint(text, value.Uint(), 10)
	case kind == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case kind == reflect.String:
		quoted, _ := json.Marshal(value.String())
		return append(text, quoted...)
	case kind == reflect.Slice && value.Type().Elem().Kind() != reflect.Uint8:
		return append(text, "["+strings.TrimSuffix(strings.Repeat("0,", value.Len()), ",")+"]"...)
	case kind == reflect.Struct && depth < fieldDepthMax:
		return append(appendMembers(append(text, '{'), value, depth), '}')
	}
	return append(text, `"..."`...)
}

func appendMembers(text []byte, value reflect.Value, depth int) []byte {
	for i := range value.NumField() {
		field := value.Type().Field(i)
		name, isOpaque := strings.CutPrefix(field.Name, opaquePrefix)
		switch {
		case field.Anonymous && field.Type.Kind() == reflect.Struct:
			text = appendMembers(text, value.Field(i), depth)
		case isOpaque || field.IsExported() && !strings.HasPrefix(name, "XXX_"):
			if text[len(text)-1] != '{' {
				text = append(text, ',')
			}
			text = appendField(append(text, `"`+name+`":`...), value.Field(i), depth+1)
		}
	}
	return text
}
