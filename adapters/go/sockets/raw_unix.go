//go:build simgo && unix

package sockets

// syscall.RawConn hands a descriptor to a function. A simulated socket has none, so the function
// borrows a real socket that leads nowhere.

import (
	"net"
	"os"
	"syscall"
)

// rawBytesMax fits into the buffer of a socket pair on every system.
const rawBytesMax = 4096

// isBorrowing is true while the kit opens such a socket.
var isBorrowing bool

// Control is for options, such as TCP_USER_TIMEOUT. They have no effect.
func (system) Control(f func(uintptr)) error {
	isBorrowing = true
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if isBorrowing = false; err != nil {
		return err
	}
	defer syscall.Close(socket)
	f(uintptr(socket))
	return nil
}

func (system) ReadRaw(socket net.SimConn, f func(uintptr) bool) error {
	c := socket.(*conn)
	for {
		switch {
		case c.own&endsReads != 0:
			return net.ErrClosed
		case hasPassed(c.readDeadline):
			return os.ErrDeadlineExceeded
		case len(c.unread) == 0 && c.err != nil && !c.isAtEOF():
			return c.err
		case len(c.unread) == 0 && c.tap != nil: // grpc-go would only find that there is nothing.
			c.wait(c.readDeadline)
			continue
		}
		before := len(c.unread)
		if isDone, err := c.lendUnread(f); isDone || err != nil {
			return err
		}
		if len(c.unread) == before {
			c.wait(c.readDeadline)
		}
	}
}

// lendUnread calls f with a socket that holds the unread bytes, and takes back those that f leaves.
func (c *conn) lendUnread(f func(uintptr) bool) (isDone bool, err error) {
	pair, err := takePair()
	if err != nil {
		return false, err
	}
	// A tapped connection is read for each RPC, and is never shut down.
	if c.tap != nil && !c.isAtEOF() {
		defer func() { idlePairs = append(idlePairs, pair) }()
	} else {
		defer syscall.Close(pair[0])
		defer syscall.Close(pair[1])
	}
	lent, err := syscall.Write(pair[1], c.network.choices.piece(c.unread[:min(len(c.unread), rawBytesMax)]))
	if err == nil && lent == len(c.unread) && c.isAtEOF() {
		err = syscall.Shutdown(pair[1], syscall.SHUT_WR)
	}
	if err != nil {
		return false, err
	}
	isDone = f(uintptr(pair[0]))
	left, _ := syscall.Read(pair[0], make([]byte, rawBytesMax)) // -1 if nothing is left
	c.unread = c.unread[lent-max(left, 0):]
	return isDone, nil
}

var idlePairs [][2]int

func takePair() (pair [2]int, err error) {
	if last := len(idlePairs) - 1; last >= 0 {
		pair, idlePairs = idlePairs[last], idlePairs[:last]
		return pair, nil
	}
	if pair, err = syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0); err != nil {
		return pair, err
	}
	return pair, syscall.SetNonblock(pair[0], true)
}
