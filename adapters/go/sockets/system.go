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
	"syscall"
	"time"

	"whitewater/protocol"
)

// system takes the place of the operating system.
type system struct{}

func init() {
	net.Sim, os.Sim, http.SimTransport = system{}, system{}, ownTransport
	syscall.SimSocket = func(domain int) {
		if isBorrowing {
			return
		}
		if domain == syscall.AF_UNIX {
			system{}.Refuse("a Unix socket")
		}
		system{}.Refuse("a socket from syscall.Socket")
	}
}

func (system) Dial(_ context.Context, _, to *net.TCPAddr) (net.SimConn, error) {
	return running().network.dial(to)
}

func (system) Listen(at *net.TCPAddr) (net.SimListener, error) { return running().network.listen(at) }

func (system) Lookup(host string) ([]net.IPAddr, error) {
	return running().network.addresses.lookup(host)
}

func (s system) WriteRaw(net.SimConn, func(uintptr) bool) error {
	s.Refuse("a write to the descriptor of a socket")
	return nil
}

func (system) Path(name string) string { return current.files.realPath(name) }

func (system) Change(*os.File, bool) {}

func (system) Changed(*os.File, bool) {}

func (system) ModTime(real os.FileInfo) time.Time { return real.ModTime() }

func (system) Hostname() string { return "" }

func (system) Getpid() int { return syscall.Getpid() }

// Exit and Refuse block for ever, because a server could recover from a panic.
func (system) Exit(code int) {
	why := fmt.Sprintf("the server exited with status %d%s", code, place())
	current.fail(protocol.Output{Panic: why, Stacks: protocol.StackAt("panic")})
	select {}
}

func (system) Refuse(what string) {
	why := what + " is not simulated" + place() + ": the Go kit carries only TCP and plain files (see docs/connecting.md)"
	if !runtime.SimIsServer() {
		exit(why)
	}
	current.blameAdapter(why)
	select {}
}

func running() *node {
	if !runtime.SimIsServer() {
		exit("the network is used outside of a node" + place() + ": only what the adapter's Start begins is simulated")
	}
	return current
}

func place() string {
	frame, ok := protocol.Caller()
	if !ok {
		return ""
	}
	return fmt.Sprintf(", at %s:%d", path.Base(frame.File), frame.Line)
}
