//go:build simgo

// As in a module that names a Go before 1.24, where rand.Seed has an effect.
//go:debug randseednop=0

package goroutines

import (
	"fmt"
	"math/rand"
	"slices"
	"testing"
	"time"
)

func logWithJitter(seed uint64, do func(*Host)) []string {
	n := startToy(seed, func(host *Host) error {
		host.Jitter()
		do(host)
		return nil
	})
	defer n.Release()
	return append(n.call("propose").Log, n.call("tick").Log...)
}

func TestWithJitterASleepEndsAfterItsDeadline(t *testing.T) {
	log := logWithJitter(1, func(host *Host) {
		deadline := time.Now().Add(time.Millisecond)
		time.Sleep(time.Until(deadline))
		fmt.Fprintln(host.Log, time.Since(deadline))
	})
	if !slices.Equal(log, []string{"1ns"}) {
		t.Errorf("it is late by %v", log)
	}
}

func TestWithJitterTheSeedOfTheNodeDecides(t *testing.T) {
	shared := rand.New(rand.NewSource(7))
	for name, draw := range map[string]func() int64{
		"the clock":          func() int64 { return time.Now().UnixNano() },
		"a shared generator": shared.Int63,
		"its own generator":  func() int64 { return rand.New(rand.NewSource(7)).Int63() },
		//lint:ignore SA1019 Students and libraries still call it.
		"rand.Seed": func() int64 { rand.Seed(7); return rand.Int63() },
	} {
		of := func(seed uint64) string {
			return logWithJitter(seed, func(host *Host) { fmt.Fprintln(host.Log, draw()) })[0]
		}
		if first, other, again := of(1), of(2), of(1); first == other || first != again {
			t.Errorf("%s gives %s, %s with another seed, and then %s", name, first, other, again)
		}
	}
}
