//go:build simgo

package infer

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"whitewater/course/hooks"
	"whitewater/course/model"
	"whitewater/course/student"
)

const (
	latency  = time.Millisecond
	lossTime = 30 * time.Millisecond // until a call on a broken link fails
	pollTime = 20 * time.Millisecond
)

// A cluster runs the student's code as the course's tester would, and notes what it sees.
type cluster struct {
	*evidence
	hooks   *hooks.Node
	servers []*server
	// watch sees each request as it is sent, and each that arrives. Without it, all is recorded.
	watch    func(from, to int, args reflect.Value, hasArrived bool)
	lossTime time.Duration
	// part is the last part of the lab that this trial has used.
	part      string
	openCalls []*openCall
}

func ignoreRequests(int, int, reflect.Value, bool) {}

type server struct {
	*student.Raft
	id         int
	isCut      bool
	applied    int
	snapshot   int64 // the index of the saved one
	jobs       chan func()
	isStalling bool
}

// evidence is what all trial runs have shown.
type evidence struct {
	fresh     state // right after Make
	samples   []sample
	exchanges []*exchange
	commands  map[string]*command
	trials    int

	failures []failure
	// trouble is the first failure as text, or a mistake of the adapter.
	trouble string

	refusal                           error
	hasSent, hasLed, hasSaved         bool
	hasAsked, hasStarted              bool // a leader was given a command, and took it
	hasOffered, hasSnapshot           bool
	hasSnapshotMethod, takesSnapshots bool
	hasBlocked                        bool
	snapshotIndexes                   []int64
}

type state struct {
	model.Copy
	trial, id int
	snapshot  int64
}

// A sample is a state with what GetState and applyCh said about it.
type sample struct {
	state
	term     int64
	isLeader bool
	commit   int64
	// last is the last index of a log that must be the same as the leader's, or else 0.
	last int64
}

type exchange struct {
	method                string
	args, reply           model.Copy
	encoded               []byte
	sender, before, after state
	isAnswered            bool
}

type command struct {
	trial       int
	term, index int64
	isApplied   bool
}

// trial runs a script on a new cluster.
func (e *evidence) trial(code student.Code, size int, script func(*cluster)) {
	e.trials++
	student.Alone(uint64(e.trials), func(node *hooks.Node) {
		c := &cluster{evidence: e, hooks: node, lossTime: lossTime, part: "A"}
		for id := range size {
			s := &server{id: id, jobs: make(chan func(), 1)}
			s.Raft = code.New(student.Surroundings{
				Me: id, Size: size,
				Call: func(to int, method string, args, reply any) bool {
					return c.call(s, c.servers[to], method, reflect.ValueOf(args), reflect.ValueOf(reply))
				},
				Save: func(saved student.Saved) {
					s.snapshot = int64(student.ReadSnapshot(saved.Snapshot).Index)
					e.hasSaved, e.hasSnapshot = e.hasSaved || len(saved.State) > 0, e.hasSnapshot || s.snapshot > 0
				},
			})
			c.servers = append(c.servers, s)
		}
		for _, s := range c.servers {
			go c.serve(s)
			go func() {
				c.track("Make", s.Make)
				e.fresh, e.refusal = c.stateOf(s), s.CheckSignatures()
				e.hasSnapshotMethod, e.takesSnapshots = s.Has("Snapshot"), s.TakesBytes()
			}()
		}
		if c.until(10*time.Second, func() bool {
			return !slices.ContainsFunc(c.servers, func(s *server) bool { return !s.Value.IsValid() })
		}) && e.refusal == nil {
			script(c)
		}
		c.findHang()
		c.keepFailure()
	})
}

// serve is the service above one Raft.
func (c *cluster) serve(s *server) {
	for m, isOpen := s.Receive(s.jobs); isOpen; m, isOpen = s.Receive(s.jobs) {
		if m.IsCommand || m.IsSnapshot && c.installs(s, m) {
			s.applied = max(s.applied, m.Index)
		}
		if known := c.commands[m.Command]; known != nil && m.IsCommand && !known.isApplied {
			known.index, known.isApplied = int64(m.Index), true
		}
	}
}

