//go:build simgo

package sockets

// The hooks that simgo adds to the standard library lead here.

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"path"
	"runtime"
	"sync"
	"syscall"

	"whitewater/protocol"
)

// system takes the place of the operating system.
type system struct{}

func init() {
	simulateEarly() // The guard has done that already, on the systems that have one.
	os.Sim, http.SimTransport, sync.SimPool = system{}, ownTransport, ownPool
}

func refuseSocket(domain int) {
	const netlink = 16 // lists the interfaces of this machine
	switch {
	case isBorrowing, domain == netlink && !runtime.SimIsServer():
	case domain == netlink:
		system{}.Refuse("a netlink socket")
	case domain == syscall.AF_UNIX:
		system{}.Refuse("a Unix socket")
	default:
		system{}.Refuse("a socket from syscall.Socket")
	}
}

func (system) Dial(ctx context.Context, _, to *net.TCPAddr) (net.SimConn, error) {
	n := running()
	if isCalledBy("net/http.(*Transport).dial") { // An HTTP request fails alike whether its dial fails or its connection.
		return n.network.dial(ctx, to, false)
	}
	if c := n.network.rpcs.dialGRPC(to); c != nil {
		return c, nil
	}
	return n.network.dial(ctx, to, n.calls > 0) // No message travels during Start.
}

func (system) Listen(at *net.TCPAddr) (net.SimListener, error) { return running().network.listen(at) }

func (system) Lookup(host string) ([]net.IPAddr, error) {
	if host == "localhost" { // also outside a node
		return []net.IPAddr{{IP: net.IP{127, 0, 0, 1}}}, nil
	}
	return running().network.addresses.lookup(host)
}

func (system) Home() net.IP {
	if !runtime.SimIsServer() {
		return nil
	}
	return current.network.addresses.of(current.ID, 0).IP
}

func (s system) WriteRaw(net.SimConn, func(uintptr) bool) error {
	s.Refuse("a write to the descriptor of a socket")
	return nil
}

func (system) Path(name string) string {
	if name == "/dev/urandom" || name == "/dev/random" {
		system{}.Refuse("the device " + name)
	}
	// The search for the program would fail first, because a node's folder has none.
	if path.Base(path.Dir(name)) == "bin" && isCalledBy("os/exec.Command") {
		system{}.Refuse("a child process")
	}
	own := current.files.realPath(name)
	current.mentionRealFile(name, own)
	return own
}

func (system) Hostname() string {
	return fmt.Sprint("n", current.ID)
}

func (system) Getpid() int {
	const realMax = 1 << 22 // so that the number names no real process
	return realMax + 1 + current.network.life%realMax
}

// Exit and Refuse block for ever, because a server could recover from a panic.
func (system) Exit(code int) {
	why := fmt.Sprintf("the server exited with status %d%s", code, place())
	current.fail(protocol.Output{Panic: why, Stacks: protocol.StackAt("panic")})
	select {}
}

func (system) Refuse(what string) {
	why := what + " is not simulated" + ownPlace() + ": the Go kit carries only TCP and plain files (see docs/connecting.md)"
	if !runtime.SimIsServer() {
		exit(why)
	}
	current.blameAdapter(why)
	select {}
}

func running() *node {
	if !runtime.SimIsServer() {
		exit("the network is used outside of a node" + ownPlace() + ": only what the adapter's Start begins is simulated")
	}
	return current
}

func place() string { return placeOf(protocol.Caller()) }

// ownPlace prefers the project's own line to that of a dependency.
func ownPlace() string { return placeOf(protocol.OwnCaller()) }

func placeOf(frame protocol.Frame, ok bool) string {
	if !ok {
		return ""
	}
	return fmt.Sprintf(", at %s:%d", path.Base(frame.File), frame.Line)
}
