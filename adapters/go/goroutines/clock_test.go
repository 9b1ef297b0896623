//go:build simgo

package goroutines

import (
	"testing"
	"time"

	"whitewater/protocol"
)

var firstMoment = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// clockAtStart is what a library reads in Start, after it has chosen ticks of 40 ms.
func clockAtStart(call protocol.Call, hasJitter bool) (shown time.Duration) {
	call.Call = "start"
	startNode(func(host *Host, _ *protocol.Call) (Library, error) {
		if hasJitter {
			host.Jitter()
		}
		host.Tick = 40 * time.Millisecond
		shown = time.Since(firstMoment)
		return toy(nil), nil
	}, &call).Release()
	return shown
}

func ticks(count int64) *int64 { return &count }

func TestTheClockBeginsWhereTheCallSays(t *testing.T) {
	for name, test := range map[string]struct {
		call      protocol.Call
		hasJitter bool
		want      time.Duration
	}{
		"a first start":              {protocol.Call{Clock: ticks(0)}, false, 0},
		"a restart":                  {protocol.Call{Clock: ticks(25)}, false, time.Second},
		"a restart with jitter":      {protocol.Call{Clock: ticks(25), ID: 1, Seed: 1}, true, time.Second + skewStep + 1},
		"the same with another seed": {protocol.Call{Clock: ticks(25), ID: 1, Seed: 2}, true, time.Second + skewStep + 1},
		"no clock":                   {protocol.Call{}, false, 0},
		"no clock, with jitter":      {protocol.Call{Seed: 1}, true, 555_014_940},
	} {
		if got := clockAtStart(test.call, test.hasJitter); got != test.want {
			t.Errorf("%s: the clock shows %d ns instead of %d", name, got, test.want)
		}
	}
}

func TestTimersAgreeWithTheClockAfterARestart(t *testing.T) {
	var waited, fired time.Duration
	n := startNode(func(*Host, *protocol.Call) (Library, error) {
		go func() {
			began := time.Now()
			fired = (<-time.After(time.Until(began.Add(time.Millisecond)))).Sub(began)
			waited = time.Since(began)
		}()
		return toy(nil), nil
	}, &protocol.Call{Call: "start", Clock: ticks(100)})
	defer n.Release()
	if n.call("tick"); waited != time.Millisecond || fired != time.Millisecond {
		t.Errorf("a timer of 1 ms fires after %v, and says %v", waited, fired)
	}
}