func (c *cluster) call(from, to *server, method string, args, reply reflect.Value) bool {
	c.hasSent = true
	x := &exchange{method: method, encoded: student.Encode(args)}
	if c.watch != nil {
		c.watch(from.id, to.id, args, false)
	} else {
		x.args, x.sender = model.CopyOf(args), c.stateOf(from)
		c.exchanges = append(c.exchanges, x)
	}
	if time.Sleep(latency); from != to && (from.isCut || to.isCut) || !to.Value.IsValid() {
		time.Sleep(c.lossTime)
		return false
	}
	handler, exists := to.Handler(method, x.encoded)
	if !exists {
		c.hooks.Fail("panic", "there is no RPC %s", method)
		return false
	}
	if c.watch != nil {
		c.watch(from.id, to.id, args, true)
		handler.Run()
	} else {
		x.before = c.stateOf(to)
		handler.Run()
		x.after, x.reply, x.isAnswered = c.stateOf(to), model.CopyOf(handler.Reply), true
	}
	answer := student.Encode(handler.Reply)
	time.Sleep(latency)
	student.Decode(answer, reply)
	return true
}

func (c *cluster) stateOf(s *server) state {
	return state{model.CopyOf(s.Value), c.trials, s.id, s.snapshot}
}

// until is false after the limit, or once the student's code has failed.
func (c *cluster) until(limit time.Duration, isSo func() bool) bool {
	for end := time.Now().Add(limit); !c.hooks.HasEnded() && time.Now().Before(end); time.Sleep(pollTime) {
		if isSo() {
			return true
		}
	}
	return false
}

func (c *cluster) wait(pause time.Duration) { c.until(pause, func() bool { return false }) }

// ask gives up on a call of the student's code that blocks.
func (c *cluster) ask(work func()) bool {
	hasEnded := false
	if student.AtOnce(func() { work(); hasEnded = true }) {
		return true
	}
	c.hasBlocked = c.hasBlocked || !c.isStalling()
	return c.until(10*pollTime, func() bool { return hasEnded })
}

// isStalling reports whether a service has stopped reading applyCh.
func (c *cluster) isStalling() bool {
	return slices.ContainsFunc(c.servers, func(s *server) bool { return s.isStalling })
}

// leader waits for the only leader among the servers that are not cut off.
func (c *cluster) leader() (found *server) {
	if !c.until(10*time.Second, func() bool {
		var leaders []*server
		for _, s := range c.servers {
			isLeader := false
			if !s.isCut && c.ask(func() { _, isLeader = c.getState(s) }) && isLeader {
				leaders, found = append(leaders, s), s
			}
		}
		return len(leaders) == 1
	}) {
		return nil
	}
	c.hasLed = true
	return found
}

// start returns the index that Start does, or 0.
func (c *cluster) start(leader *server) (index int) {
	text, known := fmt.Sprint("command ", len(c.commands)), &command{trial: c.trials}
	c.commands[text] = known
	c.ask(func() {
		term, wasLeader := c.getState(leader)
		var given int
		var isLeader bool
		c.use("B")
		c.track("Start", func() { given, _, isLeader = leader.Start(text) })
		if c.hasAsked = c.hasAsked || wasLeader; isLeader && given >= 0 {
			c.hasStarted, index, known.term = true, given, int64(term)
		}
		if !known.isApplied {
			known.index = int64(index)
		}
	})
	return index
}

// agree commits some commands, one at a time, and returns the leader if that has worked.
func (c *cluster) agree(count int) (leader *server) {
	for attempts := count + 2; count > 0; attempts-- {
		if leader = c.leader(); leader == nil || attempts == 0 {
			return nil
		}
		index, last := c.start(leader), int64(0)
		if c.until(2*time.Second, func() bool {
			return index > 0 && !slices.ContainsFunc(c.servers, func(s *server) bool { return !s.isCut && s.applied < index })
		}) {
			count, last = count-1, int64(index)
		}
		c.sample(last)
	}
	return leader
}

func (c *cluster) sample(last int64) {
	for _, s := range c.servers {
		c.ask(func() {
			term, isLeader := c.getState(s)
			seen := sample{state: c.stateOf(s), term: int64(term), isLeader: isLeader, commit: int64(s.applied)}
			if !s.isCut {
				seen.last = last
			}
			if s.isStalling {
				seen.commit = last
			}
			c.samples = append(c.samples, seen)
		})
	}
}

func (c *cluster) cutOnly(servers ...*server) {
	for _, s := range c.servers {
		s.isCut = slices.Contains(servers, s)
	}
}

func (c *cluster) next(s *server) *server { return c.servers[(s.id+1)%len(c.servers)] }
