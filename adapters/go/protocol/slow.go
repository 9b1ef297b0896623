package protocol

import (
	"fmt"
	"time"
)

// A busy machine can delay a few starts, but hardly so many in a row.
const (
	slowTwinTime  = 15 * time.Millisecond
	slowTwinsSeen = 8
)

// twinWatch warns once if twins make a server slow to simulate. It changes no run.
type twinWatch struct{ slowInRow int }

func (w *twinWatch) warning(about *About, took time.Duration) string {
	switch {
	case about.RecoveryFiles != nil || w.slowInRow == slowTwinsSeen:
	case took < slowTwinTime:
		w.slowInRow = 0
	default:
		if w.slowInRow++; w.slowInRow == slowTwinsSeen {
			return fmt.Sprintf("after nearly each change of a file, Whitewater starts a copy of the node to see what it would recover, "+
				"and each start takes over %v: declare `Recover` and `RecoveryFiles` (see docs/kits/go-large-servers.md)", slowTwinTime)
		}
	}
	return ""
}
