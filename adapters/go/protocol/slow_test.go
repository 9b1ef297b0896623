package protocol

import (
	"strings"
	"testing"
	"time"
)

func TestOnlyManySlowTwinsInARowAreWorthOneWarning(t *testing.T) {
	warnings := func(about About, times string) (count int) {
		var watch twinWatch
		for _, letter := range times {
			if watch.warning(&about, map[rune]time.Duration{'s': time.Second}[letter]) != "" {
				count++
			}
		}
		return count
	}
	slow := strings.Repeat("s", 30)
	if warnings(About{}, slow) != 1 || warnings(About{}, strings.Repeat("sssssf", 9)) != 0 || warnings(About{RecoveryFiles: []string{"log"}}, slow) != 0 {
		t.Error("want one warning for slow twins, and none for a busy machine or for a sample of whole twins")
	}
}
