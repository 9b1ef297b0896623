// simgo adds this file to Go's runtime, for nodes that are whole servers. ../sockets.go makes the runtime call it.

package runtime

// SimRange is the memory of a package variable that has another value in each node.
type SimRange struct{ Start, Size uintptr }

type simServer struct {
	variables []SimRange
	// The goroutines that wait for a lock in those variables. The runtime's table goes by address
	// alone, so it would mix the goroutines of all nodes.
	waiting semaRoot
	// See SimKeepSeeds. Without that call, owner is 0.
	owner     uint64
	keepsSeed func(seed uint64) bool
}

var (
	simOtherMain func()
	simIsInMain  bool
	simOwners    uint64
)

// SimMain runs f: at once if main has begun, or else in the place of main.
func SimMain(f func()) {
	if simOtherMain = f; simIsInMain {
		f()
	}
}

func simMain() func() {
	if simIsInMain = true; simOtherMain != nil {
		return simOtherMain
	}
	return main_main
}

// SimServe makes this node a server.
func SimServe(variables []SimRange) { getg().bubble.sim.server = &simServer{variables: variables} }

// SimIsServer reports whether this is a node that has called SimServe.
func SimIsServer() bool {
	b := getg().bubble
	return b != nil && b.sim.server != nil
}

// SimKeepSeeds makes this server the owner of each generator that it seeds, if keeps accepts the
// seed. Despite SimJitter, a generator gives its owner the numbers of its seed.
func SimKeepSeeds(keeps func(seed uint64) bool) {
	simOwners++
	server := getg().bubble.sim.server
	server.owner, server.keepsSeed = simOwners, keeps
}

// SimOwner returns the number of this node, or 0 unless it has called SimKeepSeeds.
func SimOwner() uint64 {
	if !SimIsServer() {
		return 0
	}
	return getg().bubble.sim.server.owner
}

// SimOwnerOf returns the owner of a generator that gets these seeds now, or 0.
func SimOwnerOf(seeds ...uint64) uint64 {
	for _, seed := range seeds {
		if SimOwner() == 0 || !getg().bubble.sim.server.keepsSeed(seed) {
			return 0
		}
	}
	return SimOwner()
}

// SimIgnoresSeed reports whether a generator with this owner draws from the node's numbers instead.
func SimIgnoresSeed(owner uint64) bool {
	return SimHasJitter() && (owner == 0 || owner != SimOwner())
}

func simRootFor(address uintptr) *semaRoot {
	if !SimIsServer() {
		return nil
	}
	server := getg().bubble.sim.server
	for _, variable := range server.variables {
		if address-variable.Start < variable.Size {
			return &server.waiting
		}
	}
	return nil
}

// SimCanGrow reports whether the stack may grow. It may not within a system call, or after a fork.
//
//go:nosplit
func SimCanGrow() bool {
	gp := getg()
	return gp == gp.m.curg && gp.syscallsp == 0 && gp.stackguard0 != stackFork
}

// SimIsOnStack reports whether an address is in the stack of this goroutine.
//
//go:nosplit
func SimIsOnStack(address uintptr) bool {
	gp := getg()
	return gp.stack.lo <= address && address < gp.stack.hi
}
