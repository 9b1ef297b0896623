//go:build simgo && go1.27

package locks

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"whitewater/onraft"
)

func init() {
	onraft.Machine[*machine, command]{
		New:   newMachine,
		State: func(m *machine) any { return m.state },
		Command: func(r *rand.Rand, client onraft.Client[command]) command {
			if answers := client.Answers(); len(answers) > 0 && r.IntN(2) == 0 {
				earlier := answers[max(0, len(answers)-1-r.IntN(3))]
				token, _ := strconv.Atoi(earlier.Answer)
				return command{Op: "release", Lock: earlier.Command.Lock, Token: token}
			}
			return command{Op: "acquire", Lock: fmt.Sprint("l", r.IntN(3)), At: time.Now()}
		},
		Invariants: map[string]func(onraft.Step[*machine, command]) error{
			"a holder keeps its lock": func(s onraft.Step[*machine, command]) error {
				for lock, old := range s.Before().state.Holders {
					mayEnd := lock == s.Command.Lock && (s.Command.Token == old.Token || !s.Command.At.Before(old.Until))
					if s.After().state.Holders[lock].Token != old.Token && !mayEnd {
						return fmt.Errorf("token %d has lost %s", old.Token, lock)
					}
				}
				return nil
			},
		},
	}.Run()
}
