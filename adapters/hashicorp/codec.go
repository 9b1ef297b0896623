package main

// The exported fields of a struct as bytes, without their names. Most of the adapter's work is
// messages, and each passes through two pipes, so they should be short.

import (
	"encoding/binary"
	"reflect"
)

func encode(pointer any) []byte {
	return appendValue(make([]byte, 0, 64), reflect.ValueOf(pointer).Elem())
}

func decode(data []byte, pointer any) { (*decoder)(&data).value(reflect.ValueOf(pointer).Elem()) }

func appendValue(data []byte, v reflect.Value) []byte {
	switch v.Kind() {
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() {
				data = appendValue(data, field)
			}
		}
		return data
	case reflect.Slice:
		data = binary.AppendUvarint(data, uint64(v.Len()))
		for i := range v.Len() {
			data = appendValue(data, v.Index(i))
		}
		return data
	case reflect.String:
		return append(binary.AppendUvarint(data, uint64(v.Len())), v.String()...)
	case reflect.Pointer, reflect.Bool:
		if v.IsZero() {
			return append(data, 0)
		} else if v.Kind() == reflect.Bool {
			return append(data, 1)
		}
		return appendValue(append(data, 1), v.Elem())
	case reflect.Int, reflect.Int64:
		return binary.AppendUvarint(data, uint64(v.Int()))
	}
	return binary.AppendUvarint(data, v.Uint())
}

type decoder []byte

func (d *decoder) value(v reflect.Value) {
	if v.Kind() == reflect.Struct {
		for _, field := range v.Fields() {
			if field.CanSet() {
				d.value(field)
			}
		}
		return
	}
	number, size := binary.Uvarint(*d)
	*d = (*d)[size:]
	if v.SetZero(); number == 0 {
		return
	}
	switch v.Kind() {
	case reflect.Slice:
		v.Grow(int(number))
		v.SetLen(int(number))
		for i := range v.Len() {
			d.value(v.Index(i))
		}
	case reflect.String:
		v.SetString(string((*d)[:number]))
		*d = (*d)[number:]
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		d.value(v.Elem())
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(int64(number))
	default:
		v.SetUint(number)
	}
}
