package protocol

import "errors"

// Operation is a call of your library that tests make with `call NAME [N] on NODE`. It takes a number
// from Min to Max, or none if Max is 0. Random runs leave out one that is Scripted.
type Operation struct {
	Name     string `json:"name"`
	Min      int    `json:"min,omitempty"`
	Max      int    `json:"max,omitempty"`
	Scripted bool   `json:"scripted,omitempty"`
}

// Returned is an operation that has ended.
type Returned struct {
	Request string `json:"request"`
	Error   string `json:"error,omitempty"`
}

// ErrPending is for Do to return if an operation outlasts its call. Call Output.Return when it ends.
// Otherwise an operation ends with Do, and may have had an effect even if that returns an error.
var ErrPending = errors.New("the operation goes on")

// Return ends the operation with this Call.Request. The error is nil if it has succeeded.
func (o *Output) Return(request string, err error) {
	returned := Returned{Request: request}
	if err != nil {
		returned.Error = err.Error()
	}
	o.Returned = append(o.Returned, returned)
}
