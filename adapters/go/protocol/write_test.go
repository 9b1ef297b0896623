package protocol

import (
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"testing"
)

// fillSome sets about half of all fields, including those that write.go may not know yet.
func fillSome(v reflect.Value, random *rand.Rand) {
	switch v.Kind() {
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() && random.IntN(2) == 0 {
				fillSome(field, random)
			}
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillSome(v.Elem(), random)
	case reflect.Slice:
		count := 1 + random.IntN(2)
		v.Set(reflect.MakeSlice(v.Type(), count, count))
		for i := range count {
			fillSome(v.Index(i), random)
		}
	case reflect.String:
		texts := []string{"x = 5", `"`, `\`, "\n", "ä,", "<}"}
		v.SetString(texts[random.IntN(len(texts))])
	case reflect.Map:
		v.Set(reflect.ValueOf(map[string]string{"x": "5"}))
	case reflect.Interface:
		v.Set(reflect.ValueOf(float64(random.IntN(100))))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int:
		v.SetInt(random.Int64N(100))
	default:
		v.SetUint(random.Uint64())
	}
}

func TestAnswersAreWrittenWhole(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		var written, read Output
		fillSome(reflect.ValueOf(&written).Elem(), random)
		text := line{}.output(&written)
		if err := json.Unmarshal(text[:len(text)-1], &read); err != nil || !reflect.DeepEqual(read, written) {
			t.Fatalf("wrote %s for %s (%v)", text, line{}.value("", written), err)
		}
	}
}
