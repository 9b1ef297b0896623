//go:build simgo

package sockets

import "net"

const isBorrowing = false

func (system) Control(func(uintptr)) error { return nil }

func (s system) ReadRaw(net.SimConn, func(uintptr) bool) error {
	s.Refuse("a read from the descriptor of a socket")
	return nil
}
