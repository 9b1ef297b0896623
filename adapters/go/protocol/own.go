package protocol

import (
	"cmp"
	"fmt"
	"slices"
)

// Owner is a node or a library with values that conditions read as `0.own.NAME`.
type Owner interface {
	// Own is asked after every call. A name that is left out, or nil, has no value.
	Own() map[string]any
}

// OwnValue is one of them, as text. An empty Value is none.
type OwnValue struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// OwnValues is for Output.Own. It is nil unless the library is an Owner.
func OwnValues(library any) []OwnValue {
	owner, ok := library.(Owner)
	if !ok {
		return nil
	}
	values := []OwnValue{}
	for name, value := range owner.Own() {
		values = append(values, OwnValue{name, fmt.Sprint(cmp.Or(value, any("")))})
	}
	return values
}

// ownValues are those of a node. Unlike the rest of its output, they do not wait for a write.
type ownValues struct {
	reported map[string]string
	changed  []OwnValue
}

// take removes the values from the output of a call, and notes which have changed.
func (o *ownValues) take(out *Output) {
	if out.Own == nil {
		return
	}
	now := map[string]string{}
	for name := range o.reported {
		now[name] = ""
	}
	for _, own := range out.Own {
		now[own.Name] = own.Value
	}
	for name, value := range now {
		if before, ok := o.reported[name]; !ok || before != value {
			o.changed = append(o.changed, OwnValue{name, value})
		}
	}
	o.reported, out.Own = now, nil
}

// news are the changes since it was called last.
func (o *ownValues) news() (changed []OwnValue) {
	changed, o.changed = o.changed, nil
	slices.SortStableFunc(changed, func(a, b OwnValue) int { return cmp.Compare(a.Name, b.Name) })
	return changed
}
