//go:build simgo

package sockets

import "time"

// keepsSeed decides whether a generator of math/rand gives the numbers of its seed, as a state
// machine may need. The others draw from the node's numbers: simulated nodes start and tick in
// lockstep, so equal seeds would tie every election, which they do not on real machines.
func (n *node) keepsSeed(seed uint64) bool {
	const near = 1000 // allows for an added id
	isNear := func(clock int64) bool { return seed-uint64(clock-near) <= 2*near }
	now := time.Now()
	isShared := isCalledBy("math/rand.Seed")
	return n.calls > 0 && !isShared && !isNear(now.Unix()) && !isNear(now.UnixMilli())
}
