package protocol

import (
	"fmt"
	"runtime"
)

// Violation says that a node has broken a rule of its adapter.
type Violation struct {
	Rule    string  `json:"rule"`
	Message string  `json:"message"`
	Frames  []Frame `json:"frames,omitempty"`
}

// Violate reports a violation of a rule of your own, with the stack of the calling goroutine. The rule
// has a name such as "applies-in-order". The node goes on.
func (o *Output) Violate(rule, format string, values ...any) {
	frames := framesWhere(func(runtime.Frame) bool { return true })
	o.Violations = append(o.Violations, Violation{rule, fmt.Sprintf(format, values...), frames})
}
