//go:build simgo

package sockets

import (
	"net"
	"os"
	"time"
)

type listener struct {
	network  *network
	address  *net.TCPAddr
	backlog  []*conn
	deadline time.Time
	isClosed bool
	waiters
}

func (l *listener) Accept() (net.SimConn, error) {
	for {
		switch {
		case l.isClosed:
			return nil, net.ErrClosed
		case hasPassed(l.deadline):
			return nil, os.ErrDeadlineExceeded
		case len(l.backlog) > 0:
			if err := current.acceptError(); err != nil {
				return nil, os.NewSyscallError("accept4", err)
			}
			c := l.backlog[0]
			l.backlog, l.network.hasJustAccepted = l.backlog[1:], true
			return c, nil
		}
		l.wait(l.deadline)
	}
}

func (l *listener) Close() error {
	if l.isClosed {
		return net.ErrClosed
	}
	l.isClosed = true
	delete(l.network.listeners, l.address.Port)
	for _, c := range l.backlog {
		c.abort(resets)
	}
	l.wake()
	return nil
}

func (l *listener) Addr() net.Addr { return l.address }

func (l *listener) SetDeadline(deadline time.Time) error {
	l.deadline = deadline
	l.wake()
	return nil
}

// waiters are the goroutines that wait for a socket to change.
type waiters struct{ changed chan struct{} }

func (w *waiters) wait(deadline time.Time) {
	if w.changed == nil {
		w.changed = make(chan struct{})
	}
	if !deadline.IsZero() {
		timer := time.AfterFunc(time.Hour, w.wake)
		timer.Reset(time.Until(deadline)) // Reset is never lengthened.
		defer timer.Stop()
	}
	<-w.changed
}

func (w *waiters) wake() {
	if w.changed != nil {
		close(w.changed)
		w.changed = nil
	}
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }
