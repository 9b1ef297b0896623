//go:build simgo

package infer

import (
	"reflect"
	"slices"
	"time"

	"whitewater/course/model"
)

type timing struct {
	timeouts        []time.Duration // of followers
	retries         []time.Duration // of candidates
	heartbeat       time.Duration
	waitsForReplies bool
	hasPreVote      bool
}

// measure cuts all links again and again, and sees when each follower begins to send.
func (t *timing) measure(c *cluster) {
	heard, sent := map[int]time.Time{}, map[[2]int]time.Time{}
	var leader *server
	isSteady := false
	c.watch = func(from, to int, _ reflect.Value, hasArrived bool) {
		link := [2]int{from, to}
		switch {
		case leader == nil:
		case from != leader.id:
			if at, ok := heard[from]; ok && !isSteady {
				t.timeouts = append(t.timeouts, time.Since(at))
			}
			delete(heard, from)
		case hasArrived:
			heard[to] = time.Now()
		case isSteady:
			if at, ok := sent[link]; ok && from != to {
				t.heartbeat = max(t.heartbeat, time.Since(at))
			}
			sent[link] = time.Now()
		}
	}
	for round := range 10 {
		c.cutOnly()
		c.wait(time.Second)
		if leader = c.leader(); leader == nil {
			return
		}
		clear(heard)
		clear(sent)
		isSteady = true
		c.wait(600*time.Millisecond + time.Duration(round)*pollTime)
		isSteady = false
		delete(heard, leader.id)
		c.cutOnly(c.servers...)
		c.until(10*time.Second, func() bool { return len(heard) == 0 })
		leader = nil
	}
}

// watchCandidates sees how often the terms of servers rise that reach nobody.
func (t *timing) watchCandidates(c *cluster) {
	c.watch = ignoreRequests
	c.cutOnly(c.servers...)
	t.retries = c.retries(12 * time.Second)
	t.hasPreVote = c.hasSent && len(t.retries) == 0 && !slices.ContainsFunc(c.servers, func(s *server) bool { return c.termOf(s) > 0 })
}

// watchWaiting lets no call return, and sees whether a leader goes on sending, and a candidate campaigning.
func (t *timing) watchWaiting(c *cluster, longest time.Duration) {
	requests := 0
	c.watch = ignoreRequests
	leader := c.leader()
	if leader == nil {
		return
	}
	peer := c.next(leader)
	c.lossTime = time.Hour
	c.cutOnly(peer)
	hasEntries := c.start(leader) > 0
	c.watch = func(from, to int, args reflect.Value, _ bool) {
		if from == leader.id && to == peer.id && (!hasEntries || len(entriesOf(model.CopyOf(args)).Rows) > 0) {
			requests++
		}
	}
	retries := c.retries(4 * longest)
	t.waitsForReplies = requests < 3 || len(retries) == 0
}

func (c *cluster) retries(limit time.Duration) (gaps []time.Duration) {
	terms, since := map[int]int{}, map[int]time.Time{}
	c.until(limit, func() bool {
		for _, s := range c.servers {
			term := c.termOf(s)
			if old, ok := terms[s.id]; ok && term > old {
				if at, ok := since[s.id]; ok {
					gaps = append(gaps, time.Since(at))
				}
				since[s.id] = time.Now()
			}
			terms[s.id] = max(term, terms[s.id])
		}
		return false
	})
	return gaps
}

func (c *cluster) termOf(s *server) (term int) {
	c.ask(func() { term, _ = c.getState(s) })
	return term
}

// bounds are rounded, so that a fix elsewhere in the code seldom changes them. If nothing could be
// measured, they are usual values.
func (t *timing) bounds() (shortest, longest, heartbeat time.Duration) {
	const unit = 10 * time.Millisecond
	shortest, longest, heartbeat = 30*unit, 60*unit, 10*unit
	if all := slices.Concat(t.timeouts, t.retries); len(all) > 0 {
		shortest, longest = slices.Min(all), slices.Max(all)
	}
	if len(t.timeouts) > 0 {
		shortest = slices.Min(t.timeouts)
	}
	if t.heartbeat > 0 {
		heartbeat = max(t.heartbeat.Round(unit), unit)
	}
	return max(shortest.Truncate(5*unit), 5*unit), (longest + 4*unit).Truncate(5 * unit), heartbeat
}
