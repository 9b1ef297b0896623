package student

// RPCs travel with the effects that gob has in the course: fields are matched by name, and one that
// is unexported or zero is not sent. Gob itself is slow, and its bytes depend on what was sent before.

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"encoding/gob"
	"math"
	"reflect"
)

// Encode returns the bytes for Decode.
func Encode(value reflect.Value) []byte {
	switch value.Kind() {
	case reflect.Pointer:
		return Encode(value.Elem())
	case reflect.Interface:
		if text, ok := value.Interface().(string); ok {
			return append([]byte{'s'}, text...)
		}
		return viaGob(value)
	case reflect.Bool:
		if value.Bool() {
			return []byte{1}
		}
	case reflect.String:
		return []byte(value.String())
	case reflect.Slice, reflect.Array, reflect.Map:
		return encodeItems(value)
	case reflect.Struct:
		return encodeFields(value)
	}
	switch {
	case value.CanInt():
		return binary.AppendVarint(nil, value.Int())
	case value.CanUint():
		return binary.AppendVarint(nil, int64(value.Uint()))
	case value.CanFloat():
		return binary.AppendVarint(nil, int64(math.Float64bits(value.Float())))
	}
	return nil
}

func encodeItems(value reflect.Value) (data []byte) {
	if isBytes(value.Type()) {
		return bytes.Clone(value.Bytes())
	}
	if value.Kind() == reflect.Map {
		for _, key := range value.MapKeys() {
			data = appendPart(appendPart(data, Encode(key)), Encode(value.MapIndex(key)))
		}
		return data
	}
	for i := range value.Len() {
		data = appendPart(data, Encode(value.Index(i)))
	}
	return data
}

func encodeFields(value reflect.Value) (data []byte) {
	if value.Type().Implements(ownFormat) {
		return viaGob(value)
	}
	for i := range value.NumField() {
		if field := value.Field(i); field.CanInterface() && !field.IsZero() {
			data = appendPart(appendPart(data, []byte(value.Type().Field(i).Name)), Encode(field))
		}
	}
	return data
}

// ownFormat is that of a time.Time, for instance.
var ownFormat = reflect.TypeFor[encoding.BinaryMarshaler]()

func viaGob(value reflect.Value) []byte {
	if value.IsZero() {
		return nil
	}
	data, pointer := bytes.NewBuffer([]byte{'g'}), reflect.New(value.Type())
	pointer.Elem().Set(value)
	check(gob.NewEncoder(data).EncodeValue(pointer))
	return data.Bytes()
}

// Decode fills in a value that can be set, or to which a pointer leads.
func Decode(data []byte, value reflect.Value) {
	switch kind := value.Kind(); {
	case kind == reflect.Pointer:
		if value.IsNil() && value.CanSet() {
			value.Set(reflect.New(value.Type().Elem()))
		}
		Decode(data, value.Elem())
	case len(data) == 0 || !value.CanSet():
	case kind == reflect.Interface && data[0] == 's':
		value.Set(reflect.ValueOf(string(data[1:])))
	case kind == reflect.Interface || kind == reflect.Struct && value.Type().Implements(ownFormat):
		check(gob.NewDecoder(bytes.NewReader(data[1:])).DecodeValue(value.Addr()))
	case kind == reflect.String:
		value.SetString(string(data))
	case isBytes(value.Type()):
		value.SetBytes(bytes.Clone(data))
	case kind == reflect.Struct || kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map:
		decodeParts(partsOf(data), value)
	default:
		number, _ := binary.Varint(data)
		SetNumber(value, number)
	}
}

// SetNumber sets any kind of number, or a bool.
func SetNumber(value reflect.Value, number int64) {
	switch {
	case value.Kind() == reflect.Bool:
		value.SetBool(number != 0)
	case value.CanInt():
		value.SetInt(number)
	case value.CanUint():
		value.SetUint(uint64(number))
	case value.CanFloat():
		value.SetFloat(math.Float64frombits(uint64(number)))
	}
}

func decodeParts(parts [][]byte, value reflect.Value) {
	switch t := value.Type(); t.Kind() {
	case reflect.Struct:
		for i := 0; i+1 < len(parts); i += 2 {
			Decode(parts[i+1], value.FieldByName(string(parts[i])))
		}
	case reflect.Map:
		value.Set(reflect.MakeMap(t))
		for i := 0; i+1 < len(parts); i += 2 {
			key, item := reflect.New(t.Key()), reflect.New(t.Elem())
			Decode(parts[i], key)
			Decode(parts[i+1], item)
			value.SetMapIndex(key.Elem(), item.Elem())
		}
	default:
		if t.Kind() == reflect.Slice {
			value.Set(reflect.MakeSlice(t, len(parts), len(parts)))
		}
		for i, part := range parts {
			Decode(part, value.Index(i))
		}
	}
}

func isBytes(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}

func appendPart(data, part []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(part))), part...)
}

func partsOf(data []byte) (parts [][]byte) {
	for len(data) > 0 {
		length, size := binary.Uvarint(data)
		parts, data = append(parts, data[size:][:length]), data[size:][length:]
	}
	return parts
}
