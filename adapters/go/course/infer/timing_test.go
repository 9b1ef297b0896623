//go:build simgo

package infer

import (
	"fmt"
	"testing"
	"time"
)

func TestBoundsOfTimeouts(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		timing
		want string
	}{
		"nothing measured": {timing{}, "300ms 600ms 100ms"},
		"rounded outwards": {timing{timeouts: []time.Duration{412 * ms, 780 * ms}, heartbeat: 52 * ms}, "400ms 800ms 50ms"},
		"a candidate that retries soon": {
			timing{timeouts: []time.Duration{500 * ms}, retries: []time.Duration{60 * ms, 900 * ms}}, "500ms 900ms 100ms",
		},
		"only candidates": {timing{retries: []time.Duration{160 * ms, 300 * ms}}, "150ms 300ms 100ms"},
		"never zero":      {timing{timeouts: []time.Duration{20 * ms}, heartbeat: ms}, "50ms 50ms 10ms"},
	} {
		if got := fmt.Sprint(c.bounds()); got != c.want {
			t.Errorf("%s: %s; want %s", name, got, c.want)
		}
	}
}
