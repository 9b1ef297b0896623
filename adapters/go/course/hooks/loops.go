//go:build simgo

package hooks

import "time"

// Loop watches one run of a loop.
type Loop struct {
	turns int
	// When it was checked last.
	time  time.Time
	calls int
}

// Turn begins a turn of `for { … }` or `for condition { … }`, or comes before a goto.
func (l *Loop) Turn() { l.turn(10_000) }

// Count begins a turn of a loop with a counter, which may well be long.
func (l *Loop) Count() { l.turn(2_000_000) }

func (l *Loop) turn(limit int) {
	if l.turns++; l.turns < limit {
		return
	}
	now := Loop{time: time.Now(), calls: current().Calls}
	if now.time.Equal(l.time) && now.calls == l.calls {
		halt("endless loop", "the loop at %s goes round without a pause: it neither ends, nor sleeps, nor waits for anything", innermost(callers()))
	}
	*l = now
}

// No real machine wakes up after the 10 ns of time.Sleep(10), and simulating that would take hours.
func realistic(pause time.Duration) time.Duration {
	if pause > 0 {
		return max(pause, time.Millisecond)
	}
	return pause
}

func Sleep(pause time.Duration)                  { time.Sleep(realistic(pause)) }
func After(pause time.Duration) <-chan time.Time { return time.After(realistic(pause)) }
