//go:build simgo && unix

package sockets

import "syscall"

// environment returns pointers to the variables that hold the environment.
func environment() []any { return syscall.SimEnvironment() }
