// simgo adds this file to the package net, and ../sockets.go makes the package call it.

package net

import (
	"context"
	"internal/poll"
	"time"
)

// Sim takes the place of the system's network, unless it is nil.
var Sim interface {
	Dial(ctx context.Context, from, to *TCPAddr) (SimConn, error)
	Listen(*TCPAddr) (SimListener, error)
	Lookup(host string) ([]IPAddr, error)
	// Home is the address from which the caller's connections come, or nil.
	Home() IP
	// Control, ReadRaw and WriteRaw are the methods of syscall.RawConn.
	Control(f func(uintptr)) error
	ReadRaw(c SimConn, f func(uintptr) bool) error
	WriteRaw(c SimConn, f func(uintptr) bool) error
	// Refuse does not return.
	Refuse(what string)
}

// SimConn is beneath a TCPConn.
type SimConn interface {
	Conn
	CloseRead() error
	CloseWrite() error
	SetLinger(seconds int) error
}

// SimListener is beneath a TCPListener.
type SimListener interface {
	simSocket
	Accept() (SimConn, error)
	Addr() Addr
}

type simSocket interface {
	Close() error
	SetDeadline(time.Time) error
}

func (fd *netFD) simSocket() simSocket {
	if fd.sim != nil {
		return fd.sim
	}
	return fd.simListener
}

func simConn(c SimConn, err error) (*TCPConn, error) {
	if err != nil {
		return nil, err
	}
	fd := &netFD{sim: c, pfd: poll.FD{Sysfd: poll.SimSysfd}, net: "tcp", laddr: c.LocalAddr(), raddr: c.RemoteAddr()}
	return &TCPConn{conn{fd}}, nil
}

func simListener(l SimListener, err error) (*TCPListener, error) {
	if err != nil {
		return nil, err
	}
	return &TCPListener{fd: &netFD{simListener: l, pfd: poll.FD{Sysfd: poll.SimSysfd}, net: "tcp", laddr: l.Addr()}}, nil
}

func simLookupHost(host string) (texts []string, err error) {
	addresses, err := Sim.Lookup(host)
	for _, address := range addresses {
		texts = append(texts, address.String())
	}
	return texts, err
}

// simDial gives the end of a context the errors of a real dial.
func simDial(ctx context.Context, from, to *TCPAddr) (*TCPConn, error) {
	c, err := Sim.Dial(ctx, from, to)
	return simConn(c, mapErr(err))
}

func simLookupCNAME(host string) (string, error) {
	if _, err := Sim.Lookup(host); err != nil {
		return "", err
	}
	if host[len(host)-1] != '.' {
		host += "."
	}
	return host, nil
}

// simNoRecord answers a query for anything but an address.
func simNoRecord(name string) error { return newDNSError(errNoSuchHost, name, "") }

func (r *Resolver) simLookupPort(ctx context.Context, network, service string) (int, error) {
	if Sim != nil {
		return lookupPortMap(network, service)
	}
	return r.lookupPort(ctx, network, service)
}
